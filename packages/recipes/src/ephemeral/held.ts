/** A handle to a held resource, with a fencing token, an abort signal and `isHeld`. */
import type { AbortOptions } from '@quorate/peer'
import type { RecipePeer } from '../arguments.ts'
import { Hold } from './hold.ts'
import type { Ticket } from './ticket.ts'

export class Held implements AsyncDisposable {
  /** Higher than the token of every earlier holder, even across a cluster recovery. */
  readonly fencingToken: bigint
  readonly #path: string
  readonly #hold: Hold

  /** The ticket must have been granted in the current event-loop iteration. */
  constructor(peer: RecipePeer, ticket: Ticket, cutOff?: AbortSignal) {
    this.fencingToken = ticket.fencingToken
    this.#path = ticket.path
    this.#hold = new Hold(peer, ticket)
    if (cutOff !== undefined) this.#hold.interruptOn(cutOff)
  }

  /**
   * Aborts as soon as the resource may be lost: the session may end (ERR_QUORATE_SESSION_OVER), the
   * key was removed (ERR_QUORATE_FORCE_RELEASED), or the holder released it (ERR_QUORATE_RELEASED).
   * A blocked event loop fires no signal, so check `isHeld` before a step that must not happen
   * twice.
   *
   * In `run`, it also aborts at the deadline of a drain (ERR_QUORATE_DRAINING), at a stop
   * (ERR_QUORATE_STOPPED), and after `timeoutMs` (ERR_QUORATE_JOB_TIMEOUT). The resource then stays
   * held until the function ends, or at a shutdown for at most 5 s.
   */
  get signal(): AbortSignal {
    return this.#hold.signal
  }

  /**
   * Whether the resource is still held. Each read checks the clocks, so it is false immediately
   * after a pause that was too long. Once false, it stays false and the signal has aborted.
   */
  get isHeld(): boolean {
    return this.#hold.isHeld
  }

  /**
   * Ends the hold at once. Resolves when the next waiter can acquire the resource, or when the
   * session has ended, which deletes the key anyway. A second call waits for the first. `signal`
   * cancels only the wait, never the release.
   */
  async release(options: AbortOptions = {}): Promise<void> {
    await this.#hold.release(this.#path, options)
  }

  /** @internal Sets the one listener for the end. Unlike `signal`, it costs a holder nothing. */
  onEnd(listener: Hold['onEnd']): void {
    this.#hold.onEnd = listener
  }

  /** @internal Aborts the signal of a hold that has not ended, and keeps the resource. */
  interrupt(reason: unknown): void {
    this.#hold.interrupt(reason)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.release()
  }
}
