/**
 * The state that the log describes, and how an entry changes it. It is deterministic: equal entries
 * applied to equal states give byte-for-byte equal states on every peer (invariant L3).
 *
 * A session's operations apply exactly once, in consecutive sequence. A lower sequence number is a
 * duplicate and a higher one has lost its predecessor; neither has any effect (invariant S3).
 */
import { forgetOldest, type Term, type TokenScale, tokenOf } from '@quorate/kernel'
import { LeaseActions } from '../leases/lease-actions.ts'
import { type LeaseEvent, Leases } from '../leases/leases.ts'
import {
  defaultLimits,
  keysPerStrictStep,
  type LimitsOf,
  maxExpiredKeysPerEntry,
  type StoreLimits,
} from '../limits.ts'
import type {
  Configuration,
  Entry,
  LogTime,
  Position,
  SessionHandle,
  SessionId,
} from '../log/entry.ts'
import { epochOf, nowhere, tokenScaleIn } from '../log/entry.ts'
import { maxTermStarts, TermHistory } from '../log/term-history.ts'
import { postponeExpiry } from '../nodes/lingering.ts'
import { NodeRecords } from '../nodes/records.ts'
import { applyRestore } from '../nodes/restoring.ts'
import { operationProblem, stepsOf } from '../operations/queries.ts'
import { applyToQueue, fitsOf } from '../queues/actions.ts'
import type { StepsProblem } from '../queues/completions.ts'
import { Queues } from '../queues/queues.ts'
import { Session, Sessions } from '../sessions/sessions.ts'
import { appended, type ChangeBatch, Edit, type Write } from './edit.ts'
import type { KeyOperation, Operation, StepOutcome, Transaction } from './operation.ts'
import { Reserve } from './reserve.ts'
import { atOnce, type Sliced, sorted } from './sliced.ts'
import { Tree } from './tree.ts'

/** A session began or ended with an entry. */
export interface SessionEvent {
  readonly type: 'opened' | 'ended'
  readonly session: Session
}

export class StateCopy {
  readonly tree = new Tree()
  readonly sessions = new Sessions()
  readonly leases = new Leases()
  readonly records = new NodeRecords(this.tree)
  readonly queues = new Queues()
  readonly reserve = new Reserve()
  /** @internal */
  readonly terms = new TermHistory()
  /** @internal The revision at the last index of each recent term. It is not part of a snapshot. */
  readonly termEndRevisions = new Map<number, number>()
  /** @internal The tickets whose release is not applied yet. It differs between peers, and is not part of a snapshot. */
  readonly released = new Set<string>()
  /** @internal Whether it has only some of the keys, so that no entry may be applied to it. */
  isExcerpt = false
  /** @internal Called after each applied entry. */
  onEntry: (() => void) | undefined
  readonly #leaseActions = new LeaseActions(this, (event) => this.#leaseEvents.push(event))
  readonly #leaseEvents: LeaseEvent[] = []
  #last: Position = nowhere
  #configuration: { readonly index: number; readonly configuration: Configuration } | undefined
  readonly #limitsOf: LimitsOf
  #limits: StoreLimits = defaultLimits
  #time: LogTime = 0
  readonly #events: SessionEvent[] = []

  readonly #stepsProblem: StepsProblem = (steps) =>
    operationProblem({ type: 'transaction', steps }, this.#limits)

  constructor(last: Position = nowhere, limitsOf: LimitsOf = () => defaultLimits) {
    this.#last = last
    this.#limitsOf = limitsOf
  }

  /** The limits on operations, from the last applied configuration. */
  get limits(): StoreLimits {
    return this.#limits
  }

  /** The size that counts towards `limits.storeBytes`: the keys, node records and queues. */
  get bytes(): number {
    return this.tree.bytes + this.records.bytes + this.queues.bytes
  }

  /** The log time after which an `expire-keys` entry has work: a key's, or a start's in a queue's rate. */
  get expiresAt(): LogTime | undefined {
    const [ofKey, ofStart] = [this.tree.nextExpiry?.at, this.queues.expiresAt]
    return ofKey === undefined ? ofStart : Math.min(ofKey, ofStart ?? ofKey)
  }

  /** The latest log time of any applied entry. It never decreases. */
  get time(): LogTime {
    return this.#time
  }

  /** Advances log time to that of an entry or a snapshot. */
  advance(time: LogTime = 0): void {
    this.#time = Math.max(this.#time, time)
  }

  /** The epoch as of the last applied entry. */
  get epoch(): number {
    return epochOf(this.#configuration?.configuration ?? {})
  }

  /** @internal Keeps the notes of the copy that this one replaces. Another epoch may use a path again. */
  keepReleased({ released, epoch, configuration: former }: StateCopy): void {
    const cluster = this.#configuration?.configuration.foundingId
    if (epoch !== this.epoch || former?.configuration.foundingId !== cluster) return
    for (const path of released) if (this.tree.get(path) !== undefined) this.released.add(path)
  }

  /** @internal The token scale as of the last applied entry. */
  get tokenScale(): TokenScale {
    return this.#scaleOf(this.tree.revision)
  }

  /** @internal The fencing token that a ticket or claim of this revision gets if it is granted now. */
  tokenOf(revision: number): bigint {
    return tokenOf(this.#scaleOf(revision), revision)
  }

  #scaleOf(revision: number): TokenScale {
    return tokenScaleIn(this.#configuration?.configuration ?? {}, this.#limits.tokenScale, revision)
  }

  /** The entry that was applied last. */
  get last(): Position {
    return this.#last
  }

  /** The latest applied configuration and its log index. */
  get configuration(): { index: number; configuration: Configuration } | undefined {
    return this.#configuration
  }

  set configuration(at: { index: number; configuration: Configuration }) {
    this.#configuration = at
    this.#limits = this.#limitsOf(at.configuration.settings)
    if (this.#limits.hasQueues2) this.queues.adoptRules()
    const { floor } = at.configuration
    if (floor === undefined) return
    this.tree.revision = Math.max(this.tree.revision, floor.revision)
    this.tree.sequence = Math.max(this.tree.sequence, floor.sequence)
  }

  /** Applies the next entry; returns what changed in the tree, if anything did. */
  apply(entry: Entry): ChangeBatch | undefined {
    const { bytes } = this
    const batch =
      entry.type === 'operation' && isWrite(entry.operation)
        ? this.#write(entry, entry.operation)
        : atOnce(this.#change(entry))
    this.#pass(entry, batch, bytes)
    return batch
  }

  /**
   * Like `apply`, but pauses after about `keys` keys. During a pause, the tree and the sessions read
   * as they did before the entry, and no other entry may be applied.
   */
  *applyInSlices(entry: Entry, keys: number): Sliced<ChangeBatch | undefined> {
    const { bytes } = this
    const batch = yield* this.tree.inSlices(this.#change(entry), keys)
    this.#pass(entry, batch, bytes)
    return batch
  }

  /**
   * About how many keys the entry deletes without naming them, with a session or a subtree. The steps
   * of a ZooKeeper multi count too, because there may be thousands.
   */
  countImplied(entry: Entry): number {
    if (entry.type === 'end-session') return this.sessions.get(entry.session)?.keys.size ?? 0
    if (entry.type === 'open-session') return this.sessions.of(entry.session.peer)?.keys.size ?? 0
    if (entry.type === 'end-lease') return this.leases.get(entry.lease)?.keys.size ?? 0
    if (entry.type !== 'operation') return 0
    if (entry.operation.type === 'lease') {
      const { action } = entry.operation
      if (action.type === 'write') return Math.max(0, action.steps.length - 1) * keysPerStrictStep
      return action.type === 'close' ? (this.leases.get(action.by.lease)?.keys.size ?? 0) : 0
    }
    let count = 0
    for (const step of stepsOf(entry.operation)) {
      if (step.type === 'delete' && step.recursive) count += this.tree.countBelow(step.path)
    }
    return count
  }

  #pass(entry: Entry, batch: ChangeBatch | undefined, bytesBefore: number): void {
    if (entry.type === 'noop' && entry.term !== this.#last.term) {
      this.termEndRevisions.set(this.#last.index, this.tree.revision)
      forgetOldest(this.termEndRevisions, maxTermStarts)
    }
    this.#last = { term: entry.term as Term, index: this.#last.index + 1 }
    // Begins with the first identity, so that entries without one give the same snapshot.
    if (this.terms.starts.length > 0 || 'termId' in entry) this.terms.add(entry, this.#last.index)
    if (batch !== undefined)
      for (const { type, path } of batch.changes) {
        if (type === 'delete') this.queues.onKeyDeleted(path)
        if (type === 'delete' && this.released.size > 0) this.released.delete(path)
      }
    this.onEntry?.()
    if (entry.type === 'operation' && batch !== undefined)
      this.reserve.onOperation(batch.changes, this.#limits, bytesBefore, this.bytes)
    if (this.reserve.overfullBytes > 0) this.reserve.onSize(this.#limits, this.bytes)
  }

  *#change(entry: Entry): Sliced<ChangeBatch | undefined> {
    const index = this.#last.index + 1
    switch (entry.type) {
      case 'noop':
        return undefined
      case 'configuration': {
        const before = this.#limits
        this.configuration = { index, configuration: entry.configuration }
        this.reserve.onLimits(before, this.#limits, this.bytes)
        if (this.records.areKept) this.records.beginEpoch(this)
        return undefined
      }
      case 'open-session':
        return yield* this.#open(entry.session, index)
      case 'end-session':
        return yield* this.#end(this.sessions.get(entry.session), entry.isClosing)
      case 'operation':
        return yield* this.#operate(entry)
      case 'expire-keys':
        this.advance(entry.time)
        return yield* this.#expireKeys()
      case 'end-lease':
        return yield* this.#leaseActions.end(this.leases.get(entry.lease))
    }
  }

  /** Returns the session events since the last call. */
  takeNews(): readonly SessionEvent[] {
    return this.#events.length === 0 ? noEvents : this.#events.splice(0)
  }

  /** Returns the lease events since the last call. */
  takeLeaseEvents(): readonly LeaseEvent[] {
    return this.#leaseEvents.length === 0 ? noEvents : this.#leaseEvents.splice(0)
  }

  *#open(id: SessionId, handle: SessionHandle): Sliced<ChangeBatch | undefined> {
    if (!this.sessions.mayOpen(id)) return undefined
    // A peer has one session, so the same entry ends its previous one and deletes its keys.
    const batch = yield* this.#end(this.sessions.of(id.peer), false)
    const session = new Session(handle, id)
    this.sessions.open(session)
    this.#events.push({ type: 'opened', session })
    return batch
  }

  *#end(session: Session | undefined, isClosing: boolean): Sliced<ChangeBatch | undefined> {
    if (session === undefined) return undefined
    const edit = new Edit(this)
    // Sort, because a set restored from a snapshot has a different insertion order.
    for (const path of yield* sorted([...session.keys], (a, b) => (a < b ? -1 : 1))) {
      edit.delete(path)
      yield 1
    }
    const batch = yield* edit.finish()
    this.queues.endSession(
      session.handle,
      this.#time,
      (path) => this.tree.get(path) !== undefined,
      (path) => fitsOf(this, path),
    )
    session.isClosed = isClosing
    this.sessions.end(session)
    this.#events.push({ type: 'ended', session })
    return batch
  }

  /** Returns the session that performs the operation; undefined if it is skipped or invalid. */
  #admit(entry: OperationEntry): Session | undefined {
    this.advance(entry.time)
    const session = this.sessions.get(entry.session)
    if (session === undefined) return undefined
    session.acknowledge(entry.acknowledged)
    if (!session.expects(entry.sequence)) return undefined
    const problem = operationProblem(entry.operation, this.#limits)
    if (problem === undefined) return session
    session.outcomes.push({ ok: false, error: { code: 'invalid', problem } })
    return undefined
  }

  /**
   * Does what `#operate` does, without generators. Most entries write one key, and the generators
   * would be a third of all that a peer allocates for them.
   */
  #write(entry: OperationEntry, step: Write): ChangeBatch | undefined {
    const session = this.#admit(entry)
    if (session === undefined) return undefined
    const edit = new Edit(this)
    const done = edit.write(step, session)
    if ('code' in done) {
      session.outcomes.push({ ok: false, error: done })
      return undefined
    }
    const isFull = edit.overflow(this) !== undefined
    if (isFull) return atOnce(this.#conclude(edit, [done], session))
    const batch = edit.commit()
    session.outcomes.push({ ok: true, revision: this.tree.revision, steps: [done] })
    return batch
  }

  *#operate(entry: OperationEntry): Sliced<ChangeBatch | undefined> {
    const session = this.#admit(entry)
    if (session === undefined) return undefined
    const { operation } = entry
    if (operation.type === 'restore') {
      const { outcome, batch } = applyRestore(this, operation)
      session.outcomes.push(outcome)
      return batch
    }
    if (operation.type !== 'lease' && operation.type !== 'queue')
      return yield* this.#perform(operation, session)
    const done = yield* operation.type === 'queue'
      ? applyToQueue(this, operation, session, this.#stepsProblem)
      : this.#leaseActions.perform(operation.action, this.#last.index + 1)
    session.outcomes.push(done.outcome)
    return done.batch
  }

  /** Deletes a bounded number of expired keys, the longest overdue first, and of the queues' starts. */
  *#expireKeys(): Sliced<ChangeBatch | undefined> {
    const edit = new Edit(this)
    for (let left = maxExpiredKeysPerEntry; left > 0; left--) {
      const first = this.tree.nextExpiry
      if (first === undefined || first.at >= this.#time) break
      if (!postponeExpiry(this, first.path)) edit.delete(first.path)
    }
    const batch = yield* edit.finish()
    this.queues.expire(this.#time)
    return batch
  }

  *#perform(
    operation: KeyOperation | Transaction,
    session: Session,
  ): Sliced<ChangeBatch | undefined> {
    const edit = new Edit(this)
    let steps: StepOutcome[] = []
    for (const each of stepsOf(operation)) {
      const done = yield* edit.perform(each, session)
      if ('code' in done) {
        yield* edit.undo()
        const step = steps.length
        const error = operation.type === 'transaction' ? { ...done, step } : done
        session.outcomes.push({ ok: false, error })
        return undefined
      }
      steps = appended(steps, done)
    }
    return yield* this.#conclude(edit, steps, session)
  }

  /** Commits an edit whose steps have all succeeded, or undoes it if the store is too full. */
  *#conclude(edit: Edit, steps: StepOutcome[], session: Session): Sliced<ChangeBatch | undefined> {
    const overflow = edit.overflow(this)
    if (overflow !== undefined) {
      yield* edit.undo()
      session.outcomes.push({ ok: false, error: overflow })
      return undefined
    }
    const batch = yield* edit.finish()
    session.outcomes.push({ ok: true, revision: this.tree.revision, steps })
    return batch
  }
}

type OperationEntry = Entry & { type: 'operation' }

function isWrite(operation: Operation): operation is Write {
  const { type } = operation
  return type === 'set' || type === 'create' || type === 'put' || type === 'add'
}

const noEvents: readonly never[] = []
