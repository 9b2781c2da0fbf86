/** Applies an operation on a queue, together with its steps on the keys. */
import { equals } from 'uint8arrays/equals'
import { type ChangeBatch, Edit, type Edited, type Owner } from '../kv/edit.ts'
import type { OperationError, Outcome, StepOutcome } from '../kv/operation.ts'
import { shareOfKey } from '../kv/reserve.ts'
import type { Sliced } from '../kv/sliced.ts'
import {
  type ImportAction,
  maxQueueBatch,
  type PutAction,
  type QueueAction,
  type QueueCode,
  type QueueOperation,
  type QueueOutcome,
} from './operation.ts'
import {
  add,
  growthOf,
  growthOfImport,
  importItem,
  isSchedulersOwn,
  judge,
  retried,
} from './puts.ts'
import type { Queue } from './queue.ts'
import { bytesOfSchedule, type Item, type Put, type Schedule } from './records.ts'
import { work } from './work.ts'

/** `bytes` is the size of the whole store. */
type State = Edited & { readonly bytes: number }

interface Applied {
  readonly outcome: Outcome
  readonly batch: ChangeBatch | undefined
}

export function* applyToQueue(
  state: State,
  { path, action }: QueueOperation,
  session: Owner,
): Sliced<Applied> {
  if ('steps' in action && (action.steps.length > 0 || action.type === 'import'))
    return yield* applyWithSteps(state, path, action, session)
  const queue = state.queues.open(path)
  const result = perform(state, queue, action, session.handle)
  state.queues.close(queue)
  if ('code' in result) return refused(result)
  const revision = ++state.tree.revision
  return { outcome: { ok: true, revision, steps: [], queue: result }, batch: noChanges(revision) }
}

function perform(
  state: State,
  queue: Queue,
  action: Exclude<QueueAction, ImportAction>,
  session: number,
): QueueOutcome | OperationError {
  const revision = state.tree.revision + 1
  const share = shareOfKey(queue.path, false)
  const fits = (bytes: number) => overflowOf(state, bytes, share) === undefined
  switch (action.type) {
    case 'work':
      return work(queue, action, { session, revision, time: state.time, fits })
    case 'put':
      return coded(action.puts.map((put) => tryPut(queue, put, action.capacity, fits)))
    case 'retry':
      return changeEach(queue, action.ids, isFailed, (item) => retried(queue, item, action.now))
    case 'remove':
      return changeEach(queue, action.ids, isIdle, () => undefined)
    case 'trim':
      return { codes: [], claimed: [], dropped: trim(queue, action) }
    case 'clear':
      queue.clear()
      return coded([])
    case 'pause': {
      const overflow = overflowOf(
        state,
        action.isPaused && !queue.hasData ? queue.baseBytes : 0,
        0.5,
      )
      if (overflow === undefined) queue.setPaused(action.isPaused)
      return overflow ?? coded([])
    }
    case 'set-schedules':
      return coded(action.schedules.map((one) => setSchedule(queue, { ...one, revision }, fits)))
    case 'delete-schedules':
      return coded(action.ids.map((id) => deleteSchedule(queue, id)))
  }
}

/** The queue changes only after the last pause, so it reads as before the entry until then. */
function* applyWithSteps(
  state: State,
  path: string,
  action: PutAction | ImportAction,
  session: Owner,
): Sliced<Applied> {
  const { bytes } = state
  const edit = new Edit(state)
  const steps: StepOutcome[] = []
  for (const step of action.steps) {
    const done = yield* edit.perform(step, session)
    if ('code' in done) {
      yield* edit.undo()
      return refused({ ...done, step: steps.length })
    }
    steps.push(done)
  }
  const before = state.queues.get(path) ?? state.queues.blank(path)
  if (action.type === 'put') {
    const codes = action.puts.map((put) => judge(before, put, action.capacity))
    if (codes.some((code) => code !== 'done')) {
      yield* edit.undo()
      const { revision } = state.tree
      return { outcome: { ok: true, revision, steps: [], queue: coded(codes) }, batch: undefined }
    }
  }
  const growth =
    action.type === 'put' ? growthOf(before, action.puts[0] as Put) : growthOfImport(before, action)
  const hasGrown = state.bytes + growth > bytes && !isSchedulersOwn(before, growth)
  // A conversion frees more than it adds, but may do that only in its last entry.
  const isConversion =
    action.type === 'import' && action.steps.some(({ type }) => type === 'delete')
  const share = Math.max(shareOfKey(path, false), isConversion ? 0.5 : 0)
  const overflow = edit.overflow(state) ?? (hasGrown ? overflowOf(state, growth, share) : undefined)
  if (overflow !== undefined) {
    yield* edit.undo()
    return refused(overflow)
  }
  const batch = yield* edit.finish()
  const revision = batch?.revision ?? ++state.tree.revision
  const queue = state.queues.open(path)
  const codes =
    action.type === 'put'
      ? action.puts.map((put) => tryPut(queue, put, undefined, () => true))
      : importAll(queue, action, revision)
  state.queues.close(queue)
  return {
    outcome: { ok: true, revision, steps, queue: coded(codes) },
    batch: batch ?? noChanges(revision),
  }
}

function importAll(queue: Queue, action: ImportAction, revision: number): QueueCode[] {
  if (action.isPaused) queue.setPaused(true)
  for (const schedule of action.schedules)
    if (!queue.schedules.has(schedule.id)) queue.setSchedule(schedule.id, { ...schedule, revision })
  return action.items.map((item) => importItem(queue, item))
}

type Fits = (bytes: number) => boolean

function tryPut(queue: Queue, put: Put, capacity: number | undefined, fits: Fits): QueueCode {
  const code = judge(queue, put, capacity)
  if (code !== 'done') return code
  if (!fits(growthOf(queue, put))) return 'store-full'
  add(queue, put)
  return code
}

const isFailed = (item: Item): boolean => item.state === 'failed'
const isIdle = (item: Item): boolean => item.state !== 'active'

function changeEach(
  queue: Queue,
  ids: readonly string[],
  applies: (item: Item) => boolean,
  change: (item: Item) => Item | undefined,
): QueueOutcome {
  const changeOne = (id: string): QueueCode => {
    const item = queue.ids.get(id)
    if (item === undefined || !applies(item)) return 'missing'
    queue.change(item, change(item))
    return 'done'
  }
  return coded(ids.map(changeOne))
}

function trim(queue: Queue, { count, until }: Extract<QueueAction, { type: 'trim' }>): number[] {
  const dropped: number[] = []
  for (let item = queue.failed.first; item !== undefined; item = queue.failed.first) {
    const isSurplus = count !== undefined && queue.failed.size > count
    const isOld = until !== undefined && item.time <= until
    if (!(isSurplus || isOld) || dropped.length === maxQueueBatch) break
    queue.change(item, undefined)
    dropped.push(item.number)
  }
  return dropped
}

function setSchedule(queue: Queue, schedule: Schedule, fits: Fits): QueueCode {
  const { id, rule, value, group, priority } = schedule
  const before = queue.schedules.get(id)
  const keepsRule = before?.rule === rule
  const isSame = keepsRule && before.group === group && before.priority === priority
  if (isSame && equals(before.value, value)) return 'ignored'
  const item = queue.ids.get(id)
  const growth = bytesOfSchedule(schedule, item) - (before ? bytesOfSchedule(before, item) : 0)
  if (!fits(growth + (queue.hasData ? 0 : queue.baseBytes))) return 'store-full'
  queue.setSchedule(id, keepsRule ? { ...schedule, next: before.next } : schedule)
  return 'done'
}

function deleteSchedule(queue: Queue, id: string): QueueCode {
  if (!queue.schedules.has(id)) return 'missing'
  queue.setSchedule(id, undefined)
  const item = queue.ids.get(id)
  if (item?.at !== undefined && isIdle(item) && !isFailed(item)) queue.change(item, undefined)
  return 'done'
}

/** The error if the store may not grow by this much, with this share of the reserve. */
function overflowOf(state: State, growth: number, share: number): OperationError | undefined {
  const size = state.bytes + growth
  const limit = state.reserve.ceilingOf(share, state.limits)
  return growth > 0 && size > limit ? { code: 'store-full', size, limit } : undefined
}

/** It moves the cursors of the watches, which would otherwise lag behind the revision. */
function noChanges(revision: number): ChangeBatch {
  return { revision, changes: [] }
}

function coded(codes: readonly QueueCode[]): QueueOutcome {
  return { codes, claimed: [], dropped: [] }
}

function refused(error: OperationError): Applied {
  return { outcome: { ok: false, error }, batch: undefined }
}
