/** Injected bugs in the queues of the state machine. `all.ts` explains the rows. */
import {
  cancelledItem,
  completionWithSteps,
  deadLetters,
  groupInOrder,
  lateEnding,
  letterOfCrashedValue,
  letterOfReplacedValue,
  pausedQueue,
  postponedItem,
  putBesideActiveItem,
  putBesideOccurrence,
  putWithTransaction,
  rateOfEmptiedGroup,
  totalLimits,
} from '../../../src/scenarios/state/queues.ts'
import type { Mutation } from '../mutation.ts'

function edit(name: string, find: string, replace: string) {
  return [{ file: `replicated-state/src/queues/${name}.ts`, find, replace }]
}

export const queueMutations: readonly Mutation[] = [
  {
    invariant: 'Q1',
    name: 'completing an item drops the put that waits for its id',
    edits: edit('endings', 'successor === undefined ? next', 'next === undefined ? next'),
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
    invariant: 'Q1',
    name: 'an occurrence replaces the put of its id',
    edits: edit(
      'schedules',
      'const before = queue.occurrenceOf(id)',
      'const before = queue.find(id)',
    ),
    scenario: putBesideOccurrence,
  },
  {
    invariant: 'Q2',
    name: 'an occurrence starts beside the active put of its id',
    edits: edit('work', "else if (queue.twinOf(item)?.state === 'active')", 'else if (false)'),
    scenario: putBesideOccurrence,
  },
  {
    invariant: 'Q2',
    name: "a former holder's late ending releases an item",
    edits: edit(
      'endings',
      'item.claim === ending.claim && item.holder === holder',
      'item.holder !== undefined',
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
      "if ('code' in steps) return refused(steps)",
      `if ('code' in steps) add(state.queues.open(path), action.puts[0])
      if ('code' in steps) return refused(steps)`,
    ),
    scenario: putWithTransaction,
  },
  {
    invariant: 'Q5',
    name: 'a lost attempt commits the steps of its completion',
    edits: edit('completions', ' || !holds(holder, item, ending)', ''),
    // The write also makes the keys differ from those that the log prescribes.
    alsoSeenBy: ['L3'],
    scenario: completionWithSteps,
  },
  {
    invariant: 'Q5',
    name: 'a cancelled item commits the steps of its completion',
    edits: edit('completions', ' || item.isCancelled', ''),
    // The write also makes the keys differ from those that the log prescribes.
    alsoSeenBy: ['L3'],
    scenario: completionWithSteps,
  },
  {
    invariant: 'Q5',
    name: 'an item completes although a step of its transaction has failed',
    edits: edit('work', 'refusals?.has(i) ?', 'false ?'),
    scenario: completionWithSteps,
  },
  {
    invariant: 'Q2',
    name: "cancelling frees an item's slot while its handler runs",
    edits: edit('removals', "item.state === 'active' ? cancelled : undefined", 'undefined'),
    scenario: cancelledItem,
  },
  {
    invariant: 'Q2',
    name: 'a later put starts beside the cancelled item with its id',
    edits: edit('queue', 'this.cancelled.get(id) ?? ', ''),
    scenario: cancelledItem,
  },
  {
    invariant: 'Q6',
    name: 'a cancelled item returns to the queue after a crash',
    edits: edit('endings', 'if (item.isCancelled) return end(queue, item, undefined)', ''),
    scenario: cancelledItem,
  },
  {
    invariant: 'Q6',
    name: 'cancelling keeps the pending replacement',
    edits: edit('removals', 'at: undefined, successor: undefined', 'at: undefined'),
    scenario: cancelledItem,
  },
  {
    invariant: 'Q7',
    name: 'an item that fails through crashes gets no dead letter',
    edits: edit('actions', ', ...outcome.dropped]', ']'),
    scenario: deadLetters,
  },
  {
    invariant: 'Q7',
    name: 'a value that fails for good beside its replacement gets no dead letter',
    edits: edit('endings', 'reporter.onReplaced(failure)', 'void failure'),
    scenario: letterOfReplacedValue,
  },
  {
    invariant: 'L3',
    name: 'a value that crashes for good beside its replacement gets no dead letter',
    edits: edit('work', 'isLast ? deadLetter', 'false ? deadLetter'),
    scenario: letterOfCrashedValue,
  },
  {
    invariant: 'Q7',
    name: 'a dead letter loses its group',
    edits: edit('dead-letters', 'isDelayed: false }', 'isDelayed: false, group: undefined }'),
    scenario: deadLetters,
  },
  {
    invariant: 'Q8',
    name: 'postponing uses an attempt',
    edits: edit('endings', '{ attempts: item.attempts - Number(item.isCounted) }', '{}'),
    scenario: postponedItem,
  },
  {
    invariant: 'Q8',
    name: 'the replacement of a postponed item does not wait',
    edits: edit('endings', 'undefined : delayed, heir)', 'undefined : delayed)'),
    scenario: postponedItem,
  },
  {
    invariant: 'Q4',
    name: 'active items do not count toward the total concurrency',
    edits: edit('work', ' - queue.active', ''),
    scenario: totalLimits,
  },
  {
    invariant: 'Q4',
    name: 'the total rate allows one start too many',
    edits: edit('work', 'rate.count - recentStarts', 'rate.count + 1 - recentStarts'),
    scenario: totalLimits,
  },
]
