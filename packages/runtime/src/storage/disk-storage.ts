/**
 * The storage port on disk. Each write is one batch, which is durable before the write completes.
 * Nothing is written after a failed write, because only reopening the store shows how much of it
 * reached the disk. If the cause was a lack of disk space, the store is reopened once there is
 * space. While files of the directory are lost, writes wait in the same way, because the peer's
 * memory may hold the only copy. After any other failure the peer must stop.
 *
 * A `set-aside` record starts a batch of its own, which is written only once the copy is durable.
 */

import { assert, type Storage, type StorageRecord } from '@quorate/kernel'
import { clearTimeout, delay, setImmediate, setTimeout } from '../time/real-time.ts'
import { LossWatch, type LossWatchOptions } from './directory/loss-watch.ts'
import { identityName } from './identity.ts'
import type { BatchBuilder, Operation } from './records/batch-builder.ts'
import { isOutOfResources, reasonOf, stalledWriteError, storageError } from './storage-error.ts'
import { probeThreadPool } from './thread-pool.ts'

/** Bounds of the backoff between checks for free disk space. */
const minWaitMs = 100
const maxWaitMs = 5_000

/** A busy disk syncs in tenths of a second. An unresponsive one never finishes. */
const defaultHungMs = 5_000

/** A compaction may take this many times as long, because it copies far more than a write. */
const compactionPatience = 6

export interface DiskStorageOptions {
  readonly directory: string
  readonly builder: BatchBuilder
  readonly hints?: Storage['hints']
  /** Resolves when the whole batch is on disk. Its buffers are reused afterwards. */
  readonly batch: (operations: readonly Operation[]) => Promise<void>
  /** Returns the compaction that the next batch must wait for, if any. It never rejects. */
  readonly compaction?: () => Promise<void> | undefined
  /**
   * Reopens the store after a batch failed for lack of space. The store then holds all earlier
   * batches, and all or none of the failed one. Rejects while there is no space.
   */
  readonly reopen: (failed: readonly Operation[]) => Promise<void>
  /**
   * Resolves when a copy of all earlier batches is durable. Without it, no data can be set aside.
   * It is called again if it fails for lack of space.
   */
  readonly copy?: (cluster: string, signal: AbortSignal) => Promise<void>
  /** Called when the write with this sequence number is durable. */
  readonly durable: (sequence: number) => void
  /** A batch that takes longer is reported as stalled. @default 5000 */
  readonly hungMs?: number
  readonly isAdopted?: boolean | undefined
  readonly losses?: LossWatchOptions
}

export class DiskStorage implements Storage {
  readonly isDurable = true
  readonly isAdopted: boolean | undefined
  readonly hints: Storage['hints']
  readonly #options: DiskStorageOptions
  readonly #closing = new AbortController()
  #last: Promise<void> = Promise.resolve()
  #failure: Error | undefined
  #watcher: ((lack: Error | undefined) => void) | undefined
  #losses: LossWatch | undefined
  /** Why the current write waits, apart from lost files. */
  #lack: Error | undefined

  constructor(options: DiskStorageOptions) {
    this.#options = options
    this.hints = options.hints
    this.isAdopted = options.isAdopted
  }

  watch(report: (lack: Error | undefined) => void): void {
    const { losses, directory } = this.#options
    this.#watcher = report
    const what = 'or some of its files were deleted, moved or replaced while in use'
    const onChange = () =>
      this.#watcher?.(this.#losses?.isLost ? storageError('deleted', directory, what) : this.#lack)
    this.#losses ??= losses && new LossWatch(losses, this.#closing.signal, onChange)
  }

  write(records: readonly StorageRecord[], done: (error?: Error) => void): void {
    for (const record of records) {
      const isFree = record.type !== 'value' || record.name !== identityName
      assert(isFree, 'the identity is written by the storage alone')
    }
    this.writeAll(records).then(() => done(), done)
  }

  /** Like `write`, but may also write the identity. Rejects with ERR_QUORATE_STORAGE. */
  writeAll(records: readonly StorageRecord[]): Promise<void> {
    const at = records.findLastIndex(({ type }) => type === 'set-aside')
    const record = records[at]
    if (record?.type !== 'set-aside') return this.#plan(records)
    // If one of these steps fails, the last one rejects with the same error.
    if (at > 0) void this.writeAll(records.slice(0, at))
    void this.#inOrder(() => this.#copy(record.cluster))
    return this.#plan(records.slice(at))
  }

  #plan(records: readonly StorageRecord[]): Promise<void> {
    const { builder } = this.#options
    const operations = builder.plan(records)
    const { sequence } = builder
    return this.#inOrder(() => this.#commit(operations, sequence))
  }

  #inOrder(step: () => Promise<void>): Promise<void> {
    const done = this.#last.then(step)
    this.#last = done.catch(() => {})
    return done
  }

  /** Resolves when all writes so far have ended, however long that takes. Never rejects. */
  idle(): Promise<void> {
    return this.#last
  }

  /**
   * Stops waiting for disk space, and resolves to true when no write is in progress. Resolves to
   * false if a write is stalled, because it may never end. Never rejects.
   */
  async settled(): Promise<boolean> {
    this.#closing.abort()
    const { hungMs = defaultHungMs } = this.#options
    let timer: NodeJS.Timeout | undefined
    const hangs = new Promise<boolean>((resolve) => {
      timer = setTimeout(resolve, hungMs, false)
    })
    const isSettled = await Promise.race([this.idle().then(() => true), hangs])
    clearTimeout(timer)
    return isSettled
  }

  async #commit(operations: readonly Operation[], sequence: number): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure
    const { batch, reopen } = this.#options
    if (this.#losses?.isLost) await this.#awaitFiles()
    // A peer with a stalled write does not lead or vote, so this wait has a limit of its own.
    const compaction = this.#options.compaction?.()
    if (compaction !== undefined) await this.#watched(() => compaction, compactionPatience)
    try {
      await this.#watched(() => batch(operations))
    } catch (error) {
      await this.#waitForSpace(error, async () => {
        await reopen(operations)
        await batch(operations)
      })
    }
    this.#options.builder.release(operations)
    this.#options.durable(sequence)
  }

  async #copy(cluster: string): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure
    if (this.#losses?.isLost) await this.#awaitFiles()
    const attempt = async () => {
      const { copy } = this.#options
      assert(copy !== undefined, 'data is never removed without a copy')
      await copy(cluster, this.#closing.signal)
    }
    await this.#watched(attempt).catch((error: unknown) => this.#waitForSpace(error, attempt))
  }

  /** Runs a write, and reports when it stalls and when it recovers. */
  async #watched(write: () => Promise<void>, patience = 1): Promise<void> {
    const { directory } = this.#options
    const hungMs = patience * (this.#options.hungMs ?? defaultHungMs)
    let isOver = false
    let isReported = false
    const report = (isPoolFull: boolean) => {
      if (isOver || this.#watcher === undefined) return
      isReported = true
      this.#report(stalledWriteError(directory, hungMs, isPoolFull))
    }
    // The probe starts halfway, so that its answer is known at the limit.
    let timer = setTimeout(() => {
      const hasProbeRun = probeThreadPool()
      // If this process was stalled, the result may be ready. `setImmediate` lets it arrive first.
      timer = setTimeout(() => setImmediate(() => report(!hasProbeRun())), hungMs / 2)
    }, hungMs / 2)
    // The write keeps the process alive. Node would rebuild its timer list for each referenced timer.
    timer.unref()
    try {
      await write()
      if (isReported) this.#report(undefined)
    } finally {
      isOver = true
      clearTimeout(timer)
    }
  }

  /** Retries a write until there is enough disk space. Rejects if it failed for another reason. */
  async #waitForSpace(first: unknown, retry: () => Promise<void>): Promise<void> {
    if (this.#watcher === undefined) throw this.#failed(first)
    await this.#failUnlessFull(first)
    const { directory } = this.#options
    const what = `is out of space (${reasonOf(first)})`
    this.#report(storageError('no-space', directory, what, first))
    for (let waitMs = minWaitMs; ; waitMs = Math.min(2 * waitMs, maxWaitMs)) {
      try {
        await delay(waitMs, undefined, { signal: this.#closing.signal })
        await this.#losses?.whole()
        await retry()
        break
      } catch (error) {
        await this.#failUnlessFull(error)
      }
    }
    this.#report(undefined)
  }

  /** LevelDB fails when it needs a file in a deleted folder, which must not stop the peer. */
  async #failUnlessFull(error: unknown): Promise<void> {
    if (isOutOfResources(error)) return
    const losses = this.#closing.signal.aborted ? undefined : this.#losses
    if (losses !== undefined) await this.#watched(() => losses.look())
    await this.#awaitFiles()
    throw this.#failed(error)
  }

  async #awaitFiles(): Promise<void> {
    await this.#losses?.whole().catch((closed: unknown) => {
      throw this.#failed(closed)
    })
  }

  #report(lack: Error | undefined): void {
    this.#lack = lack
    if (!this.#losses?.isLost) this.#watcher?.(lack)
  }

  #failed(error: unknown): Error {
    const what = `could not be written (${reasonOf(error)})`
    this.#failure = storageError('write-failed', this.#options.directory, what, error)
    return this.#failure
  }
}
