/**
 * Wakes a waiter when one of its keys changes. The watches of keys that are still wanted stay open
 * between waits.
 */

import { onAbort } from 'quorate'
import type { RecipeState } from '../arguments.ts'

export class Wakeup {
  readonly #state: Pick<RecipeState, 'watch'>
  readonly #unsubscribe: (() => void) | undefined
  readonly #watches = new Map<string, AsyncIterableIterator<unknown>>()
  /** Ends the current wait, as a change would. */
  readonly wake = (): void => this.#woken.resolve()
  #woken = Promise.withResolvers<void>()

  /** An abort of `signal` also wakes the waiter. */
  constructor(state: Pick<RecipeState, 'watch'>, signal: AbortSignal | undefined) {
    this.#state = state
    this.#unsubscribe = signal && onAbort(signal, this.wake)
  }

  /**
   * Resolves when one of these keys may have changed since this call, or the peer has stopped. The
   * caller must then check again. Changes to other keys do not wake it.
   */
  async change(paths: readonly string[]): Promise<void> {
    const wanted = new Set(paths)
    for (const path of this.#watches.keys()) if (!wanted.has(path)) this.#end(path)
    for (const path of wanted) if (!this.#watches.has(path)) this.#begin(path)
    await this.#woken.promise
    this.#woken = Promise.withResolvers()
  }

  close(): void {
    this.#unsubscribe?.()
    for (const path of this.#watches.keys()) this.#end(path)
  }

  #begin(path: string): void {
    const watch = this.#state.watch(path)
    this.#watches.set(path, watch)
    void this.#follow(path, watch)
  }

  async #follow(path: string, watch: AsyncIterableIterator<unknown>): Promise<void> {
    for await (const _ of watch) this.wake()
    // This class did not end the watch, so the peer has stopped.
    if (this.#watches.get(path) === watch) this.wake()
  }

  #end(path: string): void {
    const watch = this.#watches.get(path)
    this.#watches.delete(path)
    void watch?.return?.()
  }
}
