/** Warns of the queues and schedules with a recent failure. It reads only the newest failure of each. */
import { itemsOf, queueFacts, type ReplicaView, scheduleFacts } from '@quorate/inspect'
import { queueNames, type ScheduleRun, scheduleNames } from '@quorate/recipes'
import { readEach, type Warning } from '../stuck-queues.ts'
import type { CommandLine } from '../terminal/command-line.ts'
import { counted, shortened, shownDuration } from '../terminal/text.ts'

const hourMs = 3_600_000
const recentMs = 24 * hourMs
const maxNamed = 10

/** The newest failures come first. */
export async function failureWarnings(
  view: ReplicaView,
  { commandLine, signal }: { readonly commandLine: CommandLine; readonly signal: AbortSignal },
): Promise<Warning[]> {
  const nowMs = view.jobs.time.dateNow()
  const told = (atMs: number, error = '') =>
    `${shownDuration(nowMs - atMs)} ago: ${shortened(error, 200)}`
  const ofQueues = await readEach(queueNames(view), signal, (name) =>
    itemsOf(view, name, { state: 'failed', limit: 1 }).map(({ failedAt: atMs = 0, error }) => ({
      atMs,
      queue: name,
      warning: `the queue ${name} has ${counted(queueFacts(view, name).failed, 'failed item')}; the newest failed ${told(atMs, error)}`,
      remedy: 'remove the cause, and then retry the items',
      command: commandLine('queues', name, '--retry-all'),
    })),
  )
  const ofSchedules = await readEach(scheduleNames(view), signal, (name) => {
    const { lastRun: run, peers, next } = scheduleFacts(view, name)
    if (run === undefined || run.outcome === 'succeeded') return []
    // An occurrence that is caught up fails long after it was due. Any run may start a moment late.
    const isCatchingUp = peers > 0 && next !== undefined && next.getTime() < nowMs - 60_000
    return {
      atMs: isCatchingUp ? nowMs : estimatedEndOf(run),
      schedule: name,
      warning: `the last run of the schedule ${name} ${run.outcome === 'failed' ? 'failed' : 'was interrupted'}; it was due ${told(run.at.getTime(), run.error)}`,
      remedy: `${peers > 0 ? 'remove the cause' : 'start a replica that has the schedule'}, and then run it again, unless it has attempts left`,
      command: commandLine('schedules', name, '--run-now'),
    }
  })
  const recent = [...ofQueues, ...ofSchedules].flat().filter(({ atMs }) => nowMs - atMs < recentMs)
  const named = recent.sort((a, b) => b.atMs - a.atMs).splice(0, maxNamed)
  const warning = `${counted(recent.length, 'more job')} failed in the last 24 hours`
  const more = { warning, remedy: 'list them with quorate queues and quorate schedules' }
  return [...named.map(({ atMs: _, ...one }) => one), ...(recent.length > 0 ? [more] : [])]
}

/** A history has no start times, so this assumes attempts of equal length and the default backoff. */
function estimatedEndOf({ at, attempt, durationMs }: ScheduleRun): number {
  // The first 12 delays double from a second, and the others last an hour.
  const doubled = Math.min(attempt - 1, 12)
  const delaysMs = (2 ** doubled - 1) * 1_000 + (attempt - 1 - doubled) * hourMs
  return at.getTime() + attempt * durationMs + delaysMs
}
