/** Injected bugs in the start of a cluster with `expect`. */
import { threeBehindPartition } from '../../../src/scenarios/bootstrap/looking-first.ts'
import { threeVotersRestart } from '../../../src/scenarios/bootstrap/rising-tokens.ts'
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
  {
    invariant: 'B1',
    name: 'a listed address that times out counts as having no cluster',
    edits: [
      {
        file: 'cluster/src/bootstrap/list-guard.ts',
        find: 'probed.isClosed === true',
        replace: 'true',
      },
    ],
    scenario: threeBehindPartition,
  },
  {
    invariant: 'B2',
    name: 'a cluster in memory starts at revision 0',
    edits: [
      {
        file: 'cluster/src/settings/first-revision.ts',
        find: 'if (others.some(ignores)) return 0',
        replace: 'return 0',
      },
    ],
    scenario: threeVotersRestart,
  },
]
