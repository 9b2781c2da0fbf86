/**
 * Unknown peers, reported by others or by themselves. Each is pinged and enters the view only when
 * it answers. A stale update or a delayed datagram therefore cannot revive a reaped member, and a
 * new peer is alive everywhere one round trip after its update arrives.
 */
import { type Address, earliest, type Instant, type PeerId } from '@quorate/kernel'
import type { Pace } from '../options.ts'
import { type Member, outranks } from '../view/member.ts'
import { WindowLimit } from '../window-limit.ts'

export interface VerificationPing {
  readonly id: PeerId
  readonly address: Address
  readonly sequence: number
  /** The peer's reported record. Undefined if only a packet from it was seen. */
  readonly member: Member | undefined
  /** The peer has not answered directly, so relays should try too. */
  readonly isIndirect: boolean
}

export interface UnverifiedPeer
  extends Pick<VerificationPing, 'id' | 'address' | 'sequence' | 'member'> {
  /** Whether the peer reported itself. */
  readonly isOwnWord: boolean
}

interface Asked {
  address: Address
  readonly sequence: number
  member: Member | undefined
  attempts: number
  nextAt: Instant
}

const maxUnverifiedPeers = 256

/** After this many attempts, a silent peer is dropped until it is reported again. */
const maxAttempts = 5

/** The most pings per probe timeout. When a hundred peers start together, all are unknown. */
const maxAsked = 10

/** How long to wait for an answer after the last ping, in probe timeouts. */
const lateRetries = 64

/** The first attempt that also uses relays, which costs seven datagrams instead of one. */
const indirectFrom = 5

export class UnverifiedPeers {
  readonly #pace: Pick<Pace, 'probeTimeoutMs'>
  readonly #peers = new Map<PeerId, Asked>()
  readonly #limit = new WindowLimit(maxAsked, () => this.#pace.probeTimeoutMs)

  constructor(pace: Pick<Pace, 'probeTimeoutMs'>) {
    this.#pace = pace
  }

  get size(): number {
    return this.#peers.size
  }

  has(id: PeerId): boolean {
    return this.#peers.has(id)
  }

  /** Records a peer that was seen or reported at an address. */
  add({ id, address, sequence, member, isOwnWord }: UnverifiedPeer, now: Instant): void {
    const known = this.#peers.get(id)
    if (known !== undefined) restate(known, member, now)
    else if (this.#peers.size < maxUnverifiedPeers || (isOwnWord && this.#forgetOldest())) {
      this.#peers.set(id, { address, sequence, member, attempts: 0, nextAt: now })
    }
  }

  /** Removes a peer that has entered the view. Returns false if it was not pending. */
  delete(id: PeerId): boolean {
    return this.#peers.delete(id)
  }

  /** Returns the peer's record if this ack verifies it. */
  answer(sequence: number, id: PeerId): Member | undefined {
    const unknownPeer = this.#peers.get(id)
    return unknownPeer?.sequence === sequence ? unknownPeer.member : undefined
  }

  /** Returns the peers to ping now, and those dropped because they never answered. */
  due(now: Instant, patience = 1): { ask: VerificationPing[]; silent: PeerId[] } {
    const ask: VerificationPing[] = []
    const silent: PeerId[] = []
    for (const [id, unknownPeer] of this.#dueFirst(now)) {
      if (unknownPeer.attempts === maxAttempts) {
        // Keep waiting: under load an answer may be late but still valid.
        unknownPeer.attempts++
        unknownPeer.nextAt = now + lateRetries * this.#pace.probeTimeoutMs
        continue
      }
      if (this.#limit.isReached(now)) continue
      if (unknownPeer.attempts > maxAttempts) {
        this.#peers.delete(id)
        silent.push(id)
        continue
      }
      this.#limit.take(now)
      // Back off, because more pings do not speed up an overloaded peer.
      const doublings = Math.max(0, unknownPeer.attempts++ - 1)
      unknownPeer.nextAt = now + this.#pace.probeTimeoutMs * patience * 2 ** doublings
      const { address, sequence, member } = unknownPeer
      ask.push({ id, address, sequence, member, isIndirect: unknownPeer.attempts >= indirectFrom })
    }
    return { ask, silent }
  }

  deadline(): Instant | undefined {
    let first: Instant | undefined
    for (const { nextAt } of this.#peers.values()) first = earliest(first, nextAt)
    return this.#limit.postpone(first)
  }

  /** Orders by fewest attempts, then by most recently reported, as most likely to be alive. */
  #dueFirst(now: Instant): [PeerId, Asked][] {
    const due = [...this.#peers].filter(([, { nextAt }]) => nextAt <= now).reverse()
    return due.sort(([, a], [, b]) => a.attempts - b.attempts)
  }

  /**
   * Evicts the oldest entry. A live peer answers within a round trip, so it is least likely alive.
   */
  #forgetOldest(): boolean {
    const [oldest] = this.#peers.keys()
    return oldest !== undefined && this.#peers.delete(oldest)
  }
}

/** Keeps the newest record and its address. At equal rank, the first address is tried first. */
function restate(known: Asked, member: Member | undefined, now: Instant): void {
  if (member === undefined) return
  if (known.member !== undefined && !outranks(member, known.member)) return
  // The peer may have answered relays before its record was known, so ask them again.
  if (known.member === undefined && known.attempts >= indirectFrom) {
    known.attempts = indirectFrom - 1
    known.nextAt = now
  }
  known.member = member
  if (member.address === known.address) return
  known.address = member.address
  known.attempts = 0
  known.nextAt = now
}
