/**
 * Keeps a peer's own work out of its callers' async context.
 *
 * A timer, socket or promise inherits the `AsyncLocalStorage` stores of the code that made it. Each
 * of a peer's timers sets the next one, so a single call from a request would keep that request's
 * stores alive for good, and every later event would run in them.
 */
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks'
import { processWide } from './process-wide.ts'

class Scope extends AsyncResource {
  /** Tells leak detectors, such as Jest's `--detectOpenHandles`, that this keeps no process alive. */
  hasRef(): boolean {
    return false
  }
}

const newScope = () => new Scope('Quorate')

/**
 * The context in which the first copy of this module was loaded. Node has no API for an empty one,
 * and a framework may load a later copy during a request.
 */
const root = processWide('rootScope', newScope)

/** Whether `enterWith` writes its store to the current resource, as it does with async hooks. */
function storesStayInScope(): boolean {
  const [storage, scope] = [new AsyncLocalStorage(), newScope()]
  scope.runInAsyncScope(() => storage.enterWith(true))
  const stays = scope.runInAsyncScope(() => storage.getStore() === true)
  storage.disable()
  return stays
}

const needsOwnScope = storesStayInScope()

/** Calls `work` at once, outside the caller's context. A caller that awaits the result keeps its own. */
export function detached<T>(work: () => T): T {
  return (needsOwnScope ? root.runInAsyncScope(newScope) : root).runInAsyncScope(work)
}

/** A cheaper `detached`, for `work` that calls the application only within `scoped`. */
export function inRoot<T>(work: () => T): T {
  return root.runInAsyncScope(work)
}

/** Calls `work` at once, in a copy of the caller's context, so that its `enterWith` ends with it. */
export function scoped<T>(work: () => T): T {
  return newScope().runInAsyncScope(work)
}
