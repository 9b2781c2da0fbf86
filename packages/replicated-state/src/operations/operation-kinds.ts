/** The table of the state machine's operations. A kind that lacks a row or a member does not compile. */
import { unreachable } from '@quorate/kernel'
import { fromString } from 'uint8arrays/from-string'
import type { Operation, Step, Transaction } from '../kv/operation.ts'
import { type LeaseAction, leaseActionProblem, sizeOfAction } from '../leases/operation.ts'
import { type Limits, maxLimits, maxTransactionPathBytes } from '../limits.ts'
import { restoreProblem, sizeOfRestore } from '../nodes/whole-nodes.ts'
import type { Operation as WireOperation, Step as WireStep } from '../wire/generated/wire.js'
import { readLeaseAction, wireLeaseAction } from '../wire/lease-codec.ts'
import { readRestore, wireRestore } from '../wire/restore-codec.ts'
import { type FindsAll, type Kind, type Kinds, withOwnValue } from './kind.ts'
import { queueKind } from './queue-kind.ts'
import { stepKindOf, stepKinds, stepTypeIn } from './step-kinds.ts'

/** A step has the same field in the message of an operation. */
type Wire = WireOperation & WireStep

const transaction: Kind<Transaction, WireOperation> = {
  problem: ({ steps }, limits) => transactionProblem(steps, limits),
  size: ({ steps }) => {
    let bytes = 0
    for (const step of steps) bytes += stepKindOf(step.type).size(step)
    return bytes
  },
  count: ({ steps }) => steps.length,
  steps: ({ steps }) => steps,
  writesValue: ({ steps }) => steps.some((step) => stepKindOf(step.type).writesValue(step)),
  mayAddData: ({ steps }) => steps.some((step) => stepKindOf(step.type).mayAddData(step)),
  withOwnValues: ({ type, steps }) => ({ type, steps: steps.map(withOwnValues) }),
  refused: ({ steps }, index) => {
    if (index === undefined) return { subject: 'the transaction', compares: 'version' }
    const step = steps[index]
    if (step === undefined) return { subject: '', compares: 'version', index }
    return { ...stepKindOf(step.type).refused(step, undefined), index }
  },
  encode: ({ steps }) => ({ transaction: { steps: steps.map(encodeStep) } }),
  decode: ({ transaction }) => {
    const steps: Step[] = []
    for (const wire of transaction.steps) {
      const type = stepTypeIn(wire)
      const step = type && stepKindOf(type).decode(wire as Required<WireStep>)
      if (step === undefined) return undefined
      steps.push(step)
    }
    return { type: 'transaction', steps }
  },
}

const operationKinds: Kinds<Operation, Wire> = {
  create: stepKinds.create,
  set: stepKinds.set,
  put: stepKinds.put,
  delete: stepKinds.delete,
  add: stepKinds.add,
  transaction,
  queue: queueKind(transaction),
  lease: {
    problem: ({ action }, limits) =>
      action.type === 'create'
        ? stepKinds.create.problem(stepOfCreate(action), limits)
        : leaseActionProblem(action, limits),
    size: ({ action }) => sizeOfAction(action),
    count: ({ action }) => (action.type === 'write' ? action.steps.length : 1),
    steps: ({ action }) => (action.type === 'create' ? [stepOfCreate(action)] : []),
    writesValue: ({ action }) => action.type === 'create',
    mayAddData: () => true,
    withOwnValues: ({ type, action }) => ({
      type,
      action: action.type === 'create' ? withOwnValue(action) : action,
    }),
    refused: ({ action }) => ({
      subject: action.type === 'create' ? action.path : 'the lease',
      compares: 'version',
    }),
    encode: ({ action }) => ({ lease: wireLeaseAction(action) }),
    decode: ({ lease }) => {
      const action = readLeaseAction(lease)
      return action && { type: 'lease', action }
    },
  },
  restore: {
    problem: restoreProblem,
    size: sizeOfRestore,
    count: ({ nodes }) => nodes.length,
    steps: () => [],
    writesValue: ({ nodes }) => nodes.length > 0,
    mayAddData: () => true,
    withOwnValues: (restore) => ({ ...restore, nodes: restore.nodes.map(withOwnValue) }),
    refused: ({ nodes }, step = -1) => ({
      subject: nodes[step]?.path ?? 'the restore',
      compares: 'version',
    }),
    encode: (restore) => ({ restore: wireRestore(restore) }),
    decode: ({ restore }) => readRestore(restore),
  },
}

/** The row of an operation. `operationKinds[type]` would be a megamorphic lookup in every write. */
export function kindOf(type: Operation['type']): Kind<Operation, Wire> {
  type Row = Kind<Operation, Wire>
  switch (type) {
    case 'set':
      return operationKinds.set as Row
    case 'create':
      return operationKinds.create as Row
    case 'delete':
      return operationKinds.delete as Row
    case 'transaction':
      return operationKinds.transaction as Row
    case 'put':
      return operationKinds.put as Row
    case 'add':
      return operationKinds.add as Row
    case 'queue':
      return operationKinds.queue as Row
    case 'lease':
      return operationKinds.lease as Row
    case 'restore':
      return operationKinds.restore as Row
    default:
      return unreachable(type)
  }
}

/** The kind that a message holds. If it has several, every release must choose the same one. */
export function typeIn(wire: WireOperation) {
  if (wire.lease !== undefined) return 'lease'
  if (wire.restore !== undefined) return 'restore'
  if (wire.transaction !== undefined) return 'transaction'
  const type = stepTypeIn(wire)
  // An earlier release skips this field, so it comes last.
  if (type === undefined && wire.queue !== undefined) return 'queue'
  return type === 'check' || type === 'check-revision' ? undefined : type
}
true satisfies FindsAll<Operation['type'], typeof typeIn>

function encodeStep(step: Step): WireStep {
  return stepKindOf(step.type).encode(step)
}

function withOwnValues(step: Step): Step {
  return stepKindOf(step.type).withOwnValues(step)
}

function stepOfCreate({ path, value, sequential }: Extract<LeaseAction, { type: 'create' }>) {
  const step = { type: 'create', path, value, ephemeral: false } as const
  return sequential ? { ...step, sequential } : step
}

function transactionProblem(steps: readonly Step[], limits: Limits): string | undefined {
  const { transactionSteps, transactionBytes } = limits
  if (steps.length === 0) return 'a transaction must have at least one step'
  if (steps.length > transactionSteps) {
    return `a transaction may have at most ${transactionSteps} steps, got ${steps.length}`
  }
  let bytes = 0
  for (const step of steps) {
    const problem = stepKindOf(step.type).problem(step, limits)
    if (problem !== undefined) return problem
    if ('value' in step) bytes += step.value.length
  }
  if (bytes > transactionBytes) {
    return `the values of a transaction may total at most ${transactionBytes} bytes, got ${bytes}`
  }
  return limits.pathBytes > maxLimits.pathBytes ? longPathsProblem(steps) : undefined
}

function longPathsProblem(steps: readonly Step[]): string | undefined {
  const characters = steps.reduce((sum, { path }) => sum + path.length, 0)
  if (3 * characters <= maxTransactionPathBytes) return undefined
  const bytes = steps.reduce((sum, { path }) => sum + fromString(path).length, 0)
  if (bytes <= maxTransactionPathBytes) return undefined
  return `the paths of a transaction may total at most ${maxTransactionPathBytes} bytes, got ${bytes}`
}
