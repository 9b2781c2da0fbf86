/**
 * Tracks pings relayed for other members (SWIM §3.1), in order to forward the ack or send a nack
 * (Lifeguard §IV-A). A relay keeps a request for one probe period and raises no suspicion from it.
 */
import type { Address, Instant, PeerId } from '@quorate/kernel'
import type { Pace } from '../options.ts'

export interface Request {
  readonly asker: { readonly id: PeerId | undefined; readonly address: Address }
  /** The requester's sequence number. */
  readonly sequence: number
  readonly target: PeerId
}

interface Pending {
  readonly request: Request
  readonly until: Instant
  /** When to send the nack. Undefined once it was sent. */
  nackAt: Instant | undefined
}

const maxRequests = 256

export class Relays {
  readonly #pace: Pick<Pace, 'probeIntervalMs' | 'nackMs'>
  /** Keyed by the sequence of the relayed ping, oldest first. */
  readonly #requests = new Map<number, Pending>()

  /** Keeps requests for one probe interval, and reports a nack after `nackMs` without an ack. */
  constructor(pace: Pick<Pace, 'probeIntervalMs' | 'nackMs'>) {
    this.#pace = pace
  }

  add(sequence: number, request: Request, now: Instant): void {
    for (const [old, { until }] of this.#requests) {
      if (until > now && this.#requests.size < maxRequests) break
      this.#requests.delete(old)
    }
    const { probeIntervalMs, nackMs } = this.#pace
    this.#requests.set(sequence, { request, until: now + probeIntervalMs, nackAt: now + nackMs })
  }

  /** Removes and returns the request that waits for this ack. */
  take(sequence: number, target: PeerId, now: Instant): Request | undefined {
    const found = this.#requests.get(sequence)
    if (found === undefined || found.request.target !== target) return undefined
    this.#requests.delete(sequence)
    return found.until < now ? undefined : found.request
  }

  /** Returns the requests that need a nack now. A late ack is still forwarded. */
  unanswered(now: Instant): Request[] {
    const due: Request[] = []
    for (const pending of this.#requests.values()) {
      if (pending.nackAt === undefined || pending.nackAt > now) continue
      pending.nackAt = undefined
      due.push(pending.request)
    }
    return due
  }

  deadline(): Instant | undefined {
    for (const { nackAt } of this.#requests.values()) if (nackAt !== undefined) return nackAt
    return undefined
  }
}
