/** Bugs in the comparison of histories. */
import {
  longAbsence,
  restoredInOneTerm,
  restoredLongerLog,
} from '../../../src/scenarios/state/restored-disks.ts'
import type { Mutation } from '../mutation.ts'

const comparison = 'cluster/src/history/comparison.ts'

export const historyMutations: readonly Mutation[] = [
  {
    invariant: 'L5',
    name: 'terms are compared without their identities',
    edits: [
      {
        file: comparison,
        find: 'start.id === span.id && start.index === span.first',
        replace: 'true',
      },
    ],
    scenario: restoredLongerLog,
  },
  {
    invariant: 'L5',
    name: 'a restarted peer compares only the entries that it has applied',
    edits: [
      {
        file: 'replicated-state/src/replicated-state.ts',
        find: 'Math.max(commitIndex, log.restoredCommit)',
        replace: 'commitIndex',
      },
    ],
    scenario: restoredInOneTerm,
  },
  {
    invariant: 'L6',
    name: 'the uncommitted entries of a replaced leader are compared',
    edits: [
      { file: comparison, find: 'end.term >= term ? end.last : other.commit', replace: 'end.last' },
    ],
    scenario: longAbsence,
  },
]
