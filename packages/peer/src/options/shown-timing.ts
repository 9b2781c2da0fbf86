/**
 * `inspect()` shows two times under both of their names. A program may change the earlier name in a
 * copy, and pass that as an option. The standard name then only repeats what was shown, and is no conflict.
 */
import type { Timing } from '@quorate/kernel'

type StandardNames = Record<'heartbeatMs' | 'electionTimeoutMs', number>
type Times = Readonly<Record<string, unknown>>

const maxRemembered = 64
/** Shared by all peers of the process, because one's timing may be given to another. */
const shown: Timing[] = []

export function showTiming(timing: Timing): Timing & StandardNames {
  const both = { heartbeatMs: timing.beatMs, electionTimeoutMs: timing.stickinessMs, ...timing }
  const isNew = !shown.some((earlier) => repeats(both, earlier))
  if (isNew && shown.push(timing) > maxRemembered) shown.shift()
  return both
}

/** Whether these are a copy of the current or a shown timing, with its standard names unchanged. */
export function isShownCopy(times: Times, current: Timing): boolean {
  if (!('beatMs' in times && 'stickinessMs' in times)) return false
  return [current, ...shown].some((timing) => repeats(times, timing))
}

function repeats(times: Times, { beatMs, stickinessMs }: Timing): boolean {
  return times.heartbeatMs === beatMs && times.electionTimeoutMs === stickinessMs
}
