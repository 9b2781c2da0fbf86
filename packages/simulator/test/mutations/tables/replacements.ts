/** Injected bugs in the rules for replaced and removed machines. */
import { listedVotersStay, scaledDown } from '../../../src/scenarios/voters/removed-machines.ts'
import {
  followersLosePower,
  newReplicaRestarts,
} from '../../../src/scenarios/voters/replaced-machines.ts'
import type { Mutation } from '../mutation.ts'

const folder = 'cluster/src/autopilot/replacement'

export const replacementMutations: readonly Mutation[] = [
  {
    invariant: 'V5',
    name: 'the leader reports the voters that it has heard before the question',
    edits: [
      {
        file: `${folder}/heard-voters.ts`,
        find: 'linkAcknowledgedAt(voter) >= since',
        replace: 'linkAcknowledgedAt(voter) >= since - 5_000',
      },
    ],
    scenario: followersLosePower,
  },
  {
    invariant: 'V5',
    name: 'a new replica forgets its wait in a restart',
    edits: [{ file: `${folder}/new-replica.ts`, find: '?.[0] === 1', replace: '?.[0] === 2' }],
    scenario: newReplicaRestarts,
  },
  {
    invariant: 'V5',
    name: 'a delisted voter keeps its vote',
    edits: [{ file: `${folder}/assemble.ts`, find: '[removeDelisted]', replace: '[]' }],
    scenario: scaledDown[0],
  },
  {
    invariant: 'V5',
    name: 'a missing voter loses its vote although it is listed',
    edits: [
      {
        file: `${folder}/delisted-voters.ts`,
        find: ' || this.#listed.has(address))',
        replace: ')',
      },
    ],
    scenario: listedVotersStay,
  },
]
