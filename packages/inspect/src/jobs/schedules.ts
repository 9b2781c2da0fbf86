/** The state of one schedule. */
import { type ScheduleRun, type ScheduleStatus, scheduleStatus } from '@quorate/recipes'
import { runDeadline } from '@quorate/recipes/internal'
import type { CopyView } from '../outage/copy-view.ts'

export interface ScheduleFacts extends Omit<ScheduleStatus, 'running'> {
  readonly running:
    | (NonNullable<ScheduleStatus['running']> & { readonly isDead: boolean })
    | undefined
  /** The newest entry of the history that was not skipped. */
  readonly lastRun: ScheduleRun | undefined
  /** Whether a run is planned, but no peer has a scheduler for it. */
  readonly isUnattended: boolean
  /** Since when the run in progress is past its timeout. It keeps the schedule until it ends. */
  readonly timedOutAt: number | undefined
}

export function scheduleFacts(view: CopyView, name: string): ScheduleFacts {
  const status = scheduleStatus(view, name)
  const { next, retry, running, peers, history } = status
  const isDead = running !== undefined && view.isDeadName(running.peer)
  const deadline = (isDead || view.isStale ? undefined : runDeadline(view, name)) ?? Number.NaN
  return {
    ...status,
    running: running && { ...running, isDead },
    timedOutAt: deadline < view.jobs.time.dateNow() ? deadline : undefined,
    lastRun: history.find(({ outcome }) => outcome !== 'skipped'),
    isUnattended: (next ?? retry) !== undefined && peers === 0,
  }
}
