/** Bugs in the linearizable copies that the command reads. */
import {
  copyAtDeposedLeader,
  copyAtLaggingVoter,
} from '../../../src/scenarios/state/linearizable-copies.ts'
import type { Mutation } from '../mutation.ts'

const file = 'cluster/src/admin/state-copies.ts'

export const copyMutations: readonly Mutation[] = [
  {
    invariant: 'S4',
    name: 'a linearizable copy starts without a read index',
    edits: [
      { file, find: 'if (read === undefined) this.#start', replace: 'if (true) this.#start' },
    ],
    scenario: copyAtDeposedLeader,
  },
  {
    invariant: 'S4',
    name: 'a linearizable copy uses the read index of an earlier request',
    edits: [{ file, find: 'served.read === effect.id', replace: 'served.writer === undefined' }],
    scenario: copyAtLaggingVoter,
  },
]
