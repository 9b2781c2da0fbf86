/**
 * Calls the job for an item that the queue's worker has claimed, and keeps the history. The worker and
 * the queue decide about backoffs, crashes and further attempts.
 */
import type { Item } from '@quorate/peer/stateless'
import { type AttemptEnd, type AttemptOptions, startAttempt } from '../jobs/attempt.ts'
import { capacityRetryMs } from '../keys/outcomes.ts'
import type { HeldItem } from '../queue/consumer/held-item.ts'
import { nextOfRule, previousOfRule } from '../queue/schedules/rule.ts'
import type { Performed } from '../queue/worker/role.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { type EitherSignal, eitherSignal } from '../waiting/either-signal.ts'
import { pauseOn } from '../waiting/pause.ts'
import { messageWithCauses } from '../warning.ts'
import { maxWaitMs, type ScheduleContext } from './context.ts'
import { entryOf, type HistoryEntry } from './history.ts'
import { latestAttempt, requestedId, timeOf } from './items.ts'
import type { StoredRun } from './keys.ts'
import { stillRunning } from './reporter.ts'
import { Update } from './update.ts'

/** With `catchUp: 'none'`, a run that no scheduler was there to claim may start this late. */
const maxLateMs = 5_000

export class ScheduleRunner {
  readonly #context: ScheduleContext
  readonly #planner: { readonly since: () => number; readonly wake: () => void }
  /** The signal of all runs in one session. It outlives each, because a job may leave work behind. */
  #grant: (EitherSignal & { readonly session: AbortSignal }) | undefined
  /** Set from the claim until the end is recorded, which may be in a later session. */
  #isRunning = false
  /** The last run whose event was published before its end. */
  #counted: StoredRun | undefined

  constructor(context: ScheduleContext, planner: { since: () => number; wake: () => void }) {
    this.#context = context
    this.#planner = planner
  }

  get isRunning(): boolean {
    return this.#isRunning
  }

  stop(): void {
    this.#grant?.release()
  }

  /** `options` are the worker's, with its grant and its refunds. */
  async perform(held: HeldItem, options: AttemptOptions): Promise<Performed> {
    this.#isRunning = true
    let recording: Promise<void> | undefined
    try {
      const run = await this.#begin(held)
      if (typeof run === 'string') return run
      if (options.grant.check() !== undefined) {
        await this.#write(held.sessionSignal, (update) => this.#release(update, run))
        return 'unstarted'
      }
      const end = await this.#call(held, run, options)
      recording = this.#record(run, end)
      // In a minority the write would wait for ever.
      await unlessAborted(recording, held.sessionSignal).catch(() => {})
      return end.outcome === 'failed' && run.attempt >= this.#context.attempts ? 'over' : end
    } finally {
      void Promise.resolve(recording).then(() => {
        this.#isRunning = false
        this.#planner.wake()
      })
    }
  }

  /** The queue has given the item up, after a crash. */
  onDropped(item: Item): void {
    const { reporter, attempts, maxCrashes } = this.#context
    const [at, attempt] = [timeOf(item), item.attempts]
    if (at === undefined) return
    if (attempt < attempts) reporter.givenUp(at, maxCrashes)
    void this.#write(undefined, (update) => {
      // Its peer may have died before it stored the attempt.
      if (update.run?.item === item.number || latestAttempt(update.history, item)) return
      const isTriggered = item.id === requestedId
      update.addCutOff({ at, attempt, isTriggered, peer: 'a peer', item: item.number })
    })
  }

  /** Stores the attempt before the job is called, so that another peer can tell that it was cut off. */
  async #begin(held: HeldItem): Promise<StoredRun | 'over' | 'unstarted'> {
    let result: StoredRun | 'over' | 'unstarted' = 'unstarted'
    const isStored = await this.#write(held.sessionSignal, async (update) => {
      result = 'unstarted'
      // Without its claim, this peer would overwrite the run of the next one.
      if (!held.isHeld) return
      if (update.run?.claim !== held.item.claim) update.clearRun()
      result = (await this.#attemptOf(update, held.item)) ?? 'over'
      if (result !== 'over') update.setRun(result)
    })
    return isStored ? result : 'unstarted'
  }

  /** Undefined if the item's run needs no further attempt. */
  async #attemptOf(update: Update, item: Item): Promise<StoredRun | undefined> {
    const { peer, clock, rule, catchUp, attempts, yieldsToNext, timeoutMs } = this.#context
    const [at, isTriggered, startedAt] = [timeOf(item), item.id === requestedId, clock.now()]
    const before = latestAttempt(update.history, item)
    // The queue refunds an attempt after a drain or an outage, but `attempts` limits every start.
    const attempt = Math.max(item.attempts, (before?.attempt ?? 0) + 1)
    if (at === undefined || before?.outcome === 'succeeded' || attempt > attempts) return undefined
    const isLater = (one: HistoryEntry) => one.attempt > 0 && !one.isTriggered && one.at > at
    if (isTriggered && attempt > 1 && yieldsToNext && update.history.entries.some(isLater))
      return undefined
    const isRepeating = update.record.inForce === rule && !('once' in rule)
    const isMissed = at < Math.min(this.#planner.since(), startedAt - maxLateMs)
    if (isMissed && catchUp === 'none' && attempt === 1 && !isTriggered && isRepeating) {
      await update.skip(
        rule,
        at - 1,
        at,
        "no peer could run it at that time, and catchUp is 'none'",
      )
      return undefined
    }
    const { number, claim } = item
    return { at, attempt, isTriggered, startedAt, peer: peer.name, timeoutMs, item: number, claim }
  }

  async #call(held: HeldItem, run: StoredRun, options: AttemptOptions): Promise<AttemptEnd> {
    const { clock, reporter, cutOff, run: job } = this.#context
    const { sessionSignal: session, fencingToken } = held
    if (this.#grant?.session !== session) {
      this.stop()
      this.#grant = { ...eitherSignal(session, cutOff), session }
    }
    const own: AttemptOptions = {
      ...options,
      now: clock.now,
      grant: { ...options.grant, signals: [this.#grant.signal] },
      onOverdue: ({ cause }) => {
        if (cause !== 'timeout') return
        reporter.hangs(run.at)
        // The job may never end, so the metrics count its timeout now.
        reporter.publish({ outcome: 'failed', durationMs: clock.now() - run.startedAt }, true)
        this.#counted = run
      },
    }
    const { ended } = startAttempt(own, (running) =>
      job({
        at: new Date(run.at),
        attempt: run.attempt,
        fencingToken,
        get signal() {
          return running.signal
        },
      }),
    )
    const over = new AbortController()
    const watching = this.#watch(held, run, over.signal)
    const end = await ended
    over.abort(null)
    await watching
    return end
  }

  /** Reports the occurrences that fall due during the run, less often the longer it takes. */
  async #watch(held: HeldItem, run: StoredRun, signal: AbortSignal): Promise<void> {
    const { peer, rule, clock, reporter } = this.#context
    let checkAt = nextOfRule(rule, run.startedAt)
    while (checkAt !== undefined && !signal.aborted) {
      await pauseOn(peer.jobs.time, Math.min(Math.max(checkAt - clock.now(), 0), maxWaitMs), signal)
      const now = clock.now()
      if (signal.aborted || !held.isHeld) return
      if (now < checkAt) continue
      await this.#write(held.sessionSignal, async (update) => {
        const reason = stillRunning(run.at, now - run.startedAt)
        if (!(await this.#skipUntil(update, run, now, reason)))
          reporter.overrun(run.at, now - run.startedAt)
      })
      checkAt = nextOfRule(rule, now + Math.min((now - run.startedAt) / 2, maxWaitMs / 2))
    }
  }

  /** Skips what has fallen due during the run, unless `catchUp` keeps it. A requested run only delays it. */
  async #skipUntil(update: Update, run: StoredRun, now: number, reason: string): Promise<boolean> {
    const { catchUp, yieldsToNext } = this.#context
    const { last, inForce: rule } = update.record
    if (last === undefined || rule === undefined || 'once' in rule) return false
    if (run.isTriggered || catchUp === 'all' || (nextOfRule(rule, last) ?? now + 1) > now)
      return false
    const latest = previousOfRule(rule, Math.floor(now) + 1) ?? last
    // With `attempts`, the waits between the attempts are part of the run.
    if (latest < run.startedAt && (yieldsToNext || run.attempt === 1)) return false
    return await update.skip(rule, last, catchUp === 'last' ? latest - 1 : latest, reason)
  }

  /** Never rejects. */
  async #record(run: StoredRun, end: AttemptEnd): Promise<void> {
    const { attempts, reporter } = this.#context
    const { outcome, endedAt } = end
    const error = outcome === 'succeeded' ? undefined : messageWithCauses(end.error)
    const entry = entryOf(run, { outcome, error, durationMs: Math.round(end.durationMs) })
    const isTimeout = end.cause === 'timeout'
    if (outcome !== 'succeeded')
      reporter.unsuccessful(entry, attempts, isTimeout ? { err: end.error } : end.thrown)
    if (outcome !== 'interrupted' && this.#counted !== run) reporter.publish(entry, isTimeout)
    const isSame = (one: HistoryEntry) =>
      one.item === run.item && one.at === run.at && one.attempt === run.attempt
    await this.#write(undefined, async (update) => {
      this.#release(update, run)
      // Another peer may have recorded the attempt as cut off.
      if (update.history.entries.some(isSame)) return
      update.add(entry)
      if (outcome === 'interrupted') update.after(() => reporter.publish(entry))
      await this.#skipUntil(update, run, endedAt, 'the previous run ended too late')
    })
  }

  #release(update: Update, { claim }: StoredRun): void {
    if (update.run?.claim === claim) update.setRun(undefined)
  }

  /** Plans and commits until that succeeds. Resolves with false if the signal or the peer ends first. */
  async #write(
    signal: AbortSignal | undefined,
    plan: (update: Update) => unknown,
  ): Promise<boolean> {
    const { state, jobs } = this.#context.peer
    const isOver = () => signal?.aborted || state.session.status === 'closed'
    while (!isOver()) {
      try {
        const update = new Update(this.#context)
        await plan(update)
        if (update.isEmpty || (await update.commit(signal))) return true
      } catch {
        // The session has ended, or the cluster is overloaded or out of disk space.
        if (!isOver()) await pauseOn(jobs.time, capacityRetryMs, signal)
      }
    }
    return false
  }
}
