/** Further injected bugs in the replicated state. `all.ts` explains the rows. */
import { sequenceInSnapshot } from '../../../src/scenarios/state/snapshot-contents.ts'
import {
  leaderReturnsWithLostEntries,
  readsAtNewLeader,
} from '../../../src/scenarios/state/unequal-logs.ts'
import { faults, type Mutation, voters } from '../mutation.ts'

export const stateMutations: readonly Mutation[] = [
  {
    invariant: 'S3',
    name: 'a write that a full store rejects is kept',
    edits: [
      {
        file: 'replicated-state/src/kv/replica.ts',
        find: '      yield* edit.undo()\n      session.outcomes.push({ ok: false, error: overflow',
        replace: '      session.outcomes.push({ ok: false, error: overflow',
      },
    ],
    // The leftover key shows in later results, watches and reads.
    alsoSeenBy: ['S1', 'L3', 'W1', 'S4'],
    // A sole voter reports a result before another replica can differ.
    plan: { ...faults(), ...voters(1), storeBytes: 5_000, operationEveryMs: 40, safetyMs: 12_000 },
  },
  {
    invariant: 'L2',
    name: 'a restarted peer treats appended entries as committed',
    edits: [
      {
        file: 'replicated-state/src/log/store.ts',
        find: 'encodeEntry(entry, this.#commitIndex)',
        replace: 'encodeEntry(entry, this.log.last.index)',
      },
      // Otherwise the peer's own assertion would also catch the bug.
      {
        file: 'replicated-state/src/replication/follower.ts',
        find: "assert(held === undefined || held === entry.term, 'a committed entry never changes')",
        replace: '',
      },
    ],
    scenario: leaderReturnsWithLostEntries,
  },
  {
    invariant: 'L3',
    name: 'a snapshot omits the counter of sequential keys',
    edits: [
      {
        file: 'replicated-state/src/snapshot/snapshot.ts',
        find: '  replica.tree.sequence = sequence\n',
        replace: '',
      },
    ],
    // One peer gives the key another name, which shows in its results, watches and reads.
    alsoSeenBy: ['S3', 'W1', 'S4'],
    scenario: sequenceInSnapshot,
  },
  {
    invariant: 'S3',
    name: 'a revision check compares the version instead',
    edits: [
      {
        file: 'replicated-state/src/kv/edit.ts',
        find: 'mismatch(step.revision, this.#tree.get(step.path)?.revision ?? 0)',
        replace: 'mismatch(step.revision, this.#tree.get(step.path)?.version ?? 0)',
      },
    ],
    alsoSeenBy: ['L3', 'W1', 'S4'],
    plan: { ...faults(), operationEveryMs: 30, safetyMs: 12_000 },
  },
  {
    invariant: 'S4',
    name: 'a new leader answers reads before it knows the commit index',
    edits: [
      {
        file: 'replicated-state/src/replication/leader.ts',
        find: 'if (this.isReady) this.#rounds.flush',
        replace: 'this.#rounds.flush',
      },
    ],
    scenario: readsAtNewLeader,
  },
  {
    invariant: 'S4',
    name: 'a new leader confirms a read by its request before it knows the commit index',
    edits: [
      {
        file: 'replicated-state/src/replication/leader.ts',
        find: 'this.isReady && isConfirmedByRequest',
        replace: 'isConfirmedByRequest',
      },
    ],
    scenario: readsAtNewLeader,
  },
]
