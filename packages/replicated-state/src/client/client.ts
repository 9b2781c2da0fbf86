/**
 * Tracks the local session's operations from the application's call to the result. Operations get
 * consecutive sequence numbers when first sent, and are sent again until the local copy has
 * applied them. Each result is accurate: applied with this result, refused with this error, or,
 * once the session's end is in the log, not applied (invariant S3).
 */
import { type Instant, minWindowBytes, SendWindow, type Timing } from '@quorate/kernel'
import type { NotAppliedReason, Operation, OperationResult, Submission } from '../kv/operation.ts'
import type { StateCopy } from '../kv/state-copy.ts'
import {
  type Limits,
  maxMessagesInFlight,
  maxOperationBytesQueued,
  maxOperationsInFlight,
  maxOperationsQueued,
  minOperationsInFlight,
  operationBytesPerMs,
  targetMessageBytes,
  targetOperationsInFlight,
  targetRetryBytes,
} from '../limits.ts'
import type { SessionHandle } from '../log/entry.ts'
import { operationProblem, resultOf, sizeOf, weightOf } from '../operations/queries.ts'
import type { Outbox } from '../outbox.ts'
import { Queue } from '../queue.ts'
import type { Session, Sessions } from '../sessions/sessions.ts'
import type { LeaderRoute } from './leader-route.ts'

interface Submitted extends Submission {
  readonly size: number
  readonly weight: number
}

/** The operations sent in one session. The first has the sequence number after `settled`. */
interface SessionOperations {
  readonly handle: SessionHandle
  readonly operations: Queue<Submitted>
  settled: number
}

export interface ClientOptions {
  readonly timing: Timing
  readonly outbox: Outbox
  readonly route: LeaderRoute
  /** This process run. Naming it tells the leader that this peer accepts commit offers. */
  readonly bootNonce: string
  /** The number of live sessions and the limits on operations, as far as they are known. */
  readonly state: {
    readonly sessions: Pick<Sessions, 'size'>
    readonly limits: Limits
    readonly replica: StateCopy
  }
}

/** For how many heartbeats the retry of a large batch waits while entries are being applied. A further retry waits twice as long. */
const queuedHeartbeats = 24

export class Client {
  /** While true, no operation leaves the queue. */
  isDeferred = false
  readonly #options: ClientOptions
  /** Operations not sent yet. They belong to no session, so they can move to the next one. */
  readonly #queue = new Queue<Submitted>()
  #queuedBytes = 0
  /** The session in which operations may be sent now. */
  #current: SessionOperations | undefined
  /** Sessions that have ended locally, but whose end the local copy has not applied yet. */
  readonly #fenced = new Map<SessionHandle, SessionOperations>()
  #inFlightWeight = 0
  /**
   * How many of the current session's operations were sent over the current route to the leader.
   */
  #sent = 0
  #sentGeneration = -1
  /** The last sequence number of each message in flight. */
  readonly #messages = new Queue<number>()
  /** Holds each operation once, from its first sending over the current route until it is settled. */
  readonly #window: SendWindow
  #lastInWindow = 0
  /** When the local copy last applied an entry of any session, and when one of this session. */
  #appliedAt: Instant = Number.NEGATIVE_INFINITY
  #settledAt: Instant | undefined
  /** When the retry timer last restarted: an operation was settled, or the first one was sent. */
  #progressAt: Instant = 0
  /** How many retries in a row made no progress. */
  #stalls = 0

  constructor(options: ClientOptions) {
    this.#options = options
    this.#window = new SendWindow(options.timing)
  }

  /** Whether the queue rejects every further operation, however small. */
  get isFull(): boolean {
    const { length } = this.#queue
    return length >= maxOperationsQueued || this.#queuedBytes >= maxOperationBytesQueued
  }

  get hasQueued(): boolean {
    return this.#queue.length > 0
  }

  operate({ id, operation }: Submission): void {
    const problem = operationProblem(operation, this.#options.state.limits)
    if (problem !== undefined) {
      this.#emitResult(id, { ok: false, error: { code: 'invalid', problem } })
      return
    }
    const size = sizeOf(operation)
    if (this.isFull || this.#queuedBytes + size > maxOperationBytesQueued) {
      this.#refuse(id, 'overloaded')
      return
    }
    this.#queue.push({ id, operation, size, weight: weightOf(operation, size) })
    this.#queuedBytes += size
  }

  withdraw(id: number): void {
    const submitted = this.#queue.remove((waiting) => waiting.id === id)
    if (submitted === undefined) return
    this.#queuedBytes -= submitted.size
    this.#refuse(id, 'withdrawn')
  }

  /** Refuses all unsent operations, because the session is closed permanently. */
  refuseQueued(reason: NotAppliedReason): void {
    for (const { id } of this.#queue) this.#refuse(id, reason)
    this.#queue.clear()
    this.#queuedBytes = 0
  }

  begin(handle: SessionHandle): void {
    this.fence()
    this.#current = { handle, operations: new Queue(), settled: 0 }
    this.#restart()
  }

  /** Stops sending in the current session. Its operations wait for the session's end in the log. */
  fence(): void {
    const pending = this.#current
    this.#current = undefined
    this.#restart()
    this.#clearWindow()
    if (pending === undefined || pending.operations.length === 0) return
    this.#fenced.set(pending.handle, pending)
  }

  /** Emits the results that are known now that the local copy has applied more entries. */
  onApplied(sessions: Sessions, now: Instant): void {
    this.#appliedAt = now
    if (this.#current !== undefined) this.#settle(this.#current, sessions, now)
    for (const pending of this.#fenced.values()) this.#settle(pending, sessions, now)
  }

  /** Handles the applied end of a session: its remaining operations will never be applied. */
  onEnded(session: Session, now: Instant): void {
    const pending = this.#pendingOf(session.handle)
    if (pending === undefined) return
    this.#settleWith(pending, session, now)
    this.#drop(pending, {
      ok: false,
      notApplied: true,
      reason: session.isClosed ? 'session-closed' : 'session-expired',
    })
  }

  /** Handles an installed snapshot, which still holds the results of recently ended sessions. */
  onInstalled(sessions: Sessions, now: Instant): void {
    const allPending = [...this.#fenced.values()]
    if (this.#current !== undefined) allPending.push(this.#current)
    for (const pending of allPending) {
      if (sessions.get(pending.handle) !== undefined) {
        this.#settle(pending, sessions, now)
        continue
      }
      const ended = sessions.ended(pending.handle)
      if (ended !== undefined) this.onEnded(ended, now)
      else {
        if (pending.operations.length > 0) this.#options.outbox.mark('outcome-unknown')
        this.#drop(pending, { ok: false, unknown: true })
      }
    }
  }

  /** Gives up on all sent operations, because the log that would hold their results is gone. */
  abandon(): void {
    this.fence()
    for (const pending of [...this.#fenced.values()]) {
      this.#options.outbox.mark('outcome-unknown')
      this.#drop(pending, { ok: false, unknown: true })
    }
  }

  /** Sends as many operations as the window allows. */
  flush(now: Instant, maxMessages = maxMessagesInFlight): void {
    const { route, outbox } = this.#options
    const pending = this.#current
    if (pending === undefined || !route.isReachable) return
    const isStalled = this.#sent > 0 && now >= this.#progressAt + this.#retryTimeoutMs()
    if (isStalled || route.generation !== this.#sentGeneration) {
      if (this.#sent > 0) outbox.mark('operations-resent')
      if (route.generation !== this.#sentGeneration) this.#clearWindow()
      else route.onOverdue()
      this.#stalls = isStalled ? this.#stalls + 1 : 0
      this.#restart()
      this.#progressAt = now
    }
    // After a stall, send little: the earlier messages may still be queued, or the leader may be
    // overloaded. Send a candidate little too: it is short of time, and its votes queue behind
    // this.
    const isAsking = this.#stalls > 0 || !route.isLeaderKnown
    const messages = isAsking ? 1 : maxMessages
    // All sessions may start to write at once.
    this.#window.initialShare = Math.min(1, 3 / this.#options.state.sessions.size)
    while (this.#messages.length < messages) {
      const isNew = pending.settled + this.#sent >= this.#lastInWindow
      if (isNew && !route.isLocal && this.#window.room(now) <= 0) return
      const fitting = route.isLocal
        ? targetMessageBytes
        : Math.max(minWindowBytes, this.#window.room(now))
      const bytes = isAsking ? targetRetryBytes : Math.min(fitting, targetMessageBytes)
      if (!this.#sendBatch(pending, bytes, now)) return
    }
  }

  deadline(): Instant | undefined {
    if (this.#sent === 0 || !this.#options.route.isReachable) return undefined
    return this.#progressAt + this.#retryTimeoutMs()
  }

  #sendBatch(pending: SessionOperations, targetBytes: number, now: Instant): boolean {
    this.#admit(pending)
    const { operations, settled } = pending
    const next = operations.at(this.#sent)
    if (next === undefined) return false
    if (next.size > targetBytes && !this.#options.route.isLeaderKnown) return false
    if (this.#sent === 0) this.#progressAt = now
    const first = settled + 1 + this.#sent
    const batch: Operation[] = []
    let bytes = 0
    let newBytes = 0
    const fittingBytes = this.#options.route.fittingBytes(this.#window.bytesInFlight)
    while (this.#sent < operations.length && bytes < targetBytes) {
      const { operation, size } = operations.at(this.#sent) as Submitted
      if (batch.length > 0 && (size > targetBytes || bytes + size > fittingBytes)) break
      batch.push(operation)
      bytes += size
      this.#sent++
      if (settled + this.#sent > this.#lastInWindow) newBytes += size
    }
    this.#lastInWindow = Math.max(this.#lastInWindow, settled + this.#sent)
    if (newBytes > 0) this.#window.onSent(this.#lastInWindow, newBytes, now)
    this.#messages.push(settled + this.#sent)
    this.#options.route.send({
      type: 'operations',
      session: pending.handle,
      first,
      acknowledged: settled,
      operations: batch,
      bootNonce: this.#options.bootNonce,
    })
    return true
  }

  /** Assigns sequence numbers to queued operations, as far as the window allows. */
  #admit({ operations }: SessionOperations): void {
    // Check only when sending: a queued operation may move to a new cluster.
    if (this.isDeferred || this.#options.state.replica.limits.isProvisional) return
    const { route, state } = this.#options
    // The leader's own operations have the shortest round trip. Under overload they would take most
    // of its time, and cause the delay that shrinks the other sessions' windows of bytes.
    const isBacklogged = route.isLocal && this.#queue.length >= maxOperationsQueued / 2
    const window = windowOf(state.sessions.size) / (isBacklogged ? 3 : 1)
    for (let next = this.#queue.first; next !== undefined; next = this.#queue.first) {
      const weight = this.#inFlightWeight + next.weight
      if (operations.length > 0 && weight > window) return
      this.#queue.shift()
      this.#queuedBytes -= next.size
      this.#inFlightWeight = weight
      operations.push(next)
    }
  }

  #settle(pending: SessionOperations, sessions: Sessions, now: Instant): void {
    const session = sessions.get(pending.handle)
    if (session !== undefined) this.#settleWith(pending, session, now)
  }

  #settleWith(pending: SessionOperations, session: Session, now: Instant): void {
    const { operations } = pending
    while (pending.settled < session.applied && operations.length > 0) {
      const outcome = session.outcome(pending.settled + 1)
      // Results are dropped only up to the sequence number that this client has acknowledged.
      if (outcome === undefined) return
      const submitted = operations.shift() as Submitted
      pending.settled++
      const result = resultOf(submitted.operation, outcome)
      const { number } = session.id
      if (pending === this.#current) this.#settledOne(submitted, pending.settled, now)
      this.#options.outbox.emit({ type: 'result', id: submitted.id, result, session: number })
    }
  }

  #settledOne({ weight }: Submitted, sequence: number, now: Instant): void {
    this.#inFlightWeight -= weight
    this.#progressAt = now
    this.#settledAt = now
    this.#stalls = 0
    if (this.#sent > 0) this.#sent--
    this.#window.onAcknowledged(sequence, now)
    while ((this.#messages.first ?? sequence + 1) <= sequence) this.#messages.shift()
  }

  #pendingOf(handle: SessionHandle): SessionOperations | undefined {
    return this.#current?.handle === handle ? this.#current : this.#fenced.get(handle)
  }

  #drop(pending: SessionOperations, result: OperationResult): void {
    for (const { id } of pending.operations) this.#emitResult(id, result)
    pending.operations.clear()
    this.#fenced.delete(pending.handle)
    if (this.#current !== pending) return
    this.#current = undefined
    this.#restart()
  }

  /**
   * Prepares to resend all unsettled operations from the first, because they may have been lost.
   */
  #restart(): void {
    this.#sent = 0
    this.#messages.clear()
    this.#sentGeneration = this.#options.route.generation
    this.#inFlightWeight = 0
    for (const { weight } of this.#current?.operations ?? []) this.#inFlightWeight += weight
  }

  #clearWindow(): void {
    this.#window.clear()
    this.#lastInWindow = 0
  }

  /**
   * The retry timeout. It grows with the operation's size, because a busy machine takes longer than
   * the base timeout for a large one. An early retry would delay both the operation itself and this
   * peer's acknowledgements to the leader.
   */
  #retryTimeoutMs(): number {
    const { size = 0 } = this.#current?.operations.first ?? {}
    const { heartbeatMs } = this.#options.timing
    const onceMs =
      4 * heartbeatMs * this.#options.route.retryFactor + Math.floor(size / operationBytesPerMs)
    // While the log moves, the operations probably wait behind others. Only a few are cheap to send again.
    const isMoving = this.#appliedAt > this.#progressAt || this.#settledAt === this.#progressAt
    const isQueued = isMoving && this.#window.bytesInFlight > targetRetryBytes
    return Math.max(
      onceMs * 2 ** Math.min(this.#stalls, 3),
      isQueued ? queuedHeartbeats * heartbeatMs * 2 ** Math.min(this.#stalls, 1) : 0,
    )
  }

  #refuse(id: number, reason: NotAppliedReason): void {
    this.#emitResult(id, { ok: false, notApplied: true, reason })
  }

  #emitResult(id: number, result: OperationResult): void {
    this.#options.outbox.emit({ type: 'result', id, result })
  }
}

/** The maximum weight of one session's operations in flight, counted in small operations. */
function windowOf(sessions: number): number {
  const share = Math.floor(targetOperationsInFlight / Math.max(1, sessions))
  return Math.max(minOperationsInFlight, Math.min(maxOperationsInFlight, share))
}
