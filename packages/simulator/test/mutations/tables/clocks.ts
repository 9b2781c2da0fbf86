/** Injected bugs in the margins for a clock's slew. `all.ts` explains the rows. */
import { slewedHolder, slewedLeader } from '../../../src/scenarios/timing/slews.ts'
import type { Mutation } from '../mutation.ts'

const timing = 'kernel/src/timing.ts'

export const clockMutations: readonly Mutation[] = [
  {
    invariant: 'S2',
    name: 'a holder allows for drift, but for no slew',
    edits: [{ file: timing, find: 'Math.max(driftBound, 1 / 12)', replace: 'driftBound' }],
    scenario: slewedHolder,
  },
  {
    invariant: 'E3',
    name: 'a leader allows for drift, but for no slew',
    edits: [
      {
        file: timing,
        find: 'Math.min(timing.leaseMs, safeMs(timing.electionTimeoutMs))',
        replace: 'longestLeaseMs(timing.electionTimeoutMs, timing.driftBound)',
      },
    ],
    scenario: slewedLeader,
  },
]
