/** The `jobs` of a hand-made peer. It never drains. */
import { realTime } from '@quorate/peer'
import { RunningJobs } from '@quorate/peer/internal'

export const jobs = new RunningJobs(undefined, realTime, () => {})
