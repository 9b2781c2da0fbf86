/**
 * Tracks this peer's hold on a key until the key is deleted, its session ends, or the holder
 * releases it. The hold ends once and always deletes the key: a session that seemed over may
 * survive (if the wall clock jumped forward and back) and would otherwise keep it. A
 * ticket of several keys is held as a whole, so the loss of one releases the others.
 */
import { type AbortOptions, onAbort } from '@quorate/peer'
import { checkOptions, type RecipePeer } from '../arguments.ts'
import { releasedError } from '../errors.ts'
import { unlessAborted } from '../waiting/abort.ts'
import type { Ticket } from './ticket.ts'

export class Hold {
  /** Called when the hold ends. `loss` is undefined for a release. */
  onEnd: ((loss: { readonly reason: unknown } | undefined) => void) | undefined
  readonly #ticket: Ticket
  /** Most holders never read the signal, so it and the error of a release are made on demand. */
  #controller: AbortController | undefined
  /** Set when the hold ends. */
  #reason: (() => unknown) | undefined
  readonly #watches: readonly AsyncIterableIterator<unknown>[]
  /** Stops listening for the end of the session. */
  readonly #leaveSession: () => void
  #leaveCutOff: (() => void) | undefined
  readonly #gone = Promise.withResolvers<void>()

  /** The ticket must have been granted in the current event-loop iteration. */
  constructor(peer: RecipePeer, ticket: Ticket) {
    this.#ticket = ticket
    this.#watches = ticket.paths.map((path) => peer.state.watch(path))
    const { sessionSignal } = ticket
    this.#leaveSession = onAbort(sessionSignal, () => this.end(sessionSignal.reason))
    // Reading `isHeld` detects a loss between the grant and this line.
    if (this.isHeld) for (const watch of this.#watches) void this.#follow(watch)
  }

  /** Aborts with the first reason when the hold ends. */
  get signal(): AbortSignal {
    this.#controller ??= new AbortController()
    const { signal } = this.#controller
    if (this.#reason !== undefined && !signal.aborted) this.#controller.abort(this.#reason())
    return signal
  }

  /** Checks the clocks on each read. Once false, it stays false and the signal has aborted. */
  get isHeld(): boolean {
    if (this.#reason !== undefined) return false
    const { status } = this.#ticket
    if (status === 'valid') return true
    this.end(this.#ticket.reason(status))
    return false
  }

  /** Lets `cutOff` abort the signal. The hold continues, because its holder may still be working. */
  interruptOn(cutOff: AbortSignal): void {
    if (this.#reason !== undefined) return
    this.#leaveCutOff = onAbort(cutOff, () => this.interrupt(cutOff.reason))
  }

  interrupt(reason: unknown): void {
    this.#controller ??= new AbortController()
    this.#controller.abort(reason)
  }

  /** Ends the hold. Only the first reason is kept. */
  end(reason: unknown): void {
    if (this.#reason === undefined) this.onEnd?.({ reason })
    this.#end(() => reason)
  }

  #end(reason: () => unknown): void {
    if (this.#reason !== undefined) return
    this.#reason = reason
    this.#leaveSession()
    this.#leaveCutOff?.()
    for (const watch of this.#watches) void watch.return?.()
    this.#gone.promise.catch(() => {})
    this.#gone.resolve(this.#ticket.release())
    this.#controller?.abort(reason())
  }

  /**
   * Releases the hold. Resolves as `Ticket.release` does, or when the session has ended, so a peer that is
   * cut off can stop without waiting for the others. `signal` cancels only the wait.
   */
  async release(path: string, options: AbortOptions): Promise<void> {
    checkOptions(options)
    // Reading `isHeld` first keeps a release from hiding a loss during a pause.
    if (this.onEnd !== undefined && this.isHeld) this.onEnd(undefined)
    this.#end(() => releasedError(path))
    await unlessAborted(this.#settled(), options.signal)
  }

  async #settled(): Promise<void> {
    const { sessionSignal } = this.#ticket
    try {
      await unlessAborted(this.#gone.promise, sessionSignal)
    } catch (error) {
      if (!sessionSignal.aborted) throw error
    }
  }

  /** Checks the hold on each change of the key, so that the signal aborts without polling. */
  async #follow(watch: AsyncIterable<unknown>): Promise<void> {
    for await (const _ of watch) if (!this.isHeld) return
  }
}
