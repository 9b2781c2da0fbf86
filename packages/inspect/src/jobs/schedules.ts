/** The state of one schedule. */
import { type ScheduleRun, type ScheduleStatus, scheduleStatus } from '@quorate/recipes'
import type { ReplicaView } from '../outage/replica-view.ts'

export interface ScheduleFacts extends Omit<ScheduleStatus, 'running'> {
  readonly running:
    | (NonNullable<ScheduleStatus['running']> & { readonly isDead: boolean })
    | undefined
  /** The newest entry of the history that was not skipped. */
  readonly lastRun: ScheduleRun | undefined
  /** Whether a run is planned, but no peer has a scheduler for it. */
  readonly isUnattended: boolean
}

export function scheduleFacts(view: ReplicaView, name: string): ScheduleFacts {
  const status = scheduleStatus(view, name)
  const { next, retry, running, peers, history } = status
  return {
    ...status,
    running: running && { ...running, isDead: view.isDeadName(running.peer) },
    lastRun: history.find(({ outcome }) => outcome !== 'skipped'),
    isUnattended: (next ?? retry) !== undefined && peers === 0,
  }
}
