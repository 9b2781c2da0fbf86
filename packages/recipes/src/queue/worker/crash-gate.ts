/**
 * Decides when a worker may claim an item whose last attempt ended without a result. Its keys do not
 * say whether that worker crashed or only lost its session, so the item waits in two cases:
 *
 * - It may have crashed a voter, and another crash would cost the majority. With disks that loses no
 *   data, so the item waits only from its second crash on, and a plain failover stays fast.
 * - Its worker may be about to refund the attempt (`lost-attempts.ts`).
 *
 * Both waits are bounded, and other items go on meanwhile. Safety never depends on them.
 */
import type { Jobs, RealTimer } from '@quorate/peer'
import type { KeyState } from '../../peer/key-peer.ts'
import type { FreeItem } from './claim.ts'
import { lastAttemptOf, type WorkerSettings } from './options.ts'

/** How long an item waits for the replacement of a crashed voter. */
const maxWaitMs = 30_000
/** How long a worker that has survived an outage may need for its refund, once its item is free. */
const refundMs = 2_000
/** The peers reconnect one by one after an outage, so their items become free for this long. */
const afterOutageMs = 30_000
const pollMs = 100

interface Waiting {
  readonly takings: string
  /** The revision of the counter. A change starts a new wait. */
  readonly revision: number | undefined
  waitedMs: number
  /** It stays set until the voters are back, although the peer soon forgets a dead member. */
  lacksVoters: boolean
}

export interface GateOptions {
  readonly state: KeyState
  readonly jobs: Jobs
  readonly settings: WorkerSettings
  /** Called when an item that was held back may be free to go. */
  readonly wake: () => void
}

export class CrashGate {
  readonly #options: GateOptions
  readonly #waiting = new Map<string, Waiting>()
  #session: AbortSignal | undefined
  /** How much longer this worker's last outage is recent. */
  #afterOutageMs = 0
  #timer: RealTimer | undefined

  constructor(options: GateOptions) {
    this.#options = options
  }

  /** Call it at each step of the worker. If its own session has ended, those of others may have too. */
  noteSession(): void {
    const { session } = this.#options.state
    if (session.signal === this.#session || !session.isHeld) return
    if (this.#session !== undefined) {
      this.#afterOutageMs = afterOutageMs
      this.#poll()
    }
    this.#session = session.signal
  }

  /** Whether the item must wait. If so, `wake` is called soon. */
  holdsBack(candidate: FreeItem): boolean {
    if (candidate.used <= candidate.label.attempts) return false
    this.noteSession()
    const isHeld = this.#mustWait(this.#waitingOf(candidate), candidate)
    if (isHeld) this.#poll()
    return isHeld
  }

  stop(): void {
    this.#options.jobs.time.clearTimeout(this.#timer)
  }

  #mustWait(waiting: Waiting, { used, label }: FreeItem): boolean {
    const { settings, jobs } = this.#options
    // No handler runs: the claim only moves the item to the failed ones.
    if (used >= lastAttemptOf(settings, label)) return waiting.waitedMs < refundMs
    if (waiting.waitedMs >= maxWaitMs) return false
    const margin = jobs.hazards?.crashMargin({ ignoresDisks: used - label.attempts > 1 })
    if (margin !== 'none') waiting.lacksVoters = margin === 'reduced'
    return waiting.lacksVoters || (this.#afterOutageMs > 0 && waiting.waitedMs < refundMs)
  }

  #waitingOf({ takings, counter }: FreeItem): Waiting {
    const known = this.#waiting.get(takings)
    const revision = counter?.revision
    if (known !== undefined && known.revision === revision) return known
    const waiting = { takings, revision, waitedMs: 0, lacksVoters: false }
    this.#waiting.set(takings, waiting)
    this.#poll()
    return waiting
  }

  /** Counts time by its timers, so that a change of the wall clock ends no wait. */
  #poll(): void {
    const { state, jobs, wake } = this.#options
    this.#timer ??= jobs.time.setTimeout(() => {
      this.#timer = undefined
      this.#afterOutageMs = Math.max(0, this.#afterOutageMs - pollMs)
      if (this.#afterOutageMs > 0) this.#poll()
      for (const waiting of this.#waiting.values()) {
        if (state.local.get(waiting.takings)?.revision !== waiting.revision)
          this.#waiting.delete(waiting.takings)
        else if (waiting.waitedMs < maxWaitMs) this.#poll()
        waiting.waitedMs += pollMs
      }
      wake()
    }, pollMs)
  }
}
