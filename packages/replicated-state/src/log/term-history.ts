/**
 * Where each term begins in a log, and the random identity that its leader gave it. Raft assumes that
 * an index and a term name one entry. A disk that went back in time can repeat a term, but not its
 * identity. The history outlasts compaction, like the timelines of PostgreSQL.
 */
import type { Term } from '@quorate/kernel'
import type { Entry } from './entry.ts'

/** Earlier terms are forgotten. */
export const maxTermStarts = 1_024

export interface TermStart {
  readonly term: Term
  /** The index of the term's first entry. Without an identity, the term may have begun earlier. */
  readonly index: number
  /** 0 if the term has no identity, which a stored log may have. */
  readonly id: number
}

export interface LogHistory {
  readonly starts: readonly TermStart[]
  readonly last: number
  readonly commit: number
}

export class TermHistory {
  /** In log order, without gaps. */
  readonly starts: TermStart[]

  constructor(starts: readonly TermStart[] = []) {
    this.starts = [...starts]
  }

  add(entry: Entry, index: number): void {
    const { starts } = this
    if (entry.term === starts.at(-1)?.term) return
    const id = entry.type === 'noop' ? (entry.termId ?? 0) : 0
    starts.push({ term: entry.term, index, id })
    if (starts.length > maxTermStarts) starts.shift()
  }

  /** Forgets the entries from `from` on. */
  truncate(from: number): void {
    while ((this.starts.at(-1)?.index ?? 0) >= from) this.starts.pop()
  }
}
