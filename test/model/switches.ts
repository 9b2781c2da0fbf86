/** Each `with(NAME)` in the model, and where `-DWITHOUT_NAME` gives a counterexample. */
import type { ConfigurationName } from './configurations.ts'

type Property = 'ONE_HOLDER' | 'RISING_TOKENS' | 'DATA_WINS' | 'KEEPS_PERMIT' | 'RESUMES' | 'HEALS'

/** The number of the rule, the property that fails without the clause, and where it does. */
type Clause = readonly [rule: number, fails: Property, configuration: ConfigurationName]

export const clauses: Readonly<Record<string, Clause>> = {
  // A leader in memory needs a permit.
  PERMITS: [1, 'ONE_HOLDER', 'twoReplicas'],
  // A session ends with the leader's permit.
  SHORT_SESSIONS: [1, 'ONE_HOLDER', 'oneReplica'],
  // A reading that lists an anchor is evidence.
  LISTING_EVIDENCE: [1, 'KEEPS_PERMIT', 'oneReplica'],
  // Another replica's permit is evidence.
  SHARING: [1, 'KEEPS_PERMIT', 'twoReplicas'],
  // A census in which no known replica is silent is evidence.
  CENSUS_EVIDENCE: [1, 'KEEPS_PERMIT', 'oneReplica'],
  // A failure of the list does not let a replica go on that has seen its removal.
  REMOVAL_STANDS: [1, 'ONE_HOLDER', 'oneReplica'],
  // Nor does it let a learner go on, whose removed voters would share its permit.
  LEARNERS_NEED_READING: [1, 'ONE_HOLDER', 'deletedPodsRunOn'],
  // A replica that has dropped out is still known.
  REMEMBERING: [1, 'ONE_HOLDER', 'oneReplica'],
  // Proof of an end lapses if the address stays listed and is silent.
  LAPSING_PROOF: [1, 'ONE_HOLDER', 'restartBehindPartition'],
  // Being listed is not enough to be an anchor.
  ANCHORS: [2, 'ONE_HOLDER', 'voterReturnsAfterPromise'],
  // One reading must list the new replica together with an anchor.
  COMMON_READING: [2, 'ONE_HOLDER', 'votePassedToUnseenReplica'],
  // A replica can get a permit again.
  RESUMING: [3, 'RESUMES', 'oneReplica'],
  // Silence does not matter at an address that an anchor knew.
  EXCUSES: [3, 'RESUMES', 'twoReplicas'],
  // Resuming takes T.
  WAIT_TO_RESUME: [3, 'ONE_HOLDER', 'restartBehindPartition'],
  // It also takes the length of the gap, up to the lag.
  WAIT_FOR_GAP: [3, 'ONE_HOLDER', 'oneReplica'],
  // Silence matters at any other address.
  DOUBT_OF_NEW_ADDRESSES: [3, 'ONE_HOLDER', 'voterReturnsAfterPromise'],
  // That includes one that has dropped out of the list.
  DOUBT_OF_DROPPED_ADDRESSES: [3, 'ONE_HOLDER', 'oneReplica'],
  // All silence matters after a long delisting.
  DOUBT_AFTER_DELISTING: [3, 'ONE_HOLDER', 'restartBehindPartition'],
  // All silence matters after a promise.
  DOUBT_AFTER_PROMISE: [3, 'ONE_HOLDER', 'voterReturnsAfterPromise'],
  // A replica that was suspended does not resume without the list.
  DOUBT_AFTER_SUSPENSION: [3, 'ONE_HOLDER', 'suspendedReplicaReturns'],
  // A replica does not become an anchor while another cluster may lead.
  DOUBT_OF_RIVALS: [3, 'ONE_HOLDER', 'twoPodsExactList'],
  // A delisted replica does not resume while the list works.
  STAYING_STOPPED: [3, 'ONE_HOLDER', 'oneReplica'],
  // The list must not change for the lag plus T.
  SETTLING: [4, 'ONE_HOLDER', 'oneReplica'],
  // A replica that has dropped out gets the cache time.
  WAIT_FOR_CACHES: [4, 'ONE_HOLDER', 'evictedBehindCache'],
  // Silence at a listed address blocks a start.
  ACCOUNTING: [5, 'ONE_HOLDER', 'oneReplica'],
  // With disks, a majority must answer.
  MAJORITY_OF_DISKS: [5, 'ONE_HOLDER', 'oneDisk'],
  // The others promise to stay idle.
  PROMISES: [6, 'ONE_HOLDER', 'voterReturnsAfterPromise'],
  // They must be idle for T.
  WAIT_FOR_SESSIONS: [6, 'ONE_HOLDER', 'restartBehindPartition'],
  // A reading from a lag later must agree.
  LAST_READING: [6, 'ONE_HOLDER', 'heirShowsLate'],
  // A replica does not bootstrap if one with data answers.
  YIELDING_TO_DATA: [6, 'DATA_WINS', 'oneReplica'],
  // A replica does not recover if a listed one with a better log answers.
  YIELDING_TO_BETTER_LOG: [6, 'DATA_WINS', 'bestSurvivorIsHeldUp'],
  // A replica recovers only if too few voters are left.
  LOST_MAJORITY: [6, 'DATA_WINS', 'voterReturnsAfterPromise'],
  // The leader raises the epoch after a gap.
  RAISING: [7, 'RISING_TOKENS', 'suspendedReplicaReturns'],
  // It first takes a census.
  LOOKING_AROUND: [7, 'ONE_HOLDER', 'twoReplicas'],
  // With disks, it gives a dropped replica the lag to find it.
  WAIT_FOR_DROPPED: [7, 'ONE_HOLDER', 'oneDisk'],
  // It waits until any other cluster has been without a leader or a permit for T.
  WAIT_FOR_RIVALS: [7, 'ONE_HOLDER', 'oneDisk'],
  // It raises the epoch above every cluster that it hears of. Only beyond the limits can there be one.
  OVERTAKING: [7, 'HEALS', 'oneDisk'],
  // The loser stops or joins.
  MEETING: [8, 'RESUMES', 'oneDisk'],
  // The report of a silent observer lapses.
  LAPSING_REPORTS: [8, 'HEALS', 'bestSurvivorIsHeldUp'],
  // A cluster with only ephemeral keys loses.
  EMPTY_LOSES: [8, 'DATA_WINS', 'oneDisk'],
  // A cluster loses in its first ten minutes.
  PROBATION: [8, 'DATA_WINS', 'oneDisk'],
  // A replica that starts from its disk does not stop a working majority of its list by the last row.
  YIELDING_TO_MAJORITY: [8, 'DATA_WINS', 'foreignVolume'],
  // It goes on waiting while that majority restarts or is cut off.
  WAIT_FOR_RESTARTS: [8, 'DATA_WINS', 'foreignVolume'],
  // A loser with a disk sets its data aside.
  SETTING_ASIDE: [8, 'DATA_WINS', 'oneDiskWithOperator'],
}

/** The assumptions in promela/limits.pml. Without any one of them, a lock can have two holders. */
export const limits: Readonly<Record<string, ConfigurationName>> = {
  LIMIT_A: 'restartBehindPartition',
  LIMIT_B: 'restartBehindPartition',
  LIMIT_C: 'longLag',
  LIMIT_D: 'restartBehindPartition',
  LIMIT_E: 'longCache',
  LIMIT_F: 'oneDisk',
  LIMIT_G: 'foreignVolume',
}
