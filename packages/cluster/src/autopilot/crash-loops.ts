/**
 * Keeps a peer that crashes again and again from taking the leadership after each restart. From the
 * second crash of a leader on, a process of that priority must first stay up for a while.
 *
 * Crashes are counted by priority, because a peer in memory returns with a new id, and may have a
 * new name and address. Every peer counts them, because any voter may be the next leader.
 */
import { type Instant, type PeerId, type PeriodTiming, safetyPeriodOf } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { isGone } from '../members/is-gone.ts'
import { decodeTags } from '../wire/tags.ts'

/** After this many safety periods without a crash, the earlier ones no longer count. */
export const forgetPeriods = 120

/** How many safety periods a peer waits after this many failed attempts: 1, 4, 16, then 64. */
export function backoffPeriods(failures: number): number {
  return 4 ** Math.min(failures, 3)
}

interface Run {
  readonly boot: number
  readonly priority: number
  readonly since: Instant
  hasLed: boolean
}

export class CrashLoops {
  readonly #timing: PeriodTiming
  /** The process run of each live member. */
  readonly #runs = new Map<PeerId, Run>()
  /** By priority: how many leaders have crashed, and when any process last did. */
  readonly #crashes = new Map<number, { readonly count: number; readonly at: Instant }>()

  constructor(timing: PeriodTiming) {
    this.#timing = timing
  }

  onMember(member: Member, now: Instant): void {
    const { id, status } = member
    const { boot, priority } = decodeTags(member.tags)
    const run = this.#runs.get(id)
    if (run?.boot === boot && !isGone(member)) return
    if (run !== undefined && status !== 'left') {
      const count = this.#countOf(run.priority, now) + (run.hasLed ? 1 : 0)
      this.#crashes.set(run.priority, { count, at: now })
    }
    if (isGone(member) || member.tags.length === 0) this.#runs.delete(id)
    else this.#runs.set(id, { boot, priority, since: now, hasLed: false })
  }

  /** Records that `peer` leads, or gets a vote in order to lead. */
  onLeader(peer: PeerId): void {
    const run = this.#runs.get(peer)
    if (run !== undefined) run.hasLed = true
  }

  /**
   * Whether `peer` has been up long enough to take over. `isNeeded`: it has work for the leader that
   * runs nowhere until then, which is worse than another crash.
   */
  isStable(peer: PeerId, now: Instant, isNeeded = false): boolean {
    const run = this.#runs.get(peer)
    if (run === undefined) return true
    const count = this.#countOf(run.priority, now)
    const periods = isNeeded ? 1 : backoffPeriods(count - 1)
    return count < 2 || now - run.since >= periods * safetyPeriodOf(this.#timing)
  }

  /** When this peer learned of the current run of `peer`. */
  sinceOf(peer: PeerId): Instant | undefined {
    return this.#runs.get(peer)?.since
  }

  #countOf(priority: number, now: Instant): number {
    const { count = 0, at = now } = this.#crashes.get(priority) ?? {}
    return now - at < forgetPeriods * safetyPeriodOf(this.#timing) ? count : 0
  }
}
