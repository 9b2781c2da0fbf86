/**
 * The sizes and events for which the model is searched. promela/options.pml explains each name. A set
 * of addresses is a bit mask with address 0 on the right.
 */
import type { Definitions } from './spin.ts'

/** Either of two addresses may start, crash, be listed and be delisted, and a partition may divide them. */
const anyOfTwo = { STARTS: 0b11, CRASHES: 0b11, LISTINGS: 0b11, DELISTINGS: 0b11, CUTS: 0b01 }

const voterAndLearner = { REPLICAS: 0b11, VOTERS: 0b01 }

export const configurations = {
  oneReplica: { ...anyOfTwo, SUSPENSIONS: 0b01, OUTAGES: 0b01, WRITES: 0b11, EVENTS: 6 },
  twoReplicas: { ...anyOfTwo, ...voterAndLearner, SUSPENSIONS: 0b01, OUTAGES: 0b11, EVENTS: 5 },
  longLag: { ...anyOfTwo, ...voterAndLearner, LAG: 2, EVENTS: 5 },
  longCache: { ...anyOfTwo, ...voterAndLearner, CACHE: 3, CACHING: 0b11, EVENTS: 5 },
  oneDisk: { ...anyOfTwo, DISKS: 1, WIPES: 0b11, WRITES: 0b11, AGING: 1, EVENTS: 7 },
  threeVoters: {
    N: 3,
    REPLICAS: 0b111,
    STARTS: 0b111,
    CRASHES: 0b111,
    LISTINGS: 0b111,
    DELISTINGS: 0b111,
    CUTS: 0b111,
    SUSPENSIONS: 0b001,
    OUTAGES: 0b001,
    EVENTS: 4,
  },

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
} satisfies Record<string, Definitions>

export type ConfigurationName = keyof typeof configurations
