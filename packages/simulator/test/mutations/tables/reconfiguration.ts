/** Bugs in changing the timing while leases and sessions are running. */
import { faults, type Mutation } from '../mutation.ts'

export const reconfigurationMutations: readonly Mutation[] = [
  {
    invariant: 'E3',
    name: 'a shorter election timeout also shortens the promise that a voter has made',
    edits: [
      {
        file: 'election/src/voting/stickiness.ts',
        find: 'this.#until = Math.max(this.#until, until)',
        replace: 'this.#until = until',
      },
    ],
    seeds: [11, 14],
    plan: {
      ...faults(['reconfigure', 400], ['isolate', 600], ['partition', 1_000]),
      safetyMs: 20_000,
    },
  },
  {
    invariant: 'S2',
    name: 'the leader expires sessions by a shorter timeout as soon as it is in the log',
    edits: [
      {
        file: 'replicated-state/src/client/session-timeouts.ts',
        find: 'latest?.maxSessionTimeoutMs',
        replace: 'latest?.timing.sessionTimeoutMs',
      },
    ],
    seeds: [2],
    plan: {
      ...faults(['reconfigure', 1_000], ['isolate', 1_500], ['pause', 1_500]),
      safetyMs: 16_000,
    },
  },
]
