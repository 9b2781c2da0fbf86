/** The views of schedules, and of one schedule's history. */

import {
  type CopyView,
  isTimed,
  noteOf,
  type Reading,
  type ScheduleFacts,
  scheduleFacts,
} from '@quorate/inspect'
import { type ScheduleRun, scheduleNames } from '@quorate/recipes'
import type { Listing, Problem, RunRow, ScheduleRow } from '../../protocol.ts'
import { cut } from '../cut.ts'
import { listRows, requireName } from './rows.ts'

const maxListedRuns = 10
const maxListedErrorLength = 200

/** Shorter delays are normal during a deploy, or if two clocks differ. */
const overdueMs = 60_000

export function listSchedules(reading: Reading, filter: string): Promise<Listing<ScheduleRow>> {
  const { peer } = reading
  return listRows(reading, { names: scheduleNames(peer), filter }, (name) => {
    const { lastRun, history, ...row } = scheduleRow(peer, name)
    const recent = history.slice(0, maxListedRuns).map((run) => ({ ...run, error: undefined }))
    const error = lastRun?.error && cut(lastRun.error, maxListedErrorLength)
    return { ...row, lastRun: lastRun && { ...lastRun, error }, history: recent }
  })
}

export function scheduleDetails({ peer }: Reading, name: string): ScheduleRow {
  requireName('schedule', name, scheduleNames(peer))
  return scheduleRow(peer, name)
}

export function scheduleRow(peer: CopyView, name: string): ScheduleRow {
  const facts = scheduleFacts(peer, name)
  const { schedule, next, running, retry, peers, lastRun, lastSuccess, history } = facts
  return {
    name,
    schedule,
    next: next?.getTime(),
    running: running && {
      startedAt: running.startedAt.getTime(),
      peer: running.peer,
      isDead: running.isDead,
    },
    retry: retry && { attempt: retry.attempt, startsAt: retry.startsAt.getTime() },
    peers,
    lastRun: lastRun && runRow(lastRun),
    lastSuccess: lastSuccess && runRow(lastSuccess),
    history: history.map(runRow),
    problem: problemOf(facts, peer.jobs.time.dateNow()),
  }
}

function runRow(run: ScheduleRun): RunRow {
  return {
    at: run.at.getTime(),
    startedAt: run.startedAtMs,
    outcome: run.outcome,
    note: noteOf(run),
    error: run.error,
    durationMs: isTimed(run) ? run.durationMs : undefined,
    peer: run.peer,
  }
}

function problemOf(facts: ScheduleFacts, now: number): Problem | undefined {
  const { lastRun, history, next, running, retry, isUnattended } = facts
  const warning = (text: string): Problem => ({ tone: 'warning', text })
  if (facts.timedOutAt !== undefined) return { tone: 'bad', text: 'a run hangs past its timeout' }
  if (retry !== undefined && !isUnattended) return warning(`waits for attempt ${retry.attempt}`)
  if (lastRun?.outcome === 'failed') return { tone: 'bad', text: 'last run failed' }
  if (lastRun?.outcome === 'interrupted') return warning('last run was interrupted')
  if (isUnattended) return warning('no peer has it')
  if (history[0]?.outcome === 'skipped') return warning('runs were skipped')
  if (next === undefined || now - next.getTime() < overdueMs) return undefined
  return warning(running ? 'a long run delays the next' : 'is overdue')
}
