/**
 * Puts a schedule's runs into its queue when they are due or requested. The queue's worker does the rest.
 *
 * Due times follow the majority's clock and never precede the record. A majority that was once far
 * ahead would therefore stall the schedule. The planner then warns, and resumes once the record is deleted.
 */
import { OperationAbandonedError } from '@quorate/peer'
import type { Item, Queue } from '@quorate/peer/stateless'
import { recordIn } from '../keys/json.ts'
import { capacityRetryMs, isRefusal } from '../keys/outcomes.ts'
import { confirmClock } from '../peer/due-clock.ts'
import { portOf } from '../queue/address.ts'
import { nextOfRule } from '../queue/schedules/rule.ts'
import { pauseOn } from '../waiting/pause.ts'
import { Waiter } from '../waiting/waiter.ts'
import { textOf } from '../warning.ts'
import { overdue } from './catch-up.ts'
import { maxWaitMs, type ScheduleContext } from './context.ts'
import type { History } from './history.ts'
import { dueId, isPending, latestAttempt, putOf, requestedId, savedOf } from './items.ts'
import { isInstant } from './keys.ts'
import { readRecord } from './record.ts'
import { rankOf } from './roster.ts'
import { Update } from './update.ts'
import { itemsOfOldRun, oldRunOf, oldSchedulers } from './upgrade.ts'

/** The rest of the scheduler. */
export interface Colleagues {
  readonly worker: { readonly key: string; readonly wake: () => void }
  /** Whether this scheduler has a run whose end it has yet to record. */
  readonly isRunning: () => boolean
}

/** How long each scheduler leaves a change to the one before it. */
const patienceMs = 1_000

/** A replacement that takes longer is an outage, for which `catchUp` decides. */
const maxReplacementMs = 30_000

const never = Number.POSITIVE_INFINITY

/** When to look again, unless something changes. `finished` means that no run will follow. */
type Outlook = number | 'finished'

export class Planner {
  readonly #context: ScheduleContext
  readonly #colleagues: Colleagues
  readonly #waiter: Waiter
  /** Since when this scheduler has been listed under this key, and so able to start a run on time. */
  #listed: { readonly key: string | undefined; readonly since: number }
  /** The furthest that it has seen the record come. A restore may set the record back. */
  #reached = 0
  /** The missed occurrences that are being caught up, under one rule. */
  #backlog: number[] = []
  /** Since when a change has been left to an elder scheduler. */
  #noticed: { readonly basis: string; readonly at: number } | undefined
  #hasWarned = false

  /** `earlierSince` says since when this peer has had the schedulers that this one replaces. */
  constructor(context: ScheduleContext, colleagues: Colleagues, earlierSince: number | undefined) {
    const { peer, leaving: signal } = context
    this.#context = context
    this.#colleagues = colleagues
    this.#listed = { key: undefined, since: earlierSince ?? never }
    this.#waiter = new Waiter({
      state: peer.state,
      time: peer.jobs.time,
      signal,
      isContinuous: true,
    })
  }

  get since(): number {
    return this.#listed.since
  }

  wake(): void {
    this.#waiter.wake()
  }

  /** Resolves when the scheduler is leaving, or the schedule has no further run. Never rejects. */
  async run(): Promise<void> {
    const { peer, keys, leaving } = this.#context
    const unwatch = portOf(peer).watch(keys.record, this.#waiter.wake)
    while (!leaving.aborted && peer.state.session.status !== 'closed') {
      const outlook = await this.#step().catch((error) => this.#recover(error))
      if (outlook === 'finished') break
      this.#colleagues.worker.wake()
      await this.#waitUntil(outlook)
    }
    unwatch()
    this.#waiter.close()
  }

  async #waitUntil(at: number): Promise<void> {
    const { peer, keys, clock, leaving } = this.#context
    const revisionOf = () => peer.state.local.get(keys.record)?.revision
    for (const revision = revisionOf(); clock.now() < at && revisionOf() === revision;) {
      const afterMs = Math.min(at - clock.now(), maxWaitMs)
      if (!(await this.#waiter.wait({ paths: [keys.folder], afterMs }))) return
      // A long wait compares too, because the voters' clocks may have been corrected meanwhile.
      await confirmClock(clock, leaving).catch(() => {})
    }
  }

  async #step(): Promise<Outlook> {
    const { peer, keys, clock, leaving } = this.#context
    await confirmClock(clock, leaving)
    const queue = portOf(peer).get(keys.record)
    const { key } = this.#colleagues.worker
    const rank = rankOf(queue, key)
    if (queue === undefined || rank < 0) return never
    const now = clock.now()
    // The session of a peer that the upgrade has left behind may last a moment longer.
    if (oldSchedulers(peer.state.local, keys).length > 0) return now + patienceMs
    if (key !== this.#listed.key) {
      const earlier = this.#listed.key === undefined ? this.since : now
      this.#listed = { key, since: Math.min(now, Math.max(earlier, now - maxReplacementMs)) }
    }
    const { last = 0 } = readRecord(this.#context)
    this.#reached = Math.max(...[0, this.#reached, last].filter((at) => at <= now))
    if (queue.active > 0 || this.#colleagues.isRunning()) return never
    const update = new Update(this.#context)
    const outlook = await this.#plan(update, queue, rank === 0)
    const basis = update.isEmpty ? '' : update.basis
    if (basis !== this.#noticed?.basis) this.#noticed = { basis, at: now }
    if (update.isEmpty) return outlook
    const ownAt = Math.min(this.#noticed.at, now) + rank * patienceMs
    if (now < ownAt) return ownAt
    const isDone = await update.commit(leaving)
    this.#hasWarned = false
    return isDone && outlook === 'finished' ? outlook : -never
  }

  /** Adds the next change to the update, if there is one. It reads the queue before its first wait. */
  async #plan(update: Update, queue: Queue, isEldest: boolean): Promise<Outlook> {
    const { peer, keys, clock, rule } = this.#context
    const { run, record, history } = update
    const request = peer.state.local.get(keys.trigger)
    const pending = [...queue.items.values()].filter(isPending)
    if (run !== undefined) {
      update.clearRun()
      const old = oldRunOf(peer.state.local, keys)
      if (old?.isLatest) update.importItems(itemsOfOldRun(this.#context, run, old))
    } else if (record.last === undefined && pending.length > 0) {
      // An operator has deleted the record, so the schedule forgets its unfinished runs.
      update.importItems(pending.map(({ id = '' }) => savedOf(putOf(id, undefined, clock.now()))))
      update.setRecord(this.#startOf(clock.now()), undefined)
    } else if (request !== undefined && record.last !== undefined) {
      this.#request(update, request.value)
    } else if (record.inForce === rule || isEldest) {
      // During a deploy that changes the rule, the eldest scheduler's rule holds.
      const due = queue.ids.get(dueId)
      if (isPending(due) && !yields(this.#context, history, due)) return never
      const outlook = await this.#planDue(update)
      if (outlook !== 'finished' || request === undefined)
        return outlook === 'finished' && pending.length > 0 ? never : outlook
      update.setRecord(clock.now(), undefined)
    }
    return never
  }

  #request(update: Update, value: Uint8Array): void {
    const { at } = recordIn(value) ?? {}
    update.delete(this.#context.keys.trigger)
    update.put(requestedId, isInstant(at) ? at : Math.floor(this.#context.clock.now()))
  }

  /** A new schedule has missed nothing, but its date may have passed a moment ago. */
  #startOf(now: number): number {
    const { rule } = this.#context
    return 'once' in rule ? Math.min(now, rule.once - 1) : now
  }

  async #planDue(update: Update): Promise<Outlook> {
    const { rule, clock, catchUp, reporter, keys } = this.#context
    const now = Math.floor(clock.now())
    const { inForce, hasRule, last = this.#startOf(now) } = update.record
    const next = nextOfRule(rule, last)
    const at = next !== undefined && next <= now ? await this.#owed(update, last, now) : undefined
    if (inForce === rule && !('once' in rule)) {
      const policy = catchUp === 'none' ? "catchUp is 'none'" : 'only later ones are caught up'
      const reason = `no peer could run it at that time, and ${policy}`
      await update.skip(rule, last, (at ?? now + 1) - 1, reason)
    }
    if (at !== undefined) {
      // A changed rule is recorded only after the catch-up, which still needs the previous one.
      update.setRecord(at, 'once' in rule ? rule : inForce)
      update.put(dueId, at)
    } else if ('once' in rule && rule.once <= Math.max(last, now)) {
      if (last !== rule.once) await this.#passDate(update, rule.once)
      return 'finished'
    } else if (inForce !== rule || !hasRule) {
      update.setRecord(Math.max(last, now), rule)
      const mayCatchUp = catchUp === 'last' || catchUp === 'all'
      if (mayCatchUp && update.record.last === undefined)
        update.after(() => reporter.catchUpWithoutRecord())
    } else if (last - now > maxWaitMs) reporter.ahead(last, keys.record)
    return next ?? 'finished'
  }

  /** The first occurrence after `last` and up to `now` that is still to run. */
  async #owed({ record }: Update, last: number, now: number): Promise<number | undefined> {
    const { peer, rule, catchUp = 'last', startedAt } = this.#context
    this.#backlog = this.#backlog.filter((at) => at > last && at <= now)
    if (this.#backlog.length > 0 && catchUp === 'all') return this.#backlog[0]
    const gap = { last, now, catchUp, inForce: record.inForce, startedAt: startedAt() }
    // An occurrence is not missed if this scheduler was ready for it, even if it starts late.
    if (catchUp === 'none' && record.inForce === rule && !('once' in rule))
      Object.assign(gap, { catchUp: 'last', last: Math.max(last, this.since, this.#reached) })
    this.#backlog = await overdue(rule, gap, () => pauseOn(peer.jobs.time, 0))
    return this.#backlog[0]
  }

  async #passDate(update: Update, once: number): Promise<void> {
    const { rule, reporter } = this.#context
    const text = ` does not run, because its date ${new Date(once).toISOString()} has passed`
    if (reporter.mayWarn('date')) reporter.warn(text)
    if (update.history.skippedUntil !== once) await update.skip(rule, once - 1, once, text)
  }

  /** A lost session is normal. Anything else, such as a full store, is reported once. */
  async #recover(error: unknown): Promise<Outlook> {
    const { peer, leaving, reporter } = this.#context
    const isNormal =
      error instanceof OperationAbandonedError ||
      isRefusal(error, 'ERR_QUORATE_SESSION_OVER', 'ERR_QUORATE_STOPPED')
    if (!isNormal && !leaving.aborted && !this.#hasWarned) {
      this.#hasWarned = true
      reporter.warn(` cannot run, and keeps trying: ${textOf(error)}`)
    }
    await pauseOn(peer.jobs.time, capacityRetryMs, leaving)
    return -never
  }
}

/** Whether the next occurrence replaces this item. A run that has not begun always gets its attempt. */
export function yields({ yieldsToNext }: ScheduleContext, history: History, due: Item): boolean {
  return yieldsToNext && (due.attempts > 0 || latestAttempt(history, due) !== undefined)
}
