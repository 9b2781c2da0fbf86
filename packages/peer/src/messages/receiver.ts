/**
 * Reads the batches of each sender in order, in time slices, and takes turns between the senders. It
 * pauses before a broadcast while many calls of its handler run, which slows the sender.
 */
import type { Clock, PeerId } from '@quorate/kernel'
import { Queue } from '@quorate/replicated-state'
import { TimeSlice } from '../operations/time-slice.ts'
import { BatchReader, type MessageRecord } from './records.ts'

export interface ReceiverOptions {
  readonly clock: Pick<Clock, 'now' | 'soon'>
  /** Returns false if the record must wait. The next `run` offers it again. */
  readonly onRecord: (from: PeerId, record: MessageRecord) => boolean
  readonly onLoss: (from: PeerId) => void
  readonly onTaken: (from: PeerId, bytes: number) => void
  /** Called at the end of an event-loop iteration in which something was read. */
  readonly afterSlice: () => void
}

export class Receiver {
  readonly #options: ReceiverOptions
  readonly #timeSlice: TimeSlice
  /** A loss keeps its place among the batches. The sender that has waited longest is first. */
  readonly #queues = new Map<PeerId, Queue<BatchReader | 'loss'>>()
  #isRunning = false
  /** Whether the time slice has ended the last run. Waiting records alone must cause no further one. */
  #isCutShort = false

  constructor(options: ReceiverOptions) {
    this.#options = options
    this.#timeSlice = new TimeSlice(options.clock, () => {
      options.afterSlice()
      if (this.#isCutShort) this.run()
    })
  }

  get isEmpty(): boolean {
    return this.#queues.size === 0
  }

  add(from: PeerId, item: Uint8Array | 'loss'): void {
    const queue = this.#queues.get(from) ?? new Queue()
    this.#queues.set(from, queue)
    if (item !== 'loss') queue.push(new BatchReader(item))
    else if (queue.at(queue.length - 1) !== item) queue.push(item)
    this.run()
  }

  run(): void {
    if (this.#isRunning || this.#queues.size === 0) return
    this.#isRunning = true
    try {
      for (const [from, queue] of this.#queues) {
        const hasTimeLeft = this.#read(from, queue)
        this.#isCutShort = !hasTimeLeft
        if (queue.length === 0 || !hasTimeLeft) this.#queues.delete(from)
        if (hasTimeLeft) continue
        if (queue.length > 0) this.#queues.set(from, queue)
        return
      }
    } finally {
      this.#isRunning = false
    }
  }

  stop(): void {
    for (const queue of this.#queues.values()) queue.clear()
  }

  /** Returns false if the time slice is over. */
  #read(from: PeerId, queue: Queue<BatchReader | 'loss'>): boolean {
    const { onRecord, onLoss, onTaken } = this.#options
    let takenBytes = 0
    let hasTimeLeft = true
    for (let item = queue.first; item !== undefined; item = queue.first) {
      hasTimeLeft = !this.#timeSlice.isOver()
      if (!hasTimeLeft) break
      if (item === 'loss') {
        queue.shift()
        onLoss(from)
        continue
      }
      const { leftBytes } = item
      const record = item.next()
      if (record === undefined) onLoss(from)
      else if (!onRecord(from, record)) {
        item.rewind(leftBytes)
        break
      }
      takenBytes += leftBytes - item.leftBytes
      if (item.leftBytes === 0) queue.shift()
    }
    if (takenBytes > 0) onTaken(from, takenBytes)
    return hasTimeLeft
  }
}
