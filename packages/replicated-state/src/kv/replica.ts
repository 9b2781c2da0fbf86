/**
 * The state that the log describes, and how an entry changes it. It is deterministic: equal entries
 * applied to equal states give byte-for-byte equal states on every peer (invariant L3).
 *
 * A session's operations apply exactly once, in consecutive sequence. A lower sequence number is a
 * duplicate and a higher one has lost its predecessor; neither has any effect (invariant S3).
 */
import type { Term } from '@quorate/kernel'
import { defaultLimits, type Limits, type LimitsOf, maxExpiredKeysPerEntry } from '../limits.ts'
import type {
  Configuration,
  Entry,
  LogTime,
  Position,
  SessionHandle,
  SessionId,
} from '../log/entry.ts'
import { nowhere } from '../log/entry.ts'
import { Session, Sessions } from '../sessions/sessions.ts'
import { appended, type ChangeBatch, Edit } from './edit.ts'
import { type Operation, operationProblem, type StepOutcome, stepsOf } from './operation.ts'
import { Tree } from './tree.ts'

/** A session began or ended with an entry. */
export interface SessionEvent {
  readonly type: 'opened' | 'ended'
  readonly session: Session
}

export class Replica {
  readonly tree = new Tree()
  readonly sessions = new Sessions()
  #last: Position = nowhere
  #configuration: { readonly index: number; readonly configuration: Configuration } | undefined
  readonly #limitsOf: LimitsOf
  #limits = defaultLimits
  #time: LogTime = 0
  #events: SessionEvent[] = []

  constructor(last: Position = nowhere, limitsOf: LimitsOf = () => defaultLimits) {
    this.#last = last
    this.#limitsOf = limitsOf
  }

  /** The limits on operations, from the last applied configuration. */
  get limits(): Limits {
    return this.#limits
  }

  /** The latest log time of any applied entry. It never decreases. */
  get time(): LogTime {
    return this.#time
  }

  /** Advances log time to that of an entry or a snapshot. */
  advance(time: LogTime = 0): void {
    this.#time = Math.max(this.#time, time)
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
  }

  /** Applies the next entry; returns what changed in the tree, if anything did. */
  apply(entry: Entry): ChangeBatch | undefined {
    const index = this.#last.index + 1
    this.#last = { term: entry.term as Term, index }
    switch (entry.type) {
      case 'noop':
        return undefined
      case 'configuration':
        this.configuration = { index, configuration: entry.configuration }
        return undefined
      case 'open-session':
        return this.#open(entry.session, index)
      case 'end-session':
        return this.#end(this.sessions.get(entry.session), entry.isClosing)
      case 'operation':
        this.advance(entry.time)
        return this.#operate(entry)
      case 'expire-keys':
        this.advance(entry.time)
        return this.#expireKeys()
    }
  }

  /** Returns the session events since the last call. */
  takeNews(): readonly SessionEvent[] {
    if (this.#events.length === 0) return noEvents
    const events = this.#events
    this.#events = []
    return events
  }

  #open(id: SessionId, handle: SessionHandle): ChangeBatch | undefined {
    if (!this.sessions.mayOpen(id)) return undefined
    // A peer has one session, so the same entry ends its previous one and deletes its keys.
    const batch = this.#end(this.sessions.of(id.peer), false)
    const session = new Session(handle, id)
    this.sessions.open(session)
    this.#events.push({ type: 'opened', session })
    return batch
  }

  #end(session: Session | undefined, isClosing: boolean): ChangeBatch | undefined {
    if (session === undefined) return undefined
    const edit = new Edit(this)
    // Sort, because a set restored from a snapshot has a different insertion order.
    for (const path of [...session.keys].sort()) edit.delete(path)
    session.isClosed = isClosing
    this.sessions.end(session)
    this.#events.push({ type: 'ended', session })
    return edit.finish()
  }

  #operate(entry: Entry & { type: 'operation' }): ChangeBatch | undefined {
    const session = this.sessions.get(entry.session)
    if (session === undefined) return undefined
    session.acknowledge(entry.acknowledged)
    if (!session.expects(entry.sequence)) return undefined
    const { operation } = entry
    const problem = operationProblem(operation, this.#limits)
    if (problem !== undefined) {
      session.outcomes.push({ ok: false, error: { code: 'invalid', problem } })
      return undefined
    }
    return this.#perform(operation, session)
  }

  /** Deletes a bounded number of expired keys, the longest overdue first. */
  #expireKeys(): ChangeBatch | undefined {
    const edit = new Edit(this)
    for (let left = maxExpiredKeysPerEntry; left > 0; left--) {
      const first = this.tree.nextExpiry
      if (first === undefined || first.at >= this.#time) break
      edit.delete(first.path)
    }
    return edit.finish()
  }

  #perform(operation: Operation, session: Session): ChangeBatch | undefined {
    const edit = new Edit(this)
    const bytesBefore = this.tree.bytes
    let steps: StepOutcome[] = []
    for (const each of stepsOf(operation)) {
      const done = edit.perform(each, session)
      if ('code' in done) {
        edit.undo()
        const step = steps.length
        const error = operation.type === 'transaction' ? { ...done, step } : done
        session.outcomes.push({ ok: false, error })
        return undefined
      }
      steps = appended(steps, done)
    }
    const { bytes: size } = this.tree
    const { storeBytes: limit } = this.#limits
    // Allow operations that do not grow the store; otherwise a full store could not be emptied.
    if (size > limit && size > bytesBefore) {
      edit.undo()
      session.outcomes.push({ ok: false, error: { code: 'store-full', size, limit } })
      return undefined
    }
    const batch = edit.finish()
    session.outcomes.push({ ok: true, revision: this.tree.revision, steps })
    return batch
  }
}

const noEvents: readonly SessionEvent[] = []
