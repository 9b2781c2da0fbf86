/**
 * Operations on the shared tree, and their results. An operation is applied at most once. Its
 * result is reported accurately, or as unknown when it can no longer be determined.
 */
import { fromString } from 'uint8arrays/from-string'
import {
  type LeaseOperation,
  type LeaseOutcome,
  leaseActionProblem,
  sizeOfAction,
} from '../leases/operation.ts'
import { type Limits, maxLimits, maxTransactionPathBytes, maxTtlMs } from '../limits.ts'
import { type RestoreOperation, restoreProblem, sizeOfRestore } from '../nodes/whole-nodes.ts'
import { pathProblem } from './paths.ts'
import { isDecimal } from './sums.ts'

/** The number of digits in the largest safe integer, so no counter overflows its name. */
const sequenceDigits = 16

/** This many bytes take about as long to process as one small operation. */
const bytesPerOperation = 4_096

/** A change to one key, or to a key and its subtree. */
export type KeyOperation =
  /** Refused when the key exists. */
  | {
      readonly type: 'create'
      /** For a sequential key, the prefix to which an increasing 16-digit number is appended. */
      readonly path: string
      readonly value: Uint8Array
      /** The key belongs to the session and is deleted when the session ends. */
      readonly ephemeral: boolean
      readonly sequential?: true
      /** The key is deleted when the last key below it is. */
      readonly container?: true
      /** The key is deleted this many milliseconds of log time after its last change. */
      readonly ttlMs?: number
    }
  /** Creates the key if it is missing. `ifVersion: 0` means that the key must not exist. */
  | {
      readonly type: 'set'
      readonly path: string
      readonly value: Uint8Array
      readonly ifVersion?: number
    }
  /** `recursive` also deletes all keys below the path. The key itself may then be missing. */
  | {
      readonly type: 'delete'
      readonly path: string
      readonly ifVersion?: number
      readonly recursive?: true
    }
  /**
   * Adds to the number in a key, or to 0 if the key is missing. 0.1.0 cannot read this
   * operation, so it may be submitted only once the feature `recipes-2` is enabled.
   */
  | {
      readonly type: 'add'
      readonly path: string
      /** A whole number in decimal. */
      readonly delta: string
      /** The time to live of the key, if this operation creates it. */
      readonly ttlMs?: number
    }

/** The key must have this version. 0 means that it must not exist. */
export interface Check {
  readonly type: 'check'
  readonly path: string
  readonly version: number
}

/**
 * The key's last change must have this revision. 0 means that it must not exist. Unlike a version,
 * a revision is never reused, even if the key is deleted and created again.
 */
export interface RevisionCheck {
  readonly type: 'check-revision'
  readonly path: string
  readonly revision: number
}

export type Step = KeyOperation | Check | RevisionCheck

/** Applies all of its steps in order in one revision, or none of them if one is refused. */
export interface Transaction {
  readonly type: 'transaction'
  readonly steps: readonly Step[]
}

export type Operation = KeyOperation | Transaction | LeaseOperation | RestoreOperation

/** Why the state refused a step: nothing changed. */
export type StepError =
  | { readonly code: 'key-exists' }
  | { readonly code: 'key-missing' }
  /** A missing key has version and revision 0. The numbers are revisions for a revision check. */
  | { readonly code: 'version-mismatch'; readonly expected: number; readonly actual: number }
  /** Ephemeral keys have no children, and a key with children cannot become ephemeral. */
  | { readonly code: 'ephemeral-parent' }
  /** All keys together would have `size` bytes, more than the cluster's limit. */
  | { readonly code: 'store-full'; readonly size: number; readonly limit: number }
  /** An addition found a value that is not a signed 64-bit number in decimal. */
  | { readonly code: 'not-a-counter' }
  /** The result of an addition does not fit 64 bits. `sum` is the unchanged number. */
  | { readonly code: 'counter-overflow'; readonly sum: string }
  /** A path or value violates the limits. */
  | { readonly code: 'invalid'; readonly problem: string }

/**
 * An operation and the id under which its result is reported. The id is unique within this process
 * run. The machine takes ownership of the bytes, because they must not change between attempts.
 */
export interface Submission {
  readonly id: number
  readonly operation: Operation
}

/** `step` is the zero-based index of the transaction step or the restored node that was refused. */
export type OperationError = StepError & { readonly step?: number }

/** What a step did to its key. */
export interface StepOutcome {
  /** Set if the key exists after the step. */
  readonly version?: number
  /** Set for a sequential key. */
  readonly sequence?: number
  /** The result of an addition, in decimal. */
  readonly sum?: string
}

/** The outcome of applying an operation. It is the same on every replica. */
export type Outcome =
  | {
      readonly ok: true
      readonly revision: number
      readonly steps: readonly StepOutcome[]
      readonly lease?: LeaseOutcome
    }
  | { readonly ok: false; readonly error: OperationError }

/** Why an operation was certainly not applied and never will be. */
export type NotAppliedReason =
  | 'overloaded'
  | 'withdrawn'
  | 'session-expired'
  | 'session-closed'
  | 'no-session'

/**
 * A step's key as reported to the submitter. It has no version if it was deleted or only checked.
 */
export interface Applied {
  readonly path: string
  readonly version?: number
  /** The result of an addition, in decimal. */
  readonly sum?: string
}

/** The result for the submitter. `keys` has one item per step; a single operation is one step. */
export type OperationResult =
  | {
      readonly ok: true
      readonly revision: number
      readonly keys: readonly Applied[]
      readonly lease?: LeaseOutcome
    }
  | { readonly ok: false; readonly error: OperationError }
  | { readonly ok: false; readonly notApplied: true; readonly reason: NotAppliedReason }
  /** The operation was sent, but the state that recorded its outcome is gone. Very rare. */
  | { readonly ok: false; readonly unknown: true }

/** The native steps of an operation. Of the lease operations, only `create` has one. A restore has none. */
export function stepsOf(operation: Operation): readonly Step[] {
  if (operation.type === 'restore') return []
  if (operation.type === 'lease') {
    if (operation.action.type !== 'create') return []
    const { path, value, sequential } = operation.action
    return [{ type: 'create', path, value, ephemeral: false, ...(sequential && { sequential }) }]
  }
  return operation.type === 'transaction' ? operation.steps : [operation]
}

/** Describes why an operation is invalid in any state; undefined if it is valid. */
export function operationProblem(operation: Operation, limits: Limits): string | undefined {
  if (operation.type === 'restore') return restoreProblem(operation, limits)
  if (operation.type === 'lease') {
    const [step] = stepsOf(operation)
    return step ? stepProblem(step, limits) : leaseActionProblem(operation.action, limits)
  }
  if (operation.type !== 'transaction') return stepProblem(operation, limits)
  const { steps } = operation
  const { transactionSteps, transactionBytes } = limits
  if (steps.length === 0) return 'a transaction must have at least one step'
  if (steps.length > transactionSteps) {
    return `a transaction may have at most ${transactionSteps} steps, got ${steps.length}`
  }
  let bytes = 0
  for (const step of steps) {
    const problem = stepProblem(step, limits)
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

/** Whether this is a valid time to live: a whole number of milliseconds of log time. */
export function isTtl(ttlMs: number): boolean {
  return Number.isSafeInteger(ttlMs) && ttlMs >= 1 && ttlMs <= maxTtlMs
}

function stepProblem(step: Step, { valueBytes, pathBytes }: Limits): string | undefined {
  if ('value' in step && step.value.length > valueBytes) {
    return `a value may have at most ${valueBytes} bytes, got ${step.value.length}`
  }
  const expected = expectedOf(step)
  if (expected !== undefined && !(Number.isSafeInteger(expected) && expected >= 0)) {
    return 'a version or a revision must be a whole number'
  }
  if (step.type === 'add') {
    if (!isDecimal(step.delta)) return 'an addend must be a whole number of at most 20 digits'
    return ttlProblem(step.ttlMs) ?? pathProblem(step.path, pathBytes)
  }
  if (step.type !== 'create') return pathProblem(step.path, pathBytes)
  const problem = kindProblem(step)
  if (problem !== undefined) return problem
  return pathProblem(step.sequential ? sequentialPath(step.path, 0) : step.path, pathBytes)
}

function expectedOf(step: Step): number | undefined {
  switch (step.type) {
    case 'create':
    case 'add':
      return undefined
    case 'check':
      return step.version
    case 'check-revision':
      return step.revision
    default:
      return step.ifVersion
  }
}

function kindProblem({
  ephemeral,
  container,
  ttlMs,
}: Extract<KeyOperation, { type: 'create' }>): string | undefined {
  if (ephemeral && container) return 'a container cannot be ephemeral'
  if (ttlMs === undefined) return undefined
  if (ephemeral || container) {
    return 'a key with a time to live cannot be ephemeral or a container'
  }
  return ttlProblem(ttlMs)
}

function ttlProblem(ttlMs: number | undefined): string | undefined {
  if (ttlMs === undefined || isTtl(ttlMs)) return undefined
  return `a time to live must be 1 to ${maxTtlMs} whole milliseconds`
}

/** The path of a sequential key. Paths with the same prefix sort by their number. */
export function sequentialPath(prefix: string, sequence: number): string {
  return prefix + String(sequence).padStart(sequenceDigits, '0')
}

/** The approximate size of an operation in memory and on the wire, in bytes. */
export function sizeOf(operation: Operation): number {
  if (operation.type === 'lease') return sizeOfAction(operation.action)
  if (operation.type === 'restore') return sizeOfRestore(operation)
  let bytes = 0
  for (const step of stepsOf(operation)) {
    bytes += step.path.length + ('value' in step ? step.value.length : 0) + 32
  }
  return bytes
}

/**
 * The cost of an operation of this size, counted in small operations. In-flight limits use this
 * unit, because a few hundred transactions would block the event loop for longer than a lease.
 */
export function weightOf(operation: Operation, size: number): number {
  const isStrict = operation.type === 'lease' && operation.action.type === 'write'
  const steps = isStrict ? operation.action.steps : stepsOf(operation)
  const { length } = operation.type === 'restore' ? operation.nodes : steps
  return Math.max(1, length) + Math.floor(size / bytesPerOperation)
}

/** The result as its submitter sees it. */
export function resultOf(operation: Operation, outcome: Outcome): OperationResult {
  if (!outcome.ok) return outcome
  const { revision, lease } = outcome
  if (lease !== undefined) return { ok: true, revision, keys: [], lease }
  const keys = stepsOf(operation).map(({ path }, i) => appliedOf(path, outcome.steps[i] ?? {}))
  return { ok: true, revision, keys }
}

function appliedOf(prefix: string, { version, sequence, sum }: StepOutcome): Applied {
  const path = sequence === undefined ? prefix : sequentialPath(prefix, sequence)
  if (version === undefined) return { path }
  return sum === undefined ? { path, version } : { path, version, sum }
}
