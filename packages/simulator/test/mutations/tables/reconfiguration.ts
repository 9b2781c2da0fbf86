/** Bugs in changing the timing while leases and sessions are running. */

import {
  shorterElectionTimeout,
  shorterSessionTimeout,
} from '../../../src/scenarios/election/shorter-timing.ts'
import { datacenterReplacesLan } from '../../../src/scenarios/timing/datacenter.ts'
import type { Mutation } from '../mutation.ts'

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
    scenario: shorterElectionTimeout,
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
    scenario: shorterSessionTimeout,
  },
  {
    invariant: 'A1',
    name: 'the safety period is always the session timeout',
    edits: [
      {
        file: 'kernel/src/timing.ts',
        find: 'Math.max(sessionTimeoutMs, safetyPeriodMs)',
        replace: 'sessionTimeoutMs',
      },
    ],
    scenario: datacenterReplacesLan,
    // The old leader also goes on with its lower tokens.
    alsoSeenBy: ['A2'],
  },
]
