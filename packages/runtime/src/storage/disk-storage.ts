/**
 * The storage port on disk. Each write is one batch, which is durable before the write completes.
 * Nothing is written after a failed write, because only reopening the store shows how much of it
 * reached the disk. If the cause was a lack of disk space, the store is reopened once there is
 * space. After any other failure the peer must stop.
 */

import { assert, type Storage, type StorageRecord } from '@quorate/kernel'
import { clearTimeout, delay, setImmediate, setTimeout } from '../time/real-time.ts'
import type { BatchBuilder, Operation } from './batch-builder.ts'
import { identityName } from './identity.ts'
import { isOutOfResources, reasonOf, stalledWriteError, storageError } from './storage-error.ts'
import { probeThreadPool } from './thread-pool.ts'

/** Bounds of the backoff between checks for free disk space. */
const minWaitMs = 100
const maxWaitMs = 5_000

/** A busy disk syncs in tenths of a second. An unresponsive one never finishes. */
const defaultHungMs = 5_000

export interface DiskStorageOptions {
  readonly directory: string
  readonly builder: BatchBuilder
  /** Resolves when the whole batch is on disk. Its buffers are reused afterwards. */
  readonly batch: (operations: readonly Operation[]) => Promise<void>
  /**
   * Reopens the store after a batch failed for lack of space. The store then holds all earlier
   * batches, and all or none of the failed one. Rejects while there is no space.
   */
  readonly reopen: (failed: readonly Operation[]) => Promise<void>
  /** Called when the write with this sequence number is durable. */
  readonly durable: (sequence: number) => void
  /** A batch that takes longer is reported as stalled. @default 5000 */
  readonly hungMs?: number
}

export class DiskStorage implements Storage {
  readonly isDurable = true
  readonly #options: DiskStorageOptions
  readonly #closing = new AbortController()
  #last: Promise<void> = Promise.resolve()
  #failure: Error | undefined
  #report: ((lack: Error | undefined) => void) | undefined

  constructor(options: DiskStorageOptions) {
    this.#options = options
  }

  watch(report: (lack: Error | undefined) => void): void {
    this.#report = report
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
    const { builder } = this.#options
    const operations = builder.plan(records)
    const { sequence } = builder
    const written = this.#last.then(() => this.#commit(operations, sequence))
    this.#last = written.catch(() => {})
    return written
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
    const isSettled = await Promise.race([this.#last.then(() => true), hangs])
    clearTimeout(timer)
    return isSettled
  }

  async #commit(operations: readonly Operation[], sequence: number): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure
    try {
      await this.#batch(operations)
    } catch (error) {
      if (this.#report === undefined || !isOutOfResources(error)) throw this.#failed(error)
      await this.#waitForSpace(operations, error)
    }
    this.#options.builder.release(operations)
    this.#options.durable(sequence)
  }

  /** Writes a batch, and reports when it stalls and when it recovers. */
  async #batch(operations: readonly Operation[]): Promise<void> {
    const { directory, batch, hungMs = defaultHungMs } = this.#options
    let isOver = false
    let isReported = false
    const report = (isPoolFull: boolean) => {
      if (isOver || this.#report === undefined) return
      isReported = true
      this.#report(stalledWriteError(directory, hungMs, isPoolFull))
    }
    // The probe starts halfway, so that its answer is known at the limit.
    let timer = setTimeout(() => {
      const hasProbeRun = probeThreadPool()
      // If this process was stalled, the result may be ready. `setImmediate` lets it arrive first.
      timer = setTimeout(() => setImmediate(() => report(!hasProbeRun())), hungMs / 2)
    }, hungMs / 2)
    try {
      await batch(operations)
      if (isReported) this.#report?.(undefined)
    } finally {
      isOver = true
      clearTimeout(timer)
    }
  }

  /** Retries until there is enough disk space and the batch is written. */
  async #waitForSpace(operations: readonly Operation[], first: unknown): Promise<void> {
    const { directory, reopen, batch } = this.#options
    const what = `is out of space (${reasonOf(first)})`
    this.#report?.(storageError('no-space', directory, what, first))
    for (let waitMs = minWaitMs; ; waitMs = Math.min(2 * waitMs, maxWaitMs)) {
      try {
        await delay(waitMs, undefined, { signal: this.#closing.signal })
        await reopen(operations)
        await batch(operations)
        break
      } catch (error) {
        if (!isOutOfResources(error)) throw this.#failed(error)
      }
    }
    this.#report?.(undefined)
  }

  #failed(error: unknown): Error {
    const what = `could not be written (${reasonOf(error)})`
    this.#failure = storageError('write-failed', this.#options.directory, what, error)
    return this.#failure
  }
}
