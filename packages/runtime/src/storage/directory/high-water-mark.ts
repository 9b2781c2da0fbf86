/**
 * Records the store's last durable write in a separate file, named `witness`. Without it, a store
 * that lost the end of its log would look like one that was never written that far.
 *
 * Writes never wait for this file. It is updated at once after a pause, and every 50 ms while
 * writes continue. It never names a write that was not durable. It is exact after a clean shutdown,
 * up to 50 ms behind after a kill, and some seconds behind after a power loss. Writes beyond the
 * mark can be lost unnoticed only if the log's end vanishes without a trace; damage within the log
 * is detected separately (see `log-file.ts`).
 *
 * The file has two slots of one sector each, written alternately, so a torn write leaves one
 * intact.
 */

import { type FileHandle, open, readFile, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import { clearTimeout, setTimeout } from '../../time/real-time.ts'
import { storageError } from '../storage-error.ts'
import { syncDirectory, syncFile } from '../sync-file.ts'

export const highWaterMarkFileName = 'witness'
export const draftName = `${highWaterMarkFileName}.new`

const slotBytes = 512

/** Time between updates while the store is being written. A few per second cost almost nothing. */
const defaultPauseMs = 50

export interface HighWaterMarkContent {
  readonly storeId: string
  /** The last write that was known to be durable. */
  readonly sequence: number
}

/**
 * Returns undefined if the file is missing. Throws ERR_QUORATE_STORAGE if both slots are corrupt.
 */
export async function readHighWaterMark(
  directory: string,
): Promise<HighWaterMarkContent | undefined> {
  const text = await readFile(join(directory, highWaterMarkFileName), 'latin1').catch((error) => {
    if (error.code === 'ENOENT') return undefined
    throw error
  })
  if (text === undefined) return undefined
  const places = [decode(text.slice(0, slotBytes)), decode(text.slice(slotBytes))]
  const [latest] = places.filter((place) => place !== undefined).sort(latestFirst)
  if (latest === undefined) {
    throw storageError(
      'damaged',
      directory,
      `is damaged: its file '${highWaterMarkFileName}' is garbled`,
    )
  }
  return latest
}

/** Atomically creates the file for an empty store. */
export async function createHighWaterMark(directory: string, storeId: string): Promise<void> {
  await draftHighWaterMark(directory, { storeId, sequence: 0 })
  await installHighWaterMark(directory)
}

/** Writes and syncs the next file, and returns its path. `installHighWaterMark` renames it into place. */
export async function draftHighWaterMark(
  directory: string,
  content: HighWaterMarkContent,
): Promise<string> {
  const draft = join(directory, draftName)
  await rm(draft, { force: true })
  const file = await open(draft, 'wx', 0o600)
  try {
    const place = encode(content)
    await file.write(Buffer.concat([place, place]))
    await syncFile(file)
  } finally {
    await file.close()
  }
  return draft
}

export async function installHighWaterMark(directory: string): Promise<void> {
  await rename(join(directory, draftName), join(directory, highWaterMarkFileName))
  await syncDirectory(directory)
}

export class HighWaterMark {
  readonly #file: FileHandle
  readonly #storeId: string
  readonly #pauseMs: number
  #wanted = 0
  #written = 0
  #turn = 0
  #pause: NodeJS.Timeout | undefined
  #writing: Promise<void> | undefined
  #failure: unknown

  private constructor(file: FileHandle, storeId: string, pauseMs: number) {
    this.#file = file
    this.#storeId = storeId
    this.#pauseMs = pauseMs
  }

  static async open(
    path: string,
    storeId: string,
    pauseMs = defaultPauseMs,
  ): Promise<HighWaterMark> {
    return new HighWaterMark(await open(path, 'r+'), storeId, pauseMs)
  }

  /** Records that this write is durable. */
  follow(sequence: number): void {
    this.#wanted = sequence
    if (this.#pause !== undefined) return
    this.#pause = setTimeout(() => {
      this.#pause = undefined
      if (this.#written !== this.#wanted) this.follow(this.#wanted)
    }, this.#pauseMs).unref()
    this.#writing ??= this.#write()
  }

  /** Brings the file up to date and syncs it. Rejects if any update has failed. */
  async sync(): Promise<void> {
    await this.#catchUp()
    if (this.#failure !== undefined) throw this.#failure
    await syncFile(this.#file)
  }

  async close(): Promise<void> {
    await this.#catchUp()
    clearTimeout(this.#pause)
    await this.#file.close()
  }

  async #catchUp(): Promise<void> {
    await this.#writing
    if (this.#written === this.#wanted) return
    this.#writing ??= this.#write()
    await this.#writing
  }

  /** Never rejects. A failed update leaves the mark behind, which is safe. */
  async #write(): Promise<void> {
    const sequence = this.#wanted
    try {
      const place = encode({ storeId: this.#storeId, sequence })
      this.#turn = 1 - this.#turn
      await this.#file.write(place, 0, place.length, this.#turn * slotBytes)
      this.#written = sequence
    } catch (error) {
      this.#failure = error
    } finally {
      this.#writing = undefined
    }
  }
}

/** Encodes one line, padded with spaces to the size of a sector. */
function encode(content: HighWaterMarkContent): Buffer {
  const json = JSON.stringify(content)
  const line = `${crc32(json).toString(16).padStart(8, '0')} ${json}`
  return Buffer.from(`${line.padEnd(slotBytes - 1)}\n`, 'latin1')
}

function decode(place: string): HighWaterMarkContent | undefined {
  const json = place.slice(9).trimEnd()
  if (place.slice(0, 8) !== crc32(json).toString(16).padStart(8, '0')) return undefined
  return JSON.parse(json) as HighWaterMarkContent
}

function latestFirst(a: HighWaterMarkContent, b: HighWaterMarkContent): number {
  return b.sequence - a.sequence
}
