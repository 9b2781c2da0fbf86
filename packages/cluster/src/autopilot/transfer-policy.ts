/**
 * Chooses the target of an automatic leadership transfer: a voter with strictly higher priority, or
 * any fit voter if the leader is stopping or cannot write. At equal priority, a voter displaces only an
 * `IdleLeader`. A voter that loses leadership soon after gaining it, or fails to take over, is skipped
 * with exponential backoff, so that leadership does not flap.
 *
 * This class only proposes. The transfer itself checks that the target reaches a majority.
 */
import type { ElectionEffect } from '@quorate/election'
import type { Instant, PeerId } from '@quorate/kernel'

/** Leadership that lasts fewer than this many election timeouts counts as a failure. */
const steadyPeriods = 10
/** How many times the backoff doubles at most. */
const maxDoublings = 8
/** A voter that lacks more entries than this will not catch up soon. */
const maxLag = 1_024
/**
 * A transfer to a voter with a slow disk stops writes for several syncs, and another voter may win
 * the election. So a leader first leads for this many of the target's syncs.
 */
const steadySyncs = 20
/** The limit of that wait. A longer write was a hung disk or a stalled process. */
const maxSlowWaitMs = 100_000

/** The leader's view of a voter. */
export interface Fitness {
  /** Whether the voter is alive and has an open link. */
  readonly isReachable: boolean
  /** How many entries the voter lacks; undefined if unknown. */
  readonly lag: number | undefined
  /** About how long its disk writes take. @default 0, which means that they are not slow */
  readonly slowSyncMs?: number
  /** False while it may be in a crash loop. @default true */
  readonly isStable?: boolean
  /** When its process started, if it has work for the leader and the leader has none. */
  readonly neededSince?: Instant | undefined
  /** Whether the voter set is uncommitted, or this voter lacks it. @default false */
  readonly isPending?: boolean
  /** See `workRankOf`. @default 0 */
  readonly workRank?: number
  /** Whether its process has stalled recently. @default false */
  readonly isStalling?: boolean
  /** Whether repeated stalls have just cost it the leadership, and it is not yet known if they go on. */
  readonly hasStalledAsLeader?: boolean
}

export interface TransferPolicyOptions {
  readonly id: PeerId
  readonly timing: { readonly electionTimeoutMs: number; readonly roundMs: number }
  readonly fitnessOf: (peer: PeerId, now: Instant) => Fitness
}

interface Failures {
  readonly count: number
  readonly at: Instant
  readonly until: Instant
}

export class TransferPolicy {
  readonly #timing: TransferPolicyOptions['timing']
  readonly #id: PeerId
  readonly #fitnessOf: (peer: PeerId, now: Instant) => Fitness
  /** The priorities of all voters, including this one. */
  #priorities: ReadonlyMap<PeerId, number> = new Map()
  /** The voters with a higher priority than this peer. */
  #better: readonly (readonly [PeerId, number])[] = []
  readonly #failures = new Map<PeerId, Failures>()
  /** The current leader, or the target of the latest transfer, and since when. */
  #leadership: { readonly leader: PeerId; readonly since: Instant; hasLed: boolean } | undefined
  #checkAt: Instant | undefined
  /** Since when this peer has led without interruption. */
  #leadingSince: Instant | undefined
  /** Since when this peer has been unfit to lead. */
  #unfitSince: Instant | undefined

  constructor({ id, timing, fitnessOf }: TransferPolicyOptions) {
    this.#id = id
    this.#timing = timing
    this.#fitnessOf = fitnessOf
  }

  get #steadyMs(): number {
    return steadyPeriods * this.#timing.electionTimeoutMs
  }

  get #checkEveryMs(): number {
    return 4 * this.#timing.roundMs
  }

  /** When to call `next` again; undefined while there is no possible target. */
  deadline(): Instant | undefined {
    return this.#checkAt
  }

  /** Sets the voters and their priorities. Returns the priorities that changed. */
  learn(priorities: ReadonlyMap<PeerId, number>): readonly (readonly [PeerId, number])[] {
    const before = this.#priorities
    const own = priorities.get(this.#id) ?? 0
    this.#priorities = priorities
    this.#better = [...priorities].filter(([, priority]) => priority > own)
    for (const peer of this.#failures.keys()) {
      if (!priorities.has(peer)) this.#failures.delete(peer)
    }
    return [...priorities].filter(([peer, priority]) => (before.get(peer) ?? 0) !== priority)
  }

  onElection(effects: readonly ElectionEffect[], now: Instant): void {
    for (const effect of effects) {
      if (effect.type === 'leader') this.#onLeader(effect.leader, now)
      else if (effect.type === 'transfer') this.#onTransfer(effect, now)
    }
  }

  /**
   * Returns the voter to transfer leadership to now, if any. Checks periodically, and only at the
   * leader. `toAnyVoter`: this peer has no free disk space and should not lead. Other voters may be
   * running out of space at the same moment, in which case no leader could be elected, so they
   * first get time to report it. `isBusier`: whether a voter should lead even at equal priority.
   */
  next(
    now: Instant,
    isLeading: boolean,
    toAnyVoter = false,
    isBusier?: (voter: PeerId) => boolean,
  ): PeerId | undefined {
    this.#leadingSince = isLeading ? (this.#leadingSince ?? now) : undefined
    const wanted = toAnyVoter ? this.#others : this.#preferred(isBusier)
    this.#unfitSince = toAnyVoter ? (this.#unfitSince ?? now) : undefined
    const first = this.#unfitSince === undefined ? now : this.#unfitSince + this.#checkEveryMs
    const isWanted = isLeading && wanted.length > 0
    this.#checkAt = isWanted ? Math.max(this.#checkAt ?? first, first) : undefined
    if (this.#checkAt === undefined || now < this.#checkAt) return undefined
    this.#checkAt = now + this.#checkEveryMs
    const due = wanted.filter(([peer]) => {
      if (toAnyVoter) return this.#isRested(peer, now)
      const { isPending, hasStalledAsLeader } = this.#fitnessOf(peer, now)
      // Only as a follower can it learn that the stalls were its work's, and not its own.
      if (hasStalledAsLeader && !isBusier?.(peer)) return false
      // A new voter refuses a transfer until it knows of its vote, which would count as a failure.
      return this.mayPrefer(peer, now) && !isPending
    })
    return this.#best(due, now)
  }

  /**
   * Like `next`, for a leader that will soon end. It has no time to back off from a target that has
   * failed once.
   */
  nextBeforeEnd(now: Instant): PeerId | undefined {
    if (now < (this.#checkAt ?? now)) return undefined
    this.#checkAt = now + this.#checkEveryMs
    return this.transferee(now)
  }

  #preferred(isBusier?: (voter: PeerId) => boolean): readonly (readonly [PeerId, number])[] {
    if (isBusier === undefined) return this.#better
    const own = this.#priorities.get(this.#id) ?? 0
    return this.#others.filter(([peer, its]) => its > own || (its === own && isBusier(peer)))
  }

  #isRested(peer: PeerId, now: Instant): boolean {
    return now >= (this.#failures.get(peer)?.until ?? now)
  }

  /** Whether a higher priority would make `target` the leader, once it votes and has caught up. */
  mayPrefer(target: PeerId, now: Instant): boolean {
    const {
      isReachable,
      isStable = true,
      neededSince,
      slowSyncMs = 0,
    } = this.#fitnessOf(target, now)
    // For a voter that is needed, only `isStable` counts the failures of its earlier runs.
    const isExcused =
      neededSince !== undefined && neededSince >= (this.#failures.get(target)?.at ?? 0)
    if (!isReachable || !isStable || !(isExcused || this.#isRested(target, now))) return false
    return now >= (this.#leadingSince ?? now) + Math.min(steadySyncs * slowSyncMs, maxSlowWaitMs)
  }

  /** The voter that should take over when this leader stops. */
  transferee(now: Instant, isAllowed = (_voter: PeerId) => true): PeerId | undefined {
    const allowed = this.#others.filter(([peer]) => isAllowed(peer))
    return this.#best(allowed, now)
  }

  get #others(): readonly (readonly [PeerId, number])[] {
    return [...this.#priorities].filter(([peer]) => peer !== this.#id)
  }

  #onLeader(leader: PeerId | undefined, now: Instant): void {
    // Having no known leader says nothing yet: the same leader may continue, or another may start.
    if (leader === undefined) return
    if (leader === this.#leadership?.leader) {
      this.#leadership.hasLed = true
      return
    }
    this.#onLeadershipEnded(now)
    this.#leadership = { leader, since: now, hasLed: true }
  }

  #onTransfer({ target, outcome }: ElectionEffect & { type: 'transfer' }, now: Instant): void {
    if (outcome === 'handed-over') this.#leadership = { leader: target, since: now, hasLed: false }
    else if (outcome === 'unreachable' || outcome === 'behind') this.#failed(target, now)
  }

  #onLeadershipEnded(now: Instant): void {
    if (this.#leadership === undefined) return
    const { leader, since, hasLed } = this.#leadership
    // With slow disks, a failed election can take longer than a steady leadership.
    if (!hasLed || now < since + this.#steadyMs) this.#failed(leader, now)
    else this.#failures.delete(leader)
  }

  #failed(peer: PeerId, now: Instant): void {
    if (!this.#priorities.has(peer)) return
    const before = this.#failures.get(peer)?.count ?? 0
    const count = Math.min(before + 1, maxDoublings)
    this.#failures.set(peer, { count, at: now, until: now + this.#steadyMs * 2 ** count })
  }

  /** The fit voter with the highest priority. Ties go to the most work, then no stalls, then the smallest lag. */
  #best(voters: readonly (readonly [PeerId, number])[], now: Instant): PeerId | undefined {
    const fit = voters.flatMap(([peer, priority]) => {
      const { isReachable, lag, workRank: rank = 0, isStalling } = this.#fitnessOf(peer, now)
      return isReachable && lag !== undefined && lag <= maxLag
        ? [{ peer, priority, rank, stalls: isStalling ? 1 : 0, lag }]
        : []
    })
    fit.sort(
      (a, b) => b.priority - a.priority || b.rank - a.rank || a.stalls - b.stalls || a.lag - b.lag,
    )
    return fit[0]?.peer
  }
}
