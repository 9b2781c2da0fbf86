/**
 * The requests of one connection. They take effect and are answered in the order sent (invariant
 * Z1). Consecutive writes are in the log together. A read runs when all earlier requests are
 * answered, and later writes wait for it, so it sees exactly the writes that came before it.
 */
import type { Instant } from '@quorate/kernel'
import {
  type Attachment,
  type LeaseAction,
  type LeaseOutcome,
  operationProblem,
  Queue,
  type Sliced,
} from '@quorate/replicated-state'
import type { CloseReason, Refusal } from '../contract.ts'
import { maxQueuedBytes, maxQueuedRequests } from '../limits.ts'
import { type Asker, answerQuery, isLong, setsWatches } from '../nodes/queries.ts'
import { excessOf, sizesOf } from '../nodes/sizes.ts'
import { answerOf, fullPathOf, translate } from '../nodes/writes.ts'
import { costOfBytes, costs } from '../turns/budget.ts'
import { errors } from '../wire/codes.ts'
import type { Answer } from '../wire/replies.ts'
import type { Query, Request, Write } from '../wire/requests.ts'
import type { GatewayContext } from './context.ts'
import type { Credentials } from './credentials.ts'

/** The connection that a pipeline belongs to. */
export interface Client extends Asker {
  readonly credentials: Credentials
  /** Whether the client has taken enough of the earlier replies to be given more. */
  readonly takesReplies: boolean
  readonly hasWatches: boolean
  /** Without a revision, the reply has the zxid 0. */
  reply: (xid: number, revision: number | undefined, answer: Answer, askedAt: Instant) => void
  /** Sends the replies so far, and then closes. */
  finish: (hasSessionEnded: boolean) => void
  close: (reason: CloseReason) => void
  /** Tells the operator why the client is not served. */
  report: (refusal: Refusal) => void
  /** Asks for another call of `run`. */
  wake: () => void
}

interface Slot {
  readonly xid: number
  readonly request: Request
  readonly bytes: number
  readonly receivedAt: Instant
  /** For a read that takes several turns: the revision that it shows, and the rest of its work. */
  reading?: { readonly revision: number; readonly work: Sliced<Answer> }
  /** The id of the command to the peer, once there is one. */
  command?: number
  done?: { readonly revision: number; readonly answer: Answer }
}

export class Pipeline {
  readonly #context: GatewayContext
  readonly #client: Client
  readonly #by: Attachment
  readonly #slots = new Queue<Slot>()
  /** How many slots, from the first, need no more than an answer. */
  #started = 0
  #bytes = 0
  #serial = 0
  #isClosing = false

  constructor(context: GatewayContext, client: Client, by: Attachment) {
    this.#context = context
    this.#client = client
    this.#by = by
  }

  get isFull(): boolean {
    return this.#slots.length >= maxQueuedRequests || this.#bytes >= maxQueuedBytes
  }

  get isEmpty(): boolean {
    return this.#slots.length === 0
  }

  get length(): number {
    return this.#slots.length
  }

  /** Whether a read has seen the copy and is not answered yet. Later events must follow its reply. */
  get isReading(): boolean {
    return this.#slots.first?.reading !== undefined
  }

  /** Whether the end of the session was submitted. */
  get isClosing(): boolean {
    return this.#isClosing
  }

  push(xid: number, request: Request, bytes: number, receivedAt: Instant): void {
    this.#slots.push({ xid, request, bytes, receivedAt })
    this.#bytes += bytes
  }

  /** Answers and submits as much as the budget allows. */
  run(): void {
    do this.#start()
    while (!this.#context.budget.isSpent && this.#answerFirst())
  }

  /** Answers the writes that were decided before this revision, so that they precede its events. */
  answerBefore(revision: number): void {
    while ((this.#slots.first?.done?.revision ?? revision) < revision && this.#answerFirst()) {}
  }

  /** Drops all requests. Submitted writes may still be applied, as in ZooKeeper. */
  stop(): void {
    const { first } = this.#slots
    if (first?.request.type === 'sync' && first.command !== undefined) {
      this.#context.withdraw(first.command)
    }
    this.#context.longReplies.leave(this.#client)
    this.#slots.clear()
    this.#started = 0
  }

  /** Submits the writes that no read precedes. */
  #start(): void {
    while (!this.#isClosing && !this.#context.isFull && this.#client.takesReplies) {
      const slot = this.#slots.at(this.#started)
      if (slot === undefined || this.#context.budget.isSpent) return
      const { request } = slot
      const isWrite = request.type === 'write' && this.#client.credentials.isAdmitted
      if (isWrite) this.#write(slot, request)
      else if (request.type === 'close') this.#close(slot)
      else if (request.type !== 'ping') return
      this.#started++
    }
  }

  /** Returns false if the first request has to wait. */
  #answerFirst(): boolean {
    const slot = this.#slots.first
    if (slot === undefined) return false
    const done = slot.done ?? (slot.command === undefined ? this.#perform(slot) : undefined)
    if (done === undefined) return false
    if (this.#client.hasWatches && this.#waitsForEvents(done.revision)) return false
    const { xid, request, bytes, receivedAt } = slot
    this.#slots.shift()
    this.#bytes -= bytes
    if (this.#started > 0) this.#started--
    const { revision, answer } = done
    const hasNoZxid = request.type === 'auth' || request.type === 'sasl'
    this.#client.reply(xid, hasNoZxid ? undefined : revision, answer, receivedAt)
    const isRefused = answer === errors.authFailed || answer === errors.authRequired
    if (answer === errors.authFailed) this.#client.report('authentication-failed')
    if (answer === errors.authRequired) this.#client.report(this.#client.credentials.refusal)
    const isFinal = isRefused || (request.type === 'unsupported' && request.isFinal)
    if (isFinal || request.type === 'close') this.#client.finish(request.type === 'close')
    return true
  }

  /** Whether events up to this revision are unsent. If so, the client is served again after them. */
  #waitsForEvents(revision: number): boolean {
    const next = this.#context.backlog.revision
    if (next === undefined || next > revision) return false
    this.#client.wake()
    return true
  }

  /** Performs the first request if it needs no entry in the log. */
  #perform(slot: Slot): Slot['done'] {
    if (slot.reading !== undefined) return this.#continueRead(slot.reading)
    if (!this.#client.takesReplies) return void this.#context.longReplies.leave(this.#client)
    const { copy } = this.#context
    const { credentials } = this.#client
    const { request } = slot
    const now = (answer: Answer) => ({ revision: copy.tree.revision, answer })
    if (request.type === 'close') return undefined
    const isHeld = this.#client.hasWatches && this.#waitsForEvents(copy.tree.revision)
    // A ping cannot wait, so its reply repeats the last zxid.
    if (request.type === 'ping') return isHeld ? { revision: 0, answer: errors.ok } : now(errors.ok)
    if (isHeld) return undefined
    if (request.type === 'unsupported') return now(request.error)
    if (request.type === 'auth') {
      if (credentials.add(request.scheme, request.credential)) return now(errors.ok)
      // Any digest gives an identity, so only a limit refuses one.
      if (request.scheme === 'digest') this.#client.report('too-many-credentials')
      return now(errors.authFailed)
    }
    if (request.type === 'sasl') {
      const token = credentials.exchange(request.token)
      return now(token === undefined ? errors.authFailed : (writer) => writer.buffer(token))
    }
    if (!credentials.isAdmitted) return now(errors.authRequired)
    if (request.type === 'write') return undefined
    if (request.type !== 'sync') return this.#beginRead(slot, request)
    slot.command = this.#context.sync((isReadable) => {
      if (!isReadable) return this.#client.close('no-quorum')
      // Later entries of the peer's step may already be applied, and their events then go first.
      slot.done = now((writer) => writer.text(request.path))
      this.#client.wake()
    })
    return undefined
  }

  #beginRead(slot: Slot, query: Query): Slot['done'] {
    const { copy, backlog, longReplies } = this.#context
    const { revision } = copy.tree
    // A new watch must not get the events of changes that the reply already shows.
    const isEarly = backlog.revision !== undefined && setsWatches(query)
    if (isEarly && this.#waitsForEvents(revision)) return undefined
    if (!isLong(query, this.#client, copy)) longReplies.leave(this.#client)
    else if (!longReplies.enter(this.#client)) return undefined
    const answer = answerQuery(query, this.#client, copy)
    if (typeof answer === 'object') {
      slot.reading = { revision, work: answer }
      return this.#continueRead(slot.reading)
    }
    longReplies.leave(this.#client)
    return { revision, answer }
  }

  #continueRead({ revision, work }: NonNullable<Slot['reading']>): Slot['done'] {
    const { budget, longReplies } = this.#context
    do {
      const slice = work.next()
      if (slice.done === true) {
        longReplies.leave(this.#client)
        return { revision, answer: slice.value }
      }
      budget.spend(slice.value)
    } while (!budget.isSpent)
    return undefined
  }

  #write(slot: Slot, write: Write): void {
    const { options, copy, budget } = this.#context
    budget.spend(costs.request + costOfBytes(slot.bytes))
    // As for native callers, deletes wait for disk space, because a released lock must go.
    if (this.#context.lacksDiskSpace && write.changes.some((change) => 'data' in change)) {
      slot.done = { revision: copy.tree.revision, answer: errors.system }
      return this.#client.warn('disk-full')
    }
    const { identities } = this.#client
    const { limits } = options.peer.cluster
    const { steps, error } = translate(write, identities, limits, this.#context)
    const wallMs = Math.max(0, Math.floor(options.wall()))
    const serial = ++this.#serial
    const action = { type: 'write', by: this.#by, serial, wallMs, identities, steps } as const
    if (operationProblem({ type: 'lease', action }, limits) === undefined) {
      this.#submit(slot, action, (outcome) => answerOf(write, outcome, error, this.#context))
    } else {
      this.#warnOfSize(slot)
      this.#submit(slot, { ...action, steps: [] }, () => errors.badArguments)
    }
  }

  /** Only a refused write is measured, so that the others do not pay for it. */
  #warnOfSize({ request, bytes }: Slot): void {
    if (request.type !== 'write') return
    const steps = request.changes.map((change) => ({ ...change, path: fullPathOf(change) }))
    const sizes = sizesOf(bytes, steps, this.#client.identities)
    const excess = excessOf(sizes, this.#context.options.peer.cluster.limits)
    if (excess !== undefined) this.#client.warn('too-large', excess)
  }

  #close(slot: Slot): void {
    this.#isClosing = true
    this.#submit(slot, { type: 'close', by: this.#by }, () => errors.ok)
  }

  #submit(slot: Slot, action: LeaseAction, answer: (outcome: LeaseOutcome) => Answer): void {
    slot.command = this.#context.operate(action, (result) => {
      // The protocol has no error for an unknown outcome. A client learns of one by losing its connection.
      if (!result.ok || result.lease === undefined) return this.#client.close('write-lost')
      const { refusal } = result.lease
      if (refusal === 'lease-ended') return this.#client.close('session-ended')
      if (refusal === 'lease-moved') return this.#client.close('session-moved')
      if (refusal === 'store-full') this.#client.warn(refusal)
      if (refusal === 'refused' || refusal === 'bad-path') this.#warnOfSize(slot)
      slot.done = { revision: result.revision, answer: answer(result.lease) }
      this.#client.wake()
    })
  }
}
