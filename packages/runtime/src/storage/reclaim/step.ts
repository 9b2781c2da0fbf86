/**
 * One manual compaction, and the writes beside it.
 *
 * LevelDB ends the process if it records an error from other work meanwhile: `TEST_CompactRange`
 * then clears `manual_compaction_`, which `BackgroundCompaction` still uses (db/db_impl.cc). It
 * records two such errors, so neither operation may happen during a step:
 *
 * - The sync of a write. So a write asks for none, and this class syncs LevelDB's log instead.
 * - The storing of a full write buffer. A step begins by starting a new buffer and log, which can
 *   fail. So writes wait until that log exists, and again before they could fill the buffer.
 */
import { type FileHandle, open, readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { delay } from '../../time/real-time.ts'
import type { Database } from '../load.ts'
import { syncFile } from '../sync-file.ts'

/** Well below LevelDB's write buffer of 4 MiB, whose size it checks before each write. */
const maxWrittenBytes = 2.5 * 1_024 * 1_024

/** Writes one batch to the database. `sync` is LevelDB's option. */
export type Write = (sync: boolean) => Promise<void>

export class Step {
  /** Never rejects. If the disk has failed, a write reports that. */
  readonly ended: Promise<void>
  writtenBytes = 0
  readonly #log: Promise<FileHandle | undefined>
  #isOver = false

  /** No write may be in progress. `files` are the names that the database's folder has now. */
  constructor(database: Database, files: readonly string[], from: Uint8Array, to: Uint8Array) {
    const end = () => {
      this.#isOver = true
    }
    this.ended = database.compactRange(from, to).then(end, end)
    this.#log = this.#openNewLog(database.location, files).catch(() => undefined)
  }

  /** Whether the next write must wait for the end. */
  get isFull(): boolean {
    return this.writtenBytes > maxWrittenBytes
  }

  /** Resolves when the write is durable. One write at a time. */
  async write(bytes: number, write: Write): Promise<void> {
    const log = await this.#log
    if (log === undefined || this.isFull) await this.ended
    this.writtenBytes += bytes
    if (log === undefined || this.#isOver) return await write(true)
    // LevelDB passes each record to the system before it returns (db/log_writer.cc).
    await write(false)
    await syncFile(log, 'datasync')
  }

  /** Call it after the end, when no write is in progress. */
  async close(): Promise<void> {
    await (await this.#log)?.close()
  }

  async #openNewLog(location: string, files: readonly string[]): Promise<FileHandle | undefined> {
    for (let waitMs = 1; !this.#isOver; waitMs *= 2) {
      const names = await readdir(location)
      const log = names.find((name) => /^\d+\.log$/.test(name) && !files.includes(name))
      if (log !== undefined) return await open(join(location, log), 'r+')
      await Promise.race([delay(waitMs, undefined, { ref: false }), this.ended])
    }
    return undefined
  }
}
