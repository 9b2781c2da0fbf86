/**
 * Tracks this peer's hold on a key until the key is deleted, its session ends, or the holder
 * releases it. The hold ends once and always deletes the key: a session that seemed over may
 * survive (if the wall clock jumped forward and back) and would otherwise keep it.
 */
import type { AbortOptions } from 'quorate'
import { onAbort } from 'quorate'
import { checkOptions, type RecipePeer } from '../arguments.ts'
import { releasedError } from '../errors.ts'
import type { OwnKey } from '../locks/ticket.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { removeOwnKey } from './removal.ts'

export class Hold {
  readonly #peer: RecipePeer
  readonly #ownKey: OwnKey
  /** Whether the holder is deleting the key itself and does not know the outcome yet. */
  readonly #isFinishing: () => boolean
  /** Most holders never read the signal, so it and the error of a release are made on demand. */
  #controller: AbortController | undefined
  /** Set when the hold ends. */
  #reason: (() => unknown) | undefined
  readonly #watch: AsyncIterableIterator<unknown>
  /** Stops listening for the end of the session. */
  readonly #leaveSession: () => void
  readonly #gone = Promise.withResolvers<void>()

  /** The ticket must have been granted in the current event-loop iteration. */
  constructor(peer: RecipePeer, ownKey: OwnKey, isFinishing: () => boolean = () => false) {
    this.#peer = peer
    this.#ownKey = ownKey
    this.#isFinishing = isFinishing
    this.#watch = peer.state.watch(ownKey.path)
    const { sessionSignal } = ownKey
    this.#leaveSession = onAbort(sessionSignal, () => this.end(sessionSignal.reason))
    // Reading `isHeld` detects a loss between the grant and this line.
    if (this.isHeld) void this.#follow()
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
    const { status } = this.#ownKey
    if (status === 'stands') return true
    if (status === 'removed' && this.#isFinishing()) return true
    this.end(this.#ownKey.reason(status))
    return false
  }

  /** Ends the hold. Only the first reason is kept. */
  end(reason: unknown): void {
    this.#end(() => reason)
  }

  #end(reason: () => unknown): void {
    if (this.#reason !== undefined) return
    this.#reason = reason
    this.#leaveSession()
    void this.#watch.return?.()
    this.#gone.promise.catch(() => {})
    this.#gone.resolve(removeOwnKey(this.#peer.state, this.#ownKey.path))
    this.#controller?.abort(reason())
  }

  /**
   * Releases the hold. Resolves when the key is deleted or its session has ended, so a peer that is
   * cut off can stop without waiting for the others. `signal` cancels only the wait.
   */
  async release(path: string, options: AbortOptions): Promise<void> {
    checkOptions(options)
    this.#end(() => releasedError(path))
    await unlessAborted(this.#settled(), options.signal)
  }

  async #settled(): Promise<void> {
    const { sessionSignal } = this.#ownKey
    try {
      await unlessAborted(this.#gone.promise, sessionSignal)
    } catch (error) {
      if (!sessionSignal.aborted) throw error
    }
  }

  /** Checks the hold on each change of the key, so that the signal aborts without polling. */
  async #follow(): Promise<void> {
    for await (const _ of this.#watch) if (!this.isHeld) return
  }
}
