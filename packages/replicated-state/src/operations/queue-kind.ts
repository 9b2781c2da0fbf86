/** The row of the operation on a queue. Its steps have the rules of a transaction. */
import type { Transaction } from '../kv/operation.ts'
import { pathProblem } from '../kv/paths.ts'
import { maxOperationBytes } from '../limits.ts'
import { actionProblem } from '../queues/checks.ts'
import type { QueueAction, QueueOperation } from '../queues/operation.ts'
import type { Content } from '../queues/records.ts'
import type { Operation as WireOperation } from '../wire/generated/wire.js'
import { readQueueAction, wireQueueAction } from '../wire/queue-codec.ts'
import { type Kind, withOwnValue } from './kind.ts'

/** The most bytes on the wire of an action without its lists, and of a member of a list. */
const actionBytes = 128
const memberBytes = 64
/** An operation of this many members takes about as long as one more write of a key. */
const membersPerStep = 4

export function queueKind(
  transaction: Kind<Transaction, WireOperation>,
): Kind<QueueOperation, WireOperation> {
  const size = ({ path, action }: QueueOperation) =>
    bytesOfText(path) + sizeOfAction(action) + transaction.size(transactionOf(action))
  return {
    problem: (operation, limits) => {
      const steps = transactionOf(operation.action)
      const problem =
        pathProblem(operation.path, limits.pathBytes) ??
        actionProblem(operation.action, limits) ??
        (steps.steps.length > 0 ? transaction.problem(steps, limits) : undefined)
      const bytes = size(operation)
      if (problem !== undefined || bytes <= maxOperationBytes) return problem
      return `an action on a queue may have at most ${maxOperationBytes} bytes, got ${bytes}`
    },
    size,
    count: ({ action }) =>
      transactionOf(action).steps.length + Math.ceil(membersOf(action) / membersPerStep),
    steps: ({ action }) => transactionOf(action).steps,
    writesValue: ({ action }) => contentsOf(action).length > 0,
    mayAddData: ({ action }) => contentsOf(action).length > 0 || action.type === 'pause',
    withOwnValues: (operation) => {
      const { steps } = transaction.withOwnValues(transactionOf(operation.action))
      let { action } = operation
      if (action.type === 'put') action = { ...action, puts: action.puts.map(withOwnValue), steps }
      else if (action.type === 'import')
        action = { ...action, items: action.items.map(withOwnValue), steps }
      if ('schedules' in action)
        action = { ...action, schedules: action.schedules.map(withOwnValue) }
      return { ...operation, action }
    },
    refused: ({ path, action }, step) =>
      step === undefined
        ? { subject: path, compares: 'version' }
        : transaction.refused(transactionOf(action), step),
    encode: ({ path, action }) => {
      const queue = wireQueueAction(action)
      queue.path = path
      queue.steps = transaction.encode(transactionOf(action)).transaction?.steps ?? []
      return { queue }
    },
    decode: ({ queue }) => {
      const steps = transaction.decode({ transaction: queue } as never)?.steps
      const action = steps && readQueueAction(queue, steps)
      return action && { type: 'queue', path: queue.path, action }
    },
  }
}

function transactionOf(action: QueueAction): Transaction {
  return { type: 'transaction', steps: 'steps' in action ? action.steps : [] }
}

function contentsOf(action: QueueAction): readonly (Content & Texts)[] {
  if (action.type === 'put') return action.puts
  if (action.type === 'import') return [...action.schedules, ...action.items]
  return action.type === 'set-schedules' ? action.schedules : []
}

function membersOf(action: QueueAction): number {
  if (action.type !== 'work') return 'ids' in action ? action.ids.length : contentsOf(action).length
  const { occurrences, endings, claim } = action
  return occurrences.length + endings.length + (claim ? claim.count + claim.admits.length : 0)
}

interface Texts {
  readonly error?: string | undefined
  readonly rule?: string
}

function sizeOfAction(action: QueueAction): number {
  let bytes = actionBytes + memberBytes * membersOf(action)
  for (const { value, id, group, error, rule } of contentsOf(action))
    bytes += value.length + bytesOfText(id) + bytesOfText(group) + bytesOfText(error ?? rule)
  if ('ids' in action) for (const id of action.ids) bytes += bytesOfText(id)
  if (action.type !== 'work') return bytes
  for (const { id } of action.occurrences) bytes += bytesOfText(id)
  for (const ending of action.endings) if ('error' in ending) bytes += bytesOfText(ending.error)
  return bytes + bytesOfText(action.listing?.about)
}

/** At least its size in UTF-8, so that an operation within the limit fits a frame. */
function bytesOfText(text = ''): number {
  return 3 * text.length
}
