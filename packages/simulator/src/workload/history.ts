/** The applications' requests and responses, in true time. */
import {
  type Change,
  type ChangeBatch,
  type Operation,
  type OperationResult,
  type Step,
  stepsOf,
} from '@quorate/replicated-state'
import type { ProcessRun } from '../process-run.ts'

export interface Write {
  readonly run: ProcessRun
  /** Numbers all writes of the run. It is also the value that the write stores. */
  readonly number: number
  readonly operation: Operation
  readonly calledAt: number
  isWithdrawn: boolean
  returnedAt: number | undefined
  result: OperationResult | undefined
}

export interface Read {
  readonly run: ProcessRun
  readonly kind: 'get' | 'children'
  readonly path: string
  readonly calledAt: number
  isWithdrawn: boolean
  returnedAt: number | undefined
  /** The copy's applied index at the time of the read. */
  appliedIndex: number
  /** The value and version, or the names. */
  seen: SeenKey | readonly string[] | undefined
}

export interface SeenKey {
  readonly value: string
  readonly version: number
}

/** The keys below this path hold sums, which may repeat, instead of the numbers of writes. */
export const counters = '/sums'

export class History {
  readonly writes: Write[] = []
  readonly reads: Read[] = []

  newWrite(run: ProcessRun, now: number, make: (value: Uint8Array) => Operation): Write {
    const number = this.writes.length + 1
    const write: Write = {
      run,
      number,
      operation: make(valueFor(number)),
      calledAt: now,
      isWithdrawn: false,
      returnedAt: undefined,
      result: undefined,
    }
    this.writes.push(write)
    return write
  }

  newRead(run: ProcessRun, now: number, kind: Read['kind'], path: string): Read {
    const read: Read = {
      run,
      kind,
      path,
      calledAt: now,
      isWithdrawn: false,
      returnedAt: undefined,
      appliedIndex: 0,
      seen: undefined,
    }
    this.reads.push(read)
    return read
  }

  /** The write that wrote this value. */
  writeOf(value: Uint8Array): Write | undefined {
    return this.writes[numberOf(value) - 1]
  }
}

function valueFor(number: number): Uint8Array {
  const text = String(number)
  return Uint8Array.from(text, (digit) => digit.charCodeAt(0))
}

const padding = 0xff

/** Returns the value at a larger size. `textOf` leaves the padding out, so it still identifies its write. */
export function padded(value: Uint8Array, bytes: number): Uint8Array {
  const large = new Uint8Array(bytes).fill(padding)
  large.set(value, bytes - value.length)
  return large
}

/** Returns the number of the write that stored this value, or 0 if there is none. */
export function numberOf(value: Uint8Array): number {
  const [, number] = /^(\d+)b?$/.exec(textOf(value)) ?? []
  return Number(number ?? 0)
}

/** What a transaction writes to its second key. */
export function secondValue(value: Uint8Array): Uint8Array {
  return Uint8Array.of(...value, 'b'.charCodeAt(0))
}

/** Returns the operation's first value, which is unique, or undefined if it only deletes or adds. */
export function firstValueOf(operation: Operation): Uint8Array | undefined {
  for (const step of stepsOf(operation)) if ('value' in step) return step.value
  return undefined
}

/** The value that identifies an addition. The last digits of its addend are its number. */
export function valueOfAddend(delta: string): Uint8Array {
  return valueFor(Math.abs(Number(delta.slice(-15))))
}

export function textOf(value: Uint8Array): string {
  const start = value[0] === padding ? value.lastIndexOf(padding) + 1 : 0
  return String.fromCharCode(...value.subarray(start))
}

/** Formats a batch, so that equal batches give equal strings. */
export function describeBatch({ revision, changes }: ChangeBatch): string {
  return `${revision}: ${changes.map(describeChange).join(', ')}`
}

export function describeChange({ type, path, value, version, revision }: Change): string {
  return `${type} ${path} = ${textOf(value)} v${version} r${revision}`
}

export function describeOperation(operation: Operation): string {
  const steps = stepsOf(operation).map(describeStep)
  if (operation.type !== 'queue') return steps.join(', ')
  const action = JSON.stringify({ ...operation.action, steps: undefined }, (_key, field) =>
    field instanceof Uint8Array ? textOf(field) : field,
  )
  return [`${operation.path} ${action}`, ...steps].join(', ')
}

function describeStep(step: Step): string {
  const { type, path } = step
  if (type === 'check') return `check ${path} at v${step.version}`
  if (type === 'check-revision') return `check ${path} at r${step.revision}`
  if (type === 'add') return `add ${step.delta} to ${path}`
  if (type === 'put') return `put ${path} = ${textOf(step.value)} for ${step.lifetime}`
  const value = type === 'delete' ? '' : ` = ${textOf(step.value)}`
  const condition =
    type !== 'create' && step.ifVersion !== undefined ? ` if v${step.ifVersion}` : ''
  const kinds = Object.entries(step).flatMap(([kind, is]) => (is === true ? [kind] : []))
  return `${[type, ...kinds].join(' ')} ${path}${value}${condition}`
}
