/** Bugs in how a new leader takes over the sessions that earlier leaders granted. */
import {
  stopWithSlowFollowers,
  stopWithStalledDisk,
} from '../../../src/scenarios/election/orderly-stops.ts'
import {
  renewalsForgotten,
  renewalsThroughOthers,
} from '../../../src/scenarios/state/leader-changes.ts'
import type { Mutation } from '../mutation.ts'

const leaderContact = 'election/src/voting/leader-contact.ts'
const succession = 'cluster/src/shutdown/succession.ts'

export const leaderChangeMutations: readonly Mutation[] = [
  {
    invariant: 'S2',
    name: 'a new leader counts sessions from its own last contact',
    edits: [{ file: leaderContact, find: 'Math.max(...contacts)', replace: 'this.#ownAt' }],
    scenario: renewalsThroughOthers,
  },
  {
    invariant: 'S2',
    name: 'a new leader ignores a voter that reports no contact',
    edits: [
      {
        file: leaderContact,
        find: 'ageMs === undefined ? undefined : now - ageMs',
        replace: 'now - (ageMs ?? maxPeriodMs)',
      },
    ],
    scenario: renewalsForgotten,
  },
  {
    invariant: 'V3',
    name: 'a stopping leader transfers to a voter with a slow disk',
    edits: [{ file: succession, find: 'quick.includes(voter)', replace: 'true' }],
    scenario: stopWithSlowFollowers,
  },
  {
    invariant: 'V3',
    name: 'a stopping leader leaves before the other voters have stored the new term',
    edits: [
      { file: succession, find: 'this.#storedTerms.get(voter) === election.term', replace: 'true' },
    ],
    scenario: stopWithStalledDisk,
  },
]
