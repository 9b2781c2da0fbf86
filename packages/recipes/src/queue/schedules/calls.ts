/** `setSchedule`, `deleteSchedule` and `listSchedules`. */
import type { AbortOptions } from '@quorate/peer'
import { dateLifeMs, requireRule, type Schedule } from '@quorate/peer/stateless'
import { checkOptions } from '../../arguments.ts'
import { deferWrite } from '../../peer/deferred-writes.ts'
import { confirmClock, dueClockOf } from '../../peer/due-clock.ts'
import { peerTables } from '../../peer/peer-cache.ts'
import { unlessAborted } from '../../waiting/abort.ts'
import { mapInSlices, untilSlice } from '../../waiting/time-slices.ts'
import { warn } from '../../warning.ts'
import { portOf, type QueueAddress } from '../address.ts'
import { checkGroup, checkId, checkPriority } from '../checks.ts'
import { type Encoding, withValue } from '../encodings.ts'
import { storable } from '../put/options.ts'
import { storeFullError } from '../put/producer.ts'
import { whenNative } from '../upgrade/when-native.ts'
import { joinLine, type LineRules, type Member } from '../writes/line.ts'
import { changeItem } from '../writes/repairs.ts'
import { nextOfRule, ruleOf } from './rule.ts'
import { decodeTiming, encodeTiming, type Timing } from './timing.ts'

export interface ScheduleOptions extends Timing, AbortOptions {
  /** The group of each occurrence, as for `put`. @default no group */
  readonly group?: string | undefined
  /** The priority of each occurrence, as for `put`. @default 0 */
  readonly priority?: number | undefined
}

export interface QueueSchedule<T = Uint8Array> {
  readonly id: string
  /** Reading it throws ERR_QUORATE_VALUE if it does not decode. */
  readonly value: T
  /** As it was set. */
  readonly schedule: Timing['schedule']
  /** Undefined for an interval or a `Date`. */
  readonly timeZone: string | undefined
  /** Undefined after its `Date`. It is in the past while the queue has no worker. */
  readonly next: Date | undefined
  readonly group: string | undefined
  readonly priority: number
  /** How the latest attempt at an occurrence ended. `at` is that occurrence's due time. */
  readonly lastRun:
    | {
        readonly at: Date
        readonly outcome: 'succeeded' | 'failed' | 'interrupted'
        readonly error: string | undefined
      }
    | undefined
}

export interface Scheduling<T> {
  /**
   * Adds an item with this id and value at each due time. It replaces an earlier one that waits or has
   * failed, and is skipped beside an active one. Setting the same schedule again changes nothing. A `Date`
   * runs once if it is up to a day old. An older one warns, and leaves no schedule.
   *
   * @throws QuorateError ERR_QUORATE_OPTION, and what `put` throws
   */
  setSchedule: (id: string, value: T, options: ScheduleOptions) => Promise<void>
  /**
   * Deletes the schedule, and an occurrence that waits. A running one finishes, but is not tried
   * again. Resolves with whether the schedule existed.
   */
  deleteSchedule: (id: string, options?: AbortOptions) => Promise<boolean>
  /** Lists all schedules, sorted by id, as up to date as `state.get`. */
  listSchedules: (options?: AbortOptions) => Promise<QueueSchedule<T>[]>
}

interface NewSchedule extends Member, Omit<Schedule, 'revision' | 'next'> {
  /** Set if it is due only once. */
  readonly date: number | undefined
  /** Gives the first occurrence after the call. Confirm the clock first. */
  readonly nextMs: () => number | undefined
}

const maxRuleLength = 1_000

/** The end of this peer's last change of each schedule, while one is in progress. */
const changesOf = peerTables<Promise<unknown>>('schedule-changes')

export function scheduling<T>(
  address: QueueAddress,
  { encode, decode }: Encoding<T>,
): Scheduling<T> {
  const { peer, path } = address
  return {
    async setSchedule(id, value, options) {
      const content = checkedContent(address, id, () => encode(value, path), options)
      const timing = { schedule: options.schedule, timeZone: options.timeZone }
      const calledAt = dueClockOf(peer).stamp()
      const { signal } = options
      await inOrder(address, id, signal, async () => {
        // Thousands of calls at once must not block the event loop with their cron texts.
        await untilSlice(peer.jobs.time)
        const schedule = withTiming(content, timing, calledAt)
        // Every replica may set all schedules at its start, which must cost no write.
        await peer.state.sync({ signal })
        if (isStored(address, schedule)) return
        if (await dropIfPassed(address, schedule, signal)) return
        const line = { name: `schedule ${path}`, rules: rulesOf(address) }
        const code = await joinLine(address, line, withoutSecondRun(address, schedule), signal)
        if (code === 'store-full') throw storeFullError(address, 'schedule', schedule.bytes)
      })
    },
    async deleteSchedule(id, options = {}) {
      checkId(id)
      checkOptions(options)
      const change = () => changeItem(address, 'delete-schedules', id, options)
      return await inOrder(address, id, options.signal, change)
    },
    async listSchedules(options = {}) {
      checkOptions(options)
      await peer.state.sync(options)
      const all = [...(portOf(peer).get(path)?.schedules.values() ?? [])]
      all.sort((a, b) => (a.id < b.id ? -1 : 1))
      const describe = (one: Schedule) => withValue(listed(one), () => decode(one.value, path))
      return await mapInSlices(all, describe, options)
    },
  }
}

function listed(schedule: Schedule): Omit<QueueSchedule, 'value'> {
  const { id, rule, next, group, priority, runs: [run] = [] } = schedule
  const lastRun = run && {
    at: new Date(run.at),
    outcome: run.outcome as 'failed',
    error: run.error,
  }
  const dueAt = next === undefined ? next : new Date(next)
  return { id, ...decodeTiming(rule), next: dueAt, group, priority, lastRun }
}

/** Makes the change after this peer's earlier changes of that schedule, so that the last call wins. */
async function inOrder<Result>(
  { peer, path }: QueueAddress,
  id: string,
  signal: AbortSignal | undefined,
  change: () => Promise<Result>,
): Promise<Result> {
  using _ = deferWrite(peer.state)
  const [changes, key] = [changesOf(peer.state), `${path}\n${id}`]
  const before = changes.get(key)
  const result = before === undefined ? change() : unlessAborted(before, signal).then(change)
  const ended: Promise<unknown> = Promise.allSettled([before, result]).then(
    () => changes.get(key) === ended && changes.delete(key),
  )
  changes.set(key, ended)
  return await result
}

type Content = Pick<Schedule, 'id' | 'value' | 'group' | 'priority'>

function checkedContent(
  address: QueueAddress,
  id: string,
  encode: () => Uint8Array,
  options: ScheduleOptions,
): Content {
  checkId(id)
  const isGiven = typeof options === 'object' && options !== null
  requireRule('options', options, isGiven, "an object such as { schedule: '0 2 * * *' }")
  checkOptions(options, 'schedule', 'timeZone', 'group', 'priority')
  const { group, priority = 0 } = options
  checkGroup(group)
  checkPriority(priority)
  return { id, value: storable(address, encode()), group, priority }
}

/** @throws QuorateError ERR_QUORATE_OPTION */
function withTiming(content: Content, timing: Timing, calledAt: () => number): NewSchedule {
  const { id, value, group = '' } = content
  const parsed = ruleOf(timing.schedule, timing.timeZone)
  const rule = encodeTiming(timing, parsed)
  const limit = `at most ${maxRuleLength} characters long`
  requireRule('schedule', timing.schedule, rule.length <= maxRuleLength, limit)
  const date = 'once' in parsed ? parsed.once : undefined
  const nextMs = () => date ?? nextOfRule(parsed, calledAt())
  const bytes = value.length + 3 * (id.length + rule.length + group.length)
  return { ...content, rule, date, nextMs, bytes }
}

/** A date that is over a day old may have run and been deleted, so it must not be stored again. */
async function dropIfPassed(
  address: QueueAddress,
  { id, rule, date }: NewSchedule,
  signal: AbortSignal | undefined,
): Promise<boolean> {
  const { peer, path } = address
  if (date === undefined) return false
  const clock = dueClockOf(peer)
  await confirmClock(clock, signal)
  const stored = portOf(peer).get(path)?.schedules.get(id)
  if (stored?.rule === rule || date + dateLifeMs > clock.now()) return false
  const text = `its date ${new Date(date).toISOString()} is over a day old`
  warn(
    peer,
    `${path}: the schedule ${JSON.stringify(id)} is not kept and does not run, because ${text}`,
  )
  if (stored !== undefined) await changeItem(address, 'delete-schedules', id, { signal })
  return true
}

/**
 * A stored date may be deleted as spent before this write applies, and must not get a new run then. If
 * it is still stored, the queue keeps its own next time.
 */
function withoutSecondRun({ peer, path }: QueueAddress, schedule: NewSchedule): NewSchedule {
  const { id, rule, date } = schedule
  const stored = portOf(peer).get(path)?.schedules.get(id)
  if (date === undefined || stored?.rule !== rule) return schedule
  const isEnding = stored.next === undefined || date + dateLifeMs <= dueClockOf(peer).now()
  return isEnding ? { ...schedule, nextMs: () => undefined } : schedule
}

function isStored({ peer, path }: QueueAddress, { id, rule, group, priority, value }: NewSchedule) {
  const stored = portOf(peer).get(path)?.schedules.get(id)
  const isSame = stored?.rule === rule && stored.group === group && stored.priority === priority
  return isSame && Buffer.compare(stored.value, value) === 0
}

/** A time in a zone is slow to compute, so only this many schedules share a turn of the event loop. */
const maxPerRound = 100

function rulesOf(address: QueueAddress): LineRules<NewSchedule> {
  const { peer, path } = address
  return {
    actionOf: (members) => ({
      type: 'set-schedules',
      schedules: members.map(({ nextMs, date, bytes, ...rest }) => ({ ...rest, next: nextMs() })),
    }),
    async serve(_, signal, send) {
      await whenNative(peer, path, { signal })
      await confirmClock(dueClockOf(peer), signal)
      await send(maxPerRound)
    },
  }
}
