/**
 * One change of a schedule's keys and queue. It commits only if the record, the run and the history
 * are as this peer's copy had them when it was made. So of two schedulers that decide the same, one fails.
 */
import type { Json } from '@quorate/peer'
import { importOf, type QueueAction, type SavedItem } from '@quorate/peer/stateless'
import { encodeJson } from '../keys/json.ts'
import { isRefusal } from '../keys/outcomes.ts'
import { portOf } from '../queue/address.ts'
import { nextOfRule, type ScheduleRule } from '../queue/schedules/rule.ts'
import { pauseOn } from '../waiting/pause.ts'
import { untilSlice } from '../waiting/time-slices.ts'
import { countBetween } from './catch-up.ts'
import type { ScheduleContext } from './context.ts'
import {
  cutOffEntry,
  encodeHistory,
  type History,
  type HistoryEntry,
  type RunLabel,
  readHistory,
  withEntry,
} from './history.ts'
import { putOf } from './items.ts'
import { readRun, type StoredRun } from './keys.ts'
import { encodeRecord, type Recorded, readRecord } from './record.ts'
import { oldRunOf } from './upgrade.ts'

const limitCodes = [
  'ERR_QUORATE_STORE_FULL',
  'ERR_QUORATE_VALUE_SIZE',
  'ERR_QUORATE_TRANSACTION_SIZE',
] as const

export class Update {
  readonly record: Recorded
  readonly run: StoredRun | undefined
  history: History
  readonly #context: ScheduleContext
  readonly #revisions = new Map<string, number>()
  /** Undefined deletes the key. */
  readonly #values = new Map<string, Uint8Array | undefined>()
  /** Called once the change has committed, so that only one peer reports it. */
  readonly #reports: (() => void)[] = []
  readonly #isOldRetry: boolean
  #action: QueueAction | undefined

  constructor(context: ScheduleContext) {
    const { peer, keys } = context
    const { local } = peer.state
    this.#context = context
    this.history = readHistory(local, keys)
    this.record = readRecord(context, this.history)
    this.run = readRun(local, keys)
    this.#isOldRetry = oldRunOf(local, keys)?.retryAt !== undefined
    for (const path of [keys.record, keys.run, keys.history]) this.#check(path)
  }

  get isEmpty(): boolean {
    return this.#values.size === 0
  }

  /** Differs between two updates if a key has changed in between. */
  get basis(): string {
    return [...this.#revisions.values()].join()
  }

  setRecord(last: number, rule: ScheduleRule | undefined): void {
    this.#values.set(this.#context.keys.record, encodeRecord(Math.floor(last), rule))
  }

  setRun(run: StoredRun | undefined): void {
    this.#values.set(this.#context.keys.run, run && encodeJson(run as Json))
  }

  /** Records the stored run, which its peer no longer holds, as cut off. */
  clearRun(): void {
    if (this.run === undefined) return
    this.setRun(undefined)
    if (!this.#isOldRetry) this.addCutOff(this.run)
  }

  addCutOff(run: RunLabel): void {
    const { reporter, attempts } = this.#context
    const entry = cutOffEntry(run)
    this.add(entry)
    this.after(() => reporter.unsuccessful(entry, attempts))
    this.after(() => reporter.publish(entry))
  }

  add(entry: HistoryEntry, skippedUntil = this.history.skippedUntil, continues = false): void {
    const entries = withEntry(this.history.entries, entry, continues)
    this.history = { ...this.history, entries, skippedUntil }
    this.#values.set(this.#context.keys.history, encodeHistory(this.history))
  }

  /** Skips the occurrences after `after` and up to `until`. Returns whether there was any. */
  async skip(rule: ScheduleRule, after: number, until: number, reason: string): Promise<boolean> {
    const { peer, reporter } = this.#context
    const counted = await countBetween(rule, { after, until }, () => pauseOn(peer.jobs.time, 0))
    if (counted === undefined) return false
    const { first: at, count } = counted
    const details = { error: undefined, durationMs: 0, attempt: 0, isTriggered: false }
    const entry = { at, outcome: 'skipped', peer: peer.name, count, ...details } as const
    this.add(entry, Math.floor(until), this.history.skippedUntil === after)
    this.after(() => reporter.publish(entry))
    // The caller has a warning of its own for a date that has passed.
    if ('once' in rule) return true
    this.setRecord(Math.max(until, this.record.last ?? until), rule)
    this.after(() => reporter.skipped(counted, (nextOfRule(rule, until) ?? until) - at, reason))
    return true
  }

  /** Adds a run to the queue. If the item with this id is active, nothing commits. */
  put(id: string, at: number): void {
    const puts = [putOf(id, at, this.#context.clock.now())]
    this.#action = { type: 'put', puts, capacity: undefined, steps: [] }
  }

  importItems(items: readonly SavedItem[]): void {
    this.#action = importOf({ items })
  }

  delete(path: string): void {
    if (this.#check(path) !== 0) this.#values.set(path, undefined)
  }

  after(report: () => void): void {
    this.#reports.push(report)
  }

  /**
   * Resolves with false if another change came first. In a full store, it leaves the run and the
   * history out, so the job still runs.
   */
  async commit(signal?: AbortSignal): Promise<boolean> {
    const { peer, keys, reporter } = this.#context
    try {
      const isDone = await this.#send(signal).catch((error: unknown) => {
        if (!isRefusal(error, ...limitCodes)) throw error
        if (this.#values.delete(keys.history)) this.after(() => reporter.cannotKeepHistory(error))
        if (this.#values.has(keys.run)) this.setRun(undefined)
        return this.#send(signal)
      })
      if (isDone) for (const report of this.#reports) report()
      await untilSlice(peer.jobs.time)
      return isDone
    } catch (error) {
      if (!isRefusal(error, 'ERR_QUORATE_VERSION_MISMATCH', 'ERR_QUORATE_KEY_MISSING')) throw error
      await peer.state.sync({ signal })
      return false
    }
  }

  async #send(signal: AbortSignal | undefined): Promise<boolean> {
    const { peer, keys } = this.#context
    const transaction = peer.state.transaction()
    for (const [path, revision] of this.#revisions) transaction.check(path, { revision })
    for (const [path, value] of this.#values) {
      if (value !== undefined) transaction.set(path, value)
      else if (this.#revisions.get(path) !== 0) transaction.delete(path)
    }
    const action = this.#action
    if (action === undefined) return await transaction.commit({ signal }).then(() => true)
    const { codes } = await portOf(peer).submit(keys.record, action, { transaction, signal })
    return action.type !== 'put' || codes[0] === 'done'
  }

  #check(path: string): number {
    const revision = this.#context.peer.state.local.get(path)?.revision ?? 0
    this.#revisions.set(path, revision)
    return revision
  }
}
