/**
 * Reads the batches of each sender in order, in time slices, and takes turns between the senders. It
 * pauses before a broadcast while many calls of its handler run, which slows the sender.
 */
import type { MessagesNotice } from '@quorate/cluster'
import type { Clock, PeerId } from '@quorate/kernel'
import { Queue } from '@quorate/replicated-state'
import { TimeSlice } from '../operations/time-slice.ts'
import { BatchReader, type MessageRecord } from './records.ts'

/** The kind of handlers that a batch or a loss is for; undefined for all. */
export type Audience = Extract<MessagesNotice, { type: 'messages' }>['only']

interface Arrival {
  readonly item: BatchReader | 'loss'
  only: Audience
}

export interface ReceiverOptions {
  readonly clock: Pick<Clock, 'now' | 'soon'>
  /** Returns false if the record must wait. The next `run` offers it again. */
  readonly onRecord: (from: PeerId, record: MessageRecord, only: Audience) => boolean
  readonly onLoss: (from: PeerId, only: Audience) => void
  readonly onTaken: (from: PeerId, bytes: number) => void
  /** Called at the end of an event-loop iteration in which something was read. */
  readonly afterSlice: () => void
}

export class Receiver {
  readonly #options: ReceiverOptions
  readonly #timeSlice: TimeSlice
  /** A loss keeps its place among the batches. The sender that has waited longest is first. */
  readonly #queues = new Map<PeerId, Queue<Arrival>>()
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

  add(from: PeerId, item: Uint8Array | 'loss', only?: Audience): void {
    const queue = this.#queues.get(from) ?? new Queue<Arrival>()
    this.#queues.set(from, queue)
    const last = queue.at(queue.length - 1)
    if (item !== 'loss') queue.push({ item: new BatchReader(item), only })
    else if (last?.item !== item) queue.push({ item, only })
    else if (last.only !== only) last.only = undefined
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
  #read(from: PeerId, queue: Queue<Arrival>): boolean {
    const { onRecord, onLoss, onTaken } = this.#options
    let takenBytes = 0
    let hasTimeLeft = true
    for (let next = queue.first; next !== undefined; next = queue.first) {
      const { item, only } = next
      hasTimeLeft = !this.#timeSlice.isOver()
      if (!hasTimeLeft) break
      if (item === 'loss') {
        queue.shift()
        onLoss(from, only)
        continue
      }
      const { leftBytes } = item
      const record = item.next()
      if (record === undefined) onLoss(from, only)
      else if (!onRecord(from, record, only)) {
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
