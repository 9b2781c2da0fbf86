/** Injected bugs in the queues of the state machine. `all.ts` explains the rows. */
import {
  groupInOrder,
  lateEnding,
  pausedQueue,
  putBesideActiveItem,
  putWithTransaction,
  rateOfEmptiedGroup,
} from '../../../src/scenarios/state/queues.ts'
import type { Mutation } from '../mutation.ts'

function edit(name: string, find: string, replace: string) {
  return [{ file: `replicated-state/src/queues/${name}.ts`, find, replace }]
}

export const queueMutations: readonly Mutation[] = [
  {
    invariant: 'Q1',
    name: 'completing an item drops the put that waits for its id',
    edits: edit('endings', 'item.successor === undefined ? next', 'next === undefined ? next'),
    scenario: putBesideActiveItem,
  },
  {
    invariant: 'Q1',
    name: 'a put beside an active item adds a second item with its id',
    edits: edit(
      'puts',
      'if (existing === undefined) return queue.change(',
      "if (existing === undefined || existing.state === 'active') return queue.change(",
    ),
    scenario: putBesideActiveItem,
  },
  {
    invariant: 'Q2',
    name: "a former holder's late ending releases an item",
    edits: edit(
      'endings',
      'item.claim !== ending.claim || item.holder !== reporter.holder',
      'item.holder === undefined',
    ),
    scenario: lateEnding,
  },
  {
    invariant: 'Q2',
    name: 'an item keeps the token of its first claim',
    edits: edit('work', 'claim: revision,', 'claim: item.claim || revision,'),
    scenario: lateEnding,
  },
  {
    invariant: 'Q3',
    name: 'a claim ignores the pause',
    edits: edit('work', ' && !queue.isPaused', ''),
    scenario: pausedQueue,
  },
  {
    invariant: 'Q4',
    name: "a group's active items do not count toward its concurrency",
    edits: edit('group', 'Math.max(this.active, ', 'Math.max(0, '),
    scenario: groupInOrder,
  },
  {
    invariant: 'Q4',
    name: 'an item in its backoff does not hold up its group',
    edits: edit('group', 'Math.min(this.blockers, 1)', '0'),
    scenario: groupInOrder,
  },
  {
    invariant: 'Q4',
    name: "a group's newest item starts first",
    edits: edit('group', 'a.position - b.position', 'b.position - a.position'),
    scenario: groupInOrder,
  },
  {
    invariant: 'Q4',
    name: 'a rate allows one start too many',
    edits: edit(
      'group',
      'this.recentStarts >= this.rate.count',
      'this.recentStarts > this.rate.count',
    ),
    scenario: rateOfEmptiedGroup,
  },
  {
    invariant: 'Q5',
    name: 'a put adds its item although a step of its transaction has failed',
    edits: edit(
      'actions',
      'return refused({ ...done, step: steps.length })',
      `add(state.queues.open(path), action.puts[0])
      return refused({ ...done, step: steps.length })`,
    ),
    scenario: putWithTransaction,
  },
]
