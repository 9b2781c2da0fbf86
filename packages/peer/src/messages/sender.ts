/**
 * Gathers outgoing messages into batches, and gives them to the host in few commands. Requests and
 * replies leave at the end of the current task, and broadcasts at the end of the event-loop iteration.
 */
import { type MessageBatch, releaseBytes } from '@quorate/cluster'
import type { PeerId } from '@quorate/kernel'
import { queueMicrotask } from '@quorate/runtime'
import { detached } from '../async/async-context.ts'
import type { PeerHost } from '../contract/peer-host.ts'
import { TimeSlice } from '../operations/time-slice.ts'
import { BatchWriter, kinds, type MessageRecord, type Payload } from './records.ts'

/** `broadcast` resolves at once while less than this waits for a healthy receiver. */
const maxWaitingBytes = 4 * releaseBytes

const resolved = Promise.resolve()

export class Sender {
  readonly #host: Pick<PeerHost, 'id' | 'dispatch'>
  readonly #toSelf: (bytes: Uint8Array) => void
  readonly #writer = new BatchWriter()
  readonly #timeSlice: TimeSlice
  #open:
    | { readonly to: PeerId | undefined; readonly isOneWay: boolean; readonly requests: number[] }
    | undefined
  #batches: MessageBatch[] = []
  #batchedBytes = 0
  readonly #taken = new Map<PeerId, number>()
  #isFlushDue = false
  #broadcastBytes = 0
  #releasedBytes = 0
  /** The bytes that this peer has sent to itself and not processed yet. */
  #ownBytes = 0
  /** All paced broadcasts share one promise, so callers that never await it add nothing. */
  #paced: PromiseWithResolvers<void> | undefined

  constructor(
    host: Pick<PeerHost, 'id' | 'dispatch' | 'clock'>,
    toSelf: (bytes: Uint8Array) => void,
  ) {
    this.#host = host
    this.#toSelf = toSelf
    this.#timeSlice = new TimeSlice(host.clock, () => {
      this.flush()
      this.#resume()
    })
  }

  /** Resolves when the caller may send more. A loop of such calls leaves time for heartbeats. */
  broadcast(topic: string, value: Payload, valueBytes: number, to?: PeerId): Promise<void> {
    this.#add(to, { kind: kinds.broadcast, id: 0, topic, value }, valueBytes)
    if (!this.#timeSlice.isOver() && !this.#isFull) return resolved
    this.#paced ??= Promise.withResolvers()
    return this.#paced.promise
  }

  send(to: PeerId, record: MessageRecord<Payload>, valueBytes: number): void {
    this.#add(to, record, valueBytes)
    if (this.#isFlushDue) return
    this.#isFlushDue = true
    queueMicrotask(this.flush)
  }

  /** Notes received bytes as processed. The next command reports them. */
  taken(from: PeerId, bytes: number): void {
    if (from !== this.#host.id) this.#taken.set(from, (this.#taken.get(from) ?? 0) + bytes)
    else {
      const wasFull = this.#isFull
      this.#ownBytes -= bytes
      if (wasFull) this.#resume()
    }
  }

  onReleased(bytes: number): void {
    this.#releasedBytes = bytes
    this.#resume()
  }

  readonly flush = (): void => {
    this.#isFlushDue = false
    this.#close()
    if (this.#batches.length === 0 && this.#taken.size === 0) return
    const { id } = this.#host
    const own = this.#batches.filter(({ to }) => to === id)
    const batches = own.length === 0 ? this.#batches : this.#batches.filter(({ to }) => to !== id)
    const taken = [...this.#taken]
    this.#batches = []
    this.#batchedBytes = 0
    this.#taken.clear()
    for (const { bytes } of own) detached(() => queueMicrotask(() => this.#toSelf(bytes)))
    if (batches.length + taken.length > 0)
      this.#host.dispatch({ type: 'send-messages', batches, taken })
  }

  /** Lets the paced broadcasts return, because nothing more will be released. */
  stop(): void {
    this.#ownBytes = Number.NEGATIVE_INFINITY
    this.onReleased(Number.POSITIVE_INFINITY)
  }

  get #isFull(): boolean {
    return Math.max(this.#broadcastBytes - this.#releasedBytes, this.#ownBytes) >= maxWaitingBytes
  }

  #resume(): void {
    if (this.#isFull) return
    this.#paced?.resolve()
    this.#paced = undefined
  }

  #add(to: PeerId | undefined, record: MessageRecord<Payload>, valueBytes: number): void {
    const isRequest = record.kind === kinds.request || record.kind === kinds.leaderRequest
    const isOneWay = record.kind === kinds.broadcast
    // The host may refuse a batch of requests, and must not drop a reply with it.
    const open = this.#open
    const fits =
      open?.isOneWay === isOneWay && open.to === to && open.requests.length > 0 === isRequest
    if (!fits || !this.#writer.add(record, valueBytes)) {
      this.#close()
      this.#open = { to, isOneWay, requests: [] }
      this.#writer.add(record, valueBytes)
    }
    if (isRequest) this.#open?.requests.push(record.id)
    // The host bounds what waits. A caller that never yields must not pile batches up before it.
    const isLarge = valueBytes >= releaseBytes
    if (isOneWay && (isLarge || this.#batchedBytes >= releaseBytes)) this.flush()
  }

  #close(): void {
    if (this.#open === undefined) return
    const { to, isOneWay, requests } = this.#open
    const bytes = this.#writer.finish()
    this.#open = undefined
    this.#batches.push({ to, isOneWay, bytes, requests })
    this.#batchedBytes += bytes.length
    if (to === this.#host.id) this.#ownBytes += bytes.length
    else if (isOneWay) this.#broadcastBytes += bytes.length
  }
}
