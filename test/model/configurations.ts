/**
 * The sizes and events for which the model is searched. promela/options.pml explains each name. A set
 * of addresses is a bit mask with address 0 on the right.
 */
import type { Definitions } from './spin.ts'

/** Drops every assumption of promela/limits.pml. */
export const withoutLimits: Definitions = Object.fromEntries(
  Array.from('ABCDEFG', (letter) => [`WITHOUT_LIMIT_${letter}`, 1]),
)

/** Either of two addresses may start, crash, be listed and be delisted, and a partition may divide them. */
const anyOfTwo = { STARTS: 0b11, CRASHES: 0b11, LISTINGS: 0b11, DELISTINGS: 0b11, CUTS: 0b01 }

const voterAndLearner = { REPLICAS: 0b11, VOTERS: 0b01 }

const allOfThreeVote = {
  N: 3,
  REPLICAS: 0b111,
  STARTS: 0b111,
  CRASHES: 0b111,
  LISTINGS: 0b111,
  DELISTINGS: 0b111,
  CUTS: 0b111,
  SUSPENSIONS: 0b001,
  OUTAGES: 0b001,
}

const oneReplica = { ...anyOfTwo, SUSPENSIONS: 0b01, OUTAGES: 0b01, WRITES: 0b11, EVENTS: 7 }
const twoReplicas = { ...anyOfTwo, ...voterAndLearner, SUSPENSIONS: 0b01, OUTAGES: 0b11, EVENTS: 6 }
const oneDisk = { ...anyOfTwo, DISKS: 1, WIPES: 0b11, WRITES: 0b11, AGING: 1, EVENTS: 8 }

/**
 * Kubernetes' list, from which a pod can be deleted by force while it runs. A watch may show a replica
 * its own removal. No reading is stale, so the limits C and E are not assumed.
 */
const podList = { LAG: 0, WATCH: 1, WITHOUT_LIMIT_C: 1, WITHOUT_LIMIT_E: 1 }

/** The same list while no pod is deleted by force. No limit is assumed. */
const exactPodList = { ...podList, EXACT: 1, ...withoutLimits }

export const configurations = {
  oneReplica,
  twoReplicas,
  staleObserver: { ...anyOfTwo, ...voterAndLearner, AHEAD: 1, REPORTS: 0b11, EVENTS: 6 },
  longLag: { ...anyOfTwo, ...voterAndLearner, LAG: 2, EVENTS: 6 },
  longCache: { ...anyOfTwo, ...voterAndLearner, CACHE: 3, CACHING: 0b11, EVENTS: 6 },
  oneDisk,
  oneDiskWithOperator: { ...oneDisk, KEEPS: 1 },
  threeVoters: { ...allOfThreeVote, EVENTS: 5 },
  onePod: { ...oneReplica, ...podList },
  twoPods: { ...twoReplicas, ...podList },
  onePodWithDisk: { ...oneDisk, ...podList },
  twoPodsExactList: { ...twoReplicas, ...exactPodList, EVENTS: 8 },
  threePodsExactList: { ...allOfThreeVote, ...exactPodList, EVENTS: 6 },

  // The rest allow fewer kinds of event, but any number of them in any order.

  /** A container restarts at a listed address while the voter is delisted. */
  restartBehindPartition: {
    ...voterAndLearner,
    T: 2,
    CRASHES: 0b11,
    STARTS: 0b10,
    DELISTINGS: 0b01,
    LISTINGS: 0b01,
    CUTS: 0b01,
    OUTAGES: 0b01,
  },
  /** A learner recovers with one voter's promise, and the other voter returns. */
  voterReturnsAfterPromise: {
    N: 3,
    REPLICAS: 0b111,
    VOTERS: 0b110,
    SUSPENSIONS: 0b100,
    DELISTINGS: 0b100,
    LISTINGS: 0b100,
    CUTS: 0b001,
  },
  /** A suspended replica is delisted, another works and ends, and the first is listed again. */
  suspendedReplicaReturns: {
    SUSPENSIONS: 0b01,
    OUTAGES: 0b01,
    DELISTINGS: 0b11,
    LISTINGS: 0b11,
    STARTS: 0b10,
    CRASHES: 0b10,
  },
  /** The learner is cut off, and a new replica that it never sees inherits the delisted voter's vote. */
  votePassedToUnseenReplica: {
    ...voterAndLearner,
    N: 3,
    CUTS: 0b010,
    STARTS: 0b100,
    LISTINGS: 0b100,
    MOVES: 0b100,
    DELISTINGS: 0b101,
    CRASHES: 0b001,
  },
  /** A new replica inherits the vote, and the learner sees it only after the old voter has restarted. */
  heirShowsLate: {
    ...voterAndLearner,
    N: 3,
    LAG: 3,
    FAR_SIDE: 0b010,
    SPARES: 0b100,
    LISTINGS: 0b100,
    MOVES: 0b100,
    CUTS: 0b100,
    CRASHES: 0b001,
    STARTS: 0b001,
  },
  /** Two of three voters are cut off and delisted, and read themselves from a cache. */
  evictedBehindCache: {
    N: 3,
    REPLICAS: 0b111,
    CACHE: 3,
    CUTS: 0b110,
    DELISTINGS: 0b110,
    CACHING: 0b110,
    OUTAGES: 0b010,
  },
  /** Two pods are deleted under a hung kubelet and lose their tokens. A third replaces them. */
  deletedPodsRunOn: {
    ...voterAndLearner,
    ...podList,
    N: 3,
    DELISTINGS: 0b011,
    OUTAGES: 0b011,
    STARTS: 0b100,
    LISTINGS: 0b100,
    CUTS: 0b100,
  },
  /** The only voter is lost. The better survivor stops for an observer, loses its list or is cut off. */
  bestSurvivorIsHeldUp: {
    N: 3,
    REPLICAS: 0b111,
    VOTERS: 0b100,
    AHEAD: 1,
    CRASHES: 0b100,
    DELISTINGS: 0b100,
    REPORTS: 0b011,
    OUTAGES: 0b001,
    CUTS: 0b001,
  },
  /** Three voters end. One starts with an empty disk, and the others return late with theirs. */
  volumesAttachLate: {
    N: 3,
    DISKS: 1,
    REPLICAS: 0b111,
    CRASHES: 0b111,
    STARTS: 0b111,
    WIPES: 0b001,
    WRITES: 0b001,
    DELISTINGS: 0b110,
    LISTINGS: 0b110,
  },
  /** One of three voters gets the disk of a younger cluster. The others may restart, or be cut off. */
  foreignVolume: {
    N: 3,
    DISKS: 1,
    REPLICAS: 0b111,
    CRASHES: 0b111,
    STARTS: 0b111,
    SWAPS: 0b100,
    CUTS: 0b100,
    OUTAGES: 0b100,
  },
} satisfies Record<string, Definitions>

export type ConfigurationName = keyof typeof configurations
