/** Injected bugs in the handling of cloned disks. `all.ts` explains the rows. */
import {
  cloneOfCutOffHolder,
  cloneOfFollower,
} from '../../../src/scenarios/network/cloned-disks.ts'
import type { Mutation } from '../mutation.ts'

export const identityMutations: readonly Mutation[] = [
  {
    invariant: 'I1',
    name: 'the boot counter of a clone is recorded without a check',
    edits: [
      {
        file: 'cluster/src/routing/inbox.ts',
        find: '!this.#admits(from, frame.bootCounter)',
        replace: 'false',
      },
    ],
    scenario: cloneOfFollower,
  },
  {
    invariant: 'S2',
    name: 'a clone on a LAN replaces the session of a run at another address',
    edits: [
      {
        file: 'cluster/src/connections/known-runs.ts',
        find: 'run.firstBoot <= boot && ',
        replace: '',
      },
    ],
    scenario: cloneOfCutOffHolder,
  },
]
