/**
 * The backup format: lines of JSON. A header comes first, then one line for each key, and last the
 * SHA-256 of all bytes before that line. A file that was cut short therefore has no checksum.
 */
import { createHash } from 'node:crypto'
import { pipe } from 'it-pipe'
import { exitCodes, Failure } from '../failure.ts'

export interface Header {
  /** The cluster's name and id. */
  readonly cluster: string
  readonly clusterId: string
  readonly epoch: number
  readonly revision: number
  /** The number of the last sequential key. */
  readonly sequence: number
  readonly createdAt: string
  readonly keys: number
}

export interface SavedKey {
  readonly path: string
  readonly value: Uint8Array
  readonly isContainer: boolean
  readonly ttlMs: number | undefined
}

export interface Backup {
  readonly header: Header
  readonly keys: readonly SavedKey[]
  readonly sha256: string
}

const format = 'quorate-backup'
const version = 1
const start = Buffer.from(`{"format":"${format}"`)
const lineFeed = 0x0a
const targetChunkBytes = 256 * 1024
/** More than the largest value in base64. */
const maxLineBytes = 4 * 1024 * 1024

/** Yields the bytes of a backup. `header.keys` must be the number of keys. */
export function encodeBackup(header: Header, keys: Iterable<SavedKey>): Iterable<Buffer> {
  return pipe(linesOf(header, keys), inChunks, withChecksum)
}

function* linesOf(header: Header, keys: Iterable<SavedKey>): Generator<string> {
  yield JSON.stringify({ format, version, ...header })
  for (const { path, value, isContainer, ttlMs } of keys) {
    const base64 = Buffer.from(value).toString('base64')
    yield JSON.stringify({ path, value: base64, isContainer: isContainer || undefined, ttlMs })
  }
}

function* inChunks(lines: Iterable<string>): Generator<Buffer> {
  let text = ''
  for (const line of lines) {
    text += `${line}\n`
    if (text.length < targetChunkBytes) continue
    yield Buffer.from(text)
    text = ''
  }
  yield Buffer.from(text)
}

function* withChecksum(chunks: Iterable<Buffer>): Generator<Buffer> {
  const hash = createHash('sha256')
  for (const chunk of chunks) {
    hash.update(chunk)
    yield chunk
  }
  yield Buffer.from(checksumLine(hash.digest('hex')))
}

function checksumLine(sha256: string): string {
  return `${JSON.stringify({ sha256 })}\n`
}

/**
 * Reads and checks a whole backup. It is kept in memory, as every peer keeps the store, so the file
 * cannot change between the check and the restore.
 *
 * @throws Failure if the bytes are not exactly a backup
 */
export function decodeBackup(chunks: AsyncIterable<Buffer> | Iterable<Buffer>): Promise<Backup> {
  return pipe(splitLines(chunks), collect)
}

function damaged(problem: string): Failure {
  return new Failure(exitCodes.damaged, `the backup is damaged: ${problem}; nothing has changed`)
}

/** Yields each line with its line feed. */
async function* splitLines(chunks: AsyncIterable<Buffer> | Iterable<Buffer>) {
  let rest: Buffer = Buffer.alloc(0)
  let isFirstLine = true
  for await (const chunk of chunks) {
    rest = Buffer.concat([rest, chunk])
    if (isFirstLine) requireStart(rest)
    for (let end = rest.indexOf(lineFeed); end >= 0; end = rest.indexOf(lineFeed)) {
      yield rest.subarray(0, end + 1)
      rest = rest.subarray(end + 1)
      isFirstLine = false
    }
    if (rest.length > maxLineBytes) throw damaged('a line is too long')
  }
  if (rest.length > 0) throw damaged('it ends in the middle of a line')
}

function requireStart(bytes: Buffer): void {
  const length = Math.min(bytes.length, start.length)
  if (bytes.subarray(0, length).equals(start.subarray(0, length))) return
  const hint =
    bytes[0] === 0x1f ? '; if it is compressed, use: gunzip < FILE | quorate restore -' : ''
  throw new Failure(exitCodes.damaged, `the file is not a Quorate backup, or is damaged${hint}`)
}

async function collect(lines: AsyncIterable<Buffer>): Promise<Backup> {
  const hash = createHash('sha256')
  const keys: SavedKey[] = []
  let header: Header | undefined
  let sha256: string | undefined
  for await (const line of lines) {
    if (sha256 !== undefined) throw damaged('there is data after its checksum')
    if (header === undefined) header = headerOf(recordOf(line, 1))
    else if (keys.length < header.keys) keys.push(keyOf(line, keys.length + 2))
    else {
      sha256 = hash.digest('hex')
      if (line.toString() !== checksumLine(sha256)) throw damaged('its checksum does not match')
      continue
    }
    hash.update(line)
  }
  if (header === undefined) throw damaged('it is empty')
  if (sha256 === undefined)
    throw damaged(`it ends after ${keys.length} of ${header.keys} keys, without a checksum`)
  return { header, keys, sha256 }
}

function recordOf(line: Buffer, number: number): Record<string, unknown> {
  try {
    return { ...JSON.parse(line.toString()) }
  } catch {
    throw damaged(`line ${number} is not JSON`)
  }
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

function headerOf(record: Record<string, unknown>): Header {
  if (!isCount(record.version)) throw damaged('its header has no format version')
  if (record.version !== version) {
    const text = `the backup has format version ${record.version}, and this release reads ${version}; use the release that wrote it`
    throw new Failure(exitCodes.damaged, text)
  }
  const { cluster, clusterId, epoch, revision, sequence, createdAt, keys } = record
  const isValid =
    [cluster, clusterId, createdAt].every((text) => typeof text === 'string') &&
    [epoch, revision, sequence, keys].every(isCount)
  if (!isValid) throw damaged('its header is incomplete')
  return { cluster, clusterId, epoch, revision, sequence, createdAt, keys } as Header
}

function keyOf(line: Buffer, number: number): SavedKey {
  const { path, value, isContainer, ttlMs } = recordOf(line, number)
  const isValid =
    typeof path === 'string' && typeof value === 'string' && (ttlMs === undefined || isCount(ttlMs))
  if (!isValid) throw damaged(`line ${number} is not a key`)
  return { path, value: Buffer.from(value, 'base64'), isContainer: isContainer === true, ttlMs }
}
