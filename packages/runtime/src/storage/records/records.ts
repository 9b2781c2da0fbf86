/**
 * The record format. LevelDB silently drops damaged parts of its own log, so the records must show
 * by themselves whether one is corrupt or missing:
 *
 * - The entries of one write form a run. This record has a checksum over its contents, its first
 *   index, the write's sequence number and the previous run's checksum.
 * - A value has a checksum over its name, its bytes and the write's sequence number.
 * - A single meta record states which runs and values must exist. A write that only appends leaves
 *   it unchanged; later runs are validated by their gapless sequence numbers.
 *
 * Keys start with their kind, so a scan sees the meta record, then the values, then the runs in
 * order.
 */
import { crc32 } from 'node:zlib'

const metaKind = 0
const valueKind = 1
const runKind = 2

const checksumBytes = 4
const wholeBytes = 8
/**
 * A run's header, before the entry lengths: checksum, first index, write, previous checksum, count.
 */
const runHeadBytes = checksumBytes + 2 * wholeBytes + checksumBytes + 4
const lengthBytes = 4
const textEncoder = new TextEncoder()
const textDecoder = new TextDecoder()

export const metaKey = Uint8Array.of(metaKind)
export const runKeyBytes = 1 + wholeBytes

/**
 * What the store must hold, as of the last write that did more than append entries. Every format
 * keeps this record readable.
 */
export interface Meta {
  readonly format: number
  /** Identifies this store uniquely. */
  readonly storeId: string
  /** Counts the writes. */
  readonly sequence: number
  /** The indexes of the stored entries; `last` is below `first` when there are none. */
  readonly first: number
  readonly last: number
  /** Where the first stored run begins; `first` when there is none. */
  readonly oldestRun: number
  /**
   * Where the run of entry `first` begins, or `first` if there is none. Earlier runs await
   * deletion.
   */
  readonly firstRun: number
  /** The checksum of the last run; 0 when there is none. */
  readonly chain: number
  /** The sequence number of each value's last write. */
  readonly values: Readonly<Record<string, number>>
}

/**
 * Consecutive entries that were written together. A later run that starts among them overrides the
 * rest. Entries before the log's first index are compacted.
 */
export interface Run {
  /** The index of its first entry. */
  readonly first: number
  readonly entries: readonly Uint8Array[]
  /** The sequence number of its write. */
  readonly sequence: number
  /** The previous run's checksum at the time of writing, or 0 if there was none. */
  readonly before: number
}

export type Key =
  | { readonly kind: 'meta' }
  | { readonly kind: 'value'; readonly name: string }
  | { readonly kind: 'run'; readonly first: number }

/** Returns a buffer of this length, which the caller overwrites completely. */
type Allocate = (length: number) => Buffer

export function valueKey(name: string): Uint8Array {
  const text = textEncoder.encode(name)
  const key = new Uint8Array(1 + text.length)
  key[0] = valueKind
  key.set(text, 1)
  return key
}

export function runKey(first: number): Uint8Array {
  const key = Buffer.allocUnsafe(runKeyBytes)
  key[0] = runKind
  writeWhole(key, 1, first)
  return key
}

/** Returns undefined for an unknown key. */
export function readKey(key: Uint8Array): Key | undefined {
  const [kind] = key
  if (kind === metaKind && key.length === 1) return { kind: 'meta' }
  if (kind === valueKind) return { kind: 'value', name: textDecoder.decode(key.subarray(1)) }
  if (kind !== runKind || key.length !== runKeyBytes) return undefined
  return { kind: 'run', first: readWhole(bufferOf(key), 1) }
}

/** Encodes all entries in one record, so writing hundreds costs little more than writing one. */
export function encodeRun(run: Run, allocate: Allocate = Buffer.allocUnsafe): Uint8Array {
  const { first, entries, sequence, before } = run
  let length = runHeadBytes + lengthBytes * entries.length
  for (const entry of entries) length += entry.length
  const record = allocate(length)
  let at = writeWhole(record, checksumBytes, first)
  at = writeWhole(record, at, sequence)
  at = record.writeUInt32BE(before, at)
  at = record.writeUInt32BE(entries.length, at)
  for (const entry of entries) at = record.writeUInt32BE(entry.length, at)
  for (const entry of entries) {
    record.set(entry, at)
    at += entry.length
  }
  record.writeUInt32BE(crc32(record.subarray(checksumBytes)))
  return record
}

/** Returns undefined if the record is corrupt or does not start at `first`. */
export function readRun(first: number, bytes: Uint8Array): Run | undefined {
  const record = bufferOf(bytes)
  if (record.length < runHeadBytes) return undefined
  if (checksumOf(record) !== crc32(record.subarray(checksumBytes))) return undefined
  if (readWhole(record, checksumBytes) !== first) return undefined
  const sequence = readWhole(record, checksumBytes + wholeBytes)
  const before = record.readUInt32BE(checksumBytes + 2 * wholeBytes)
  const count = record.readUInt32BE(runHeadBytes - 4)
  const entries: Uint8Array[] = []
  let at = runHeadBytes + lengthBytes * count
  for (let place = runHeadBytes; entries.length < count; place += lengthBytes) {
    const length = record.readUInt32BE(place)
    entries.push(plainView(record, at, length))
    at += length
  }
  return { first, entries, sequence, before }
}

/** Returns the checksum that starts every record and covers the rest of it. */
export function checksumOf(record: Uint8Array): number {
  return bufferOf(record).readUInt32BE(0)
}

export function encodeValueRecord(
  key: Uint8Array,
  sequence: number,
  bytes: Uint8Array,
  allocate: Allocate = Buffer.allocUnsafe,
): Uint8Array {
  const record = allocate(checksumBytes + wholeBytes + bytes.length)
  record.set(bytes, writeWhole(record, checksumBytes, sequence))
  return withChecksum(key, record)
}

/** Returns undefined if the record is corrupt or belongs to another key. */
export function readValueRecord(
  key: Uint8Array,
  record: Uint8Array,
): { readonly sequence: number; readonly bytes: Uint8Array } | undefined {
  if (!hasValidChecksum(key, record) || record.length < checksumBytes + wholeBytes) return undefined
  const sequence = readWhole(bufferOf(record), checksumBytes)
  const from = checksumBytes + wholeBytes
  return { sequence, bytes: plainView(record, from, record.length - from) }
}

export function encodeMeta(meta: Meta): Uint8Array {
  const text = textEncoder.encode(JSON.stringify(meta))
  const record = Buffer.allocUnsafe(checksumBytes + text.length)
  record.set(text, checksumBytes)
  return withChecksum(metaKey, record)
}

/** Returns undefined if the record is corrupt. */
export function readMeta(record: Uint8Array): Meta | undefined {
  if (!hasValidChecksum(metaKey, record)) return undefined
  return JSON.parse(textDecoder.decode(record.subarray(checksumBytes))) as Meta
}

/** Fills in the checksum over the key and all that follows the checksum. */
function withChecksum(key: Uint8Array, record: Buffer): Uint8Array {
  record.writeUInt32BE(checksum(key, record))
  return record
}

function hasValidChecksum(key: Uint8Array, record: Uint8Array): boolean {
  return record.length >= checksumBytes && checksumOf(record) === checksum(key, record)
}

function checksum(key: Uint8Array, record: Uint8Array): number {
  return crc32(record.subarray(checksumBytes), crc32(key))
}

/** Writes eight big-endian bytes, so that keys sort numerically. Returns the end offset. */
function writeWhole(bytes: Buffer, at: number, whole: number): number {
  bytes.writeUInt32BE(Math.floor(whole / 2 ** 32), at)
  return bytes.writeUInt32BE(whole % 2 ** 32, at + 4)
}

function readWhole(bytes: Buffer, at: number): number {
  return bytes.readUInt32BE(at) * 2 ** 32 + bytes.readUInt32BE(at + 4)
}

/** Returns a view of the same bytes. */
function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
}

/** Returns a plain Uint8Array, because a Buffer's methods behave differently. */
function plainView(bytes: Uint8Array, from: number, length: number): Uint8Array {
  return new Uint8Array(bytes.buffer, bytes.byteOffset + from, length)
}
