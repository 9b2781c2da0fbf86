/**
 * Carries a snapshot of one member's applied state to another, so that an operator's tool can show
 * keys without following the log. The requesting peer pulls one chunk at a time, and the asked peer
 * encodes only as much as that chunk needs.
 *
 * A plain copy needs no leader, and may be stale. A linearizable copy starts only after a read that
 * the asked peer began once it had the request (invariant S4).
 *
 * The bytes go to the host in notices. They never enter the log or the copy of the requesting
 * peer, so they cannot affect a read, a lock or an election.
 */
import {
  earliest,
  type Instant,
  minWindowBytes,
  type PeerId,
  SendWindow,
  type Timing,
} from '@quorate/kernel'
import { keysPerTurn, SnapshotWriter, type StateEffect } from '@quorate/replicated-state'
import type { CopyChunk, CopyRange } from '../contract/admin.ts'
import type { ClusterInput } from '../contract/cluster.ts'
import type { Component } from '../routing/component.ts'
import type { Inbound } from '../routing/inbox.ts'
import { copyReadsBelow } from '../routing/news.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { CopyReply, CopyRequest } from '../wire/generated/admin.js'
import { partIn } from './copy-scope.ts'

const askEveryMs = 250

/** Either side gives a snapshot up when the other has been silent for this long. */
export const copyIdleMs = 5_000

/** Each snapshot retains a list of all keys. A further request waits for one to end. */
export const maxServedCopies = 4

/** The same for linearizable copies, which are small. Those that wait for their read count too. */
export const maxServedReads = 16

export const maxCopyChunkBytes = 128 * 1024

/** Every call of `work` yields a part. */
const pace = { keysPerTurn: 2 * keysPerTurn, partBytes: 0 }

const noBytes = new Uint8Array(0)

interface Asked extends CopyRange {
  sendAt: Instant
  readonly until: Instant
}

interface Served {
  readonly to: PeerId
  readonly request: CopyRequest
  /** The id of a linearizable copy's read. There is no writer until that read is done. */
  readonly read: number | undefined
  writer?: SnapshotWriter
  /** Sizes the chunks. The request for a later offset acknowledges a chunk. */
  readonly window: SendWindow
  /** The writer's latest part, and its offset in the snapshot. */
  part: Uint8Array
  start: number
  until: Instant
}

interface CopyParts {
  readonly timing: Pick<Timing, 'leaseMs'>
  readonly auto: { readonly holdsUntil: Instant }
  readonly membership: Pick<ClusterParts['membership'], 'get'>
  readonly state: Pick<
    ClusterParts['state'],
    'replica' | 'appliedIndex' | 'commitIndex' | 'session'
  >
  readonly connections: Pick<ClusterParts['connections'], 'sendAdmin'>
  readonly context: Pick<ClusterParts['context'], 'push' | 'to'>
}

export class StateCopies implements Component {
  readonly #parts: CopyParts
  /** Tells this process run's requests from those of an earlier run. */
  readonly #nonce: string
  readonly #asked = new Map<number, Asked>()
  readonly #served = new Map<string, Served>()
  /** All copies leave by the same link, and each gets an equal part of this window. */
  readonly #window: SendWindow
  #lastRead = copyReadsBelow

  constructor(parts: CopyParts, nonce: string) {
    this.#parts = parts
    this.#nonce = nonce
    this.#window = new SendWindow(parts.timing)
  }

  onInput(input: ClusterInput, now: Instant): void {
    if (input.type === 'withdraw-request') this.#asked.delete(input.id)
    if (input.type !== 'ask-copy') return
    this.#asked.set(input.id, { ...input.range, sendAt: now, until: now + copyIdleMs })
  }

  onMessage(from: PeerId, inbound: Inbound, now: Instant): void {
    if (inbound.type !== 'admin') return
    const { copyRequest, readRequest, copyReply } = inbound.message
    if (copyRequest !== undefined) this.#onRequest(from, copyRequest, false, now)
    else if (readRequest !== undefined) this.#onRequest(from, readRequest, true, now)
    else if (copyReply !== undefined) this.#onReply(from, copyReply)
  }

  onState(effect: StateEffect, now: Instant): void {
    if (effect.type !== 'readable') return
    for (const served of this.#served.values()) {
      if (served.read === effect.id) this.#start(served, now)
    }
  }

  deadline(): Instant | undefined {
    let first: Instant | undefined
    for (const { sendAt } of this.#asked.values()) first = earliest(first, sendAt)
    for (const { until } of this.#served.values()) first = earliest(first, until)
    return first
  }

  work(now: Instant): void {
    for (const [key, { until, read }] of this.#served) {
      if (now < until) continue
      this.#forget(key)
      if (read !== undefined) this.#parts.context.to('state', { type: 'withdraw-read', id: read })
    }
    for (const [id, asked] of this.#asked) if (now >= asked.sendAt) this.#send(id, asked, now)
  }

  #send(id: number, asked: Asked, now: Instant): void {
    const { membership, connections } = this.#parts
    const { peer, offset, until, scope, isLinearizable } = asked
    if (membership.get(peer) === undefined || now >= until) return this.#finish(id, undefined)
    asked.sendAt = now + askEveryMs
    const request = { copy: this.#wireId(asked), offset, ...(scope && { scope }) }
    connections.sendAdmin(peer, { [isLinearizable ? 'readRequest' : 'copyRequest']: request }, now)
  }

  #onReply(from: PeerId, { copy, offset, ...chunk }: CopyReply): void {
    for (const [id, asked] of this.#asked) {
      if (asked.peer !== from || asked.offset !== offset || this.#wireId(asked) !== copy) continue
      // The decoded bytes are a view of the whole frame.
      this.#finish(
        id,
        chunk.index === 0 ? undefined : { ...chunk, bytes: new Uint8Array(chunk.bytes) },
      )
    }
  }

  #onRequest(from: PeerId, request: CopyRequest, isRead: boolean, now: Instant): void {
    const { state, context, timing } = this.#parts
    const key = `${from}/${request.copy}`
    const known = this.#served.get(key)
    if (known !== undefined && known.writer === undefined) return
    if (known || request.offset > 0 || state.appliedIndex === 0 || state.replica.isExcerpt)
      return this.#reply(from, request, now)
    const alike = [...this.#served.values()].filter(({ read }) => (read !== undefined) === isRead)
    if (alike.length >= (isRead ? maxServedReads : maxServedCopies)) return
    // An entry may be half applied, which the node records would show. The request is repeated.
    if (!isRead && state.appliedIndex < state.commitIndex) return
    const read = isRead ? --this.#lastRead : undefined
    const [window, until] = [new SendWindow(timing, this.#window), now + copyIdleMs]
    const served = { to: from, request, read, window, part: noBytes, start: 0, until }
    this.#served.set(key, served)
    if (read === undefined) this.#start(served, now)
    else context.to('state', { type: 'read', id: read, isUnrefusable: true })
  }

  /**
   * Refuses a linearizable copy of too many keys, because the leader can send its log instead. Also
   * refuses one while this cluster may be running beside its replacement, and so grants no sessions.
   */
  #start(served: Served, now: Instant): void {
    const { replica, session } = this.#parts.state
    const { to, request, read } = served
    const part = request.scope && partIn(replica, request.scope)
    const isCurrent = session?.isAlive(now) === true && now < this.#parts.auto.holdsUntil
    const isRefused = read !== undefined && (part === undefined || !isCurrent)
    if (isRefused) this.#forget(`${to}/${request.copy}`)
    else served.writer = new SnapshotWriter(replica, pace, part)
    this.#reply(to, request, now)
  }

  #reply(to: PeerId, { copy, offset }: CopyRequest, now: Instant): void {
    const key = `${to}/${copy}`
    const served = this.#served.get(key)
    const chunk =
      served?.writer &&
      chunkAt(served, served.writer, offset, this.#chunkBytes(served, offset, now))
    if (served !== undefined && chunk !== undefined) {
      served.until = now + copyIdleMs
      if (served.window.messagesInFlight === 0)
        served.window.onSent(offset + 1, chunk.bytes.length, now)
    }
    if (chunk?.isLast) this.#forget(key)
    const { index = 0, bytes = noBytes, isLast = false } = chunk ?? {}
    const copyReply = { copy, offset, index, bytes: bytes as Uint8Array<ArrayBuffer>, isLast }
    this.#parts.connections.sendAdmin(to, { copyReply }, now)
  }

  /** The next chunk's size. If a request is repeated, the answer is probably only late, so the second is small. */
  #chunkBytes({ window }: Served, offset: number, now: Instant): number {
    window.onAcknowledged(offset, now)
    if (window.messagesInFlight > 0) return minWindowBytes
    const share = Math.floor(this.#window.size(now) / this.#served.size)
    return Math.max(minWindowBytes, Math.min(window.room(now), share, maxCopyChunkBytes))
  }

  #forget(key: string): void {
    this.#served.get(key)?.window.clear()
    this.#served.delete(key)
  }

  #finish(id: number, chunk: CopyChunk | undefined): void {
    this.#asked.delete(id)
    this.#parts.context.push({ type: 'copy-answer', id, chunk })
  }

  #wireId({ copy }: CopyRange): string {
    return `${this.#nonce}/${copy}`
  }
}

/** Returns undefined unless the offset is in the current part, or at the start of the next. */
function chunkAt(
  served: Served,
  writer: SnapshotWriter,
  offset: number,
  maxBytes: number,
): CopyChunk | undefined {
  if (offset === served.start + served.part.length && !writer.isDone) {
    writer.work()
    served.start = offset
    served.part = writer.parts.pop() ?? noBytes
  }
  const from = offset - served.start
  if (from < 0 || from > served.part.length) return undefined
  const bytes = served.part.subarray(from, from + maxBytes)
  const isLast = writer.isDone && from + bytes.length === served.part.length
  return { index: writer.last.index, bytes, isLast }
}
