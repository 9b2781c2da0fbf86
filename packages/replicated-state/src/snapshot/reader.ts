/**
 * Reads a snapshot incrementally: first the header, then some keys in each event-loop iteration.
 * Malformed bytes end the reading without a result.
 */
import type { StateCopy } from '../kv/state-copy.ts'
import { type LimitsOf, targetSliceBytes } from '../limits.ts'
import { QueueReader } from './queues.ts'
import { Rope } from './rope.ts'
import { isHeadField, keysField, readHead, readKeys, readTail } from './snapshot.ts'

/** Decodes a whole snapshot at once, which may take long. Returns undefined if it is malformed. */
export function decodeSnapshot(
  bytes: Uint8Array | readonly Uint8Array[],
  limitsOf?: LimitsOf,
): StateCopy | undefined {
  const reader = new SnapshotReader(
    bytes instanceof Uint8Array ? [bytes] : bytes,
    Number.MAX_SAFE_INTEGER,
    limitsOf,
  )
  while (!reader.isDone) reader.work()
  return reader.result
}

function isKeysField(field: number): boolean {
  return field === keysField
}

export class SnapshotReader {
  readonly #bytes: Rope
  readonly #keysPerTurn: number
  readonly #limitsOf: LimitsOf | undefined
  readonly #queues = new QueueReader()
  #at = 0
  #copy: StateCopy | undefined
  #isDone = false

  constructor(pieces: readonly Uint8Array[], keysPerTurn: number, limitsOf: LimitsOf | undefined) {
    this.#bytes = new Rope(pieces)
    this.#keysPerTurn = keysPerTurn
    this.#limitsOf = limitsOf
  }

  get isDone(): boolean {
    return this.#isDone
  }

  /** How many bytes have been read. */
  get at(): number {
    return this.#at
  }

  /** The state; undefined until reading is done, or if the snapshot is malformed. */
  get result(): StateCopy | undefined {
    return this.#isDone ? this.#copy : undefined
  }

  /** Does one event-loop iteration's share of reading. */
  work(): void {
    try {
      if (!this.#read()) this.#fail()
    } catch {
      this.#fail()
    }
  }

  /** Returns false if the snapshot is malformed. */
  #read(): boolean {
    const bytes = this.#bytes
    if (this.#copy === undefined) {
      this.#at = this.#skip(Number.POSITIVE_INFINITY, isHeadField)
      this.#copy = readHead(bytes.range(0, this.#at), this.#limitsOf)
      if (this.#copy === undefined) return false
    }
    const start = this.#at
    const tail = this.#skip(this.#keysPerTurn, isKeysField)
    this.#at = tail
    if (!readKeys(bytes.range(start, tail), this.#copy, this.#queues)) return false
    if (tail < bytes.length && isKeysField((bytes.byte(tail) as number) >> 3)) return true
    this.#at = bytes.length
    this.#isDone = true
    return readTail(bytes.range(tail, bytes.length), this.#copy)
  }

  /** Returns the offset after the next wanted fields, at most `maxCount` of them. */
  #skip(maxCount: number, isWanted: (field: number) => boolean): number {
    let at = this.#at
    const end = at + (maxCount === Number.POSITIVE_INFINITY ? maxCount : targetSliceBytes)
    for (let count = 0; count < maxCount && at < Math.min(end, this.#bytes.length); count++) {
      const key = this.#bytes.byte(at) as number
      // The low three bits are the wire type. From field 16 on, the tag has a second byte.
      if (!isWanted(key >> 3)) return at
      at = this.#afterNumber(at)
      if ((key & 7) === 1) at += 8
      else at = (key & 7) === 2 ? this.#afterBytes(at) : this.#afterNumber(at)
      if (at > this.#bytes.length) throw new RangeError('cut off')
    }
    return at
  }

  #afterNumber(at: number): number {
    let after = at
    while ((this.#bytes.byte(after) ?? 0) >= 0x80) after++
    return after + 1
  }

  #afterBytes(at: number): number {
    const after = this.#afterNumber(at)
    let length = 0
    for (let i = after - 1; i >= at; i--)
      length = length * 128 + ((this.#bytes.byte(i) ?? 0) & 0x7f)
    return after + length
  }

  #fail(): void {
    this.#isDone = true
    this.#copy = undefined
  }
}
