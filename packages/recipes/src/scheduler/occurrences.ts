/** Computes due times as a pure function of a schedule. Times are UTC, in ms since 1970. */
import { requireRule } from '../errors.ts'

/** A fixed interval in milliseconds, counted from 1970, so all peers get the same instants. */
export interface Interval {
  /** At least 10. */
  readonly every: number
}

/**
 * Due at each full minute that matches all fields, in UTC. An omitted field matches any value,
 * unless it is finer than all given fields; then it takes its first value. `{ hours: [2] }` is
 * 02:00 each day, `{ minutes: [30] }` is half past each hour, and `{ months: [1] }` is midnight on
 * 1 January.
 */
export interface Calendar {
  /** 0 to 59. */
  readonly minutes?: readonly number[]
  /** 0 to 23. */
  readonly hours?: readonly number[]
  /** Days of the month, 1 to 31. */
  readonly days?: readonly number[]
  /** 1 to 12. */
  readonly months?: readonly number[]
  /** 0 (Sunday) to 6. */
  readonly weekdays?: readonly number[]
}

export type Schedule = Interval | Calendar

/** Which missed occurrences to run: none, the last one, or all in order. */
export type CatchUp = 'none' | 'last' | 'all'

const minuteMs = 60_000
const dayMs = 24 * 60 * minuteMs
/** 29 February falls on any given weekday within 40 years, even across 2100. */
const maxDays = 40 * 366

const bounds = {
  minutes: [0, 59],
  hours: [0, 23],
  days: [1, 31],
  months: [1, 12],
  weekdays: [0, 6],
} as const satisfies Record<keyof Calendar, readonly [number, number]>

/** @throws QuorateError ERR_QUORATE_OPTION, also if the schedule would never be due */
export function checkSchedule(schedule: Schedule): void {
  const isObject = typeof schedule === 'object' && schedule !== null
  requireRule(
    'schedule',
    schedule,
    isObject,
    '{ every: ms }, or { minutes: [0] } and the like, cron text, or a Date',
  )
  if ('every' in schedule) {
    const { every } = schedule
    const isAlone = Object.keys(schedule).length === 1
    requireRule('schedule', schedule, isAlone, '`every` alone, or fields of a calendar')
    const isInterval = Number.isInteger(every) && every >= 10
    requireRule('schedule.every', every, isInterval, 'a whole number of ms, at least 10')
    return
  }
  for (const [field, values] of Object.entries(schedule)) {
    const bound = Object.hasOwn(bounds, field) ? bounds[field as keyof Calendar] : undefined
    requireRule('schedule', field, bound !== undefined, `fields ${Object.keys(bounds).join(', ')}`)
    const [from = 0, to = 0] = bound ?? []
    const isIn = (value: unknown) =>
      Number.isInteger(value) && Number(value) >= from && Number(value) <= to
    const isList = Array.isArray(values) && values.length > 0 && values.every(isIn)
    requireRule(`schedule.${field}`, values, isList, `numbers from ${from} to ${to}, at least one`)
  }
  const isPossible = nextOccurrence(schedule, 0) !== undefined
  requireRule('schedule', schedule, isPossible, 'a schedule that matches at least one date')
}

/** Returns the first occurrence after the instant, or undefined if there is none. */
export function nextOccurrence(schedule: Schedule, after: number): number | undefined {
  if ('every' in schedule) return (Math.floor(after / schedule.every) + 1) * schedule.every
  return firstMatch(schedule, (Math.floor(after / minuteMs) + 1) * minuteMs, 1)
}

/** Returns the last occurrence before the instant, or undefined if there is none. */
export function previousOccurrence(schedule: Schedule, before: number): number | undefined {
  if ('every' in schedule) return (Math.ceil(before / schedule.every) - 1) * schedule.every
  return firstMatch(schedule, (Math.ceil(before / minuteMs) - 1) * minuteMs, -1)
}

/** Fills in the finer fields: an hour means its first minute, not all sixty. */
export function withStart(schedule: Calendar): Calendar {
  const { minutes, hours, days, months, weekdays } = schedule
  if (minutes !== undefined) return schedule
  if (hours !== undefined) return { ...schedule, minutes: [0] }
  const midnight = { ...schedule, hours: [0], minutes: [0] }
  if (days !== undefined || weekdays !== undefined) return midnight
  return months === undefined ? schedule : { ...midnight, days: [1] }
}

/** Searches from the full minute `from`, forwards or with a `step` of -1 backwards. */
function firstMatch(calendar: Calendar, from: number, step: 1 | -1): number | undefined {
  const { minutes, hours, days, months, weekdays } = withStart(calendar)
  for (let day = 0; day < maxDays; day++) {
    const midnight = (Math.floor(from / dayMs) + step * day) * dayMs
    const date = new Date(midnight)
    const isDay =
      (days?.includes(date.getUTCDate()) ?? true) &&
      (months?.includes(date.getUTCMonth() + 1) ?? true) &&
      (weekdays?.includes(date.getUTCDay()) ?? true)
    if (!isDay) continue
    const first = Math.min(Math.max((from - midnight) / minuteMs, 0), 24 * 60 - 1)
    for (let minute = first; minute >= 0 && minute < 24 * 60; minute += step) {
      const isHour = hours?.includes(Math.floor(minute / 60)) ?? true
      if (isHour && (minutes?.includes(minute % 60) ?? true)) return midnight + minute * minuteMs
    }
  }
  return undefined
}
