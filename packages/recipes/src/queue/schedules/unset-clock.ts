/**
 * Recognizes times from a clock that had not been set. A machine without a hardware clock boots in
 * 1970, in 2000 or on the build date of its system, and gets the true time later. No occurrence in
 * between was missed. The jump itself proves nothing, because a suspension looks the same.
 */
import { nextOfRule, type ScheduleRule } from './rule.ts'

/** No release is older, so no right clock has recorded an earlier time. */
const firstTrueTime = Date.UTC(2026, 0, 1)

/** A test's fake clock may pass that date, and must still catch up after an outage. */
const minLateMs = 180 * 86_400_000

/** Whether `then` is a time from before the clock was set. A single date stays owed. */
export function isFromUnsetClock(rule: ScheduleRule, then: number, now: number): boolean {
  if (then >= firstTrueTime || now < firstTrueTime || 'once' in rule) return false
  return now - (nextOfRule(rule, then) ?? now) > minLateMs
}
