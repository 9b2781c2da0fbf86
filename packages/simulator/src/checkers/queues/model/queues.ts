/**
 * An independent implementation of the queues, which the oracle feeds. It leaves out what the workload
 * never submits: imports, the queues of a `scheduler`, and more than 1,000 items or consumers.
 */
import { assert } from '@quorate/kernel'
import type {
  Ending,
  Item,
  QueueAction,
  QueueCode,
  QueueOutcome,
  WorkAction,
} from '@quorate/replicated-state'
import { grant } from './claims.ts'
import { type Caller, giveBack, report } from './endings.ts'
import {
  acceptPut,
  codeOfPut,
  exceedsShare,
  moveDue,
  needOfPut,
  oldestFirst,
  untried,
} from './puts.ts'
import { ModelQueue } from './queue.ts'
import { addLetter, cancel, clearSome, moveIfFailed } from './removals.ts'
import { dropSpent, fallDue, plan, unplan } from './schedules.ts'

export interface Context {
  readonly session: number
  /** The revision that the action takes. */
  readonly revision: number
  readonly logTime: number
  /** Whether the store may grow by this much, with this share of the reserve. */
  readonly fits: (bytes: number, share?: number) => boolean
  readonly freeBytes: () => number
  /** The completions whose steps have failed. */
  readonly refused?: ReadonlySet<Ending> | undefined
}

export class ModelQueues {
  readonly byPath = new Map<string, ModelQueue>()
  #lastNumber = 0
  #isNew = false

  get bytes(): number {
    let bytes = 0
    for (const queue of this.byPath.values()) bytes += queue.bytes
    return bytes
  }

  at(path: string): ModelQueue {
    const queue =
      this.byPath.get(path) ??
      new ModelQueue(
        path,
        () => ++this.#lastNumber,
        () => this.#isNew,
      )
    this.byPath.set(path, queue)
    return queue
  }

  /** Applies an action without steps. Returns undefined if the store is too full for it. */
  perform(path: string, action: QueueAction, context: Context): QueueOutcome | undefined {
    const queue = this.at(path)
    if (action.type === 'work') {
      if (action.deadLetter === undefined) return consume(queue, action, context, () => {})
      const move = { from: queue, to: this.at(action.deadLetter), path }
      const outcome = consume(queue, action, context, (failed) => addLetter(move, failed))
      for (const number of [...action.endings.map(({ item }) => item), ...outcome.dropped])
        moveIfFailed(move, number, context.fits)
      return outcome
    }
    if (action.type === 'trim') return { ...outcomeOf([]), dropped: dropFailed(queue, action) }
    if (action.type !== 'pause') return outcomeOf(manage(queue, action, context))
    if (action.isPaused && !context.fits(queue.openingBytes, 0.5)) return undefined
    queue.isPaused = action.isPaused
    return outcomeOf([])
  }

  /** From the feature `queues-2` on, a put beside an active occurrence is an item of its own. */
  adoptRules(): void {
    this.#isNew = true
    for (const queue of this.byPath.values()) {
      for (const item of queue.items.toSorted((a, b) => a.number - b.number)) {
        if (item.at === undefined || item.successor === undefined) continue
        queue.swap(item, { ...item, successor: undefined })
        queue.swap(undefined, untried(item.successor, item.successor.position))
      }
    }
  }

  /** The leader has logged the time. */
  expire(logTime: number): void {
    for (const queue of this.#isNew ? this.byPath.values() : []) queue.passTime(logTime)
  }

  endSession(session: number, logTime: number, fits: Context['fits']): void {
    for (const [path, queue] of this.byPath) {
      const failed: Item[] = []
      const caller = { fits, onReplaced: (item: Item) => failed.push(item) }
      const starts = [...queue.groups.values()].flatMap((group) => group.starts)
      const isUnused = !queue.hasData && queue.consumers.size === 0
      if (isUnused && !starts.includes(undefined)) queue.passTime(logTime)
      for (const key of queue.consumers.keys()) {
        if (!key.startsWith(`${session}/`)) continue
        const held = queue.heldBy(key).sort((a, b) => a.number - b.number)
        for (const item of held) giveBack(queue, item, caller, true)
        queue.consumers.delete(key)
      }
      for (const item of failed.sort((a, b) => a.number - b.number))
        addLetter({ from: queue, to: this.at(item.deadLetter as string), path }, item)
    }
  }
}

export function outcomeOf(codes: readonly QueueCode[]): QueueOutcome {
  return { codes, claimed: [], dropped: [] }
}

function consume(
  queue: ModelQueue,
  action: WorkAction,
  context: Context,
  onReplaced: Caller['onReplaced'],
): QueueOutcome {
  const consumer = `${context.session}/${action.consumer}`
  const caller = {
    ...context,
    consumer,
    now: action.now,
    deadLetter: action.deadLetter,
    onReplaced,
  }
  if (action.listing !== undefined) {
    // A consumer's turns are not modelled, because no rule of the state machine reads them.
    if (!queue.consumers.has(consumer)) queue.draw()
    queue.consumers.set(consumer, action.listing.concurrency)
  }
  for (const item of queue.heldBy(consumer))
    if (item.claim <= action.startedThrough)
      queue.swap(item, { ...item, isStarting: false, isStartingInTotal: false })
  const codes = [
    ...action.occurrences.map((due) => {
      if (queue.isNew && action.isClockConfirmed && due.at !== undefined)
        moveDue(queue, Math.min(due.at, action.now))
      return fallDue(queue, due, context.revision)
    }),
    ...action.endings.map((ending) =>
      context.refused?.has(ending) ? 'refused' : report(queue, ending, caller),
    ),
  ]
  const [whole, wanted] = [queue.groups.get(undefined), action.claim?.total?.rate]
  if (whole?.rate && wanted) {
    const { count, perMs } = whole.rate
    const [speed, wantedSpeed] = [count / perMs, wanted.count / wanted.perMs]
    if (wantedSpeed === speed ? wanted.count > count : wantedSpeed > speed) whole.rate = wanted
  }
  queue.passTime(context.logTime)
  if (action.isClockConfirmed) moveDue(queue, action.now)
  if (action.isClockConfirmed) dropSpent(queue, action.now)
  const mayClaim = queue.consumers.has(consumer) && !queue.isPaused
  const granted = mayClaim && action.claim ? grant(queue, action.claim, caller) : undefined
  if (granted?.claimed.length) queue.draw()
  queue.dropIdleConsumers()
  return { ...outcomeOf(codes), ...granted }
}

function manage(queue: ModelQueue, action: QueueAction, context: Context): QueueCode[] {
  switch (action.type) {
    case 'put':
      if (queue.isNew && action.dueUntil !== undefined) moveDue(queue, action.dueUntil)
      return action.puts.map((put) => {
        const code = codeOfPut(queue, put, action.capacity)
        if (code === 'done' && !context.fits(needOfPut(queue, put))) return 'store-full'
        if (code === 'done' && exceedsShare(queue, put, context.freeBytes())) return 'group-full'
        if (code === 'done') acceptPut(queue, put)
        return code
      })
    case 'retry':
      return action.ids.map((id) => retry(queue, id, action.now))
    case 'remove':
      return action.ids.map((id) => {
        const item = queue.withId(id)
        if (item === undefined || item.state === 'active') return 'missing'
        queue.swap(item, undefined)
        return 'done'
      })
    case 'cancel':
      return action.ids.map((id) => cancel(queue, id))
    case 'clear-some':
      clearSome(queue, action)
      return []
    case 'set-schedules':
      return action.schedules.map((schedule) =>
        plan(queue, { ...schedule, revision: context.revision }, context.fits),
      )
    case 'delete-schedules':
      return action.ids.map((id) => unplan(queue, id))
    default:
      assert(action.type === 'clear', `the model has no rule for ${action.type}`)
      for (const item of queue.items) queue.swap(item, undefined)
      queue.dropIdleConsumers()
      return []
  }
}

function retry(queue: ModelQueue, id: string, time: number): QueueCode {
  const old = queue.withId(id)
  if (queue.isNew && old?.state === 'delayed' && old.isTried) {
    queue.swap(old, { ...old, state: 'waiting', time, isPostponed: false })
    return 'done'
  }
  if (old?.state !== 'failed') return 'missing'
  const put = { ...old, time, isDelayed: false, id: old.isIdGenerated ? undefined : id }
  const at = queue.schedules.has(id) ? old.at : undefined
  queue.swap(old, { ...untried(put, queue.draw()), at, origin: old.origin })
  return 'done'
}

function dropFailed(queue: ModelQueue, keep: Extract<QueueAction, { type: 'trim' }>): number[] {
  const failed = oldestFirst(queue, 'failed')
  const { count = failed.length, until = Number.NEGATIVE_INFINITY } = keep
  const going = failed.filter(({ time }, i) => i < failed.length - count || time <= until)
  for (const item of going) queue.swap(item, undefined)
  return going.map(({ number }) => number)
}
