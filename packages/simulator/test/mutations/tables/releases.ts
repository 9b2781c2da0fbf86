/** Injected bugs in the early release of locks. `all.ts` explains the rows. */
import {
  crashBeforeSync,
  forcedByOwnPeer,
  leaderOfFiveExits,
  leaderOfThreeExits,
  lookAtLaggingPeer,
  releaseAtDeposedLeader,
  releaseOfOtherSession,
  unawaitedSequentialKey,
  unawaitedWrite,
} from '../../../src/scenarios/state/early-releases.ts'
import type { Mutation } from '../mutation.ts'

const releases = 'replicated-state/src/log/releases.ts'
const leader = 'replicated-state/src/replication/leader.ts'
const machine = 'replicated-state/src/replicated-state.ts'

export const releaseMutations: readonly Mutation[] = [
  {
    invariant: 'K1',
    name: 'a release is any deletion by the owner of a ticket',
    edits: [
      {
        file: 'replicated-state/src/operations/queries.ts',
        find: ' && operation.isRelease',
        replace: '',
      },
    ],
    scenario: forcedByOwnPeer,
  },
  {
    invariant: 'K1',
    name: "a release counts for another session's ticket",
    edits: [{ file: releases, find: '?.owner !== entry.session', replace: ' === undefined' }],
    scenario: releaseOfOtherSession,
  },
  {
    invariant: 'K2',
    name: 'a release counts before the earlier writes are applied',
    edits: [{ file: releases, find: 'if (!isTicket(entry)) break', replace: '' }],
    scenario: unawaitedWrite,
  },
  {
    invariant: 'K2',
    name: 'a release takes any sequential ephemeral key for a ticket',
    edits: [{ file: releases, find: ' && ofWaitQueues.test(step.path)', replace: '' }],
    scenario: unawaitedSequentialKey,
  },
  {
    invariant: 'K2',
    name: 'a release counts although its leader has lost its lease',
    edits: [{ file: leader, find: 'this.#options.hasLease?.(now)', replace: 'true' }],
    scenario: releaseAtDeposedLeader,
  },
  {
    invariant: 'K3',
    name: 'a release at the leader ends before a follower has it',
    edits: [{ file: releases, find: ' && own.index <= keptIndex()', replace: '' }],
    scenario: leaderOfThreeExits,
  },
  {
    invariant: 'K3',
    name: 'a release at the leader ends when one follower of four has it',
    edits: [
      {
        file: leader,
        find: 'reachedByMajority(voters.map(received))',
        replace: 'voters.map(received).sort((a, b) => b - a)[1]',
      },
    ],
    scenario: leaderOfFiveExits,
  },
  {
    invariant: 'K3',
    name: 'a release is not named in the answer to a read',
    edits: [{ file: leader, find: 'lastRelease > index ?', replace: 'false ?' }],
    scenario: lookAtLaggingPeer,
  },
  {
    invariant: 'E4',
    name: 'a release that waits for its sync counts as stored',
    edits: [
      {
        file: 'replicated-state/src/log/persistence.ts',
        find: '    return this.#upTo\n',
        replace:
          '    return this.firstUnflushedEntry === this.#upTo + 1 && this.isLazy ? this.#end : this.#upTo\n',
      },
      {
        file: machine,
        find: 'if (!this.#releases.maySyncLater(now, lazy !== undefined))',
        replace:
          'store.persistence.isLazy = this.#releases.maySyncLater(now, lazy !== undefined)\n    if (store.persistence.isLazy) this.#follower.onPersisted()\n    else',
      },
    ],
    // The lost entry is replaced by another one, which the other checkers see as a changed history.
    alsoSeenBy: ['L2'],
    scenario: crashBeforeSync,
  },
]
