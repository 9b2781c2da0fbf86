/**
 * Finds the releases among the entries that are not applied yet, and notes their tickets in the copy.
 *
 * A holder stops before it sends its release. So a release in any log proves that the holder has
 * stopped, even if the entry never commits, and the next waiter's ticket is durable already. A note
 * therefore stays until the ticket is deleted (invariant K1).
 *
 * A release counts only once all earlier entries are applied, apart from tickets and releases. The next
 * holder would otherwise miss the former one's last writes, or a raise of the tokens (invariant K2).
 *
 * No call waits for the sync of a release, or of a ticket far back in its queue, so those share a later one.
 */
import type { Instant, PeerId, Timing } from '@quorate/kernel'
import type { Operation } from '../kv/operation.ts'
import { parentOf } from '../kv/paths.ts'
import { releasedPath, stepsOf } from '../operations/queries.ts'
import type { Outbox } from '../outbox.ts'
import { Queue } from '../queue.ts'
import { type Entry, nowhere, type Position } from './entry.ts'
import type { Store } from './store.ts'

/** How long a release may wait to share the sync of the next entry. */
const maxSyncDelayMs = 10

/** A ticket may wait as long, while this many contenders must release before it. */
const minAhead = 16

const ofWaitQueues = /^\/recipes\/(?:escaped\/)?(?:locks|semaphores|elections)\//

const ofLocks = { after: 'lock-', before: 'lock-:' }

export interface ReleasesOptions {
  readonly id: PeerId
  readonly store: Store
  readonly outbox: Outbox
  readonly timing: Pick<Timing, 'heartbeatMs'>
}

export class Releases {
  readonly #options: ReleasesOptions
  /** The last entry that is a ticket or a noted release, as are all unapplied ones before it. */
  #scanned: Position = nowhere
  /** This peer's noted releases that an exit of this process could still lose. */
  readonly #own = new Queue<{ readonly index: number; readonly path: string }>()
  /** The last entry whose sync must not wait, such as a ticket that may be granted soon. */
  #urgent = 0
  /** How many more releases make the far tickets urgent. */
  #slack = 0
  #syncAt: Instant | undefined

  constructor(options: ReleasesOptions) {
    this.#options = options
  }

  /** Scans the log from its first unapplied entry again. */
  reset(): void {
    this.#scanned = nowhere
    this.#urgent = 0
    this.#options.store.farTicket = 0
    this.#own.clear()
  }

  deadline(): Instant | undefined {
    return this.#syncAt
  }

  /** Notes the releases that have begun to count. */
  scan(): void {
    const { id, store, outbox } = this.#options
    const { log, copy, appliedIndex } = store
    const { term, index } = this.#scanned
    if (index > 0 && (index <= appliedIndex || log.term(index) !== term)) this.reset()
    let paths: string[] | undefined
    for (let i = Math.max(this.#scanned.index, appliedIndex) + 1; i <= log.last.index; i++) {
      const entry = log.entry(i) as Entry
      if (entry.type !== 'operation') break
      const path = releasedPath(entry.operation)
      if (path === undefined) {
        if (!isTicket(entry)) break
        this.#noteTicket(entry.operation, i)
      } else {
        // The ticket may not be applied here yet. Another session's word proves nothing.
        if (copy.tree.get(path)?.owner !== entry.session) break
        copy.released.add(path)
        if (--this.#slack < 0) this.hurry(store.farTicket)
        paths ??= []
        paths.push(path)
        if (copy.sessions.get(entry.session)?.id.peer === id) this.#own.push({ index: i, path })
      }
      this.#scanned = { term: entry.term, index: i }
    }
    if (paths !== undefined) outbox.emit({ type: 'released', paths })
  }

  /** Lets no entry up to this index wait for a later sync. */
  hurry(index: number): void {
    this.#urgent = Math.max(this.#urgent, index)
  }

  #noteTicket(operation: Operation, index: number): void {
    const { store } = this.#options
    const { copy, persistence } = store
    const isExclusive = operation.type === 'create' && operation.path.endsWith('/lock-')
    const ahead = isExclusive ? copy.tree.countChildren(parentOf(operation.path), ofLocks) : 0
    const slack = ahead - copy.released.size - minAhead
    if (slack < 0) return this.hurry(index)
    const isFirst = store.farTicket < (persistence.firstUnflushedEntry ?? index)
    this.#slack = isFirst ? slack : Math.min(slack, this.#slack)
    store.farTicket = index
  }

  /** Reports this peer's releases up to the index that other peers would keep if this one exited. */
  report(keptIndex: () => number): void {
    for (let own = this.#own.first; own && own.index <= keptIndex(); own = this.#own.first) {
      this.#own.shift()
      this.#options.outbox.emit({ type: 'release-sent', path: own.path })
    }
  }

  /** The first entry that is not written yet, if all such entries are noted releases or far tickets. */
  get firstLazyEntry(): number | undefined {
    const { log, persistence, appliedIndex } = this.#options.store
    const first = this.#scanned.index === log.last.index ? persistence.firstUnflushedEntry : 0
    const isLazy = (first ?? 0) > Math.max(this.#urgent, appliedIndex) && !this.#isCommitAwaited
    return isLazy ? first : undefined
  }

  /** Whether lazy entries may still wait for another entry's sync. */
  maySyncLater(now: Instant, hasLazy: boolean): boolean {
    const syncAt = this.#syncAt ?? now + Math.min(maxSyncDelayMs, this.#options.timing.heartbeatMs)
    this.#syncAt = hasLazy && now < syncAt ? syncAt : undefined
    return this.#syncAt !== undefined
  }

  /** A learner may get only committed entries, and a sole voter has no other log to keep its release. */
  get #isCommitAwaited(): boolean {
    const { log, copy } = this.#options.store
    const voters = log.configuration?.voters ?? []
    for (const { id } of copy.sessions.alive()) if (!voters.includes(id.peer)) return true
    return voters.length === 1
  }
}

function isTicket({ operation }: Entry & { type: 'operation' }): boolean {
  if (operation.type !== 'create' && operation.type !== 'transaction') return false
  return stepsOf(operation).every(
    (step) =>
      step.type === 'create' && step.ephemeral && step.sequential && ofWaitQueues.test(step.path),
  )
}
