/**
 * Lays out the snapshot in storage. A small one is stored whole. A larger one is stored in parts,
 * each written as soon as it is made. The next snapshot's parts never overwrite the current one's:
 * there are two sets of names, and one value records which set is current and how many parts it
 * has. Parts left by an unfinished snapshot are emptied when the next one finishes.
 */
import type { Stored } from '@quorate/kernel'
import type { Persistence } from '../log/persistence.ts'
import { SnapshotParts } from '../wire/generated/wire.js'

/** The name of the value that holds a whole snapshot. */
export const snapshotName = 'snapshot'
/** The name of the value that records which parts are current. */
const partsName = 'snapshot-parts'

const nothing = new Uint8Array(0)

/** The current set of parts. A count of 0 means that no snapshot is stored in parts. */
interface StoredParts {
  readonly set: number
  readonly count: number
}

function partName(set: number, place: number): string {
  return `${snapshotName}-${set}-${place}`
}

function storedPartsIn(values: Stored['values']): StoredParts {
  const record = values.get(partsName)
  return record === undefined ? { set: 0, count: 0 } : SnapshotParts.decode(record)
}

/** How many parts of this set are non-empty, whether or not they are current. */
function filledIn(values: Stored['values'], set: number): number {
  let count = 0
  while ((values.get(partName(set, count))?.length ?? 0) > 0) count++
  return count
}

/** The parts of the stored snapshot; undefined without one. */
export function storedSnapshot(values: Stored['values']): readonly Uint8Array[] | undefined {
  const { set, count } = storedPartsIn(values)
  const whole = values.get(snapshotName)
  if (count === 0) return whole && [whole]
  return Array.from({ length: count }, (_, i) => values.get(partName(set, i)) ?? nothing)
}

export class SnapshotStorage {
  readonly #persistence: Persistence
  #current: StoredParts
  /** How many parts of the next snapshot are stored or being written. */
  #put = 0
  /** For each set, how many parts are non-empty, whether or not they are current. */
  readonly #filled: number[]

  constructor(persistence: Persistence, stored: Stored | undefined) {
    this.#persistence = persistence
    const values: Stored['values'] = stored?.values ?? new Map()
    this.#current = storedPartsIn(values)
    this.#filled = [filledIn(values, 0), filledIn(values, 1)]
  }

  /** Starts the next snapshot. */
  begin(): void {
    this.#put = 0
  }

  /** Stores those parts of an unfinished snapshot that are not stored yet. */
  put(parts: readonly Uint8Array[]): void {
    const { set } = this.#next
    for (; this.#put < parts.length; this.#put++) {
      const bytes = parts[this.#put] as Uint8Array
      this.#persistence.addPart({ type: 'value', name: partName(set, this.#put), bytes })
    }
    this.#filled[set] = Math.max(this.#filled[set] ?? 0, this.#put)
  }

  /** Makes this snapshot the current one and removes the previous one. */
  finish(parts: readonly Uint8Array[]): void {
    const before = this.#current
    const [whole = nothing] = parts
    const isWhole = parts.length <= 1
    if (isWhole) this.#add(snapshotName, whole)
    else this.put(parts)
    this.#current = { ...this.#next, count: isWhole ? 0 : parts.length }
    if (!isWhole || before.count > 0) this.#add(partsName, SnapshotParts.encode(this.#current))
    this.#empty(before.set, 0)
    this.#empty(this.#current.set, this.#current.count)
    if (!isWhole && before.count === 0) this.#add(snapshotName, nothing)
    this.#put = 0
  }

  /**
   * Empties a set's parts from `from` on. It goes backwards, because a restart counts from the
   * first.
   */
  #empty(set: number, from: number): void {
    for (let i = (this.#filled[set] ?? 0) - 1; i >= from; i--) this.#add(partName(set, i), nothing)
    this.#filled[set] = from
  }

  get #next(): StoredParts {
    return { set: 1 - this.#current.set, count: 0 }
  }

  #add(name: string, bytes: Uint8Array): void {
    this.#persistence.add({ type: 'value', name, bytes })
  }
}
