/**
 * The moment at which this process first has the cluster's current state: its first session has
 * opened, or its first linearizable read is answered. Until then the copy is empty or outdated,
 * and the changes that it applies may be days old. So watches without a cursor start at that moment.
 */
import type { Requests } from '../operations/requests.ts'

export class FirstCatchUp {
  readonly #requests: Pick<Requests, 'read' | 'holdOperations'>
  readonly #callbacks = new Set<() => void>()
  #phase: 'behind' | 'awaited' | 'done' = 'behind'

  constructor(requests: Pick<Requests, 'read' | 'holdOperations'>) {
    this.#requests = requests
  }

  /** Calls back at that moment, and returns a function that cancels. Undefined if it has passed. */
  wait(callback: () => void): (() => void) | undefined {
    if (this.#phase === 'done') return undefined
    if (this.#phase === 'behind') {
      this.#phase = 'awaited'
      // A worker thread could apply a write before this thread learns of the session. The watch
      // would then skip that write with the old changes.
      this.#requests.holdOperations(true)
      // A read also succeeds where no session can open. It fails only if the peer has stopped, or
      // if other reads are pending.
      this.#requests.read(() => {}, undefined).catch(() => {})
    }
    this.#callbacks.add(callback)
    return () => this.#callbacks.delete(callback)
  }

  /** Call it before the application sees the session or the read, so that no change falls between. */
  reached(): void {
    const isAwaited = this.#phase === 'awaited'
    this.#phase = 'done'
    if (!isAwaited) return
    for (const callback of this.#callbacks) callback()
    this.#callbacks.clear()
    this.#requests.holdOperations(false)
  }
}
