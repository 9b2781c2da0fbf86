/**
 * This peer's copy of the log: the entries above a compacted base. It appends, truncates and
 * compacts. Callers decide when that is allowed, except for one rule that is enforced here.
 *
 * Invariant: terms never decrease along the log, and indexes are consecutive.
 */
import { assert, type PeerId, type Term } from '@quorate/kernel'
import { equals } from 'uint8arrays/equals'
import type { Encoded } from '../message.ts'
import { encodeEntry } from '../wire/entry-codec.ts'
import { type Configuration, type Entry, nowhere, type Position } from './entry.ts'
import { EntryList } from './entry-list.ts'
import { TermHistory } from './term-history.ts'

interface ConfigurationAt {
  readonly index: number
  readonly configuration: Configuration
}

export class Log {
  terms = new TermHistory()
  /** The highest commit index that the restored entries record. A restart applies fewer of them. */
  restoredCommit = 0
  #base: Position = nowhere
  #entries = new EntryList()
  #last: Position = nowhere
  /** In log order; the first may lie at or below the base. */
  #configurations: ConfigurationAt[] = []

  /** The last entry; the base when there is none. */
  get last(): Position {
    return this.#last
  }

  /** The index of the first entry that is still held (or the next one to come). */
  get first(): number {
    return this.#base.index + 1
  }

  /** The position before the first entry: the last compacted one, or `nowhere`. */
  get base(): Position {
    return this.#base
  }

  get bytes(): number {
    return this.bytesBetween(this.#base.index, this.#last.index)
  }

  /** The latest voter set in the log, committed or not: the one that counts (Raft §4.1). */
  get configuration(): Configuration | undefined {
    return this.#configurations.at(-1)?.configuration
  }

  /** The index of the latest configuration; 0 if there is none. */
  get configurationIndex(): number {
    return this.#configurations.at(-1)?.index ?? 0
  }

  /** The voters of the previous configuration; undefined if there is none or it was compacted. */
  get formerVoters(): readonly PeerId[] | undefined {
    return this.#configurations.at(-2)?.configuration.voters
  }

  /** The voters of each configuration entry that the log still holds. It decodes no entry. */
  get voterSets(): readonly (readonly PeerId[])[] {
    const held = this.#configurations.filter(({ index }) => index >= this.first)
    return held.map(({ configuration }) => configuration.voters)
  }

  /** The index of the last forced recovery; 0 if there was none or it is below the base. */
  get begunAt(): number {
    const last = this.#configurations.at(-1)
    const before = this.#configurations.findLastIndex(
      ({ configuration }) => configuration.foundingId !== last?.configuration.foundingId,
    )
    return before < 0 ? 0 : (this.#configurations[before + 1]?.index ?? 0)
  }

  /** The index of the first entry after `index` that changes the settings; Infinity if none does. */
  settingsChangeAfter(index: number): number {
    if (this.configurationIndex <= index) return Number.POSITIVE_INFINITY
    let before: Uint8Array | undefined
    for (const at of this.#configurations) {
      const { settings } = at.configuration
      if (at.index > index && before !== undefined && !equals(before, settings)) return at.index
      before = settings
    }
    return Number.POSITIVE_INFINITY
  }

  /** The term at `index`; undefined below the base and above the last entry. */
  term(index: number): Term | undefined {
    if (index === this.#base.index) return this.#base.term
    return this.#entries.term(index - this.first)
  }

  entry(index: number): Entry | undefined {
    return this.#entries.at(index - this.first)?.entry
  }

  /** Drops the decoded form of an applied entry, which is unlikely to be needed again. */
  applied(index: number): void {
    this.#entries.forget(index - this.first)
  }

  /** The entries from `from`: at least one if there is one, then about `maxBytes`. */
  slice(from: number, maxBytes: number, maxCount: number): readonly Encoded[] {
    const limit = this.#end(from - 1) + maxBytes
    const entries: Encoded[] = []
    for (let index = from; entries.length < maxCount; index++) {
      if (index > from && this.#end(index) > limit) break
      const encoded = this.#entries.at(index - this.first)
      if (encoded === undefined) break
      entries.push(encoded)
    }
    return entries
  }

  /** The size of the entries after `from`, up to and including `to`. */
  bytesBetween(from: number, to: number): number {
    return to <= from ? 0 : this.#end(to) - this.#end(from)
  }

  /** Appends one entry. `bytes` is its received form, which is never encoded again. */
  append(entry: Entry, bytes: Uint8Array = encodeEntry(entry)): Encoded {
    assert(entry.term >= this.#last.term, 'terms never go back along the log')
    const index = this.#last.index + 1
    const encoded = { entry, bytes }
    this.#entries.push(encoded)
    this.terms.add(entry, index)
    this.#last = { term: entry.term, index }
    if (entry.type === 'configuration') {
      this.#configurations.push({ index, configuration: entry.configuration })
    }
    return encoded
  }

  /** Drops the entries from `from` on. */
  truncate(from: number): void {
    assert(from > this.#base.index, 'compacted entries are never truncated')
    this.#entries.truncate(from - this.first)
    this.terms.truncate(from)
    const index = Math.min(this.#last.index, from - 1)
    this.restoredCommit = Math.min(this.restoredCommit, index)
    this.#last = { term: this.term(index) as Term, index }
    while ((this.#configurations.at(-1)?.index ?? 0) >= from) this.#configurations.pop()
  }

  /** Drops the entries up to `upTo`, and keeps the configuration that was in effect there. */
  compact(upTo: number): void {
    const term = this.term(upTo)
    if (term === undefined || upTo <= this.#base.index) return
    this.#entries.drop(upTo - this.#base.index)
    this.#base = { term, index: upTo }
    while ((this.#configurations[1]?.index ?? upTo + 1) <= upTo) this.#configurations.shift()
  }

  /** Empties the log and restarts it after a snapshot. */
  reset(base: Position, configuration: ConfigurationAt | undefined, terms?: TermHistory): void {
    this.terms = new TermHistory(terms?.starts)
    // A stored snapshot may name only the term of its last entry.
    if (base.index > 0 && this.terms.starts.length === 0) this.terms.starts.push({ ...base, id: 0 })
    this.restoredCommit = 0
    this.#base = base
    this.#entries = new EntryList()
    this.#last = base
    this.#configurations = configuration === undefined ? [] : [configuration]
  }

  /**
   * The highest position up to `index` whose term is at most `term`. Two logs that conflict at a
   * position of that term may still agree there. It is never below the base.
   */
  lastWithin({ term, index }: Position): Position {
    let at = Math.min(index, this.#last.index)
    while (at > this.#base.index && (this.term(at) as Term) > term) at--
    return at < this.#base.index ? nowhere : { term: this.term(at) as Term, index: at }
  }

  #end(index: number): number {
    return this.#entries.bytesBefore(index - this.#base.index)
  }
}
