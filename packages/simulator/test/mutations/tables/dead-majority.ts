/** Injected bugs in the rule that lets a leader on one host go on alone. */

import {
  leaderStallsBeyondLease,
  leaseHasEnded,
  longLeaseIsPromised,
  votersOnlyStall,
} from '../../../src/scenarios/voters/dead-majority.ts'
import type { Mutation } from '../mutation.ts'

const file = 'cluster/src/autopilot/dead-majority.ts'

export const deadMajorityMutations: readonly Mutation[] = [
  {
    invariant: 'C1',
    name: 'a leader goes on alone when the other voters are only silent',
    edits: [
      {
        file,
        find: 'isDead: (voter) => this.#isDead(voter, now)',
        replace: 'isDead: (voter) => !this.#isAnswering(voter, now)',
      },
    ],
    scenario: votersOnlyStall,
  },
  {
    invariant: 'C1',
    name: 'a leader goes on alone after its lease has ended',
    edits: [
      { file, find: '!election.isLeader(now) || ', replace: '' },
      {
        file: 'election/src/leader/leader-lease.ts',
        find: 'Math.max(this.leaseUntil, this.#graceUntil)',
        replace: 'Number.POSITIVE_INFINITY',
      },
    ],
    scenario: leaseHasEnded,
  },
  {
    invariant: 'C1',
    name: 'a leader goes on alone within a long lease that it has not asked for',
    edits: [
      {
        file: 'election/src/leader/leader-lease.ts',
        find: 'long?.leaseMs ?? usualMs',
        replace: 'long?.leaseMs ?? 3 * usualMs',
      },
    ],
    scenario: leaderStallsBeyondLease,
  },
  {
    invariant: 'E3',
    name: 'a leader takes a long lease without asking for a long promise',
    edits: [
      {
        file: 'election/src/leader/leader-lease.ts',
        find: 'long?.electionTimeoutMs ?? ',
        replace: '',
      },
    ],
    scenario: longLeaseIsPromised,
  },
]
