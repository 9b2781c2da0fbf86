/**
 * Detects that the host was suspended. During a suspension the monotonic clock stops while the wall
 * clock continues, so an expired lease or session still looks valid. The wall clock's gain over the
 * monotonic clock is the lost time.
 *
 * Two clocks that only drift may diverge as far as the drift bound allows, and leases and sessions
 * already account for that. So the wall clock's lead over the monotonic clock may grow at that rate
 * (the baseline), and any growth beyond it counts as lost. If the lead shrinks (the wall clock was
 * set back), it becomes the new baseline; this hides an equal amount of suspension between the same
 * two observations. A wall clock that is set forward looks like a suspension. That is safe, but the
 * peer loses its leases.
 *
 * Invariant: between any two instants, the monotonic clock, the observed lost time and `unseenMs`
 * together advance by at least 1 − driftBound of the wall clock's advance, minus the wall clock's
 * resolution, unless the wall clock was set back.
 */

import type { Clock } from '../ports/clock.ts'
import type { Instant } from './machine.ts'

/**
 * Lost time above this threshold counts as a suspension; smaller amounts show only in `unseenMs`.
 * Wall clocks are read in whole milliseconds and get adjusted by a few, which must not depose a
 * leader.
 */
export const suspensionMs = 25

/** The wall clock's resolution. A smaller apparent gain is ignored. */
const wallGrainMs = 1

/**
 * A reading that takes longer than this was interrupted, and is repeated. The pause would look like
 * lost time, so the reported end of a lease would be too early.
 */
const preciseMs = 0.05

const maxReadings = 5

/** If every reading is interrupted, one that took longer than this does not move the baseline. */
const usableMs = 5

/** The wall clock, and the monotonic clock just before and just after it. */
interface Reading {
  readonly before: Instant
  readonly wall: number
  readonly after: Instant
}

/** The wall clock's lead when no time was lost, and when it was measured. */
export interface Baseline {
  readonly lead: number
  readonly at: Instant
}

export class Suspension {
  readonly #clock: Pick<Clock, 'now' | 'wall'>
  #riseRate: number
  /** The last lead of the wall clock that meant no lost time, and when it was measured. */
  #lead: number
  #at: Instant

  /** `driftBound`: both clocks advance at rates between 1 − driftBound and 1 + driftBound. */
  constructor(clock: Pick<Clock, 'now' | 'wall'>, driftBound: number) {
    this.#clock = clock
    this.#riseRate = riseRateOf(driftBound)
    const { wall, after } = read(clock)
    this.#at = after
    this.#lead = wall - after
  }

  /** Lowers the drift bound. It never rises, because leases under the lower one may still run. */
  limitDrift(driftBound: number): void {
    this.#riseRate = Math.min(this.#riseRate, riseRateOf(driftBound))
  }

  /**
   * Lost milliseconds that `observe` has not reported yet, measured now; never negative. If the
   * process is paused between the clock readings, it reads again. If that keeps happening, the time
   * between the readings counts as lost.
   */
  get unseenMs(): number {
    return lostSince(this.#lead, this.#at, this.#clock, this.#riseRate)
  }

  /**
   * The result of the last observation. Pass it to `unseenSince` to compute `unseenMs` elsewhere.
   */
  get baseline(): Baseline {
    return { lead: this.#lead, at: this.#at }
  }

  /**
   * Compares the clocks. Returns the milliseconds lost in a suspension since the last observation,
   * or 0 if there was none. Each suspension is reported only once.
   */
  observe(): number {
    const { before, wall, after: now } = read(this.#clock)
    // Time between the readings makes the lead look smaller, so the real loss is at least this.
    const lead = wall - now
    const baseline = this.#baseline(now)
    const lostMs = lead - baseline
    if (lostMs > suspensionMs) {
      this.#move(lead, now)
      return lostMs
    }
    if (now - before <= usableMs) this.#move(Math.min(lead, baseline), now)
    return 0
  }

  /** How far the wall clock may be ahead by now without any lost time. */
  #baseline(now: Instant): number {
    return risenTo(now, this.#lead, this.#at, this.#riseRate)
  }

  #move(lead: number, at: Instant): void {
    this.#lead = lead
    this.#at = at
  }
}

/**
 * Computes `Suspension.unseenMs` from the baseline of a `Suspension` in another thread. Both
 * threads must read the same monotonic clock.
 */
export function unseenSince(
  { lead, at }: Baseline,
  clock: Pick<Clock, 'now' | 'wall'>,
  driftBound: number,
): number {
  return lostSince(lead, at, clock, riseRateOf(driftBound))
}

function lostSince(
  lead: number,
  at: Instant,
  clock: Pick<Clock, 'now' | 'wall'>,
  riseRate: number,
): number {
  const { before, wall } = read(clock)
  const lostMs = wall - before - risenTo(before, lead, at, riseRate)
  return lostMs < wallGrainMs ? 0 : lostMs
}

/** Returns the first precise reading, or else the quickest. */
function read(clock: Pick<Clock, 'now' | 'wall'>): Reading {
  let best = readOnce(clock)
  for (let count = 1; count < maxReadings && durationOf(best) >= preciseMs; count++) {
    const next = readOnce(clock)
    if (durationOf(next) <= durationOf(best)) best = next
  }
  return best
}

function readOnce(clock: Pick<Clock, 'now' | 'wall'>): Reading {
  return { before: clock.now(), wall: clock.wall(), after: clock.now() }
}

function durationOf({ before, after }: Reading): number {
  return after - before
}

function risenTo(now: Instant, lead: number, at: Instant, riseRate: number): number {
  return lead + (now - at) * riseRate
}

function riseRateOf(driftBound: number): number {
  return driftBound / (1 - driftBound)
}
