/**
 * One peer's database and its journal. It opens with every acknowledged write, or not at all. It
 * must be reopened after a write fails for lack of space, because LevelDB may have left part of that
 * write in its log and would lose anything written after it.
 */
import { open, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { databaseLocation } from './directory/directory.ts'
import { Journal, type JournalOptions } from './journal/journal.ts'
import { loadDatabase } from './leveldb/database.ts'
import { type DriveCache, openDriveCache } from './leveldb/drive-cache.ts'
import { keepLogs, putBackLogs, releaseLogs } from './leveldb/kept-logs.ts'
import { type Torn, tornLog } from './leveldb/log-file.ts'
import { currentManifest, cutTornEdit } from './leveldb/manifest.ts'
import { damagedTable } from './leveldb/tables.ts'
import { discardEmptyDatabase } from './leveldb/unfinished-creation.ts'
import { type Database, type Loaded, load } from './load.ts'
import { dropDeadTables } from './reclaim/dead-tables.ts'
import { Reclaimer } from './reclaim/reclaimer.ts'
import type { Operation } from './records/batch-builder.ts'
import { checksumOf, metaKey } from './records/records.ts'
import {
  isCorruption,
  isIncomplete,
  isSystemRefusal,
  reasonOf,
  storageError,
} from './storage-error.ts'
import { syncDirectory, syncFile } from './sync-file.ts'

/** Opening converts LevelDB's log into a table, which can be this large. */
const maxLogBytes = 4 * 1_024 * 1_024

const encoding = { keyEncoding: 'view', valueEncoding: 'view' } as const
/** Includes the encodings, so that the database need not add them on every write. */
const synced = { ...encoding, sync: true }

/** A temporary file that is filled to test for free disk space. */
const trialName = 'room'

export class DiskStore {
  readonly #directory: string
  readonly #database: Database
  readonly #cache: DriveCache | undefined
  readonly #journal: Journal
  readonly #reclaimer: Reclaimer
  /** An unfinished, unacknowledged write that was truncated on open. */
  readonly torn: Torn | undefined
  /** The checksum of the last record of the last batch known to be durable. */
  #checksum: number | undefined

  private constructor(
    directory: string,
    database: Database,
    cache: DriveCache | undefined,
    torn: Torn | undefined,
    warn: JournalOptions['warn'],
  ) {
    this.torn = torn
    this.#directory = directory
    this.#database = database
    this.#cache = cache
    this.#reclaimer = new Reclaimer(database, () => this.#restartDatabase())
    this.#journal = new Journal({
      location: database.location,
      writeDatabase: (operations) =>
        this.#reclaimer.write(operations, (sync) =>
          this.#write(operations, sync ? synced : encoding),
        ),
      warn,
    })
  }

  /** Throws the database's error, or ERR_QUORATE_STORAGE. */
  static async open(
    directory: string,
    createIfMissing: boolean,
    warn?: JournalOptions['warn'],
  ): Promise<DiskStore> {
    const { ClassicLevel } = await loadDatabase(directory)
    const location = databaseLocation(directory)
    await refuseDamaged(directory)
    await rm(join(directory, trialName), { force: true })
    await putBackLogs(location)
    const torn = await tornLog(location)
    if (torn?.isDamage) throw garbled(directory, torn.file)
    // If this fails, the tables only take up disk space, and opening reports any real problem.
    await dropDeadTables(location, () => isFree(new ClassicLevel(location))).catch(() => {})
    const logs = await keepLogs(location)
    const cache = await openDriveCache(location)
    try {
      // Open it in the same tick, or the library opens it automatically with default options.
      const database: Database = new ClassicLevel(location, encoding)
      const cut = await openWhole(directory, database, logs, createIfMissing)
      return new DiskStore(directory, database, cache, torn ?? cut, warn)
    } catch (error) {
      await cache?.close()
      throw error
    }
  }

  /** Call it once, before the first batch. */
  async load(): Promise<Loaded | undefined> {
    const loaded = await load(this.#database, this.#directory)
    this.#journal.recover(loaded?.journaled ?? [])
    if (loaded !== undefined) await this.#reclaimer.measure(loaded)
    return loaded
  }

  /** Reads the store again. Throws ERR_QUORATE_STORAGE unless the store ends with the last batch. */
  async loadWhole(): Promise<Loaded> {
    return await this.#loadEndingWith([this.#checksum])
  }

  async #loadEndingWith(checksums: readonly (number | undefined)[]): Promise<Loaded> {
    const loaded = await load(this.#database, this.#directory)
    if (loaded !== undefined && checksums.includes(loaded.checksum)) return loaded
    const what = 'is damaged: it does not hold what this peer wrote last'
    throw storageError('damaged', this.#directory, what)
  }

  /** The compaction that the next batch must wait for, if any. Never rejects. */
  get compaction(): Promise<void> | undefined {
    return this.#reclaimer.blockingStep
  }

  get journalId(): string | undefined {
    return this.#journal.fileId
  }

  async batch(operations: readonly Operation[]): Promise<void> {
    await this.#journal.write(operations)
    this.#checksum = lastChecksumOf(operations)
  }

  async #write(operations: readonly Operation[], options: typeof encoding): Promise<void> {
    const [first] = operations
    if (operations.length === 1 && first?.type === 'put') {
      await this.#database.put(first.key, first.value, options)
    } else {
      await this.#database.batch([...operations], options)
    }
    if (this.#cache !== undefined) await this.#cache.flush()
  }

  /**
   * Reopens the store after this batch failed, if there is enough disk space. Nothing is lost
   * otherwise, because LevelDB keeps its log until a table holds the contents.
   */
  async reopen(failed: readonly Operation[]): Promise<void> {
    const bytes = bytesOf(this.#journal.pending) + bytesOf(failed)
    await checkFreeSpace(this.#directory, maxLogBytes + 2 * bytes)
    await this.#database.close()
    await refuseDamaged(this.#directory)
    const { location } = this.#database
    await putBackLogs(location)
    await openWhole(this.#directory, this.#database, await keepLogs(location), false)
    // The database's lock was released while it was closed, so check that nothing else wrote to it.
    await this.#loadEndingWith([this.#checksum, lastChecksumOf(failed)])
  }

  /** Closes and opens the database after a successful write, so it needs no verification. */
  async #restartDatabase(): Promise<void> {
    const database = this.#database
    const meta = await database.get(metaKey)
    await database.close()
    await openWhole(this.#directory, database, await keepLogs(database.location), false)
    // The database's lock was released. Every start of a peer rewrites the meta record.
    if (!isDeepStrictEqual(await database.get(metaKey), meta)) {
      throw new Error('another process has written to it')
    }
  }

  /** Call it when the peer stops without `close`, because a write does not end. */
  warnOfStalledStop(): void {
    this.#journal.warnIfLeft('a write has stalled')
  }

  /** `isReplaced`: the path leads to another directory, whose files must stay as they are. */
  async close(isReplaced = false): Promise<void> {
    this.#reclaimer.stop()
    await this.#journal.close(isReplaced)
    try {
      await this.#database.close()
    } finally {
      await this.#cache?.close()
    }
  }
}

/**
 * Opens the database and checks that it read these logs. Returns the truncated manifest end, if
 * any.
 */
async function openWhole(
  directory: string,
  database: Database,
  logs: readonly string[],
  createIfMissing: boolean,
): Promise<Torn | undefined> {
  const cut = await openCut(directory, database, createIfMissing)
  try {
    // LevelDB does not sync its rename of CURRENT, on which every later write depends. On macOS, this
    // also flushes the tables that replace the logs from the drive's cache; see `drive-cache.ts`.
    await syncDirectory(database.location)
    await releaseLogs(database, logs)
  } catch (error) {
    await database.close()
    throw error
  }
  return cut
}

async function openCut(
  directory: string,
  database: Database,
  createIfMissing: boolean,
): Promise<Torn | undefined> {
  const options = { createIfMissing, compression: false }
  try {
    await database.open(options)
    return undefined
  } catch (error) {
    // LevelDB reads the manifest while it holds the lock, so no other process is writing it.
    const mayBeNew = createIfMissing && (isCorruption(error) || isIncomplete(error))
    if (mayBeNew && (await discardEmptyDatabase(database.location))) {
      await database.open(options)
      return undefined
    }
    if (!isCorruption(error)) throw error
    const cut = await cutTornEdit(database.location).catch((cause: unknown) => {
      if (isSystemRefusal(cause)) throw cause
    })
    if (cut === undefined) {
      // LevelDB names other damage itself: a missing file, or CURRENT.
      if (/missing files|CURRENT/.test(reasonOf(error))) throw error
      throw garbled(directory, await currentManifest(database.location), error)
    }
    await database.open(options)
    return cut
  }
}

/** Whether no process has this existing database open. LevelDB takes its lock before it refuses. */
function isFree(database: Pick<Database, 'open'>): Promise<boolean> {
  return database.open({ createIfMissing: false, errorIfExists: true }).then(
    () => false,
    (error: unknown) => reasonOf(error).includes('error_if_exists'),
  )
}

/** This checksum covers the write's sequence number and the earlier records; see `BatchBuilder`. */
function lastChecksumOf(operations: readonly Operation[]): number | undefined {
  const last = operations.at(-1)
  return last?.type === 'put' ? checksumOf(last.value) : undefined
}

function bytesOf(operations: readonly Operation[]): number {
  let bytes = 0
  for (const each of operations) if (each.type === 'put') bytes += each.value.length
  return bytes
}

/** A damaged table could end the process. */
async function refuseDamaged(directory: string): Promise<void> {
  const damaged = await damagedTable(databaseLocation(directory))
  if (damaged !== undefined) throw garbled(directory, damaged)
}

function garbled(directory: string, file: string, cause?: unknown) {
  return storageError('damaged', directory, `is damaged: its file ${file} is garbled`, cause)
}

/** Rejects with the system's error if this many bytes cannot be written. */
async function checkFreeSpace(directory: string, bytes: number): Promise<void> {
  const path = join(directory, trialName)
  const piece = Buffer.alloc(64 * 1_024, 1)
  const file = await open(path, 'w', 0o600)
  try {
    for (let written = 0; written < bytes; written += piece.length) await file.writeFile(piece)
    await syncFile(file)
  } finally {
    await file.close()
    await rm(path, { force: true })
  }
}
