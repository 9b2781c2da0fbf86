/**
 * Tracks whether this peer has joined, for callers of `ready()`. Other peers may refuse it, for
 * example because their secret differs. A refusal rejects the callers if this peer has heard from
 * no other peer. That can change, so it is worth waiting again.
 *
 * A caller may stop another process next. So after joining, the wait continues until the cluster
 * can tolerate the loss of a voter. That wait is limited, because there may be no peer to replace a
 * lost voter. A replica on an empty disk knows whether there is one, and then waits without a limit.
 */
import {
  type Clock,
  type Instant,
  type PeriodTiming,
  safetyPeriodOf,
  type Timing,
} from '@quorate/kernel'
import { PendingCalls } from '../async/pending-calls.ts'

/** How long to wait after a refusal, in case other peers accept this one. */
const graceMs = 400

/**
 * A voter lost without crash evidence is dropped after one safety period and replaced soon after.
 */
const tolerancePeriods = 2

/** The limit once many replicas have joined together: their votes move only afterwards, and slowly. */
const maxPeriods = 12

/**
 * Each interval between failure tolerance checks is longer than the last. A check reads every member,
 * so thirty peers that checked often would slow the changes that they wait for.
 */
const checkInterval = { firstMs: 5, growth: 1.04, maxBeats: 4 }

/** How many heartbeats after joining this peer may still need to meet all live members. */
const meetingBeats = 8

/** The maximum number of distinct refusals to report. */
const maxReportedRefusals = 64

const intolerantText =
  'ready() has stopped waiting for the votes to move, so killing older peers now may leave no majority; ' +
  'end them one at a time with stop(), and check `quorate status` for missing or overloaded voters'

/**
 * Returns `'later'` while many replicas join, which the leader lets finish first. Returns `'moving'`
 * while a vote has to move and can, and that time does not count toward the limit.
 */
type ToleranceCheck = (hasJustJoined: boolean) => boolean | 'later' | 'moving'

export class Readiness {
  readonly #clock: Clock
  readonly #timing: Pick<Timing, 'beatMs'> & PeriodTiming
  readonly #hasOtherMembers: () => boolean
  readonly #toleratesFailure: ToleranceCheck
  readonly #warn: (text: string) => void
  readonly #waiting = new PendingCalls<void, 'ready'>()
  readonly #reported = new Set<string>()
  #phase: 'joining' | 'joined' | 'ready' | 'stopped' = 'joining'
  #meetsMembersUntil: Instant = Number.NEGATIVE_INFINITY
  #joinedAt: Instant = 0
  #disarm: (() => void) | undefined

  constructor(
    clock: Clock,
    timing: Pick<Timing, 'beatMs'> & PeriodTiming,
    hasOtherMembers: () => boolean,
    toleratesFailure: ToleranceCheck,
    warn: (text: string) => void,
  ) {
    this.#clock = clock
    this.#timing = timing
    this.#hasOtherMembers = hasOtherMembers
    this.#toleratesFailure = toleratesFailure
    this.#warn = warn
  }

  get hasJoined(): boolean {
    return this.#phase === 'joined' || this.#phase === 'ready'
  }

  joined(): void {
    if (this.#phase !== 'joining') return
    this.#phase = 'joined'
    this.#disarm?.()
    // A refusal after joining is a new problem, so report it again.
    this.#reported.clear()
    this.#meetsMembersUntil = this.#clock.now() + meetingBeats * this.#timing.beatMs
    this.#joinedAt = this.#clock.now()
    this.#check(tolerancePeriods, checkInterval.firstMs)
  }

  #check(limit: number, againMs: number): void {
    const now = this.#clock.now()
    this.#disarm = undefined
    const verdict = this.#toleratesFailure(now < this.#meetsMembersUntil)
    if (verdict === 'moving') this.#joinedAt = now
    const periods = verdict === 'later' ? maxPeriods : limit
    const until = this.#joinedAt + periods * safetyPeriodOf(this.#timing)
    if (verdict === true || now >= until) {
      this.#phase = 'ready'
      if (verdict !== true) this.#warn(intolerantText)
      return this.#waiting.resolve('ready')
    }
    const { growth, maxBeats } = checkInterval
    const laterMs = Math.min(growth * againMs, maxBeats * this.#timing.beatMs)
    const checkAt = Math.min(now + againMs, until)
    this.#disarm = this.#clock.setTimer(checkAt, () => this.#check(periods, laterMs))
  }

  /** Rejects current and future waits, because the peer has stopped. */
  stop(reason: unknown): void {
    this.#phase = 'stopped'
    this.#disarm?.()
    this.#waiting.stop(() => reason)
  }

  /**
   * Records a refusal, and returns whether it is new. Waiting callers are rejected with it unless
   * another peer is heard in time. With `isFinal`, they are rejected regardless.
   */
  refused(error: Error, isFinal = false): boolean {
    if (this.#phase === 'joining' && this.#disarm === undefined) {
      this.#disarm = this.#clock.setTimer(this.#clock.now() + graceMs, () => {
        this.#disarm = undefined
        if (isFinal || !this.#hasOtherMembers()) this.#waiting.reject('ready', error)
      })
    }
    return this.noted(error)
  }

  /** Records a refusal that rejects no caller, and returns whether it is new. */
  noted(error: Error): boolean {
    const isNew = !this.#reported.has(error.message) && this.#reported.size < maxReportedRefusals
    // Bounded, because any host on the network can cause refusals from ever new addresses.
    if (isNew) this.#reported.add(error.message)
    return isNew
  }

  /** Rejects with the signal's reason, the reason the peer stopped, or the refusal. */
  async wait(signal: AbortSignal | undefined): Promise<void> {
    signal?.throwIfAborted()
    if (this.#phase !== 'ready') await this.#waiting.wait('ready', { signal })
  }
}
