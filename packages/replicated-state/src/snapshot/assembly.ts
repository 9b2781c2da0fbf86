/**
 * Assembles a snapshot from consecutive chunks. Received chunks are kept across broken links and
 * even across a leader change, because snapshots at the same position have the same bytes.
 */
import type { CopyProgress } from '../learners/copy-progress.ts'
import type { Position } from '../log/entry.ts'
import type { StateBody } from '../message.ts'

type Chunk = StateBody & { type: 'snapshot-chunk' }

export class SnapshotAssembly {
  #last: Position | undefined
  #chunks: Uint8Array[] = []
  #size = 0
  #total = 0

  /**
   * Adds a chunk if it is the next one, and returns how many bytes of that snapshot have arrived.
   * An empty chunk only asks for that number.
   */
  add({ lastTerm, lastIndex, offset, total, chunk }: Chunk): number {
    if (this.#last?.index !== lastIndex || this.#last.term !== lastTerm) {
      this.clear()
      this.#last = { term: lastTerm, index: lastIndex }
      this.#total = total
    }
    if (offset !== this.#size || chunk.length === 0) return this.#size
    this.#chunks.push(chunk)
    this.#size += chunk.length
    return this.#size
  }

  /** Undefined unless a snapshot that ends after `index` is arriving. */
  progressAfter(index: number): CopyProgress | undefined {
    if (this.#last === undefined || this.#last.index <= index) return undefined
    return { phase: 'receiving', done: this.#size, total: this.#total }
  }

  get chunks(): readonly Uint8Array[] {
    return this.#chunks
  }

  clear(): void {
    this.#last = undefined
    this.#chunks = []
    this.#size = 0
  }
}
