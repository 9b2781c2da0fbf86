/** An injected bug that bootstraps a second cluster beside a stalled one. */
import { faults, type Mutation } from '../mutation.ts'

export const bootstrapMutations: readonly Mutation[] = [
  {
    invariant: 'B1',
    name: 'an address that accepts a connection but stays silent does not block the bootstrap',
    edits: [
      {
        file: 'cluster/src/bootstrap/bootstrap-guard.ts',
        find: "return result === 'absent' || result === 'foreign'",
        replace: "return result === 'absent' || result === 'foreign' || result === 'silent'",
      },
    ],
    plan: { ...faults(), scalesUpDuringStall: true, safetyMs: 4_000 },
  },
]
