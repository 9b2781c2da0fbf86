/** The `jobs` of a hand-made peer. It never drains. */
import { realTime } from '@quorate/peer'
import { RunningJobs } from '../../../peer/src/jobs/running-jobs.ts'

export const jobs = new RunningJobs(undefined, realTime, () => {})
