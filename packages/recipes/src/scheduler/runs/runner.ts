/**
 * Takes one run through its attempts.
 *
 * Safety: an attempt starts only after the write that claims it, and that write also stores the
 * attempt's number. A later leader that finds the key knows that the attempt was cut off, and
 * repeats the run only if `attempts` allows a higher number.
 */
import { assert } from '../../assert.ts'
import type { Held } from '../../ephemeral/held.ts'
import { backoffAfter } from '../../jobs/backoff.ts'
import { policies } from '../../jobs/policy.ts'
import { capacityRetryMs, isRefusal } from '../../keys/outcomes.ts'
import { eitherSignal } from '../../waiting/either-signal.ts'
import { maxWaitMs, type ScheduleContext } from '../context.ts'
import { cutOffEntry, type HistoryEntry } from '../history.ts'
import { readRun, type StoredRun } from '../keys.ts'
import { readRecord } from '../record.ts'
import { cutOffSignal, historyEntryOf, startJob } from './job.ts'
import type { Skips } from './skips.ts'
import type { KeyChange, ScheduleStore } from './store.ts'

/** The current leadership, with its writes and its account of skipped occurrences. */
export interface ScheduleLeadership {
  readonly held: Held
  /** The path of this leader's key in the election. */
  readonly candidate: string
  /** Aborts when leadership is lost, or no further run may start. */
  readonly signal: AbortSignal
  readonly store: ScheduleStore
  readonly skips: Skips
}

export type PlannedRun = Pick<StoredRun, 'at' | 'isTriggered' | 'last'>

/** A change that claims a run, with the value that gives the run back. */
export type RunClaim = KeyChange & { readonly undo: Uint8Array | undefined }

export interface FinishedRun {
  /** The revision of the write that claimed the run. */
  readonly revision: number
  readonly startedAt: number
  readonly endedAt: number
}

interface FinishedAttempt extends FinishedRun {
  /** The run, if it needs another attempt. */
  readonly retry: StoredRun | undefined
}

export class OccurrenceRunner {
  readonly #context: ScheduleContext
  readonly #leading: ScheduleLeadership
  readonly #cutOff: AbortSignal

  constructor(context: ScheduleContext, leading: ScheduleLeadership) {
    this.#context = context
    this.#leading = leading
    this.#cutOff = cutOffSignal(context, leading.held)
  }

  /** Returns undefined if the scheduler was stopped or drained before the job started. */
  async run(planned: PlannedRun, claim: RunClaim): Promise<FinishedRun | undefined> {
    this.#leading.store.adoptRun()
    const first = await this.#attempt({ ...planned, attempt: 1 }, claim, undefined)
    return first && { ...first, endedAt: (await this.#repeat(first.retry)) ?? first.endedAt }
  }

  /** Deals with the run that an earlier leader has left. Returns when its last attempt here ended. */
  async resume(): Promise<number | undefined> {
    const { peer, keys, attempts, reporter, ended } = this.#context
    const { store } = this.#leading
    const run = readRun(peer.state.local, keys)
    if (run === undefined) return undefined
    store.adoptRun()
    // In stored data, later occurrences may have run since.
    const isLatest = readRecord(this.#context).last === run.last
    if (run.retryAt !== undefined) {
      if (isLatest && run.attempt < attempts && !this.#hasCrashedOut(run))
        return await this.#repeat(run)
      await store.writeRun({ run: undefined })
      return undefined
    }
    const isKnown = ended?.revision === store.runRevision
    const entry = isKnown ? ended.entry : cutOffEntry(run)
    const retry = await this.#recordEnd(run, entry, isLatest)
    if (!isKnown) reporter.unsuccessful(entry, attempts)
    return await this.#repeat(retry)
  }

  async #repeat(first: StoredRun | undefined): Promise<number | undefined> {
    const { clock } = this.#context
    const { signal } = this.#leading
    let endedAt: number | undefined
    for (let run = first; run !== undefined && !signal.aborted; ) {
      // The clock of the peer that set the time may have been far ahead.
      const dueAt = Math.min(run.retryAt ?? 0, clock.now() + this.#backoffMs(run.attempt))
      while (!signal.aborted && clock.now() < dueAt) {
        await clock.wait(Math.min(dueAt - clock.now(), maxWaitMs), signal)
      }
      const next = await this.#attempt({ ...run, attempt: run.attempt + 1 }, undefined, run)
      endedAt = next?.endedAt ?? endedAt
      run = next?.retry
    }
    return endedAt
  }

  async #attempt(
    { at, isTriggered, last, attempt }: PlannedRun & { readonly attempt: number },
    claim: RunClaim | undefined,
    previous: StoredRun | undefined,
  ): Promise<FinishedAttempt | undefined> {
    const { peer, clock, leaving, beginJob, attempts } = this.#context
    const { held, candidate, signal, store } = this.#leading
    assert(attempt <= attempts, 'a run has no more attempts than the option allows')
    assert(
      claim !== undefined || previous !== undefined,
      'an attempt claims its run or repeats one',
    )
    if (signal.aborted) return undefined
    const end = beginJob()
    try {
      const starter = { peer: peer.name, candidate, startedAt: clock.now() }
      const run = { at, isTriggered, last, attempt, ...starter }
      const revision = await store.writeRun({ claim, run })
      if (leaving.aborted) {
        // The job has not started, so the next leader may have this attempt.
        const undone = claim && {
          ...claim,
          value: claim.undo,
          revision: claim.value ? revision : 0,
        }
        await store.writeRun({ claim: undone, run: previous })
        return undefined
      }
      if (!held.isHeld) throw held.signal.reason
      return { revision, ...(await this.#perform(run)) }
    } finally {
      end()
    }
  }

  async #perform(run: StoredRun): Promise<Omit<FinishedAttempt, 'revision'>> {
    const { attempts, reporter, clock } = this.#context
    const { held, store, skips } = this.#leading
    const startedAt = clock.now()
    const { fencingToken } = held
    const { ended, settled } = startJob(this.#context, run, { fencingToken, signal: this.#cutOff })
    await until(ended, held.signal, (signal) => skips.watch({ ...run, startedAt }, signal))
    const end = await ended
    const entry = historyEntryOf(run, end)
    const isTimeout = end.cause === 'timeout'
    const cause = isTimeout ? { err: end.error } : end.thrown
    this.#context.ended = { revision: store.runRevision, entry }
    if (entry.outcome !== 'succeeded') reporter.unsuccessful(entry, attempts, cause)
    if (entry.outcome !== 'interrupted') reporter.publish(entry, isTimeout)
    try {
      return { startedAt, endedAt: end.endedAt, retry: await this.#recordEnd(run, entry, true) }
    } finally {
      if (isTimeout) await this.#allowCleanup(settled)
    }
  }

  /** Adds the entry to the history. Returns the run if it needs another attempt. */
  async #recordEnd(
    run: StoredRun,
    entry: HistoryEntry,
    mayRepeat: boolean,
  ): Promise<StoredRun | undefined> {
    const { attempts, maxCrashes, clock, reporter } = this.#context
    const { held, store } = this.#leading
    const hasAttempts = mayRepeat && entry.outcome !== 'succeeded' && run.attempt < attempts
    const isGivenUp = hasAttempts && entry.outcome === 'interrupted' && this.#hasCrashedOut(run)
    const delayMs = entry.outcome === 'failed' ? this.#backoffMs(run.attempt) : 0
    const retry = hasAttempts && !isGivenUp ? { ...run, retryAt: clock.now() + delayMs } : undefined
    for (;;) {
      try {
        await store.writeRun({ run: retry, entry })
        break
      } catch (error) {
        // To resign now would make the next leader take the run for interrupted.
        if (!isRefusal(error, 'ERR_QUORATE_OVERLOADED')) throw error
        await clock.wait(capacityRetryMs, held.signal)
      }
    }
    // Two leaders may know of one interruption, but only one records it.
    if (entry.outcome === 'interrupted') reporter.publish(entry)
    if (isGivenUp) reporter.givenUp(run.at, maxCrashes)
    return retry
  }

  /**
   * Whether the run's attempts since its last failed one have reached `maxCrashes`. They were all
   * interrupted. If the history has dropped that failure, all attempts count, so crashes stay bounded.
   */
  #hasCrashedOut({ at, isTriggered, attempt }: StoredRun): boolean {
    const { maxCrashes } = this.#context
    if (maxCrashes === undefined) return false
    const { entries } = this.#leading.store.readHistory()
    const failed = entries.find(
      (one) => one.outcome === 'failed' && one.at === at && one.isTriggered === isTriggered,
    )
    return attempt - (failed?.attempt ?? 0) >= maxCrashes
  }

  /** Gives a job that has timed out some time to end, so that the next run does not overlap it. */
  async #allowCleanup(settled: Promise<void>): Promise<void> {
    const { clock, timeoutMs = 0 } = this.#context
    const graceMs = Math.min(timeoutMs, policies.schedule.graceMs)
    await until(settled, this.#leading.held.signal, async (signal) => {
      if (!signal.aborted) await clock.wait(graceMs, signal)
    })
  }

  #backoffMs(attempt: number): number {
    return backoffAfter(attempt, policies.schedule.backoff, this.#context.backoffMs)
  }
}

/** Runs `wait` with a signal that aborts when `done` resolves or `lost` aborts. */
async function until(
  done: Promise<unknown>,
  lost: AbortSignal,
  wait: (signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const finished = new AbortController()
  void done.then(() => finished.abort(null))
  const { signal, release } = eitherSignal(finished.signal, lost)
  await wait(signal).finally(release)
}
