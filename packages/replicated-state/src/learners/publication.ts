/**
 * Publishes each range of entries once, when it is committed, regardless of the number of learners.
 * This is only an optimization: the streams deliver whatever is lost (see learner-feed.ts).
 */

import { maxEntriesPerMessage, maxPublishedEntryBytes, targetPublishedBytes } from '../limits.ts'
import type { Store } from '../log/store.ts'
import type { Encoded } from '../message.ts'
import type { Outbox } from '../outbox.ts'
import type { Learners } from './learners.ts'

export interface PublicationOptions {
  readonly store: Store
  readonly outbox: Outbox
  readonly learners: Learners
}

export class Publication {
  readonly #options: PublicationOptions
  /** Entries up to this index were published, or were committed while no learner listened. */
  #upTo: number

  constructor(options: PublicationOptions) {
    this.#options = options
    this.#upTo = options.store.commitIndex
  }

  /**
   * Publishes the entries committed since the last call, if any learner listens. While a follower
   * publishes instead, `delegatedIndex` says how far it is, so that the leader can resume there.
   */
  flush(delegatedIndex?: number): void {
    const { store, learners } = this.#options
    const after = Math.max(this.#upTo, store.log.base.index)
    this.#upTo = Math.max(after, delegatedIndex ?? store.commitIndex)
    if (delegatedIndex === undefined && learners.listeners > 0) {
      publishCommitted(this.#options, after)
    }
  }
}

/** Publishes the committed entries after index `after`, which must not be compacted. */
export function publishCommitted(
  { store, outbox }: Pick<PublicationOptions, 'store' | 'outbox'>,
  after: number,
): void {
  const { log, commitIndex } = store
  for (let previousIndex = after; previousIndex < commitIndex; ) {
    const maxCount = Math.min(maxEntriesPerMessage, commitIndex - previousIndex)
    const entries = log.slice(previousIndex + 1, targetPublishedBytes, maxCount)
    const commit = previousIndex + entries.length
    if ((entries[0] as Encoded).bytes.length <= maxPublishedEntryBytes) {
      const previousTerm = log.term(previousIndex) as number
      outbox.mark('gossip-published')
      outbox.publish({ type: 'append', previousTerm, previousIndex, entries, commit, probe: false })
    } else outbox.mark('gossip-too-large')
    previousIndex = commit
  }
}
