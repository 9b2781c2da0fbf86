/**
 * An independent implementation of the queues, which the oracle feeds. It leaves out what the workload
 * never submits: imports, the queues of a `scheduler`, and more than 1,000 items or consumers.
 */
import { assert } from '@quorate/kernel'
import type {
  Item,
  QueueAction,
  QueueCode,
  QueueOutcome,
  Schedule,
  WorkAction,
} from '@quorate/replicated-state'
import { grant } from './claims.ts'
import { giveBack, report } from './endings.ts'
import { acceptPut, codeOfPut, fallDue, needOfPut, untried } from './puts.ts'
import { ModelQueue } from './queue.ts'

export interface Context {
  readonly session: number
  /** The revision that the action takes. */
  readonly revision: number
  readonly logTime: number
  /** Whether the store may grow by this much, with this share of the reserve. */
  readonly fits: (bytes: number, share?: number) => boolean
}

export class ModelQueues {
  readonly byPath = new Map<string, ModelQueue>()
  #lastNumber = 0

  get bytes(): number {
    let bytes = 0
    for (const queue of this.byPath.values()) bytes += queue.bytes
    return bytes
  }

  at(path: string): ModelQueue {
    const queue = this.byPath.get(path) ?? new ModelQueue(path, () => ++this.#lastNumber)
    this.byPath.set(path, queue)
    return queue
  }

  /** Applies an action without steps. Returns undefined if the store is too full for it. */
  perform(path: string, action: QueueAction, context: Context): QueueOutcome | undefined {
    const queue = this.at(path)
    if (action.type === 'work') return consume(queue, action, context)
    if (action.type === 'trim') return { ...outcomeOf([]), dropped: dropFailed(queue, action) }
    if (action.type !== 'pause') return outcomeOf(manage(queue, action, context))
    if (action.isPaused && !context.fits(queue.openingBytes, 0.5)) return undefined
    queue.isPaused = action.isPaused
    return outcomeOf([])
  }

  endSession(session: number, logTime: number): void {
    for (const queue of this.byPath.values()) {
      const starts = [...queue.groups.values()].flatMap((group) => group.starts)
      const isUnused = !queue.hasData && queue.consumers.size === 0
      if (isUnused && !starts.includes(undefined)) queue.passTime(logTime)
      for (const key of queue.consumers.keys()) {
        if (!key.startsWith(`${session}/`)) continue
        const held = queue.heldBy(key).sort((a, b) => a.number - b.number)
        for (const item of held) giveBack(queue, item)
        queue.consumers.delete(key)
      }
    }
  }
}

export function outcomeOf(codes: readonly QueueCode[]): QueueOutcome {
  return { codes, claimed: [], dropped: [] }
}

function consume(queue: ModelQueue, action: WorkAction, context: Context): QueueOutcome {
  const consumer = `${context.session}/${action.consumer}`
  const caller = { ...context, consumer, now: action.now }
  if (action.listing !== undefined) {
    // A consumer's turns are not modelled, because no rule of the state machine reads them.
    if (!queue.consumers.has(consumer)) queue.draw()
    queue.consumers.set(consumer, action.listing.concurrency)
  }
  for (const item of queue.heldBy(consumer))
    if (item.claim <= action.startedThrough) queue.swap(item, { ...item, isStarting: false })
  const codes = [
    ...action.occurrences.map((due) => fallDue(queue, due, context.revision)),
    ...action.endings.map((ending) => report(queue, ending, caller)),
  ]
  queue.passTime(context.logTime)
  for (const item of action.isClockConfirmed ? oldestFirst(queue, 'delayed') : []) {
    if (item.time > action.now) break
    const end = !item.keepsPlace && { position: queue.draw() }
    queue.swap(item, { ...item, ...end, state: 'waiting' })
  }
  const mayClaim = queue.consumers.has(consumer) && !queue.isPaused
  const granted = mayClaim && action.claim ? grant(queue, action.claim, caller) : undefined
  if (granted?.claimed.length) queue.draw()
  queue.dropIdleConsumers()
  return { ...outcomeOf(codes), ...granted }
}

function manage(queue: ModelQueue, action: QueueAction, context: Context): QueueCode[] {
  switch (action.type) {
    case 'put':
      return action.puts.map((put) => {
        const code = codeOfPut(queue, put, action.capacity)
        if (code === 'done' && !context.fits(needOfPut(queue, put))) return 'store-full'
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
    case 'set-schedules':
      return action.schedules.map((schedule) => plan(queue, schedule, context))
    case 'delete-schedules':
      return action.ids.map((id) => {
        if (!queue.schedules.delete(id)) return 'missing'
        const item = queue.withId(id)
        const isPending = item?.state === 'waiting' || item?.state === 'delayed'
        if (isPending && item.at !== undefined) queue.swap(item, undefined)
        return 'done'
      })
    default:
      assert(action.type === 'clear', `the model has no rule for ${action.type}`)
      for (const item of queue.items) queue.swap(item, undefined)
      queue.dropIdleConsumers()
      return []
  }
}

function retry(queue: ModelQueue, id: string, time: number): QueueCode {
  const old = queue.withId(id)
  if (old?.state !== 'failed') return 'missing'
  const put = { ...old, time, isDelayed: false, id: old.isIdGenerated ? undefined : id }
  const at = queue.schedules.has(id) ? old.at : undefined
  queue.swap(old, { ...untried(put, queue.draw()), at })
  return 'done'
}

function plan(queue: ModelQueue, wanted: Omit<Schedule, 'revision'>, context: Context): QueueCode {
  const old = queue.schedules.get(wanted.id)
  const termsOf = ({ rule, group, priority, value }: typeof wanted) =>
    JSON.stringify([rule, group, priority, [...value]])
  if (old && termsOf(old) === termsOf(wanted)) return 'ignored'
  const need = queue.openingBytes + queue.sizeOfSchedule(wanted)
  if (!context.fits(need - (old ? queue.sizeOfSchedule(old) : 0))) return 'store-full'
  const { next } = old?.rule === wanted.rule ? old : wanted
  queue.schedules.set(wanted.id, { ...wanted, next, revision: context.revision })
  return 'done'
}

function dropFailed(queue: ModelQueue, keep: Extract<QueueAction, { type: 'trim' }>): number[] {
  const failed = oldestFirst(queue, 'failed')
  const { count = failed.length, until = Number.NEGATIVE_INFINITY } = keep
  const going = failed.filter(({ time }, i) => i < failed.length - count || time <= until)
  for (const item of going) queue.swap(item, undefined)
  return going.map(({ number }) => number)
}

function oldestFirst(queue: ModelQueue, state: Item['state']): Item[] {
  const items = queue.items.filter((item) => item.state === state)
  return items.sort((a, b) => a.time - b.time || a.position - b.position)
}
