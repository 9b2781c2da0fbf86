/**
 * This peer's wall clock, corrected to the median of the voters' clocks.
 *
 * It has no timer while idle, and asks the voters only when a caller needs the time. Every reading
 * compares the wall clock with the monotonic clock, so a jump is noticed before its first use. The
 * time then goes on by the monotonic clock until the voters have answered. Only they can tell a
 * wrong jump from a correction, or from a suspension of the machine.
 */
import type { Clock, Instant } from '@quorate/kernel'
import { detached } from '../async/async-context.ts'
import type { RealTime } from '../async/real-time.ts'
import type { DueClock } from '../jobs/due-clock.ts'
import type { ClockAnswer, OffsetRange } from './clock-poll.ts'

/** A wall clock this close to the majority's is used as it is. */
const toleranceMs = 1_000

/** A smaller move of the wall clock against the monotonic clock waits for the next comparison. */
const jumpMs = 250

/** How long `confirm` relies on a comparison. */
const maxAgeMs = 10_000

/** How long to keep asking silent voters while there is a quorum. Gossip may lag behind the log. */
const patienceMs = 5_000
const retryMs = 100

/** A read that takes longer has waited for a quorum. */
const slowReadMs = 1_000

export interface MajorityClockPorts {
  readonly time: RealTime
  readonly clock: Clock
  /** Rejects once the peer has stopped. */
  readonly poll: () => Promise<OffsetRange | undefined>
  /** Settles when this peer has heard from a quorum, or has stopped. */
  readonly untilQuorum: () => Promise<void>
  readonly warn: (text: string) => void
}

interface Comparison {
  readonly at: Instant
  /** The wall clock minus the monotonic clock. A jump changes it. */
  readonly leadMs: number
  /** What to add to the wall clock: 0 within the tolerance, undefined if no majority reported. */
  readonly offsetMs: number | undefined
}

export class MajorityClock implements DueClock {
  readonly time: RealTime
  readonly #ports: MajorityClockPorts
  #last: Comparison | undefined
  #comparing: Promise<void> | undefined
  #hasStopped = false
  #isSplit = false

  constructor(ports: MajorityClockPorts) {
    this.time = ports.time
    this.#ports = ports
  }

  get isOwnWrong(): boolean {
    return (this.#last?.offsetMs ?? 0) !== 0
  }

  readonly now = (): number => {
    const nowMs = this.stamp()()
    // After a suspension, the time would otherwise stay behind until a caller settles it.
    if (this.#last !== undefined) void this.settle()
    return nowMs
  }

  readonly stamp = (): (() => number) => {
    const { clock } = this.#ports
    const wallMs = clock.wall()
    const leadMs = wallMs - clock.now()
    return () => wallMs + this.#offsetAt(leadMs)
  }

  readonly settle = (): Promise<void> | undefined => {
    const last = this.#last
    return last === undefined || hasJumped(last.leadMs, this.#leadMs())
      ? this.#compare()
      : undefined
  }

  readonly confirm = (): Promise<void> | undefined => {
    const last = this.#last
    const settling = this.settle()
    if (settling !== undefined || last === undefined) return settling
    if (this.#ports.clock.now() - last.at <= maxAgeMs) return undefined
    const comparing = this.#compare()
    // Voters that did not report last time must not delay every job.
    return last.offsetMs === undefined ? undefined : comparing
  }

  #leadMs(): number {
    const { clock } = this.#ports
    return clock.wall() - clock.now()
  }

  /** What to add to a reading of the wall clock that had this lead. */
  #offsetAt(leadMs: number): number {
    const last = this.#last
    if (last?.offsetMs === undefined) return 0
    return last.offsetMs + (hasJumped(last.leadMs, leadMs) ? Math.round(last.leadMs - leadMs) : 0)
  }

  #compare(): Promise<void> | undefined {
    if (this.#hasStopped) return undefined
    this.#comparing ??= detached(async () => {
      try {
        await this.#askUntilAnswered()
      } catch {
        this.#hasStopped = true
      }
      this.#comparing = undefined
    })
    return this.#comparing
  }

  /** Waits while there is no quorum: a write by an unchecked clock would commit afterwards. */
  async #askUntilAnswered(): Promise<void> {
    const { clock, poll, untilQuorum } = this.#ports
    let giveUpAt = clock.now() + patienceMs
    for (;;) {
      const leadMs = this.#leadMs()
      const result = await poll()
      // The offsets refer to the wall clock as it was at each answer.
      if (hasJumped(leadMs, this.#leadMs())) continue
      if (result !== undefined) {
        this.#record(leadMs, this.#offsetIn(result, leadMs))
        return this.#warnIfSplit(result)
      }
      const readAt = clock.now()
      await untilQuorum().catch(() => {})
      if (clock.now() - readAt > slowReadMs) giveUpAt = clock.now() + patienceMs
      if (clock.now() >= giveUpAt) return this.#record(leadMs, undefined)
      await new Promise<void>((resolve) => clock.setTimer(clock.now() + retryMs, resolve))
    }
  }

  /** If the voters leave a choice, as two that disagree do, the time goes on without a jump. */
  #offsetIn({ minMs, maxMs }: OffsetRange, leadMs: number): number {
    const offsetMs = Math.round(Math.min(Math.max(this.#offsetAt(leadMs), minMs), maxMs))
    return Math.abs(offsetMs) > toleranceMs ? offsetMs : 0
  }

  /** Waiting for the slower clock instead would stop all jobs beside a clock that is set to 1970. */
  #warnIfSplit({ minMs, maxMs, ends }: OffsetRange): void {
    const wasSplit = this.#isSplit
    // Slow answers widen the range too, but show no disagreement.
    this.#isSplit = maxMs - minMs - ends[0].roundTripMs - ends[1].roundTripMs > toleranceMs
    if (!this.#isSplit || wasSplit) return
    this.#ports.warn(splitText(ends, this.#ports.clock.wall(), this.stamp()()))
  }

  #record(leadMs: number, offsetMs: number | undefined): void {
    const wasWrong = this.isOwnWrong
    this.#last = { at: this.#ports.clock.now(), leadMs, offsetMs }
    if (offsetMs && !wasWrong) this.#ports.warn(wrongClockText(offsetMs))
  }
}

function hasJumped(fromLeadMs: number, toLeadMs: number): boolean {
  return Math.abs(toLeadMs - fromLeadMs) > jumpMs
}

function splitText(ends: readonly ClockAnswer[], wallMs: number, usedMs: number): string {
  const show = (ms: number) => new Date(ms).toJSON()
  const clocks = ends.map((one) => `${one.peer.name} has ${show(wallMs + one.clockOffsetMs)}`)
  return (
    `the voters' wall clocks disagree, and no majority decides: ${clocks.join(' and ')}; this peer ` +
    `uses ${show(usedMs)}, so delayed items and schedules may run early or late; synchronize the ` +
    "hosts' clocks, and start any voter that is down"
  )
}

function wrongClockText(offsetMs: number): string {
  const distance = `${(Math.abs(offsetMs) / 1_000).toFixed(1)} s ${offsetMs < 0 ? 'ahead of' : 'behind'}`
  return (
    `this peer's wall clock is ${distance} the voters' clocks, so its delays and schedules use ` +
    "theirs, and its schedulers hand over; synchronize the host's clock, for example with chrony"
  )
}
