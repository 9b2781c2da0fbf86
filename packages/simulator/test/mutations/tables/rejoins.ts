/** Injected bugs in setting data aside on a LAN. `all.ts` explains the rows. */
import {
  damagedWithoutMajority,
  strangerToRecovery,
  survivorAhead,
} from '../../../src/scenarios/bootstrap/rejoins.ts'
import { deviceBesideOneVoter } from '../../../src/scenarios/state/restored-disks.ts'
import type { Mutation } from '../mutation.ts'

const survivor = 'cluster/src/lan/survivor.ts'

export const rejoinMutations: readonly Mutation[] = [
  {
    invariant: 'R1',
    name: 'a voter that sets its data aside keeps its id',
    edits: [
      {
        file: 'cluster/src/cluster.ts',
        find: 'assemble(ports, optionsFor',
        replace: 'assemble({ ...ports, id: this.id ?? ports.id }, optionsFor',
      },
    ],
    scenario: survivorAhead,
    // The same id also begins with its first incarnation again.
    alsoSeenBy: ['M3'],
  },
  {
    invariant: 'R1',
    name: 'a voter without a majority answers as the leader',
    edits: [
      {
        file: 'cluster/src/lan/rejoin.ts',
        find: ' || !election.isLeader(now) || !state.leading?.isReady',
        replace: '',
      },
    ],
    scenario: damagedWithoutMajority,
  },
  {
    invariant: 'R1',
    name: 'a survivor joins a recovery that lacks its last entry',
    edits: [{ file: survivor, find: 'term === last.term && index >= last.index', replace: 'true' }],
    scenario: survivorAhead,
  },
  {
    invariant: 'R1',
    name: "a voter takes another cluster's recovery for its own",
    edits: [{ file: survivor, find: 'cluster === localStatus.clusterId', replace: 'true' }],
    scenario: strangerToRecovery,
  },
  {
    invariant: 'R1',
    name: 'a device sets its data aside for one of its three voters',
    edits: [{ file: 'cluster/src/lan/diverged.ts', find: 'majority(voters.length)', replace: '1' }],
    scenario: deviceBesideOneVoter,
  },
]
