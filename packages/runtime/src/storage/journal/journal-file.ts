/**
 * The journal's file: a fixed number of blocks, which are filled with zeros once and then
 * overwritten with direct I/O. Such a write changes no metadata that must be synced, so it is faster
 * than a write that extends LevelDB's log.
 *
 * A block holds one run: its key, its length and its record. The record has its own checksum and
 * the number of its write; see `records.ts`. Each write has a block of its own, so a torn write
 * cannot damage an earlier one.
 */
import { constants, write } from 'node:fs'
import { type FileHandle, open, readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { fileIdOf } from '../directory/file-id.ts'
import type { Operation, Put } from '../records/batch-builder.ts'
import { readKey, readRun, runKeyBytes } from '../records/records.ts'
import { syncDirectory } from '../sync-file.ts'
import { honoursSyncedWrites } from './file-systems.ts'

export const journalName = 'journal'

/** The physical sector size of common disks, and a multiple of their logical sector size. */
export const blockBytes = 4_096
export const blockCount = 256

const recordAt = runKeyBytes + 2

/** A run that was read from a block. It may be left over from before the last checkpoint. */
export interface JournaledRun extends Put {
  readonly sequence: number
}

export interface JournalContent {
  /** In the order of the blocks. */
  readonly runs: readonly JournaledRun[]
  /** The positions of the blocks that are neither empty nor valid. */
  readonly garbled: ReadonlySet<number>
}

/** Whether the operation stores a run that fits in a block. */
export function fitsInBlock(operation: Operation | undefined): operation is Put {
  if (operation?.type !== 'put' || recordAt + operation.value.length > blockBytes) return false
  return readKey(operation.key)?.kind === 'run'
}

export class JournalFile {
  readonly id: string
  readonly #handle: FileHandle
  readonly #block = alignedBuffer(blockBytes)
  #lastWrite: Promise<void> | undefined

  private constructor(handle: FileHandle, id: string) {
    this.id = id
    this.#handle = handle
  }

  /**
   * Replaces any earlier file, whose writes must be in the database. Resolves to undefined, and leaves
   * no file, if a block cannot be written durably with direct I/O here.
   */
  static async create(location: string): Promise<JournalFile | undefined> {
    if (!(await honoursSyncedWrites(location))) {
      await removeJournal(location).catch(() => {})
      return undefined
    }
    try {
      return await JournalFile.#createDirect(location)
    } catch (error) {
      await removeJournal(location).catch(() => {})
      // open(2) and write(2) report a missing or stricter direct I/O with this code.
      if ((error as NodeJS.ErrnoException).code === 'EINVAL') return undefined
      throw error
    }
  }

  static async #createDirect(location: string): Promise<JournalFile> {
    const { O_WRONLY, O_CREAT, O_TRUNC, O_DIRECT, O_DSYNC } = constants
    const flags = O_WRONLY | O_CREAT | O_TRUNC | O_DIRECT | O_DSYNC
    const handle = await open(join(location, journalName), flags, 0o600)
    try {
      await writeWhole(handle, alignedBuffer(blockCount * blockBytes), 0)
      const file = new JournalFile(handle, await fileIdOf(join(location, journalName)))
      // A disk whose sectors are larger than a block accepts the whole file, but refuses this write.
      await writeWhole(handle, file.#block, blockBytes)
      await syncDirectory(location)
      return file
    } catch (error) {
      await handle.close()
      throw error
    }
  }

  /** Resolves when the run is durable. Only one write may be in progress. */
  write(block: number, { key, value }: Put): Promise<void> {
    const bytes = this.#block
    bytes.set(key)
    bytes.writeUInt16BE(value.length, runKeyBytes)
    bytes.set(value, recordAt)
    bytes.fill(0, recordAt + value.length)
    this.#lastWrite = writeWhole(this.#handle, bytes, block * blockBytes)
    return this.#lastWrite
  }

  /** Waits for a write in progress, which could otherwise reach the next file with this descriptor. */
  async close(): Promise<void> {
    await this.#lastWrite?.catch(() => {})
    await this.#handle.close()
  }
}

/** Needs no direct I/O, so every system can read it. Undefined if it is missing or truncated. */
export async function readJournal(location: string): Promise<JournalContent | undefined> {
  const file = await readFile(join(location, journalName)).catch((error) => {
    if (error.code === 'ENOENT') return undefined
    throw error
  })
  if (file?.length !== blockCount * blockBytes) return undefined
  const empty = Buffer.alloc(blockBytes)
  const runs: JournaledRun[] = []
  const garbled = new Set<number>()
  for (let at = 0; at < file.length; at += blockBytes) {
    const block = file.subarray(at, at + blockBytes)
    const run = decodeBlock(block)
    if (run !== undefined) runs.push(run)
    else if (!block.equals(empty)) garbled.add(at / blockBytes)
  }
  return { runs, garbled }
}

export function removeJournal(location: string): Promise<void> {
  return rm(join(location, journalName), { force: true })
}

/** Copies the bytes, so that an entry in the log does not keep the whole file in memory. */
function decodeBlock(block: Buffer): JournaledRun | undefined {
  const key = Uint8Array.from(block.subarray(0, runKeyBytes))
  const read = readKey(key)
  if (read?.kind !== 'run') return undefined
  const value = new Uint8Array(block.subarray(recordAt, recordAt + block.readUInt16BE(runKeyBytes)))
  const run = readRun(read.first, value)
  return run && { type: 'put', key, value, sequence: run.sequence }
}

/** Uses a callback, because `FileHandle.write` takes more processor time. */
function writeWhole({ fd }: FileHandle, bytes: Uint8Array, position: number): Promise<void> {
  return new Promise((resolve, reject) => {
    const done = (error: Error | null, written: number): void => {
      if (error === null && written === bytes.length) resolve()
      else reject(error ?? new Error('the journal was written only in part'))
    }
    write(fd, bytes, 0, bytes.length, position, done)
  })
}

/**
 * Direct I/O needs aligned memory that a concurrent `fork` does not share (open(2)). V8 maps whole
 * pages for a resizable buffer, and marks them with MADV_DONTFORK.
 */
function alignedBuffer(length: number): Buffer {
  return Buffer.from(new ArrayBuffer(length, { maxByteLength: length }), 0, length)
}
