import { EventEmitter } from 'node:events'
import { emitWarning } from '@quorate/runtime'
import { detached } from '../async/async-context.ts'
import { unknownEventWarning } from './unknown-event.ts'

export interface GuardedEmitterOptions<Events = Record<string, unknown[]>> {
  /**
   * Every event that is emitted, as `{ name: true }`. A listener for any other name then causes a
   * process warning. The type makes the compiler reject an incomplete table.
   */
  readonly events?: Readonly<Record<keyof Events, true>> | undefined
  /** Receives what a listener threw, or what its promise rejected with. It must not throw. */
  readonly onListenerError: (error: unknown, event: string) => void
  /** Whether `this` in a listener is the emitter, as in Node, or undefined. @default true */
  readonly bindsListeners?: boolean | undefined
}

/**
 * A typed `EventEmitter` that reports the errors of its listeners instead of throwing them. A
 * listener that fails affects neither the other listeners nor the code that emitted the event.
 * Listeners do not run in the `AsyncLocalStorage` context of the code that emitted it.
 */
export class GuardedEmitter<
  Events extends Record<keyof Events, unknown[]>,
> extends EventEmitter<Events> {
  readonly #options: GuardedEmitterOptions<Events>
  readonly #reportedEvents = new Set<string>()

  // Wraps the methods that add a listener; `once` and `prependOnceListener` call them. Overriding
  // them would hide Node's typed signatures.
  static {
    for (const method of ['addListener', 'on', 'prependListener'] as const) {
      function checked(this: GuardedEmitter<object>, event: unknown, listener: unknown): unknown {
        // A proxy of an emitter has no private members.
        if (#options in this && typeof event === 'string') this.#checkEvent(event, listener)
        return Reflect.apply(EventEmitter.prototype[method], this, [event, listener])
      }
      const descriptor = { value: checked, writable: true, configurable: true }
      Object.defineProperty(GuardedEmitter.prototype, method, descriptor)
    }
  }

  constructor(options: GuardedEmitterOptions<Events>) {
    super()
    // All parts of an application share one emitter, so many listeners do not indicate a leak.
    this.setMaxListeners(0)
    this.#options = options
  }

  /** @internal Users get the inherited signature, which knows the events. */
  override emit(name: string | symbol, ...args: unknown[]): boolean {
    const listeners = (this as EventEmitter).rawListeners(name)
    for (const listener of listeners) detached(() => this.#call(String(name), listener, args))
    return listeners.length > 0
  }

  #checkEvent(event: string, listener: unknown): void {
    const { events } = this.#options
    if (events === undefined || this.#reportedEvents.has(event)) return
    const warning = unknownEventWarning(event, listener, Object.keys(events))
    if (warning === undefined) return
    this.#reportedEvents.add(event)
    emitWarning(warning)
  }

  #call(event: string, listener: CallableFunction, args: unknown[]): void {
    const { onListenerError, bindsListeners = true } = this.#options
    const failed = (error: unknown) => onListenerError(error, event)
    try {
      const result: unknown = Reflect.apply(listener, bindsListeners ? this : undefined, args)
      if (isThenable(result)) result.then(undefined, failed)
    } catch (error) {
      failed(error)
    }
  }
}

export function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as PromiseLike<unknown> | undefined)?.then === 'function'
}
