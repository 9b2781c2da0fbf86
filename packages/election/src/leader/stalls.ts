/**
 * Tells whether this peer is sick: it keeps stalling, while a majority of the voters does not. A longer
 * election timeout would then make every write wait for its stalls, so another voter should lead.
 *
 * The heartbeats of a leader that keeps stalling ask each voter for its longest recent stall. Stalls
 * that begin when a peer replaces a leader that lost its lease probably come with the leader's work.
 * So do those that an earlier leader had only while it led (see `WorkBaseline`). Both count only once
 * they have doubled, or the leadership would go round among the voters. If they have moved it a second
 * time, stalls of any length are the work's. One or two stalls after an election are forgotten again.
 */
import { type Instant, majority, type PeerId } from '@quorate/kernel'
import type { VoterSet } from '../voting/voter-set.ts'
import { maxPeriodMs } from '../wire/wire.ts'
import { WorkBaseline } from './work-baseline.ts'

/** One or two stalls may be chance. */
const repeats = 3
/** For how many usual election timeouts a stall or an acknowledgement counts as recent. */
const recentTimeouts = 12

interface Stall {
  readonly ms: number
  readonly endedAt: Instant
}

/** What a leader that keeps stalling has shown of it. */
export interface LeaderStalls {
  readonly ms: number
  /** Whether it has asked for a longer election timeout, so that a lease was lost before. */
  readonly wereTolerated: boolean
}

export class Stalls {
  readonly #id: PeerId
  readonly baseline: WorkBaseline
  readonly #timing: { readonly electionTimeoutMs: number; readonly leaseMs: number }
  readonly #voterSet: VoterSet
  #stalls: Stall[] = []
  /** When each voter last reported stalls that were far shorter than this peer's. */
  readonly #healthyAt = new Map<PeerId, Instant>()
  /** The voters whose latest report had a stall that endangers a lease. */
  #stalling: readonly PeerId[] = []
  /** The voters that could do this peer's work as the leader; undefined if all could. */
  #successors: readonly PeerId[] | undefined
  /** The longest stall from replacing a stalled leader until `until`. It is kept only if stalls repeat. */
  #inherited: { readonly until: Instant; ms: number; hasRepeated: boolean } | undefined

  constructor(
    id: PeerId,
    timing: { readonly electionTimeoutMs: number; readonly leaseMs: number },
    voterSet: VoterSet,
  ) {
    this.#id = id
    this.baseline = new WorkBaseline(timing)
    this.#timing = timing
    this.#voterSet = voterSet
  }

  get #recentMs(): number {
    return recentTimeouts * this.#timing.electionTimeoutMs
  }

  onStall(ms: number, successors: readonly PeerId[] | undefined, now: Instant): void {
    this.#successors = successors
    this.#forget(now)
    const isFirst = !this.#stalls.some((stall) => this.#endangersLease(stall.ms))
    this.#stalls.push({ ms: Math.min(ms, maxPeriodMs), endedAt: now })
    const inherited = this.#inherited
    if (inherited === undefined) return
    // Otherwise one chance stall after an election would excuse this leader for as long as it leads.
    if (isFirst && !inherited.hasRepeated) inherited.ms = 0
    if (now < inherited.until) inherited.ms = Math.max(inherited.ms, ms)
    inherited.hasRepeated ||= this.repeatedMs(now) !== undefined
  }

  /** A leader has lost its lease while it was alive. `stalls` is undefined unless it kept stalling. */
  onLost(leader: PeerId, stalls: LeaderStalls | undefined, now: Instant): void {
    const until = now + 2 * this.#recentMs
    const ms = stalls?.wereTolerated ? Number.POSITIVE_INFINITY : stalls?.ms
    if (ms !== undefined) this.baseline.onLost(leader, ms, until)
    if (leader === this.#id) return
    const wasStalling = this.repeatedMs(now) !== undefined
    this.#inherited = wasStalling ? undefined : { until, ms: 0, hasRepeated: false }
  }

  /** A priority can bring the leadership back to this peer, so its own stalls make a baseline too. */
  onFollowing(now: Instant): void {
    this.#inherited = undefined
    const ms = this.longestMs(now)
    this.baseline.onReport(this.#id, this.#endangersLease(ms ?? 0) ? ms : undefined, now)
  }

  /** Whether this peer keeps stalling as an earlier leader did. */
  repeatsBaseline(now: Instant): boolean {
    if (this.baseline.ms(now) === 0 || this.longestMs(now) === undefined) return false
    return this.repeatedMs(now) !== undefined
  }

  /** What an acknowledgement reports; undefined without a recent stall. */
  longestMs(now: Instant): number | undefined {
    if (now >= (this.#stalls.at(-1)?.endedAt ?? -Infinity) + this.#recentMs) return undefined
    const recent = this.#stalls.filter(({ endedAt }) => now < endedAt + this.#recentMs)
    return Math.max(...recent.map(({ ms }) => ms))
  }

  /** Takes a voter's report. A voter that reports nothing never counts as healthy. */
  onAck(from: PeerId, stallMs: number | undefined, now: Instant): void {
    const isStalling = this.#endangersLease(stallMs ?? 0)
    this.baseline.onReport(from, isStalling ? stallMs : undefined, now)
    if (isStalling !== this.isStalling(from)) {
      this.#stalling = this.#voterSet.voters.filter((voter) =>
        voter === from ? isStalling : this.isStalling(voter),
      )
    }
    const ownMs = this.repeatedMs(now)
    if (ownMs === undefined || !this.#voterSet.isVoter(from)) return
    if (stallMs !== undefined && 2 * stallMs < ownMs) this.#healthyAt.set(from, now)
    else this.#healthyAt.delete(from)
  }

  isStalling(voter: PeerId): boolean {
    return this.#stalling.includes(voter)
  }

  /** A healthy voter that can do the work, if this peer is sick. */
  healthierVoter(now: Instant): PeerId | undefined {
    const workMs = Math.max(this.#inherited?.ms ?? 0, this.baseline.ms(now))
    if ((this.repeatedMs(now) ?? 0) <= 2 * workMs) return undefined
    const { voters } = this.#voterSet
    const healthy = voters.filter((voter) => this.#healthyAt.has(voter))
    const successor = healthy.find((voter) => this.#successors?.includes(voter) ?? true)
    return healthy.length >= majority(voters.length) ? successor : undefined
  }

  /** The length that this peer's stalls have reached repeatedly, if it endangers a lease. */
  repeatedMs(now: Instant): number | undefined {
    if (this.#stalls.length < repeats) return undefined
    this.#forget(now)
    const lengths = this.#stalls.map(({ ms }) => ms).sort((a, b) => b - a)
    const ms = lengths[repeats - 1] ?? 0
    return this.#endangersLease(ms) ? ms : undefined
  }

  #endangersLease(ms: number): boolean {
    return ms >= this.#timing.leaseMs / 2
  }

  #forget(now: Instant): void {
    this.#stalls = this.#stalls.filter(({ endedAt }) => now < endedAt + repeats * this.#recentMs)
    for (const [voter, at] of this.#healthyAt) {
      if (now >= at + this.#recentMs) this.#healthyAt.delete(voter)
    }
  }
}
