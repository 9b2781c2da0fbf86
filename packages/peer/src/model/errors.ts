/**
 * The errors that the application receives. Each class says whether state changed and whether a
 * retry is safe. Every other error is a plain `QuorateError` with a code.
 */
import type { TransferOutcome } from '@quorate/election'
import { matchAcrossCopies, type PeerId, QuorateError } from '@quorate/kernel'
import {
  type NotAppliedReason,
  type Operation,
  type OperationError,
  refusedPartOf,
} from '@quorate/replicated-state'
import type { Leader } from './events.ts'
import { overloadedError } from './overloaded-error.ts'
import { describeMissing, type Quorum } from './quorum.ts'
import type { SessionEnd } from './session.ts'

/** The final outcome of an abandoned operation. */
export type Outcome = 'applied' | 'not-applied'

/**
 * An operation was abandoned: it was cancelled, its deadline passed, or the peer stopped. State may
 * have changed. `outcome` says what is known now, and `settled` resolves once the outcome is
 * certain. A retry is safe only after `not-applied`. `cause` holds the signal's reason. If no
 * leader was known at the time, or too many disks were full, `quorum` and the message name the
 * missing voters.
 *
 * The outcome `applied` means that the operation created an ephemeral key whose session has ended.
 * The key is or will be deleted with that session. The operation's other changes remain.
 */
export class OperationAbandonedError extends QuorateError {
  override readonly outcome: Outcome | 'unknown'
  /**
   * Never rejects. Stays pending if this peer can no longer learn the outcome; see
   * docs/reference/errors.md.
   */
  readonly settled: Promise<Outcome>
  /**
   * The voters, and which were missing when the operation was abandoned. Undefined if there was a
   * leader that could write.
   */
  readonly quorum: Quorum | undefined

  constructor(
    outcome: Outcome | 'unknown',
    settled: Promise<Outcome>,
    cause: unknown,
    quorum?: Quorum,
  ) {
    const text = abandonedTexts[outcome]
    const message = quorum === undefined ? text : `${text} (${describeMissing(quorum)})`
    const data = quorum === undefined ? { outcome } : { outcome, quorum }
    super('ERR_QUORATE_OPERATION_ABANDONED', message, data, { cause })
    this.outcome = outcome
    this.settled = settled
    this.quorum = quorum
  }
}

matchAcrossCopies(
  OperationAbandonedError,
  'OperationAbandonedError',
  'ERR_QUORATE_OPERATION_ABANDONED',
)

const abandonedTexts = {
  'not-applied': 'the operation was not applied and never will be; it is safe to retry',
  unknown:
    'the operation was abandoned after it was sent and may still be applied; await `settled` before retrying',
  applied: 'the operation was applied, but its session has ended, which deletes its ephemeral keys',
} satisfies Record<OperationAbandonedError['outcome'], string>

/**
 * A step of a transaction failed, so no step was applied. `cause` is the error that the step would
 * have caused on its own. On a version mismatch, `expected` and `actual` hold the versions.
 */
export class TransactionFailedError extends QuorateError {
  /** The zero-based index of the failed step. */
  readonly index: number
  readonly path: string
  readonly expected: number | undefined
  readonly actual: number | undefined

  constructor(index: number, path: string, cause: QuorateError) {
    const { expected, actual } = cause.data as { expected?: number; actual?: number }
    const text = `step ${index} of the transaction failed, so nothing changed: ${cause.message}`
    super('ERR_QUORATE_TRANSACTION_FAILED', text, { index, path, expected, actual }, { cause })
    this.index = index
    this.path = path
    this.expected = expected
    this.actual = actual
  }
}

matchAcrossCopies(
  TransactionFailedError,
  'TransactionFailedError',
  'ERR_QUORATE_TRANSACTION_FAILED',
)

/**
 * The error for an operation that reached the log but was rejected when applied. State is
 * unchanged.
 */
export function refusalOf(operation: Operation, refusal: OperationError): QuorateError {
  const { subject, compares, index } = refusedPartOf(operation, refusal)
  const error = refusalError(subject, refusal, compares)
  return index === undefined ? error : new TransactionFailedError(index, subject, error)
}

function refusalError(
  path: string,
  refusal: OperationError,
  what: 'version' | 'revision',
): QuorateError {
  switch (refusal.code) {
    case 'key-exists':
      return new QuorateError('ERR_QUORATE_KEY_EXISTS', `${path} already exists`, { path })
    case 'key-missing':
      return new QuorateError('ERR_QUORATE_KEY_MISSING', `${path} does not exist`, { path })
    case 'version-mismatch': {
      const { expected, actual } = refusal
      const text = `${path} should be at ${what} ${expected} but is at ${actual}`
      return new QuorateError('ERR_QUORATE_VERSION_MISMATCH', text, { path, expected, actual })
    }
    case 'ephemeral-parent': {
      const text = `${path}: an ephemeral key cannot have children`
      return new QuorateError('ERR_QUORATE_EPHEMERAL_PARENT', text, { path })
    }
    case 'store-full': {
      const { size, limit } = refusal
      const text = `${path}: the store would grow to ${size} bytes, above its limit of ${limit}; delete keys to free space`
      return new QuorateError('ERR_QUORATE_STORE_FULL', text, { size, limit })
    }
    case 'not-a-counter':
      return new QuorateError('ERR_QUORATE_NOT_A_COUNTER', `${path} holds no number`, { path })
    case 'counter-overflow': {
      const value = BigInt(refusal.sum)
      const text = `${path} is ${value}: the sum would be beyond a signed 64-bit number`
      return new QuorateError('ERR_QUORATE_COUNTER_OVERFLOW', text, { path, value })
    }
    default:
      return new QuorateError('ERR_QUORATE_REFUSED', `${path}: ${refusal.code}`, {
        path,
        ...refusal,
      })
  }
}

/** The operation was not applied and never will be. State is unchanged, and a retry is safe. */
export function notAppliedError(reason: NotAppliedReason): QuorateError {
  if (reason === 'overloaded') return overloadedError('operations')
  const cause = new QuorateError('ERR_QUORATE_SESSION_OVER', notAppliedTexts[reason], { reason })
  return new OperationAbandonedError('not-applied', Promise.resolve('not-applied'), cause)
}

/** The operation was applied, but the session that owns its ephemeral key has ended. */
export function lapsedError(reason: SessionEnd): OperationAbandonedError {
  const text = 'the session in which the operation was applied has ended'
  const cause = new QuorateError('ERR_QUORATE_SESSION_OVER', text, { reason })
  return new OperationAbandonedError('applied', Promise.resolve('applied'), cause)
}

/** No majority of the voters can write to disk. Nothing was sent, and a retry is safe. */
export function diskFullError(quorum: Quorum): QuorateError {
  const text = `write rejected because too few voters can write to disk; nothing was sent, so it is safe to retry (${describeMissing(quorum)})`
  return new QuorateError('ERR_QUORATE_DISK_FULL', text, { quorum })
}

const notAppliedTexts = {
  withdrawn: 'the operation was cancelled before it was sent',
  'session-expired': 'the session expired before the operation was applied',
  'session-closed': 'the session was closed before the operation was applied',
  'no-session': 'this peer has closed its session',
} satisfies Record<Exclude<NotAppliedReason, 'overloaded'>, string>

/** Only the leader can transfer leadership. Nothing was sent or changed. */
export function notLeaderError(leader: Leader | undefined): QuorateError {
  const who = leader === undefined ? 'no leader is known' : `${leader.name} (${leader.id}) leads`
  return new QuorateError('ERR_QUORATE_NOT_LEADER', `this peer is not the leader: ${who}`, {
    leader,
  })
}

/**
 * The target did not become leader. After `interrupted` another peer leads; otherwise this one
 * still does.
 */
export function transferFailedError(
  target: PeerId,
  reason: Exclude<TransferOutcome, 'handed-over' | 'not-leader'>,
): QuorateError {
  const text = `leadership was not transferred to ${target}: ${transferTexts[reason]}`
  return new QuorateError('ERR_QUORATE_TRANSFER_FAILED', text, { target, reason })
}

const transferTexts = {
  'not-a-voter': 'the target is not another voter of this cluster',
  busy: 'another transfer is in progress',
  unreachable: 'the target is draining, did not answer in time, or cannot reach a majority',
  behind: 'the target did not catch up with the log in time',
  interrupted: "this peer's leadership ended and a different peer was elected",
} satisfies Record<Exclude<TransferOutcome, 'handed-over' | 'not-leader'>, string>

/** Recovery was refused, and nothing has changed. The message starts with the reason. */
export function recoveryRefusedError(reason: string, text: string): QuorateError {
  return new QuorateError('ERR_QUORATE_RECOVERY_REFUSED', text, { reason })
}

/** A peer was found, but the authentication handshake failed. Nothing was sent or changed. */
export function notAdmittedError(address: string, reason: string, text: string): QuorateError {
  return new QuorateError('ERR_QUORATE_NOT_ADMITTED', text, { address, reason })
}

/**
 * The worker thread exited while its peer was running, after an uncaught error or out of memory.
 */
export function workerEndedError(cause: unknown): QuorateError {
  const why = cause instanceof Error ? `: ${cause.message}` : ''
  const text = `the worker thread of this peer has ended${why}`
  return new QuorateError('ERR_QUORATE_WORKER_ENDED', text, {}, { cause })
}

/** The lease is no longer held. The call that throws this changed nothing. */
export function leaseEndedError(reason: keyof typeof leaseEndedTexts): QuorateError {
  return new QuorateError('ERR_QUORATE_LEASE_ENDED', leaseEndedTexts[reason], { reason })
}

const leaseEndedTexts = {
  expired: 'the lease has expired or could not be renewed in time; open a new one',
  moved: 'the lease was taken over by another call of resumeLease',
  released: 'the lease was released',
}

/** The peer has stopped, or never started: nothing was sent. */
export function stoppedError(): QuorateError {
  return new QuorateError('ERR_QUORATE_STOPPED', 'this peer has stopped')
}
