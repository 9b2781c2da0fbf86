/**
 * Warns when the event loop that runs the peer's machines stalls for nearly as long as the leader's
 * lease or the session lasts. The machines measure the stalls, so this needs no timer.
 */
import type { ClusterNotice } from '@quorate/cluster'
import { type Clock, type Instant, lanTiming, leaseMsAt, type Timing } from '@quorate/kernel'

/** A measured stall omits the time until the next step was due, so both shares leave a margin. */
const sessionShare = 1 / 2
const leaseShare = 2 / 3

/**
 * With the default lease or a longer one, an occasional election is ordinary on a busy machine. So a
 * leader must outlast its lease this often within `lostLeasesWindowMs`.
 */
const lostLeases = 3
const lostLeasesWindowMs = 60_000

const minRepeatMs = 600_000

type Stall = Pick<Extract<ClusterNotice, { type: 'stall' }>, 'ms' | 'role'>
type Limit = 'lease' | 'session'

export interface StallWarningFields {
  readonly stallMs: number
  readonly limit: Limit
  readonly limitMs: number
}

export interface StallWarningOptions {
  readonly clock: Pick<Clock, 'now'>
  /** The cluster's current timing. */
  readonly timing: () => Timing
  /** The lease that applies now, if it can differ from that of `timing`. */
  readonly leaseMs?: () => number
  /** Whether the machines run in a worker thread, which the application cannot block. */
  readonly isInWorker: boolean
  readonly warn: (fields: StallWarningFields, text: string) => void
}

export class StallWarning {
  readonly #options: StallWarningOptions
  readonly #warnedAt: Record<Limit, Instant> = {
    lease: Number.NEGATIVE_INFINITY,
    session: Number.NEGATIVE_INFINITY,
  }
  #leasesLostAt: Instant[] = []

  constructor(options: StallWarningOptions) {
    this.#options = options
  }

  onStall(stall: Stall): void {
    const { clock, isInWorker, warn } = this.#options
    const now = clock.now()
    const limit = this.#limitNear(stall, now)
    if (limit === undefined || now < this.#warnedAt[limit] + minRepeatMs) return
    // A warning about the session makes one about the lease redundant, but not the reverse.
    this.#warnedAt.lease = now
    this.#warnedAt[limit] = now
    const limitMs = limit === 'lease' ? this.#leaseMs : this.#options.timing().sessionTimeoutMs
    const fields = { stallMs: Math.round(stall.ms), limit, limitMs }
    warn(fields, textOf(fields, isInWorker))
  }

  get #leaseMs(): number {
    return this.#options.leaseMs?.() ?? leaseMsAt(this.#options.timing())
  }

  #limitNear({ ms, role }: Stall, now: Instant): Limit | undefined {
    const timing = this.#options.timing()
    const leaseMs = leaseMsAt(timing)
    if (ms >= sessionShare * timing.sessionTimeoutMs) return 'session'
    if (role === 'learner' || ms < leaseShare * leaseMs) return undefined
    // Any voter may be the next leader.
    if (leaseMs < leaseMsAt(lanTiming)) return 'lease'
    if (role !== 'leader' || ms < leaseMs) return undefined
    this.#leasesLostAt = [...this.#leasesLostAt.filter((at) => now - at < lostLeasesWindowMs), now]
    return this.#leasesLostAt.length >= lostLeases ? 'lease' : undefined
  }
}

function textOf({ stallMs, limit, limitMs }: StallWarningFields, isInWorker: boolean): string {
  const loop = isInWorker ? "the peer's worker thread" : 'the event loop'
  const loss =
    limit === 'lease'
      ? `a leader that stalls for ${limitMs} ms loses its lease, and writes wait for an election`
      : `a peer that stalls for about ${limitMs} ms loses its session and its locks`
  const ifPaused = 'give the process more CPU and memory, or use a slower timing preset'
  const remedy = isInWorker
    ? ifPaused
    : `if the application blocks the loop, set worker: true; otherwise ${ifPaused}`
  return `${loop} stalled for at least ${stallMs} ms; ${loss}; ${remedy}`
}
