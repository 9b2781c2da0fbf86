/**
 * Frees the disk space of deleted runs and replaced snapshots while the peer runs. LevelDB does not:
 * it compacts each level in the order of the keys, and new runs keep it from ever starting over.
 *
 * A pass compacts the keys before the log, just after the log was compacted, when there is least to
 * copy. It works in steps, because a step occupies a thread of libuv's pool, and `close` must wait for it.
 */
import { readdir, stat, statfs } from 'node:fs/promises'
import { join } from 'node:path'
import type { Stored } from '@quorate/kernel'
import { metaOf } from '../journal/journal.ts'
import { currentManifest, type Table, tablesOf } from '../leveldb/manifest.ts'
import type { Database } from '../load.ts'
import type { Operation } from '../records/batch-builder.ts'
import { metaKey, runKey } from '../records/records.ts'
import { Step, type Write } from './step.ts'

const mebibyte = 1_024 * 1_024

/** A pass is worth its syncs once this much may be obsolete. */
const minPassBytes = 8 * mebibyte

/** The size of the tables that one step covers, unless the writes are very large. */
const minStepBytes = 16 * mebibyte

/** More than LevelDB's write buffer needs for a run's key and its own data. */
const overheadBytes = 64

/** LevelDB's manifest and info log grow until the database is opened again. */
const maxHistoryBytes = mebibyte

const afterAllKeys = Uint8Array.of(0xff)

export class Reclaimer {
  readonly #database: Database
  readonly #restartDatabase: () => Promise<void>
  /** The bytes that were written since the last pass began, or that were obsolete at the start. */
  #uncompactedBytes = 0
  #firstIndex = 1
  /** The last key of the next pass, if one is due. */
  #dueUpTo: Uint8Array | undefined
  #isRestartDue = false
  #isStopped = false
  #pass: AbortController | undefined
  /** The last step of the pass in progress. */
  #step: Step | undefined
  /** Resolves when the last task of `#inOrder` has ended. */
  #idle: Promise<unknown> = Promise.resolve()

  constructor(database: Database, restartDatabase: () => Promise<void>) {
    this.#database = database
    this.#restartDatabase = restartDatabase
  }

  /** Takes what the database held when it opened. The first write then starts a pass, if one is due. */
  async measure({ values, entries, firstIndex }: Stored): Promise<void> {
    const { location } = this.#database
    const liveBytes = [...values.values(), ...entries].reduce((sum, { length }) => sum + length, 0)
    const tables = await tablesOf(location)
    this.#uncompactedBytes = tables.reduce((sum, { bytes }) => sum + bytes, -liveBytes)
    this.#firstIndex = firstIndex
    if (this.#uncompactedBytes < minPassBytes) return
    // This pass copies the whole log. On a nearly full disk, wait for the log's next compaction.
    const disk = await statfs(location).catch(() => ({ bavail: 0, bsize: 0 }))
    if (disk.bavail * disk.bsize > liveBytes + minPassBytes) this.#dueUpTo = afterAllKeys
  }

  /** The step that the next write must wait for, if any. Never rejects. */
  get blockingStep(): Promise<void> | undefined {
    return this.#step?.isFull ? this.#step.ended : undefined
  }

  /** Runs a write to the database, and starts a pass after it if one is due. One write at a time. */
  write(operations: readonly Operation[], write: Write): Promise<void> {
    return this.#inOrder(() => this.#write(operations, write))
  }

  /** Keeps a step from starting or closing during a write. */
  #inOrder<T>(task: () => Promise<T>): Promise<T> {
    const done = this.#idle.then(task)
    this.#idle = done.catch(() => {})
    return done
  }

  async #write(operations: readonly Operation[], write: Write): Promise<void> {
    let bytes = overheadBytes * operations.length
    for (const each of operations) if (each.type === 'put') bytes += each.value.length
    this.#uncompactedBytes += bytes
    try {
      if (this.#isRestartDue && !this.#isStopped) {
        this.#isRestartDue = false
        await this.#restartDatabase()
      }
      await (this.#step?.write(bytes, write) ?? write(true))
    } catch (error) {
      // The database must be reopened before anything else changes it.
      this.#pass?.abort()
      throw error
    }
    this.#noteCompaction(operations)
    if (this.#pass !== undefined || this.#isStopped) return
    if (this.#dueUpTo !== undefined) void this.#runPass(this.#dueUpTo)
  }

  /** Starts no further step. Closing the database waits for the current one. */
  stop(): void {
    this.#isStopped = true
    this.#pass?.abort()
  }

  #noteCompaction(operations: readonly Operation[]): void {
    const meta = metaOf(operations)
    // Compacted runs are deleted over several writes. Wait for the last of them.
    if (meta === undefined || meta.oldestRun !== meta.firstRun) return
    // A peer that sets its data aside starts a new log before the old one.
    if (meta.first < this.#firstIndex) this.#dueUpTo = afterAllKeys
    else if (meta.first > this.#firstIndex && this.#uncompactedBytes >= minPassBytes) {
      this.#dueUpTo = runKey(meta.oldestRun)
    }
    this.#firstIndex = meta.first
  }

  async #runPass(upTo: Uint8Array): Promise<void> {
    const database = this.#database
    this.#pass = new AbortController()
    const { signal } = this.#pass
    this.#dueUpTo = undefined
    this.#isRestartDue = false
    this.#uncompactedBytes = 0
    try {
      const isHistoryLong = (await historyBytes(database.location)) > maxHistoryBytes
      let from: Uint8Array = metaKey
      for (const to of this.#stepEnds(await tablesOf(database.location), upTo)) {
        const step = await this.#inOrder(async () => {
          const files = await readdir(database.location)
          signal.throwIfAborted()
          this.#step = new Step(database, files, from, to)
          return this.#step
        })
        await step.ended
        await this.#inOrder(() => step.close())
        from = to
      }
      // The write buffer is nearly empty now, so opening is quick.
      this.#isRestartDue = isHistoryLong
    } catch {
      // The log's next compaction tries again. If the disk has failed, a write reports that.
      this.#uncompactedBytes += minPassBytes
    }
    this.#step = undefined
    this.#pass = undefined
  }

  /** Yields the last key of each step. A step covers several times what the previous one let in. */
  *#stepEnds(tables: readonly Table[], upTo: Uint8Array): Generator<Uint8Array> {
    const earlier = tables.filter(({ lastKey }) => lastKey.compare(upTo) < 0)
    let covered = 0
    for (const { bytes, lastKey } of earlier.sort((a, b) => a.lastKey.compare(b.lastKey))) {
      covered += bytes
      if (covered < Math.max(minStepBytes, 4 * (this.#step?.writtenBytes ?? 0))) continue
      covered = 0
      yield lastKey
    }
    yield upTo
  }
}

async function historyBytes(location: string): Promise<number> {
  const manifest = await stat(join(location, await currentManifest(location)))
  // LevelDB runs without an info log if it cannot create one.
  const infoLog = await stat(join(location, 'LOG')).catch(() => ({ size: 0 }))
  return manifest.size + infoLog.size
}
