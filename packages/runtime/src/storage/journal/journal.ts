/**
 * Chooses where a batch becomes durable. A batch that only appends one small run goes to the next
 * block of the journal. Any other batch goes to the database, together with all runs that only the
 * journal has. That is a checkpoint, after which the journal starts again at its first block.
 *
 * Invariants:
 * - The database holds all writes up to some number. The journal holds all later ones, in order.
 * - The journal holds such writes only while the meta record has a journal's format. A release without
 *   a journal refuses those, so it never opens the database without the writes. A batch with a new meta
 *   record removes this mark, and so does `close`.
 *
 * The journal only makes writes faster. After any error it is no longer used, and the batch goes to
 * the database, which reports a disk that is full or broken.
 */
import { assert } from '@quorate/kernel'
import type { Operation, Put } from '../records/batch-builder.ts'
import { newestFormat } from '../records/formats.ts'
import { encodeMeta, type Meta, metaKey, readKey, readMeta } from '../records/records.ts'
import { reasonOf } from '../storage-error.ts'
import { blockCount, fitsInBlock, JournalFile, removeJournal } from './journal-file.ts'

export interface JournalOptions {
  /** The folder of the database. */
  readonly location: string
  /** Resolves when the whole batch is durable in the database. */
  readonly writeDatabase: (operations: readonly Operation[]) => Promise<void>
  /** Receives the warning that the journal has failed, or that it outlasts a stop. */
  readonly warn: ((error: Error) => void) | undefined
}

export class Journal {
  readonly #options: JournalOptions
  #file: JournalFile | undefined
  #hasTriedFile = false
  /** The runs that the database lacks. */
  #pending: Put[] = []
  /** The last meta record that was written since opening, without the mark. */
  #meta: Meta | undefined
  #isMarked = false
  /** Also true while a batch that sets the mark is unfinished, because it may reach the disk. */
  #mayBeMarked = false
  /** Set if the last checkpoint failed. The database must then be reopened before any write. */
  #failure: { readonly cause: unknown } | undefined
  /** After `close`, the file at this path may belong to another peer. */
  #isClosed = false

  constructor(options: JournalOptions) {
    this.#options = options
  }

  /** The runs that the next checkpoint stores. */
  get pending(): readonly Put[] {
    return this.#pending
  }

  /** The id of the journal's file, while it is in use. */
  get fileId(): string | undefined {
    return this.#file?.id
  }

  /** Takes the runs that were found after a crash. The next batch, which must have a meta record, stores them. */
  recover(runs: readonly Put[]): void {
    this.#pending = [...runs]
  }

  /** Resolves when the batch is durable. After a failure, the same batch may be written again. */
  async write(operations: readonly Operation[]): Promise<void> {
    if (this.#isClosed) throw new Error('the store is closed')
    const [run] = operations
    if (operations.length === 1 && fitsInBlock(run)) {
      if (!this.#hasTriedFile) await this.#createFile()
      else if (await this.#append(run)) return
    }
    await this.#checkpoint(operations)
  }

  /** Leaves a directory without a journal, or warns that the database cannot be written. Never rejects. */
  async close(isReplaced = false): Promise<void> {
    this.#isClosed = true
    await this.#closeFile()
    // The journal in a copy of the directory has writes that its database lacks.
    if (this.#meta === undefined || isReplaced) return
    if (this.#isMarked && this.#failure === undefined) await this.#checkpoint([]).catch(() => {})
    if (this.#failure === undefined) {
      // Without the mark, every release ignores a file that stays.
      return await removeJournal(this.#options.location).catch(() => {})
    }
    const { cause } = this.#failure
    this.warnIfLeft(`the database could not be written (${reasonOf(cause)})`, cause)
  }

  /** Warns that the peer stops for this reason without a checkpoint, if the directory needs one. */
  warnIfLeft(reason: string, cause?: unknown): void {
    if (!this.#mayBeMarked) return
    const { location, warn } = this.#options
    const text =
      `the peer has stopped, but its journal in ${location} stays because ${reason}. Nothing is ` +
      'lost: the next start reads the journal, so do not delete it'
    warn?.(new Error(text, { cause }))
  }

  async #createFile(): Promise<void> {
    this.#hasTriedFile = true
    try {
      this.#file = await JournalFile.create(this.#options.location)
    } catch (error) {
      this.#warnOf(error)
    }
  }

  #warnOf(cause: unknown): void {
    const { location, warn } = this.#options
    const effect = 'Nothing is lost, but small writes are slower until the peer restarts'
    const what = `the journal in ${location} could not be written (${reasonOf(cause)})`
    warn?.(new Error(`${what}. ${effect}. Check the disk and its free space`, { cause }))
  }

  async #closeFile(): Promise<void> {
    const file = this.#file
    this.#file = undefined
    await file?.close().catch(() => {})
  }

  /** Returns false if the run must go to the database instead. */
  async #append(run: Put): Promise<boolean> {
    const block = this.#pending.length
    if (this.#file === undefined || !this.#isMarked || block === blockCount) return false
    try {
      await this.#file.write(block, run)
    } catch (error) {
      await this.#closeFile()
      this.#warnOf(error)
      return false
    }
    // The caller reuses the record's buffer.
    this.#pending.push({ type: 'put', key: run.key, value: Buffer.from(run.value) })
    return true
  }

  async #checkpoint(operations: readonly Operation[]): Promise<void> {
    const meta = metaOf(operations)
    const isMarked = meta === undefined && this.#file !== undefined
    const mark = meta === undefined && isMarked !== this.#isMarked ? [this.#mark(isMarked)] : []
    this.#mayBeMarked ||= isMarked
    try {
      await this.#options.writeDatabase([...mark, ...this.#pending, ...operations])
    } catch (cause) {
      this.#failure = { cause }
      throw cause
    }
    this.#failure = undefined
    this.#pending = []
    this.#meta = meta ?? this.#meta
    this.#isMarked = isMarked
    this.#mayBeMarked = isMarked
  }

  /** Rewrites the meta record with or without the mark. */
  #mark(isMarked: boolean): Put {
    const meta = this.#meta
    assert(meta !== undefined, 'the first batch after opening has a meta record')
    const format = isMarked ? newestFormat : meta.format
    return { type: 'put', key: metaKey, value: encodeMeta({ ...meta, format }) }
  }
}

/** A meta record is always the last operation of its batch. */
export function metaOf(operations: readonly Operation[]): Meta | undefined {
  const last = operations.at(-1)
  if (last?.type !== 'put' || readKey(last.key)?.kind !== 'meta') return undefined
  return readMeta(last.value)
}
