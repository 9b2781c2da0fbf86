/** Calls a function for each running thread when the process exits, before Node terminates them. */
import { isMainThread, type Worker } from 'node:worker_threads'
import { emitWarning } from '@quorate/runtime'

const halts = new Set<() => void>()
let isPatched = false

/** After `process.emit('exit')`, the process goes on. Only this undocumented flag of Node shows that. */
export function isExiting(): boolean {
  return (process as { _exiting?: boolean })._exiting !== false
}

export function beforeExit(worker: Worker, halt: () => void): void {
  // Bun and Deno cannot bind a port without their event loop.
  if ((process.versions.bun ?? process.versions.deno) !== undefined) return
  if (isMainThread && !isPatched) patchEndings()
  // First, because a listener that throws or calls `process.exit()` skips the later ones.
  if (halts.size === 0) process.prependListener('exit', onExit)
  halts.add(halt)
  worker.once('exit', () => {
    halts.delete(halt)
    if (halts.size === 0) process.off('exit', onExit)
  })
}

function onExit(): void {
  if (isExiting()) haltAll()
}

function haltAll(): void {
  for (const halt of halts) halt()
  halts.clear()
}

/**
 * Node skips our listener if an `uncaughtException` handler throws, or an earlier listener throws or
 * exits. Only these undocumented functions see that. The patch stays, because others may wrap it.
 */
function patchEndings(): void {
  isPatched = true
  const node = process as {
    [name in 'reallyExit' | '_fatalException']?: (...args: unknown[]) => unknown
  }
  const { reallyExit, _fatalException: handleError } = node
  if (reallyExit === undefined || handleError === undefined) {
    return emitWarning(
      'quorate cannot see every exit on this version of Node; with worker: true, a queued file write can outlive its lock',
    )
  }
  node.reallyExit = (...args) => {
    haltAll()
    return reallyExit.apply(process, args)
  }
  node._fatalException = (...args) => {
    let isHandled: unknown = false
    try {
      isHandled = handleError.apply(process, args)
      return isHandled
    } finally {
      if (isHandled === false) haltAll()
    }
  }
}
