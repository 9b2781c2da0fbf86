/** Accounts for the occurrences that do not run: each once, however many peers lead in turn. */

import { nextOfRule } from '../../queue/schedules/rule.ts'
import { countBetween, overdue } from '../catch-up.ts'
import { maxWaitMs, type ScheduleContext } from '../context.ts'
import type { StoredRun } from '../keys.ts'
import { readRecord } from '../record.ts'
import { stillRunning } from './reporter.ts'
import type { ScheduleStore } from './store.ts'

export class Skips {
  readonly #context: ScheduleContext
  readonly #store: ScheduleStore
  /** The history has this too, unless the store is full. */
  #countedUntil = Number.NEGATIVE_INFINITY

  constructor(context: ScheduleContext, store: ScheduleStore) {
    this.#context = context
    this.#store = store
  }

  /** Records the occurrences after `last` and up to `until` as skipped. Returns whether any was new. */
  async record(last: number, until: number, reason: string): Promise<boolean> {
    const { peer, rule, clock, reporter } = this.#context
    const earliest = until > last ? nextOfRule(rule, last) : undefined
    if (earliest === undefined || earliest > until) return false
    const { skippedUntil = last } = this.#store.readHistory()
    const after = Math.max(last, skippedUntil, this.#countedUntil)
    const counted = await countBetween(rule, { after, until }, () => clock.wait(0))
    if (counted === undefined) return false
    const { first: at, count } = counted
    const details = { error: undefined, durationMs: 0, attempt: 0, isTriggered: false }
    const entry = { at, outcome: 'skipped', peer: peer.name, count, ...details } as const
    await this.#store.writeSkipped(entry, until)
    this.#countedUntil = until
    reporter.publish(entry)
    // The caller has a warning of its own for a date that has passed.
    if ('once' in rule) return true
    reporter.skipped(counted, (nextOfRule(rule, until) ?? until) - earliest, reason)
    return true
  }

  /**
   * Reports the occurrences that fall due during a run, until `signal` aborts. It checks less often
   * the longer the run takes. It never rejects, because the run must keep its leadership.
   */
  async watch(run: StoredRun, signal: AbortSignal): Promise<void> {
    const { rule, clock } = this.#context
    let checkAt = nextOfRule(rule, run.startedAt)
    while (checkAt !== undefined && !signal.aborted) {
      await clock.wait(Math.min(Math.max(checkAt - clock.now(), 0), maxWaitMs), signal)
      const now = clock.now()
      if (signal.aborted || now < checkAt) continue
      // The leader meets the same error at its next write.
      await this.#check(run, now).catch(() => {})
      checkAt = nextOfRule(rule, now + Math.min((now - run.startedAt) / 2, maxWaitMs / 2))
    }
  }

  async #check(run: StoredRun, now: number): Promise<void> {
    const { rule, catchUp, clock, reporter, startedAt } = this.#context
    const { last, inForce } = readRecord(this.#context)
    const elapsedMs = now - run.startedAt
    if (last !== undefined && inForce === rule && catchUp !== 'all' && !run.isTriggered) {
      const gap = { last, now, catchUp, inForce, startedAt: startedAt() }
      const [owed = now + 1] = await overdue(rule, gap, () => clock.wait(0))
      if (await this.record(last, owed - 1, stillRunning(run.at, elapsedMs))) return
    }
    reporter.overrun(run.at, elapsedMs)
  }
}
