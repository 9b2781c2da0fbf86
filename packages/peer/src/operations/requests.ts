/**
 * Tracks the application's pending operations and reads. Each has an id under which the state
 * machine answers. An abort rejects at once and notifies the machine, which determines the final
 * outcome.
 *
 * Requests made in one synchronous run are dispatched together. A hundred operations then cost one
 * message and one log write, and a hundred reads cost one query, instead of one machine step each.
 */

import {
  createsSessionKey,
  maxOperationBytesQueued,
  maxOperationsQueued,
  maxReadsOpen,
  type NotAppliedReason,
  type Operation,
  type OperationResult,
  type Submission,
  sizeOf,
  writesValue,
} from '@quorate/replicated-state'
import { nextTick, queueMicrotask } from '@quorate/runtime'
import { onAbort } from '../async/on-abort.ts'
import { PendingCalls } from '../async/pending-calls.ts'
import { within } from '../async/within.ts'
import type { PeerHost } from '../contract/peer-host.ts'
import {
  diskFullError,
  lapsedError,
  notAppliedError,
  OperationAbandonedError,
  type Outcome,
  refusalOf,
  stoppedError,
} from '../model/errors.ts'
import { overloadedError } from '../model/overloaded-error.ts'
import type { Quorum } from '../model/quorum.ts'
import type { Session, SessionEnd } from '../model/session.ts'
import { timedWrite, writeChannel } from '../reporting/diagnostics.ts'
import { type Reader, SharedRead } from './shared-read.ts'
import { SlicedTasks } from './sliced-tasks.ts'
import { TimeSlice } from './time-slice.ts'

export type Committed = Extract<OperationResult, { ok: true }>

interface PendingOperation {
  readonly operation: Operation
  /** Whether the refusal `key-missing` counts as a success, with revision 0. */
  readonly mayBeMissing: boolean
  /** Gets the result also if the operation was abandoned. */
  readonly onCommitted: ((committed: Committed, session?: number) => void) | undefined
  readonly resolve: (committed: Committed) => void
  reject: (reason: unknown) => void
  /** Set on an abandoned operation, to report its final outcome. */
  settle?: (outcome: Outcome) => void
  /** Removes the abort listener, if the operation has a signal. */
  finished?: () => void
  /** The error caused by this peer's shutdown. It is delivered once the peer has left. */
  refusal?: { readonly outcome: Outcome; readonly error: Error }
}

/** A batch is dispatched without waiting for more once it has this many operations or bytes. */
const maxBatchOperations = 256
const maxBatchBytes = 256 * 1_024

/**
 * The reasons for which a stopping peer's operations fail. If it was cut off, its session has
 * expired.
 */
const ends: ReadonlySet<NotAppliedReason> = new Set([
  'session-closed',
  'session-expired',
  'no-session',
])

/**
 * If the machine does not report on an abandoned operation within this time, its outcome is
 * unknown.
 */
const answeredWithinMs = 100

export class Requests {
  /** Whether the application has made any call that only a cluster can answer. */
  isClusterNeeded = false
  readonly #host: Pick<PeerHost, 'clock' | 'dispatch' | 'answered' | 'isFull'>
  readonly #session: Pick<Session, 'endOf'>
  readonly #lackingQuorum: () => Quorum | undefined
  readonly #lacksDiskSpace: () => boolean
  readonly #operations = new Map<number, PendingOperation>()
  readonly #reads = new Map<number, SharedRead>()
  /** The calls of `confirm` and `setVoterCount`. They take their ids from the same counter. */
  readonly #calls = new PendingCalls()
  /** Full batches that wait for the next event-loop iteration. */
  readonly #batches: Submission[][] = []
  /** Totals for all operations not yet dispatched, whether gathered or in a batch. */
  #waiting = { operations: 0, bytes: 0 }
  /** The current batch, not yet dispatched. */
  #gathered: Submission[] = []
  #gatheredBytes = 0
  #read: SharedRead | undefined
  #isGathering = false
  #holdsOperations = false
  /**
   * A sole voter answers at once, so a caller's loop could starve the event loop without this
   * limit.
   */
  readonly #timeSlice: TimeSlice
  /** One signal may abort thousands of operations, and each costs a step of the machine. */
  readonly #aborts: SlicedTasks
  /** The size of the operations whose errors are held back during shutdown. */
  #refusedBytes = 0
  readonly #readers = { open: 0 }
  #lastId = 0
  #isStopped = false

  /**
   * `lackingQuorum` returns the voters and the missing voters while there is no leader that can
   * write. `lacksDiskSpace` returns whether full disks are the cause.
   */
  constructor(
    host: Pick<PeerHost, 'clock' | 'dispatch' | 'answered' | 'isFull'>,
    session: Pick<Session, 'endOf'>,
    lackingQuorum: () => Quorum | undefined,
    lacksDiskSpace = () => false,
  ) {
    this.#host = host
    this.#session = session
    this.#lackingQuorum = lackingQuorum
    this.#lacksDiskSpace = lacksDiskSpace
    this.#timeSlice = new TimeSlice(host.clock, () => this.submit())
    this.#aborts = new SlicedTasks(host.clock)
  }

  operate(
    operation: Operation,
    signal: AbortSignal | undefined,
    mayBeMissing = false,
    onCommitted?: PendingOperation['onCommitted'],
  ): Promise<Committed> {
    return new Promise((resolve, reject) => {
      if (this.#isStopped) throw stoppedError()
      signal?.throwIfAborted()
      if (this.#isFull || this.#host.isFull('operations')) throw overloadedError('operations')
      const full =
        this.#lacksDiskSpace() && writesValue(operation) ? this.#lackingQuorum() : undefined
      // Reject in the next iteration, or a tight retry loop would keep this peer from learning that
      // disk space is free again.
      if (full !== undefined) return this.#host.clock.soon(() => reject(diskFullError(full)))
      const id = this.#nextId()
      const pending: PendingOperation = { operation, mayBeMissing, onCommitted, resolve, reject }
      if (writeChannel.hasSubscribers) Object.assign(pending, timedWrite(this.#host, pending))
      this.#operations.set(id, pending)
      if (signal !== undefined) this.#abandonOnAbort(signal, id, pending)
      this.#gathered.push({ id, operation })
      const size = sizeOf(operation)
      this.#gatheredBytes += size
      this.#waiting.operations++
      this.#waiting.bytes += size
      const hasMaxBytes = this.#gatheredBytes >= maxBatchBytes
      if (hasMaxBytes || this.#gathered.length >= maxBatchOperations) this.#dispatchBatch()
      else this.#dispatchSoon()
    })
  }

  /** On abort, rejects at once with what is known so far. `settled` reports the final outcome. */
  #abandonOnAbort(signal: AbortSignal, id: number, pending: PendingOperation): void {
    const abandon = () => {
      // The operation may have ended while its abort waited behind others.
      if (!this.#operations.has(id)) return
      if (pending.refusal !== undefined) {
        const { outcome } = pending.refusal
        this.#operations.delete(id)
        this.#refusedBytes -= sizeOf(pending.operation)
        const settled = Promise.resolve(outcome)
        return pending.reject(new OperationAbandonedError(outcome, settled, signal.reason))
      }
      const { promise: settled, resolve: settle } = Promise.withResolvers<Outcome>()
      const { reject } = pending
      let outcome: Outcome | undefined
      pending.settle = (known) => {
        outcome = known
        settle(known)
      }
      // The machine now answers an unsent operation, but the caller must get the abort error
      // instead.
      pending.reject = () => {}
      this.submit()
      this.#withdrawOperation(id)
      this.#onAnswered(() => {
        const known = outcome === 'not-applied' ? outcome : 'unknown'
        const quorum = this.#lackingQuorum()
        reject(new OperationAbandonedError(known, settled, signal.reason, quorum))
      })
    }
    pending.finished = onAbort(signal, () => this.#aborts.add(abandon))
  }

  /** Those of the matching operations that no session has sent yet fail as not applied. */
  withdrawUnsent(matches: (operation: Operation) => boolean): void {
    this.submit()
    for (const [id, { operation }] of this.#operations)
      if (matches(operation)) this.#withdrawOperation(id)
  }

  /** The machine does not know an operation that is held, so that one is answered here. */
  #withdrawOperation(id: number): void {
    for (const [at, batch] of this.#batches.entries()) {
      const held = batch.find((submission) => submission.id === id)
      if (held === undefined) continue
      batch.splice(batch.indexOf(held), 1)
      if (batch.length === 0) this.#batches.splice(at, 1)
      this.#waiting.operations--
      this.#waiting.bytes -= sizeOf(held.operation)
      return this.onResult(id, { ok: false, notApplied: true, reason: 'withdrawn' })
    }
    this.#host.dispatch({ type: 'withdraw', id })
  }

  /** While held, operations wait here instead of in the machine, unless the peer is stopping. */
  holdOperations(holds: boolean): void {
    this.#holdsOperations = holds
    if (!holds) this.#dispatchSoon()
  }

  /**
   * Dispatches all gathered requests now. Call it before any command that must not overtake them.
   */
  submit(): void {
    const read = this.#read
    this.#read = undefined
    this.#closeBatch()
    const id = read === undefined || read.isEmpty ? undefined : this.#nextId()
    if (read !== undefined && id !== undefined) {
      read.id = id
      this.#reads.set(id, read)
    }
    const holds = this.#holdsOperations && this.#session.endOf(undefined) !== 'session-closed'
    if (!holds) this.#waiting = { operations: 0, bytes: 0 }
    // A callback may re-enter to submit or abort operations. The earlier batches must go first.
    while (!holds) {
      const operations = this.#batches.shift()
      if (operations === undefined) break
      this.#host.dispatch({ type: 'operate', operations })
    }
    // The peer may have stopped during those dispatches, or the readers may have aborted.
    if (id !== undefined && this.#reads.has(id)) this.#host.dispatch({ type: 'read', id })
  }

  /** Whether the operations not yet dispatched have reached the machine's own queue limits. */
  get #isFull(): boolean {
    const { operations, bytes } = this.#waiting
    return operations >= maxOperationsQueued || bytes >= maxOperationBytesQueued
  }

  #nextId(): number {
    this.isClusterNeeded = true
    return ++this.#lastId
  }

  #closeBatch(): void {
    if (this.#gathered.length > 0) this.#batches.push(this.#gathered)
    this.#gathered = []
    this.#gatheredBytes = 0
  }

  #dispatchBatch(): void {
    this.#closeBatch()
    if (!this.#timeSlice.isOver()) this.submit()
  }

  /** Dispatches in a microtask, once the application's synchronous code has finished. */
  #dispatchSoon(): void {
    if (this.#isGathering || this.#timeSlice.isOver()) return
    this.#isGathering = true
    queueMicrotask(this.#endGathering)
  }

  /** Lets the callers that are about to resume share one dispatch, however many microtasks each takes. */
  gatherUntilIdle(): void {
    if (this.#isGathering || this.#timeSlice.isOver()) return
    this.#isGathering = true
    queueMicrotask(() => nextTick(this.#endGathering))
  }

  readonly #endGathering = (): void => {
    this.#isGathering = false
    this.submit()
  }

  /** Whether the peer has stopped. No request is answered after that. */
  get isStopped(): boolean {
    return this.#isStopped
  }

  /**
   * A linearizable read: calls `take` once the copy has every write acknowledged before this
   * call.
   */
  read<T>(take: () => T, signal: AbortSignal | undefined): Promise<T> {
    return new Promise((resolve, reject) => {
      if (this.#isStopped) throw stoppedError()
      signal?.throwIfAborted()
      const isFull = this.#readers.open >= maxReadsOpen || this.#host.isFull('reads')
      if (isFull) throw overloadedError('reads')
      this.#read ??= new SharedRead(this.#readers)
      const read = this.#read
      const reader = read.add(take, resolve, reject)
      if (signal !== undefined) this.#dropReaderOnAbort(signal, read, reader)
      this.#dispatchSoon()
    })
  }

  #dropReaderOnAbort(signal: AbortSignal, read: SharedRead, reader: Reader): void {
    reader.finished = onAbort(signal, () => {
      read.drop(reader, signal.reason)
      if (read.isEmpty) this.#withdraw(read)
    })
  }

  #withdraw({ id }: SharedRead): void {
    if (id === undefined) return
    this.#reads.delete(id)
    this.#host.dispatch({ type: 'withdraw-read', id })
  }

  /**
   * Resolves when a majority has confirmed this peer's contents. Never rejected for overload.
   * With `isOfReleases`, it waits only for the releases that earlier reads have found missing.
   */
  confirm(signal: AbortSignal | undefined, kind?: { isOfReleases: true }): Promise<void> {
    const id = this.#nextId()
    return this.#calls.wait(id, {
      signal,
      send: () => this.#host.dispatch({ type: 'read', id, isUnrefusable: true, ...kind }),
      withdraw: () => this.#host.dispatch({ type: 'withdraw-read', id }),
    })
  }

  /** Resolves when this peer's copy has applied a configuration with this target number of voters. */
  setVoterCount(voters: number, signal: AbortSignal | undefined): Promise<void> {
    const id = this.#nextId()
    return this.#calls.wait(id, {
      signal,
      send: () => this.#host.dispatch({ type: 'set-seats', id, seats: voters }),
      withdraw: () => this.#host.dispatch({ type: 'withdraw-seats', id }),
    })
  }

  /** `session` is the number of the session in which the operation entered the log. */
  onResult(id: number, result: OperationResult, session?: number): void {
    const pending = this.#operations.get(id)
    if (pending === undefined) return
    // Creating an ephemeral key is not a success if its session has already ended.
    const isLasting = !result.ok || !createsSessionKey(pending.operation)
    const end = isLasting ? undefined : this.#session.endOf(session)
    if (this.#isHeldBack(pending, result, end)) return
    this.#operations.delete(id)
    pending.finished?.()
    if (result.ok) {
      pending.onCommitted?.(result, session)
      pending.settle?.('applied')
      if (end === undefined) pending.resolve(result)
      else pending.reject(lapsedError(end))
    } else if ('unknown' in result) {
      const unsettled = new Promise<Outcome>(() => {})
      pending.reject(new OperationAbandonedError('unknown', unsettled, undefined))
    } else if (pending.settle !== undefined) {
      // An operation that was rejected when applied also changed nothing.
      pending.settle('not-applied')
    } else if ('notApplied' in result) pending.reject(notAppliedError(result.reason))
    else if (pending.mayBeMissing && result.error.code === 'key-missing')
      pending.resolve({ ok: true, revision: 0, keys: [] })
    else pending.reject(refusalOf(pending.operation, result.error))
  }

  /**
   * Holds back errors caused by shutdown until the peer has left. An unhandled rejection ends the
   * process, and a peer that exits before it has left counts as crashed and remains a voter.
   */
  #isHeldBack(
    pending: PendingOperation,
    result: OperationResult,
    end: SessionEnd | undefined,
  ): boolean {
    const isStopping = this.#session.endOf(undefined) === 'session-closed'
    const refusal = isStopping ? refusalOfEnd(result, end) : undefined
    // A caller that aborted has already received its error.
    if (refusal === undefined || pending.settle !== undefined) return false
    // Bound the memory that a flood of requests can use during shutdown.
    const bytes = this.#refusedBytes + sizeOf(pending.operation)
    const exceedsMaxBytes = bytes > maxOperationBytesQueued
    if (exceedsMaxBytes || this.#operations.size > maxOperationsQueued) return false
    this.#refusedBytes = bytes
    pending.refusal = refusal
    return true
  }

  /** Calls back when the machine has answered all commands so far, or after a short timeout. */
  #onAnswered(callback: () => void): void {
    const answered = this.#host.answered()
    if (answered === undefined) callback()
    else void within(this.#host.clock, answeredWithinMs, answered).then(callback)
  }

  /** A read can proceed, or the requested number of voters is applied. */
  onReadable(id: number): void {
    const pending = this.#reads.get(id)
    this.#reads.delete(id)
    if (pending === undefined) this.#calls.resolve(id)
    else pending.take()
  }

  /** The machine rejected a read because too many are pending. */
  onReadRefused(id: number): void {
    const pending = this.#reads.get(id)
    this.#reads.delete(id)
    pending?.reject(overloadedError('reads'))
  }

  /** Rejects all pending requests, because the peer has stopped. */
  stop(): void {
    this.#isStopped = true
    this.#batches.length = 0
    this.#gathered = []
    this.#read?.reject(stoppedError())
    this.#read = undefined
    for (const { reject, finished, refusal } of this.#operations.values()) {
      finished?.()
      const unsettled = new Promise<Outcome>(() => {})
      reject(refusal?.error ?? new OperationAbandonedError('unknown', unsettled, stoppedError()))
    }
    for (const read of this.#reads.values()) read.reject(stoppedError())
    this.#operations.clear()
    this.#reads.clear()
    this.#calls.stop(stoppedError)
  }
}

/** `end` is why the session ended in which the operation created an ephemeral key. */
function refusalOfEnd(
  result: OperationResult,
  end: SessionEnd | undefined,
): PendingOperation['refusal'] {
  if (end !== undefined) return { outcome: 'applied', error: lapsedError(end) }
  const isOfEnd = 'notApplied' in result && ends.has(result.reason)
  return isOfEnd ? { outcome: 'not-applied', error: notAppliedError(result.reason) } : undefined
}
