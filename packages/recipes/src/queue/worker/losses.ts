/**
 * Tells why a worker has lost its session. A claim records its attempt in advance, so that a crash
 * counts. A process that survives the loss knows more:
 *
 * - If it kept running, the cluster failed and the item did not, so it refunds the attempt.
 * - If it stalled, the attempt counts, and the item's error names the stall.
 */
import { onAbort } from '@quorate/peer'
import type { StallWatch } from '@quorate/peer/stateless'
import type { RecipePeer } from '../../arguments.ts'
import type { HeldItem } from '../consumer/held-item.ts'

/** `other` includes the peer's stop, and a session that goes on. */
export type Loss =
  | { readonly cause: 'outage' | 'other'; readonly stallMs?: undefined }
  | { readonly cause: 'stall'; readonly stallMs: number }

export class Losses {
  readonly #peer: RecipePeer
  readonly #stalls: StallWatch | undefined
  /** The cause of each session's end, as it appeared at that moment. */
  readonly #losses = new WeakMap<AbortSignal, Loss>()
  #watched: { readonly signal: AbortSignal; readonly unsubscribe: () => void } | undefined

  constructor(peer: RecipePeer) {
    this.#peer = peer
    this.#stalls = peer.jobs.hazards?.watchStalls()
  }

  /** Call it before each attempt. A handler may end long after its session, when the cause is gone. */
  watch(signal: AbortSignal): void {
    if (signal === this.#watched?.signal) return
    this.#watched?.unsubscribe()
    this.#watched = { signal, unsubscribe: onAbort(signal, () => this.#lossIn(signal)) }
  }

  stop(): void {
    this.#watched?.unsubscribe()
    this.#stalls?.stop()
  }

  of(held: HeldItem): Loss {
    return held.isSessionValid ? { cause: 'other' } : this.#lossIn(held.sessionSignal)
  }

  #lossIn(session: AbortSignal): Loss {
    const known = this.#losses.get(session)
    if (known !== undefined) return known
    const stallMs = this.#stalls?.recentStallMs()
    const isUnknown = this.#stalls === undefined || this.#peer.state.session.status === 'closed'
    const loss: Loss =
      stallMs === undefined
        ? { cause: isUnknown ? 'other' : 'outage' }
        : { cause: 'stall', stallMs }
    if (session.aborted) this.#losses.set(session, loss)
    return loss
  }
}

/** The end of a sentence about the loss. */
export function explanationOf(loss: Loss): string {
  if (loss.cause === 'outage') return '; the cluster was unreachable, so the attempt is refunded'
  if (loss.cause !== 'stall') return ''
  const remedy = 'if a handler blocks the event loop, create the peer with worker: true'
  return `, because its process stalled for ${loss.stallMs} ms; ${remedy}`
}
