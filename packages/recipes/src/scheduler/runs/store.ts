/**
 * The writes of one leadership. Each compares the revisions of its keys, so it fails with
 * ERR_QUORATE_VERSION_MISMATCH if another peer has led since.
 */
import type { Json } from '@quorate/peer'
import { encodeJson } from '../../keys/json.ts'
import { isRefusal, retryWhileDiskFull } from '../../keys/outcomes.ts'
import { nextOfRule } from '../../queue/schedules/rule.ts'
import { untilSlice } from '../../waiting/time-slices.ts'
import { maxWaitMs, type ScheduleContext } from '../context.ts'
import {
  encodeHistory,
  type History,
  type HistoryEntry,
  readHistory,
  withEntry,
} from '../history.ts'
import type { StoredRun } from '../keys.ts'

export interface KeyChange {
  readonly path: string
  /** Undefined deletes the key. */
  readonly value: Uint8Array | undefined
  /** The revision that the key must have. 0 means that it must not exist. */
  readonly revision: number
}

export interface RunWrite {
  /** The change that gives this leader the right to the run. */
  readonly claim?: KeyChange | undefined
  /** Undefined if no attempt is in progress or planned. */
  readonly run: StoredRun | undefined
  readonly entry?: HistoryEntry | undefined
}

export class ScheduleStore {
  readonly #context: ScheduleContext
  readonly #signal: AbortSignal
  #runRevision = 0

  /** `signal` is that of the leadership. */
  constructor(context: ScheduleContext, signal: AbortSignal) {
    this.#context = context
    this.#signal = signal
  }

  /** The revision of the run's key, as this leader last wrote or adopted it. */
  get runRevision(): number {
    return this.#runRevision
  }

  revisionOf(path: string): number {
    return this.#context.peer.state.local.get(path)?.revision ?? 0
  }

  /** Ignores a `skippedUntil` that a clock far ahead has written, or no skip would count until then. */
  readHistory(): History {
    const { peer, keys, clock } = this.#context
    const history = readHistory(peer.state.local, keys)
    const isAhead = (history.skippedUntil ?? 0) > clock.now() + maxWaitMs
    return isAhead ? { ...history, skippedUntil: undefined } : history
  }

  /** Takes over the run's key as it is now. */
  adoptRun(): void {
    this.#runRevision = this.revisionOf(this.#context.keys.run)
  }

  /** Returns the revision of the write. In a full store, the job still runs, but leaves no trace. */
  async writeRun({ claim, run, entry }: RunWrite): Promise<number> {
    const claims = claim === undefined ? [] : [claim]
    const key = { path: this.#context.keys.run, revision: this.#runRevision }
    const removal = key.revision === 0 ? [] : [{ ...key, value: undefined }]
    const runs = run === undefined ? removal : [{ ...key, value: encodeJson(run as Json) }]
    const history = entry === undefined ? [] : [this.#historyWith(entry)]
    const revision = await this.commitIfFits([...claims, ...runs, ...history])
    if (revision !== undefined) {
      this.#runRevision = run === undefined ? 0 : revision
      return revision
    }
    const bare = await this.commit([...claims, ...removal])
    this.#runRevision = 0
    return bare
  }

  async writeSkipped(entry: HistoryEntry, until: number): Promise<void> {
    await this.commitIfFits([this.#historyWith(entry, until)])
  }

  /** Returns the revision of the write. */
  async commit(changes: readonly KeyChange[]): Promise<number> {
    const signal = this.#signal
    signal.throwIfAborted()
    if (changes.length === 0) return 0
    const transaction = this.#context.peer.state.transaction()
    for (const { path, value, revision } of changes) {
      transaction.check(path, { revision })
      if (value === undefined) transaction.delete(path)
      else transaction.set(path, value)
    }
    const { revision } = await retryWhileDiskFull(() => transaction.commit({ signal }), signal)
    await untilSlice(this.#context.jobs.time)
    return revision
  }

  /** Returns undefined if the cluster's limits refuse the write. */
  async commitIfFits(changes: readonly KeyChange[]): Promise<number | undefined> {
    try {
      return await this.commit(changes)
    } catch (error) {
      const limits = [
        'ERR_QUORATE_STORE_FULL',
        'ERR_QUORATE_VALUE_SIZE',
        'ERR_QUORATE_TRANSACTION_SIZE',
        'ERR_QUORATE_PATH',
      ] as const
      if (!isRefusal(error, ...limits)) throw error
      this.#context.reporter.cannotKeepHistory(error)
      return undefined
    }
  }

  /** Whether the entry is for the occurrences that directly follow the history's latest skipped one. */
  #continuesSkips({ skippedUntil }: History, { outcome, at }: HistoryEntry): boolean {
    const { keys, rule } = this.#context
    if (outcome !== 'skipped' || skippedUntil === undefined || 'once' in rule) return false
    // A run in progress has no entry yet. Its claim has changed the record, as a new rule does.
    if (this.revisionOf(keys.record) > this.revisionOf(keys.history)) return false
    // A full store may have refused the occurrences in between.
    return nextOfRule(rule, skippedUntil) === at
  }

  #historyWith(entry: HistoryEntry, skippedUntil?: number): KeyChange {
    const { keys } = this.#context
    const history = this.readHistory()
    const value = encodeHistory({
      entries: withEntry(history.entries, entry, this.#continuesSkips(history, entry)),
      lastSuccess: history.lastSuccess,
      skippedUntil: skippedUntil ?? history.skippedUntil,
    })
    return { path: keys.history, value, revision: this.revisionOf(keys.history) }
  }
}
