/**
 * Reads LevelDB's log files (doc/log_format.md). Records are split into checksummed fragments that
 * never cross a block. The manifest has the same format.
 *
 * LevelDB silently drops a damaged fragment and the rest of its block. At the end of the log, that
 * can erase hundreds of writes without a trace. Every write is synced before the next begins, so a
 * crash leaves at most one unfinished write, with nothing after it. A record that starts after an
 * invalid one therefore means damage.
 */

import { appendFile, readdir, readFile, truncate } from 'node:fs/promises'
import { join } from 'node:path'
import { nextTurn } from '../../time/real-time.ts'
import { crc32c, masked } from './crc32c.ts'

const blockBytes = 32_768
const headerBytes = 7

/** A fragment's position in its record. */
const fragment = { full: 1, first: 2, middle: 3, last: 4 } as const

/** Parsing yields to the event loop after this many bytes, which take a few milliseconds. */
const pieceBytes = 256 * 1_024

/** Maximum bytes checksummed in the search for a later record. This takes tenths of a second. */
const searchedBytes = 64 * 1_024 * 1_024

/** The bytes after the last complete record of a log. */
export interface Torn {
  readonly file: string
  /** The offset at which they start. */
  readonly from: number
  readonly bytes: number
  /**
   * True if another record starts in these bytes, which means damage and not an unfinished write.
   */
  readonly isDamage: boolean
}

/**
 * Finds a torn end in the logs that LevelDB will read and would silently truncate. An already
 * replayed log may still exist with its old torn end, so damage in a later log takes precedence.
 */
export async function tornLog(location: string): Promise<Torn | undefined> {
  const files = await readdir(location).catch(() => [])
  let torn: Torn | undefined
  for (const file of files.filter((name) => name.endsWith('.log')).sort()) {
    torn = (await tornEnd(location, file)) ?? torn
    if (torn?.isDamage) break
  }
  return torn
}

/** Truncates a torn end. Returns undefined if there is none, or if it is damage. */
export async function cutTornEnd(location: string, file: string): Promise<Torn | undefined> {
  const torn = await tornEnd(location, file)
  if (torn === undefined || torn.isDamage) return undefined
  await truncate(join(location, file), torn.from)
  return torn
}

/** Appends a record and syncs it. Throws if the log has a torn end, which would hide the record. */
export async function appendRecord(path: string, record: Uint8Array): Promise<void> {
  const log = await readFile(path)
  const end = [...recordsOf(log)].at(-1)?.end ?? 0
  if (log.length > nextPlace(end)) throw new Error(`${path} ends with an unfinished write`)
  const parts: Uint8Array[] = []
  for (let at = log.length, from = 0; from < record.length;) {
    const start = nextPlace(at)
    const piece = record.subarray(from, from + blockBytes - (start % blockBytes) - headerBytes)
    const isLast = from + piece.length === record.length
    const [ending, continued] =
      parts.length === 0 ? [fragment.full, fragment.first] : [fragment.last, fragment.middle]
    const header = Buffer.alloc(headerBytes, isLast ? ending : continued)
    header.writeUInt32LE(masked(crc32c(piece, crc32c(header.subarray(6)))))
    header.writeUInt16LE(piece.length, 4)
    parts.push(Buffer.alloc(start - at), header, piece)
    at = start + headerBytes + piece.length
    from += piece.length
  }
  await appendFile(path, Buffer.concat(parts), { flush: true })
}

async function tornEnd(location: string, file: string): Promise<Torn | undefined> {
  const log = await readFile(join(location, file)).catch((error) => {
    // Another process that has the database open may remove logs. The lock reports that later.
    if (error.code === 'ENOENT') return Buffer.alloc(0)
    throw error
  })
  let end = 0
  let turned = 0
  for (const record of recordsOf(log)) {
    end = record.end
    if (end - turned < pieceBytes) continue
    turned = end
    await nextTurn()
  }
  const from = nextPlace(end)
  const bytes = log.length - from
  return bytes > 0 ? { file, from, bytes, isDamage: hasLaterRecord(log, from) } : undefined
}

/** Yields a log's records and their end offsets, up to the first invalid fragment. */
export function* recordsOf(
  log: Buffer,
): Generator<{ readonly bytes: Uint8Array; readonly end: number }> {
  let parts: Uint8Array[] = []
  for (let at = 0; at + headerBytes <= log.length; at = nextPlace(at)) {
    const bytes = fragmentAt(log, at)
    if (bytes === undefined) return
    const type = log[at + 6]
    at += headerBytes + bytes.length
    if (type === fragment.full || type === fragment.first) parts = []
    parts.push(bytes)
    if (type === fragment.full || type === fragment.last) {
      yield { bytes: Buffer.concat(parts), end: at }
    }
  }
}

/**
 * Returns the next fragment's offset. A block's tail is padding if it is too short for a header.
 */
function nextPlace(end: number): number {
  const leftInBlock = blockBytes - (end % blockBytes)
  return leftInBlock < headerBytes ? end + leftInBlock : end
}

/** Returns undefined if there is no fragment here, or if its checksum is wrong. */
function fragmentAt(log: Buffer, at: number): Uint8Array | undefined {
  const end = endOfFragment(log, at)
  if (end === undefined) return undefined
  const isWhole = log.readUInt32LE(at) === masked(crc32c(log.subarray(at + 6, end)))
  return isWhole ? log.subarray(at + headerBytes, end) : undefined
}

/**
 * Returns the end offset that a fragment's header declares, or undefined if the header is invalid.
 * A fragment that is continued must fill its block, and a continuation must start its block.
 */
function endOfFragment(log: Buffer, at: number): number | undefined {
  const end = at + headerBytes + log.readUInt16LE(at + 4)
  const block = at - (at % blockBytes)
  const type = log[at + 6]
  const isContinued = type === fragment.first || type === fragment.middle
  const continues = type === fragment.middle || type === fragment.last
  const isPlaced = (!isContinued || end === block + blockBytes) && (!continues || at === block)
  const isKnown = type === fragment.full || isContinued || continues
  return isKnown && isPlaced && end <= Math.min(log.length, block + blockBytes) ? end : undefined
}

/**
 * Whether another record starts after the one at `torn`. A length may be corrupt too, so the search
 * tries every byte up to the next intact fragment. It is bounded, because a large torn write may be
 * full of bytes that look like headers.
 */
function hasLaterRecord(log: Buffer, torn: number): boolean {
  let bytesLeft = searchedBytes
  for (let at = torn; at + headerBytes <= log.length && bytesLeft > 0;) {
    const end = endOfFragment(log, at)
    const isWhole = end !== undefined && fragmentAt(log, at) !== undefined
    const isBeginning = log[at + 6] === fragment.full || log[at + 6] === fragment.first
    if (isWhole && isBeginning && at > torn) return true
    if (end !== undefined && !isWhole) bytesLeft -= end - at
    at = isWhole ? nextPlace(end) : at + 1
  }
  return false
}
