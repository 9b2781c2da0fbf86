/**
 * Queues this peer's broadcasts for their receivers, and paces the sender. It keeps the latest ones,
 * because gossip is late to announce a new member or its first handler.
 */
import { assert, type Instant } from '@quorate/kernel'
import { Queue } from '@quorate/replicated-state'
import { type MessageBatch, messageBits, releaseBytes } from '../contract/messages.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { Channel } from './channel.ts'
import { bitsOf } from './member-bits.ts'
import { batchOverhead } from './outflow.ts'

type KeptBatch = MessageBatch & { readonly keptAt: Instant }

const maxKeptBytes = 4 * 2 ** 20
const minKeptMs = 5_000

export class Broadcasts {
  /** The channels to the live members that take broadcasts. */
  readonly receivers = new Set<Channel>()
  #count = 0
  readonly #parts: Pick<ClusterParts, 'context' | 'membership' | 'timing'>
  readonly #active: ReadonlySet<Channel>
  readonly #kept = new Queue<KeptBatch>()
  #keptBytes = 0
  /** The time of the latest broadcast that is no longer kept. */
  #forgottenAt: Instant = 0
  #lastAt: Instant = Number.NEGATIVE_INFINITY
  /** When this peer first heard of another member. */
  #metAt: Instant | undefined
  #bytes = 0
  #releasedBytes = 0

  constructor(
    parts: Pick<ClusterParts, 'context' | 'membership' | 'timing'>,
    active: ReadonlySet<Channel>,
  ) {
    this.#active = active
    this.#parts = parts
  }

  get hasBroadcast(): boolean {
    return this.#count > 0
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

  onMember(now: Instant): void {
    this.#metAt ??= now
  }

  haveLeftOut({ run }: Channel): boolean {
    return run.broadcastsSeen < this.#count
  }

  /** Gives up the kept broadcasts for this member, because a later batch goes first. */
  pass({ run }: Channel): void {
    run.passBroadcasts(this.#count)
  }

  add(batch: MessageBatch, now: Instant): void {
    this.#lastAt = now
    this.#bytes += batch.bytes.length
    this.#count++
    this.#kept.push({ to: undefined, bytes: batch.bytes, requests: batch.requests, keptAt: now })
    this.#keptBytes += batch.bytes.length + batchOverhead
    this.#forget(now)
    for (const { run } of this.receivers) {
      assert(run.broadcastsSeen === this.#count - 1, 'a receiver knows of all earlier broadcasts')
      run.seeBroadcasts(this.#count)
      if (run.hasRoom(this.#parts.timing)) run.outflow.add(batch)
      else {
        this.#parts.context.mark('broadcast-skipped') // Broadcasts left out a receiver with a full queue.
        run.outflow.skip(now)
      }
    }
  }

  countOneWay(channel: Channel, { bytes }: MessageBatch, now: Instant): void {
    channel.onOneWay(now)
    this.#bytes += bytes.length
  }

  /** Queues the broadcasts that have left the member out, or a notice of those that it cannot get. */
  queueKept(channel: Channel, now: Instant): void {
    const count = this.#count
    const { peer, run } = channel
    const { outflow, broadcastsSeen } = run
    if (broadcastsSeen === count) return
    this.#forget(now)
    const member = this.#parts.membership.get(peer)
    const readsKept = member ? (bitsOf(member) & messageBits.readsKept) !== 0 : run.hasHandler
    const forgotten = count - this.#kept.length
    if (broadcastsSeen < forgotten) outflow.skip(this.#forgottenAt)
    for (let seen = Math.max(broadcastsSeen, forgotten); seen < count; seen++) {
      const batch = this.#kept.at(seen - forgotten) as KeptBatch
      const mayGet = readsKept && run.mayGet(seen + 1)
      if (mayGet && run.hasRoom(this.#parts.timing)) outflow.add(batch)
      else outflow.skip(batch.keptAt)
    }
    run.seeBroadcasts(count)
    channel.onKeptBroadcasts()
  }

  /** Until when this peer may still hear of a member or a handler that its last broadcast is for. */
  awaitsReceiversUntil(): Instant {
    const { membership, timing } = this.#parts
    const keptUntil = this.#lastAt + this.#keptMs
    if (this.#metAt === undefined || membership.isVerifying) return keptUntil
    // That is ten rounds of gossip.
    return Math.min(keptUntil, Math.max(this.#lastAt, this.#metAt) + 2 * timing.probeIntervalMs)
  }

  /** Lets the application broadcast more, as far as the slowest healthy receiver allows. */
  release(): void {
    if (this.#bytes - this.#releasedBytes < releaseBytes) return
    let waiting = 0
    for (const { run } of this.#active) {
      if (!run.progress.isStalled(this.#parts.timing))
        waiting = Math.max(waiting, run.outflow.broadcastBytes)
    }
    const bytes = this.#bytes - waiting
    if (bytes - this.#releasedBytes < releaseBytes) return
    this.#releasedBytes = bytes
    this.#parts.context.push({ type: 'broadcasts-released', bytes })
  }

  /** A member that this peer takes for dead may be alive, and hear only that this peer has left. */
  haveReached(channel: Channel): boolean {
    const { peer, run } = channel
    const { outflow, broadcastsSeen } = run
    if (this.receivers.has(channel)) return outflow.isSettled
    const member = this.#parts.membership.get(peer)
    if (member?.status === 'left') return true
    const isMissed = member?.status === 'dead' && bitsOf(member) & messageBits.takesBroadcasts
    if (isMissed || (run.hasHandler && channel.hasOneWay))
      return outflow.isSettled && broadcastsSeen === this.#count
    return outflow.isSettled || !channel.hasOneWay
  }

  get #keptMs(): number {
    return Math.max(minKeptMs, 4 * this.#parts.timing.probeIntervalMs)
  }

  #forget(now: Instant): void {
    for (let batch = this.#kept.first; batch !== undefined; batch = this.#kept.first) {
      if (this.#keptBytes <= maxKeptBytes && now <= batch.keptAt + this.#keptMs) return
      this.#kept.shift()
      this.#keptBytes -= batch.bytes.length + batchOverhead
      this.#forgottenAt = batch.keptAt
    }
  }
}
