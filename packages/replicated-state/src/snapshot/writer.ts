/**
 * Writes a snapshot incrementally. It captures the state at its start regardless of later changes,
 * because key objects are immutable and a change replaces them. The bytes equal those of
 * `encodeSnapshot`.
 */
import { concat } from 'uint8arrays/concat'
import type { KeyList, KeyValue } from '../kv/key-table.ts'
import type { StateCopy } from '../kv/state-copy.ts'
import { targetSliceBytes } from '../limits.ts'
import type { Position } from '../log/entry.ts'
import type { NodeRecord } from '../nodes/records.ts'
import type { QueueRecord } from '../queues/queue.ts'
import type { QueuePart } from '../wire/generated/wire.js'
import { partsOf, sizeOfPart } from './queues.ts'
import { encodeHead, encodeKeys, encodeQueueParts, encodeRecords, encodeTail } from './snapshot.ts'

/** The maximum keys per event-loop iteration, and the approximate size of a part in bytes. */
export interface SnapshotPace {
  readonly keysPerTurn: number
  readonly partBytes: number
}

interface StatePart {
  readonly keys: KeyList
  readonly queues: readonly QueueRecord[]
}

const released = new Uint8Array(0)

export class SnapshotWriter {
  /** The entry that was applied last. */
  readonly last: Position
  /** The output so far, in parts of about `partBytes`. */
  readonly parts: Uint8Array[] = []
  readonly #keys: KeyList
  readonly #records: readonly NodeRecord[]
  #nextRecord = 0
  readonly #queueParts: Iterator<QueuePart, undefined>
  #nextPart: QueuePart | undefined
  readonly #tail: Uint8Array
  readonly #keysPerTurn: number
  readonly #partBytes: number
  #next = 0
  #pieces: Uint8Array[]
  #isDone = false
  #releasedBytes = 0

  /** With `only`, the snapshot serves to show that part and its owners. No peer may install it. */
  constructor(copy: StateCopy, { keysPerTurn, partBytes }: SnapshotPace, only?: StatePart) {
    this.last = copy.last
    this.#keys = only?.keys ?? copy.tree.list()
    this.#records = only === undefined ? copy.records.list() : []
    this.#queueParts = partsOf(only?.queues ?? copy.queues.list())
    this.#nextPart = this.#queueParts.next().value
    this.#tail = encodeTail(copy)
    this.#keysPerTurn = keysPerTurn
    this.#partBytes = partBytes
    // Encode the sessions now, because they change in place. They are few compared with the keys.
    this.#pieces = [encodeHead(copy, only !== undefined)]
  }

  get isDone(): boolean {
    return this.#isDone
  }

  /** The size of the parts that `release` has emptied. */
  get releasedBytes(): number {
    return this.#releasedBytes
  }

  /** Empties the parts so far, once storage has them. They would add up to a copy of the state. */
  release(): void {
    const { parts } = this
    for (let i = parts.length - 1; i >= 0 && parts[i] !== released; i--) {
      this.#releasedBytes += (parts[i] as Uint8Array).length
      parts[i] = released
    }
  }

  /** Does one event-loop iteration's share of writing. */
  work(): void {
    const keys: KeyValue[] = []
    let bytes = 0
    while (this.#next < this.#keys.length && keys.length < this.#keysPerTurn) {
      if (bytes >= targetSliceBytes) break
      const key = this.#keys.at(this.#next++)
      keys.push(key)
      bytes += key.value.length
    }
    if (keys.length > 0) this.#pieces.push(encodeKeys(keys))
    else if (this.#nextRecord < this.#records.length) this.#writeRecords()
    else if (this.#nextPart !== undefined) this.#writeQueues()
    const hasRecords = this.#nextRecord < this.#records.length || this.#nextPart !== undefined
    this.#isDone = this.#next === this.#keys.length && !hasRecords
    if (this.#isDone) this.#pieces.push(this.#tail)
    const size = this.#pieces.reduce((sum, piece) => sum + piece.length, 0)
    if (size < this.#partBytes && !this.#isDone) return
    // A large value makes a part by itself, which needs no copy.
    const isWhole = this.#pieces.length === 1
    this.parts.push(isWhole ? (this.#pieces[0] as Uint8Array) : concat(this.#pieces, size))
    this.#pieces = []
  }

  #writeRecords(): void {
    const records = this.#records.slice(this.#nextRecord, this.#nextRecord + this.#keysPerTurn)
    this.#nextRecord += records.length
    this.#pieces.push(encodeRecords(records))
  }

  #writeQueues(): void {
    const parts: QueuePart[] = []
    let bytes = 0
    while (this.#nextPart && parts.length < this.#keysPerTurn && bytes < targetSliceBytes) {
      parts.push(this.#nextPart)
      bytes += sizeOfPart(this.#nextPart)
      this.#nextPart = this.#queueParts.next().value
    }
    this.#pieces.push(encodeQueueParts(parts))
  }
}
