/**
 * Runs in the main thread, and processes the worker's messages in order. A snapshot or a large
 * deletion takes many event-loop iterations, and later messages wait for it.
 */

import { limitsOf } from '@quorate/cluster'
import { assert, type Clock } from '@quorate/kernel'
import { keysPerTurn, type Sliced, SnapshotReader, type StateCopy } from '@quorate/replicated-state'
import type { SnapshotPart, Update } from '../messages.ts'

export interface EntryApplierOptions {
  readonly install: (copy: StateCopy) => void
  readonly update: (update: Update) => Sliced<void>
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
 * Each iteration works for this long, or for this share of the time since the last slice if that is
 * more. A busy application's loop iterates so rarely that a fixed slice would take minutes, and all
 * answers wait behind the work.
 */
const sliceMs = 5
const sliceShare = 1 / 4

/** Acknowledging every message would cost as much as the message itself. */
const defaultAckIntervalBytes = 64 * 1_024

export class EntryApplier {
  readonly #options: EntryApplierOptions
  #waiting: (SnapshotPart | Update)[] = []
  #parts: Uint8Array[] = []
  #isWorking = false
  #isStopped = false
  #unacknowledgedBytes = 0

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
      while (!this.#isWorking && !this.#isStopped) {
        const message = this.#waiting.shift()
        if (message === undefined) return
        const work =
          message.type === 'snapshot' ? this.#onPart(message) : this.#options.update(message)
        if (work.next().done !== true) this.#continueSoon(work)
        this.#taken(message.size)
      }
    } catch (error) {
      this.stop()
      this.#options.fatal(error)
    }
  }

  *#onPart({ bytes, isFirst, isLast }: SnapshotPart): Sliced<void> {
    if (isFirst) this.#parts = []
    this.#parts.push(bytes)
    if (!isLast) return
    const reader = new SnapshotReader(this.#parts, keysPerTurn, limitsOf)
    this.#parts = []
    for (; !reader.isDone; reader.work()) yield keysPerTurn
    const copy = reader.result
    assert(copy !== undefined, 'the snapshot from the worker thread is readable')
    this.#options.install(copy)
  }

  #continueSoon(work: Sliced<void>): void {
    const { clock } = this.#options
    const pausedAt = clock.now()
    const slice = () => {
      const now = clock.now()
      const until = now + Math.max(sliceMs, (now - pausedAt) * sliceShare)
      do this.#isWorking = work.next().done !== true
      while (this.#isWorking && clock.now() < until)
      if (this.#isWorking) this.#continueSoon(work)
    }
    this.#isWorking = true
    clock.soon(() => this.#isStopped || this.#run(slice))
  }

  #taken(size: number): void {
    this.#unacknowledgedBytes += size
    if (this.#unacknowledgedBytes < (this.#options.reportEveryBytes ?? defaultAckIntervalBytes))
      return
    this.#options.taken(this.#unacknowledgedBytes)
    this.#unacknowledgedBytes = 0
  }
}
