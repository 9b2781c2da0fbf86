/**
 * Loads the store's contents, and refuses a store that is incomplete or damaged. It reads in chunks
 * so that the event loop keeps running.
 */
import type { Stored } from '@quorate/kernel'
import type { ClassicLevel } from 'classic-level'
import { databaseLocation } from './directory/directory.ts'
import { type JournalContent, journalName, readJournal } from './journal/journal-file.ts'
import { BatchBuilder, type Put } from './records/batch-builder.ts'
import { isJournalFormat, newestFormat, oldestFormat } from './records/formats.ts'
import {
  checksumOf,
  type Meta,
  type Run,
  readKey,
  readMeta,
  readRun,
  readValueRecord,
} from './records/records.ts'
import { storageError } from './storage-error.ts'

export type Database = ClassicLevel<Uint8Array, Uint8Array>

export interface Loaded extends Stored {
  readonly storeId: string
  /** The sequence number of the last write. */
  readonly sequence: number
  /** The checksum of the last write's last record. */
  readonly checksum: number
  readonly builder: BatchBuilder
  /** Whether the format says that a journal may hold writes. */
  readonly hasJournal: boolean
  /** The runs that only the journal has. */
  readonly journaled: readonly Put[]
  /** Whether the journal holds part of an unfinished write. */
  readonly isJournalTorn: boolean
}

/** The size of one chunk, which takes a few milliseconds to read. */
const pieceBytes = 64 * 1_024
const pieceRecords = 256

/** Returns undefined if nothing was ever written. Throws ERR_QUORATE_STORAGE. */
export async function load(database: Database, directory: string): Promise<Loaded | undefined> {
  const scan = new Scan(directory)
  const iterator = database.iterator({ highWaterMarkBytes: pieceBytes, fillCache: false })
  let damage: unknown
  try {
    for (;;) {
      const records = await iterator.nextv(pieceRecords)
      if (records.length === 0) break
      if (damage !== undefined) continue
      try {
        for (const [key, record] of records) scan.add(key, record)
      } catch (error) {
        // Keep reading: the database skips a table that it cannot open now, and reports that only
        // at the end.
        damage = error
      }
    }
  } finally {
    await iterator.close()
  }
  if (damage !== undefined) throw damage
  scan.addJournal(await readJournal(databaseLocation(directory)))
  return scan.finish()
}

class Scan {
  readonly #directory: string
  readonly #values = new Map<string, Uint8Array>()
  readonly #entries: Uint8Array[] = []
  readonly #starts: number[] = []
  readonly #checksums: number[] = []
  #gone = 0
  #meta: Meta | undefined
  #sequence = 0
  #checksum = 0
  #journaled: readonly Put[] = []
  #isJournalTorn = false
  /** The files that are being read, for messages. */
  #source = 'a file *.ldb or *.log'

  constructor(directory: string) {
    this.#directory = directory
  }

  add(key: Uint8Array, record: Uint8Array): void {
    const read = readKey(key)
    if (read?.kind === 'meta') return this.#addMeta(record)
    const meta = this.#meta
    if (meta === undefined) throw this.#damaged('its meta record is missing')
    if (read === undefined) throw this.#damaged('a record has an unknown key')
    if (read.kind === 'value') this.#addValue(read.name, key, record, meta)
    else this.#addRun(read.first, record, meta)
  }

  /**
   * Adds the runs that follow the database's last write. A torn last block is left out. A damaged
   * block before it shows as a gap in the numbers of the writes.
   */
  addJournal(content: JournalContent | undefined): void {
    const later = content?.runs.filter(({ sequence }) => sequence > this.#sequence) ?? []
    if (!isJournalFormat(this.#meta?.format)) {
      // The journal takes writes only once the format is durable, so the database has lost that write.
      if (later.length > 0) throw this.#damaged('its journal has later writes than the database')
      return
    }
    this.#source = `the file ${journalName} or the last file *.log`
    if (content === undefined) throw this.#damaged('its journal is missing or cut off')
    for (const { key, value } of later) this.add(key, value)
    this.#journaled = later
    // A crash can tear only the block after the last write.
    this.#isJournalTorn = content.garbled.has(later.length)
    if (this.#isJournalTorn && content.garbled.has(later.length + 1)) {
      throw this.#damaged('two blocks of its journal are garbled')
    }
  }

  finish(): Loaded | undefined {
    const meta = this.#meta
    if (meta === undefined) return undefined
    for (const name of Object.keys(meta.values)) {
      if (!this.#values.has(name)) throw this.#damaged(`the value '${name}' is missing`)
    }
    if (this.#sequence === meta.sequence) this.#checkLast(meta)
    const { storeId, values, first } = meta
    const sequence = this.#sequence
    const last = first + this.#entries.length - 1
    const runs = { starts: this.#starts, checksums: this.#checksums, gone: this.#gone }
    return {
      storeId,
      sequence,
      checksum: this.#checksum,
      values: this.#values,
      entries: this.#entries,
      firstIndex: first,
      hasJournal: isJournalFormat(meta.format),
      journaled: this.#journaled,
      isJournalTorn: this.#isJournalTorn,
      builder: new BatchBuilder({ storeId, values, sequence, first, last, ...runs }),
    }
  }

  #addMeta(record: Uint8Array): void {
    const meta = readMeta(record)
    if (meta === undefined) throw this.#damaged('its meta record is garbled')
    if (!(meta.format >= oldestFormat && meta.format <= newestFormat)) {
      const what = `was written in format ${meta.format}, and this version knows ${oldestFormat} to ${newestFormat} only`
      throw storageError('other-format', this.#directory, what)
    }
    this.#meta = meta
    this.#sequence = meta.sequence
    this.#checksum = checksumOf(record)
  }

  #addValue(name: string, key: Uint8Array, record: Uint8Array, meta: Meta): void {
    const value = readValueRecord(key, record)
    if (value === undefined) throw this.#damaged(`the value '${name}' is garbled`)
    if (value.sequence !== meta.values[name]) {
      throw this.#damaged(`the value '${name}' is not the one that was written last`)
    }
    this.#values.set(name, value.bytes)
  }

  #addRun(first: number, record: Uint8Array, meta: Meta): void {
    const run = readRun(first, record)
    if (run === undefined) throw this.#damaged(`the run of entries from ${first} on is garbled`)
    if (first > meta.last) this.#follow(run, record, meta)
    const previous = this.#checksums.at(-1)
    // A fully compacted run that awaits deletion.
    const isGone = first < meta.firstRun
    const next = previous === undefined ? meta.oldestRun : meta.first + this.#entries.length
    if (previous === undefined ? first !== next : first > next && !isGone) {
      throw this.#damaged(`found entry ${first} where entry ${next} was expected`)
    }
    if (previous !== undefined && run.before !== previous) {
      throw this.#damaged(`entry ${first} does not follow on the one before it`)
    }
    this.#starts.push(first)
    this.#checksums.push(checksumOf(record))
    if (isGone) this.#gone++
    else this.#addEntries(run, meta)
  }

  /** Adds a run's uncompacted entries, replacing existing ones from its first index on. */
  #addEntries({ first, entries }: Run, meta: Meta): void {
    this.#entries.length = Math.max(0, first - meta.first)
    for (const entry of entries.slice(Math.max(0, meta.first - first))) this.#entries.push(entry)
  }

  /**
   * Checks a run written after the meta record. All writes since then only appended, and one write
   * may have several runs.
   */
  #follow({ first, sequence }: Run, record: Uint8Array, meta: Meta): void {
    const isFirst = this.#sequence === meta.sequence
    if (isFirst) this.#checkLast(meta)
    const isNext = sequence === this.#sequence + 1 || (!isFirst && sequence === this.#sequence)
    const isBehind = first === meta.first + this.#entries.length
    if (!isNext || !isBehind) {
      const wanted = this.#sequence + 1
      throw this.#damaged(`entry ${first} is from write ${sequence}, and ${wanted} is missing`)
    }
    this.#sequence = sequence
    this.#checksum = checksumOf(record)
  }

  /** Checks that the entries match those at the time the meta record was written. */
  #checkLast(meta: Meta): void {
    const next = meta.first + this.#entries.length
    if (next <= meta.last) {
      throw this.#damaged(`entry ${next} is missing, and ${meta.last} was the last`)
    }
    if (next > meta.last + 1 || (this.#checksums.at(-1) ?? 0) !== meta.chain)
      throw this.#damaged('its entries are not those of its last write')
  }

  #damaged(what: string) {
    const where = `${this.#source} in its folder 'store' is not what was written`
    return storageError('damaged', this.#directory, `is damaged: ${what}, so ${where}`)
  }
}
