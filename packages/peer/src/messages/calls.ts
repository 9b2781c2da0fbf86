/**
 * The requests that this peer has made, until their replies.
 *
 * A request to the leader is sent again only if its handler certainly did not run. Each attempt has a
 * new id, so a late answer to an earlier one is ignored.
 */
import { Buffer } from 'node:buffer'
import { randomInt } from 'node:crypto'
import type { MessagesNotice } from '@quorate/cluster'
import type { PeerId } from '@quorate/kernel'
import { detached } from '../async/async-context.ts'
import { onAbort } from '../async/on-abort.ts'
import type { PeerHost } from '../contract/peer-host.ts'
import type { Format } from './formats.ts'
import { kinds, type MessageRecord, type Payload } from './records.ts'
import {
  areTooMany,
  handlerError,
  type RequestError,
  type RequestFailure,
  requestError,
} from './request-errors.ts'
import type { Sender } from './sender.ts'

/** Gossip can keep a member alive that no link reaches, so those that owe replies are probed. */
const probeEveryMs = 5_000

/** The pause after a refusal by a leader that has not begun or has ended. It doubles with each. */
const firstRetryMs = 10
const maxRetryMs = 320

const retried: readonly RequestFailure[] = ['not-leader', 'draining', 'gone']

export interface Request {
  /** A member's id, or `leader`. */
  readonly to: string
  readonly topic: string
  readonly value: Payload
  readonly valueBytes: number
  readonly format: Format
  readonly signal: AbortSignal | undefined
}

interface Call extends PromiseWithResolvers<unknown> {
  readonly request: Request
  /** The current attempt; undefined while the call waits for a leader. */
  attempt: { readonly id: number; readonly peer: PeerId } | undefined
  retryMs: number
  cause?: string
  readonly removeListener: (() => void) | undefined
}

export class Calls {
  readonly #host: Pick<PeerHost, 'cluster' | 'clock' | 'dispatch'>
  readonly #sender: Sender
  readonly #onFailed: () => void
  readonly #sent = new Map<number, Call>()
  /** The requests for the leader that are not under way, in order. */
  readonly #waiting = new Set<Call>()
  /** How many replies each member owes. */
  readonly #awaited = new Map<PeerId, number>()
  #bytes = 0
  /** A random start keeps a reply to an earlier run of this peer from matching a request. */
  #lastId = randomInt(2 ** 47)
  #cancelRetry: (() => void) | undefined
  #cancelProbe: (() => void) | undefined

  constructor(
    host: Pick<PeerHost, 'cluster' | 'clock' | 'dispatch'>,
    sender: Sender,
    onFailed: () => void,
  ) {
    this.#host = host
    this.#sender = sender
    this.#onFailed = onFailed
  }

  get awaitsAny(): boolean {
    return this.#awaited.size > 0
  }

  awaits(peer: PeerId): boolean {
    return this.#awaited.has(peer)
  }

  start(request: Request): Promise<unknown> {
    const { signal, valueBytes } = request
    if (signal?.aborted)
      throw requestError(request, 'aborted', 'not-applied', { cause: signal.reason })
    if (areTooMany(this.#sent.size + this.#waiting.size + 1, this.#bytes + valueBytes)) {
      this.#onFailed()
      throw requestError(request, 'overloaded', 'not-applied')
    }
    const { promise, resolve, reject } = Promise.withResolvers<unknown>()
    const removeListener = signal && onAbort(signal, () => this.#onAborted(call))
    const call: Call = {
      request,
      promise,
      resolve,
      reject,
      attempt: undefined,
      retryMs: firstRetryMs,
      removeListener,
    }
    this.#bytes += valueBytes
    if (request.to !== 'leader') this.#send(call, request.to)
    else if (this.#waiting.add(call).size === 1) this.retry()
    return promise
  }

  /** Sends the requests that wait for a leader, if there is one. */
  retry(): void {
    this.#cancelRetry?.()
    this.#cancelRetry = undefined
    const { leader } = this.#host.cluster.election
    for (const call of this.#waiting) {
      if (leader === undefined) return this.#retryAfter(maxRetryMs)
      this.#waiting.delete(call)
      this.#send(call, leader)
    }
  }

  onAnswer(from: PeerId, { kind, id, topic: code, value }: MessageRecord): void {
    const call = this.#sent.get(id)
    if (call?.attempt?.peer !== from) return
    const { topic, format } = call.request
    const text = () => Buffer.from(value).toString()
    if (kind === kinds.refusal) return this.#fail(call, text() as RequestFailure, 'not-applied')
    if (kind === kinds.cause) {
      call.cause = text()
      return
    }
    this.#end(call)
    try {
      if (kind === kinds.failure) throw handlerError(topic, code, text(), call.cause)
      call.resolve(format.decode(topic, value))
    } catch (error) {
      call.reject(error)
    }
  }

  onFailed({
    to,
    reason,
    sentUpTo,
    unsent,
  }: Extract<MessagesNotice, { type: 'requests-failed' }>): void {
    for (const id of unsent) {
      const call = this.#sent.get(id)
      if (call !== undefined) this.#fail(call, reason, 'not-applied')
    }
    for (const [id, call] of this.#sent) {
      if (id > sentUpTo) break
      if (call.attempt?.peer === to) this.#fail(call, reason, 'unknown')
    }
  }

  stop(): void {
    this.#cancelProbe?.()
    this.#cancelRetry?.()
    for (const call of this.#waiting) this.#fail(call, 'stopped', 'not-applied')
    for (const call of this.#sent.values()) this.#fail(call, 'stopped', 'unknown')
  }

  #send(call: Call, peer: PeerId): void {
    const { to, topic, value, valueBytes } = call.request
    const id = ++this.#lastId
    call.attempt = { id, peer }
    this.#sent.set(id, call)
    this.#awaited.set(peer, (this.#awaited.get(peer) ?? 0) + 1)
    const kind = to === 'leader' ? kinds.leaderRequest : kinds.request
    this.#sender.send(peer, { kind, id, topic, value }, valueBytes)
    if (this.#cancelProbe === undefined) this.#probeLater()
  }

  #probeLater(): void {
    const { clock } = this.#host
    const probe = () => {
      this.#cancelProbe = undefined
      if (!this.awaitsAny) return
      this.#probeLater()
      const awaited = [...this.#awaited.keys()]
      this.#host.dispatch({ type: 'send-messages', batches: [], taken: [], awaited })
    }
    this.#cancelProbe = detached(() => clock.setTimer(clock.now() + probeEveryMs, probe))
  }

  #onAborted(call: Call): void {
    const { attempt, request } = call
    if (attempt !== undefined) {
      this.#sender.send(
        attempt.peer,
        { kind: kinds.cancel, id: attempt.id, topic: '', value: '' },
        0,
      )
    }
    this.#fail(call, 'aborted', attempt ? 'unknown' : 'not-applied', {
      cause: request.signal?.reason,
    })
  }

  #fail(
    call: Call,
    reason: RequestFailure,
    outcome: RequestError['outcome'],
    options?: ErrorOptions,
  ): void {
    if (call.request.to === 'leader' && outcome === 'not-applied' && retried.includes(reason)) {
      this.#endAttempt(call)
      this.#waiting.add(call)
      this.#retryAfter(call.retryMs)
      call.retryMs = Math.min(2 * call.retryMs, maxRetryMs)
      return
    }
    this.#end(call)
    this.#onFailed()
    call.reject(
      requestError(
        call.request,
        reason,
        outcome,
        options,
        reason === 'undecodable' ? call.cause : undefined,
      ),
    )
  }

  #retryAfter(ms: number): void {
    const { clock } = this.#host
    this.#cancelRetry ??= detached(() => clock.setTimer(clock.now() + ms, () => this.retry()))
  }

  #end(call: Call): void {
    this.#endAttempt(call)
    this.#waiting.delete(call)
    this.#bytes -= call.request.valueBytes
    call.removeListener?.()
  }

  #endAttempt(call: Call): void {
    if (call.attempt === undefined) return
    const { id, peer } = call.attempt
    const awaited = (this.#awaited.get(peer) ?? 1) - 1
    if (awaited > 0) this.#awaited.set(peer, awaited)
    else this.#awaited.delete(peer)
    this.#sent.delete(id)
    call.attempt = undefined
  }
}
