/** How a queue's schedule stores when it is due: as the caller gave it, so that a list can return it. */
import { recordOf } from '../../keys/json.ts'
import type { Schedule } from './occurrences.ts'
import { describeRule, ruleOf, type ScheduleRule } from './rule.ts'

export interface Timing {
  /**
   * Cron text (five fields, six with seconds first, or a name such as `@daily`), an interval, a
   * calendar, or a `Date` for a single run.
   */
  readonly schedule: Schedule | string | Date
  /**
   * The IANA time zone of cron text or a calendar. At a daylight-saving change, a fixed time of day
   * runs once: right after a skipped hour, or in the first pass of a repeated one. A time with `*`
   * or a step follows real time: not in a skipped hour, and in both passes. @default 'UTC'
   */
  readonly timeZone?: string | undefined
}

/** The fields have a fixed order, so that equal timings have equal text. */
const fields = 'schedule timeZone once every minutes hours days months weekdays'.split(' ')

/** `rule` is the timing's own. */
export function encodeTiming({ schedule, timeZone = 'UTC' }: Timing, rule: ScheduleRule): string {
  if ('once' in rule) return JSON.stringify(rule)
  return JSON.stringify('every' in rule ? { schedule: rule } : { schedule, timeZone }, fields)
}

export function decodeTiming(text: string): Required<Timing> {
  const { schedule, timeZone, once } = recordOf(JSON.parse(text)) ?? {}
  return { schedule: typeof once === 'number' ? new Date(once) : schedule, timeZone } as never
}

/** Returns undefined if this peer cannot read the text, or does not know its time zone. */
export function ruleOfTiming(text: string): ScheduleRule | undefined {
  try {
    const { schedule, timeZone } = decodeTiming(text)
    return ruleOf(schedule, timeZone)
  } catch {
    return undefined
  }
}

/** Returns the `rule` of a queue's schedule as text for an operator. */
export function describeSchedule(text: string): string {
  const rule = ruleOfTiming(text)
  return rule === undefined ? 'unknown' : describeRule(rule)
}
