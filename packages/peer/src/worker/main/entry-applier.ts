/**
 * Runs in the main thread, and processes the worker's messages in order. A snapshot is read over
 * many event-loop iterations, and later messages wait for it.
 */

import { limitsOf } from '@quorate/cluster'
import { assert, type Clock, type Instant } from '@quorate/kernel'
import { keysPerTurn, SnapshotReader, type StateCopy } from '@quorate/replicated-state'
import type { SnapshotPart, Update } from '../messages.ts'

export interface EntryApplierOptions {
  readonly install: (copy: StateCopy) => void
  readonly update: (update: Update) => void
  /** Acknowledges the bytes processed since the last call. */
  readonly taken: (size: number) => void
  /**
   * How many bytes to process between acknowledgements; less than half the reporter's window.
   * @default 64 KiB
   */
  readonly reportEveryBytes?: number | undefined
  readonly clock: Pick<Clock, 'now' | 'soon'>
  /** Called if a message cannot be read, which is a bug. */
  readonly fatal: (error: unknown) => void
}

/**
 * Each iteration reads a snapshot for this long, or for this share of the time since the last read
 * if that is more. A busy application's loop iterates so rarely that a fixed slice would take
 * minutes, and all answers wait behind the snapshot.
 */
const readingMs = 5
const readingShare = 1 / 4

/** Acknowledging every message would cost as much as the message itself. */
const defaultAckIntervalBytes = 64 * 1_024

export class EntryApplier {
  readonly #options: EntryApplierOptions
  #waiting: (SnapshotPart | Update)[] = []
  #parts: Uint8Array[] = []
  #isReading = false
  #isStopped = false
  #unacknowledgedBytes = 0
  /** When the last slice of the current snapshot was read. */
  #readAt: Instant = 0

  constructor(options: EntryApplierOptions) {
    this.#options = options
  }

  receive(message: SnapshotPart | Update): void {
    if (this.#isStopped) return
    this.#waiting.push(message)
    this.#run()
  }

  stop(): void {
    this.#isStopped = true
    this.#waiting = []
    this.#parts = []
  }

  /** Processes the waiting messages, after `first` if there is one. */
  #run(first?: () => void): void {
    try {
      first?.()
      while (!this.#isReading && !this.#isStopped) {
        const message = this.#waiting.shift()
        if (message === undefined) return
        if (message.type === 'snapshot') this.#onPart(message)
        else this.#options.update(message)
        this.#taken(message.size)
      }
    } catch (error) {
      this.stop()
      this.#options.fatal(error)
    }
  }

  #onPart({ bytes, isFirst, isLast }: SnapshotPart): void {
    if (isFirst) this.#parts = []
    this.#parts.push(bytes)
    if (!isLast) return
    const reader = new SnapshotReader(this.#parts, keysPerTurn, limitsOf)
    this.#parts = []
    this.#isReading = true
    this.#readAt = this.#options.clock.now()
    this.#readOn(reader)
  }

  #readOn(reader: SnapshotReader): void {
    this.#options.clock.soon(() => this.#read(reader))
  }

  #read(reader: SnapshotReader): void {
    if (this.#isStopped) return
    const { clock } = this.#options
    const now = clock.now()
    const until = now + Math.max(readingMs, (now - this.#readAt) * readingShare)
    do reader.work()
    while (!reader.isDone && clock.now() < until)
    this.#readAt = clock.now()
    if (!reader.isDone) return this.#readOn(reader)
    this.#isReading = false
    this.#run(() => {
      const copy = reader.result
      assert(copy !== undefined, 'the snapshot from the worker thread is readable')
      this.#options.install(copy)
    })
  }

  #taken(size: number): void {
    this.#unacknowledgedBytes += size
    if (this.#unacknowledgedBytes < (this.#options.reportEveryBytes ?? defaultAckIntervalBytes))
      return
    this.#options.taken(this.#unacknowledgedBytes)
    this.#unacknowledgedBytes = 0
  }
}
