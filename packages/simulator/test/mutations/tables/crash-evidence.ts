/** Injected bugs in crash evidence. `all.ts` explains the rows. */
import { crashSeenByRestartedVoter } from '../../../src/scenarios/state/silent-holders.ts'
import type { Mutation } from '../mutation.ts'

export const evidenceMutations: readonly Mutation[] = [
  {
    invariant: 'S7',
    name: 'crash evidence covers only a run that has sent a frame',
    edits: [
      {
        file: 'cluster/src/connections/boots.ts',
        find: 'return this.#options.latestBootOf(peer)',
        replace: 'return this.#options.inbox.bootOf(peer)',
      },
    ],
    scenario: crashSeenByRestartedVoter,
  },
]
