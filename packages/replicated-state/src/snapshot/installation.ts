/** A snapshot from the leader that has fully arrived and is being read incrementally. */
import type { PeerId } from '@quorate/kernel'
import type { StateCopy } from '../kv/state-copy.ts'
import type { CopyProgress } from '../learners/copy-progress.ts'
import type { Position } from '../log/entry.ts'
import type { Store } from '../log/store.ts'
import { SnapshotReader } from './reader.ts'
import { Rope } from './rope.ts'

export class Installation {
  readonly last: Position
  /** The leader that waits for the acknowledgement; undefined if it no longer leads. */
  from: PeerId | undefined
  readonly #store: Store
  readonly #reader: SnapshotReader
  readonly #bytes: Rope
  /** The bytes read so far, split into the parts that are stored. */
  readonly #parts: Uint8Array[] = []

  constructor(
    store: Store,
    chunks: readonly Uint8Array[],
    { last, from }: { last: Position; from: PeerId },
  ) {
    this.last = last
    this.from = from
    this.#store = store
    this.#reader = new SnapshotReader(chunks, store.keysPerTurn, store.limitsOf)
    this.#bytes = new Rope(chunks)
    store.beginInstall()
  }

  get progress(): CopyProgress {
    return { phase: 'loading', done: this.#reader.at, total: this.#bytes.length }
  }

  isOf({ term, index }: Position): boolean {
    return this.last.term === term && this.last.index === index
  }

  /** Does one event-loop iteration's share of reading. Returns true when done. */
  work(): boolean {
    const reader = this.#reader
    reader.work()
    if (!reader.isDone) {
      const whole = Math.floor(reader.at / this.#store.partBytes)
      if (whole > 0) this.#store.prepare(this.#firstParts(whole))
    }
    return reader.isDone
  }

  /** Installs the state. Returns false if the bytes hold no valid state for that position. */
  finish(isExcerpt: boolean): boolean {
    const copy: StateCopy | undefined = this.#reader.result
    if (copy === undefined || !this.isOf(copy.last)) return false
    copy.isExcerpt = isExcerpt
    const all = Math.ceil(this.#bytes.length / this.#store.partBytes)
    this.#store.install(copy, this.#firstParts(all))
    return true
  }

  #firstParts(count: number): readonly Uint8Array[] {
    const { partBytes } = this.#store
    for (let part = this.#parts.length; part < count; part++) {
      this.#parts.push(this.#bytes.range(part * partBytes, (part + 1) * partBytes))
    }
    return this.#parts
  }
}
