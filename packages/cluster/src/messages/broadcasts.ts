/** Queues this peer's broadcasts for their receivers, notes which were left out, and paces the sender. */
import type { Instant } from '@quorate/kernel'
import { type MessageBatch, messageBits, releaseBytes } from '../contract/messages.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { Channel } from './channel.ts'
import { bitsOf } from './member-bits.ts'

export class Broadcasts {
  /** The channels to the live members that take broadcasts. */
  readonly receivers = new Set<Channel>()
  count = 0
  readonly #parts: Pick<ClusterParts, 'context' | 'membership' | 'timing'>
  readonly #active: ReadonlySet<Channel>
  #lastAt: Instant = 0
  #bytes = 0
  #releasedBytes = 0

  constructor(
    parts: Pick<ClusterParts, 'context' | 'membership' | 'timing'>,
    active: ReadonlySet<Channel>,
  ) {
    this.#active = active
    this.#parts = parts
  }

  /** Whether there has been a broadcast or a one-way batch. */
  get hasSent(): boolean {
    return this.#bytes > 0
  }

  /** The application counts its bytes from its start, also across a change of its identity. */
  countFrom(former: Broadcasts): void {
    this.#bytes = former.#bytes
    this.#releasedBytes = former.#releasedBytes
  }

  add(batch: MessageBatch, now: Instant): void {
    this.#lastAt = now
    this.#bytes += batch.bytes.length
    this.count++
    for (const channel of this.receivers) {
      if (channel.hasRoom(this.#parts.timing)) channel.outflow.add(batch)
      else {
        this.#parts.context.mark('broadcast-skipped') // Broadcasts left out a receiver with a full queue.
        channel.outflow.skip(now)
      }
    }
  }

  countOneWay(channel: Channel, { bytes }: MessageBatch): void {
    this.#bytes += bytes.length
    channel.hasOneWay = true
  }

  setReceiver(channel: Channel, isReceiver: boolean): void {
    const { count } = this
    if (isReceiver === this.receivers.has(channel)) return
    if (isReceiver) {
      this.receivers.add(channel)
      if (count > channel.broadcastsSeen) channel.outflow.skip(this.#lastAt)
    } else {
      this.receivers.delete(channel)
      channel.broadcastsSeen = count
    }
  }

  /** Lets the application broadcast more, as far as the slowest healthy receiver allows. */
  release(): void {
    if (this.#bytes - this.#releasedBytes < releaseBytes) return
    let waiting = 0
    for (const channel of this.#active) {
      if (!channel.isStalled(this.#parts.timing))
        waiting = Math.max(waiting, channel.outflow.broadcastBytes)
    }
    const bytes = this.#bytes - waiting
    if (bytes - this.#releasedBytes < releaseBytes) return
    this.#releasedBytes = bytes
    this.#parts.context.push({ type: 'broadcasts-released', bytes })
  }

  /** A member that this peer takes for dead may be alive, and hear only that this peer has left. */
  haveReached(channel: Channel): boolean {
    const { peer, outflow, broadcastsSeen } = channel
    if (this.receivers.has(channel)) return outflow.isSettled
    const member = this.#parts.membership.get(peer)
    if (channel.hasOneWay && member?.status !== 'left' && !outflow.isSettled) return false
    if (member?.status !== 'dead' || !(bitsOf(member) & messageBits.takesBroadcasts)) return true
    return outflow.isSettled && broadcastsSeen === this.count
  }
}
