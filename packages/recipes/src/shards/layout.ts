/** Follows the members and owners of one set of shards through a single watch. */
import type { WatchBatch } from '@quorate/peer'
import type { RecipeState } from '../arguments.ts'
import type { Assignment } from './assignment.ts'
import { decodeOwner, isMemberName, shardOfName } from './keys.ts'

export class Layout implements Assignment {
  readonly count: number
  readonly owners = new Map<number, string>()
  /** The revision of the last change that was read. The copy may be ahead of it. */
  revision = -1
  readonly #members = new Set<string>()
  readonly #folder: string
  readonly #watch: AsyncIterableIterator<WatchBatch>

  constructor(state: RecipeState, folder: string, count: number, onChange: () => void) {
    this.count = count
    this.#folder = folder
    this.#watch = state.watch(folder, { from: 'snapshot' })
    void this.#follow(onChange)
  }

  get members(): string[] {
    return [...this.#members].sort()
  }

  close(): void {
    void this.#watch.return?.()
  }

  async #follow(onChange: () => void): Promise<void> {
    for await (const batch of this.#watch) {
      if (batch.type === 'resync') {
        this.#members.clear()
        this.owners.clear()
        for (const { path, value } of batch.entries) this.#note(path, value)
      } else {
        for (const { type, path, value } of batch.changes)
          this.#note(path, type === 'delete' ? undefined : value)
      }
      this.revision = batch.cursor.revision
      onChange()
    }
  }

  /** `value` is undefined for a key that was deleted. */
  #note(path: string, value: Uint8Array | undefined): void {
    const name = path.slice(this.#folder.length + 1)
    const shard = shardOfName(name)
    if (shard !== undefined) {
      if (value === undefined) this.owners.delete(shard)
      // A key that other code has overwritten still blocks its shard.
      else this.owners.set(shard, decodeOwner(value)?.member ?? '')
    } else if (isMemberName(name)) {
      if (value === undefined) this.#members.delete(name)
      else this.#members.add(name)
    }
  }
}
