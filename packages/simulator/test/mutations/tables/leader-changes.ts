/** Bugs in how a new leader counts the sessions that earlier leaders granted. */
import {
  renewalsForgotten,
  renewalsThroughOthers,
} from '../../../src/scenarios/state/leader-changes.ts'
import type { Mutation } from '../mutation.ts'

const leaderContact = 'election/src/voting/leader-contact.ts'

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
]
