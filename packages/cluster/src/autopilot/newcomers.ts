/**
 * A newcomer is a peer that recently joined an in-memory cluster. For each newcomer that is ready,
 * an orchestrator may kill one older peer, and it may pick voters. While there are fewer newcomers
 * than a majority, the voters survive that. Once there are as many, a majority of the votes must
 * move to the latest newcomers, because any earlier peer may be one of those being replaced.
 */
import { type Instant, majority, type PeerId, type Timing } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { Configuration } from '@quorate/replicated-state'
import { areOfDisks } from '../settings.ts'
import { decodeTags } from '../wire/tags.ts'

/** For how many session timeouts a peer is a newcomer: 30 s on a LAN, Kubernetes' grace period. */
const newcomerTimeouts = 6

/**
 * The `joinedAt` tag of a peer that may become a newcomer. Other peers may find its session in the
 * log before they hear its new tag. No session has this index, which is that of the bootstrap.
 */
export const notJoinedYet = 1

export interface Newcomer {
  readonly id: PeerId
  /** The log index that opened its first session. */
  readonly joinedAt: number
}

/** The newcomers of a cluster that are alive and may vote, the latest first. */
export function newcomersOf(members: readonly Member[], cluster: string | undefined): Newcomer[] {
  const newcomers: Newcomer[] = []
  for (const { id, status, tags } of members) {
    const { joinedAt, clusterId, isRetiring } = decodeTags(tags)
    const isCounted = status === 'alive' && clusterId === cluster && !isRetiring
    if (isCounted && joinedAt !== undefined && joinedAt !== notJoinedYet) {
      newcomers.push({ id, joinedAt })
    }
  }
  return newcomers.sort((a, b) => b.joinedAt - a.joinedAt)
}

/** The newcomers that must vote in a set of this size. None in a set that tolerates no failure. */
export function neededVoters(newcomers: readonly Newcomer[], size: number): readonly Newcomer[] {
  const needed = majority(size)
  return size >= 3 && newcomers.length >= needed ? newcomers.slice(0, needed) : []
}

/** The number of voters that the autopilot aims for: the target, or an odd number of peers. */
export function attainableVoters(seats: number, peers: number): number {
  return Math.min(seats, peers % 2 === 0 ? peers - 1 : peers)
}

/** Tracks whether this peer is a newcomer. */
export class NewcomerStatus {
  readonly #id: PeerId
  readonly #timing: Timing
  #phase: 'outside' | 'joining' | 'new' | 'settled'
  #until: Instant | undefined

  constructor(id: PeerId, timing: Timing, mayBeNewcomer: boolean) {
    this.#id = id
    this.#timing = timing
    this.#phase = mayBeNewcomer ? 'outside' : 'settled'
  }

  get deadline(): Instant | undefined {
    return this.#until
  }

  /** Whether this peer has had no session yet, and may become a newcomer. */
  get isPending(): boolean {
    return this.#phase === 'outside' || this.#phase === 'joining'
  }

  /** Initial voters replace no other peer, and voters with disks keep their votes in a restart. */
  onConfiguration({ voters, settings }: Configuration): void {
    if (this.#phase !== 'outside') return
    this.#phase = voters.includes(this.#id) || areOfDisks(settings) ? 'settled' : 'joining'
  }

  /** Returns true if this session makes the peer a newcomer. */
  onSessionOpened(now: Instant): boolean {
    if (this.#phase !== 'joining') return false
    this.#phase = 'new'
    this.#until = now + newcomerTimeouts * this.#timing.sessionTimeoutMs
    return true
  }

  /** Returns true if the peer has just stopped being a newcomer. */
  onTick(now: Instant): boolean {
    if (this.#until === undefined || now < this.#until) return false
    this.#phase = 'settled'
    this.#until = undefined
    return true
  }
}
