/** Implements `peer.messages`: checks the arguments, and connects the parts with the host. */
import type { MessageMark, MessagesNotice } from '@quorate/cluster'
import type { Instant, PeerId } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { queueMicrotask } from '@quorate/runtime'
import { type AbortOptions, checkOptions, noOptions } from '../arguments/operation-arguments.ts'
import { requireFields, requireRule } from '../arguments/rules.ts'
import { detached } from '../async/async-context.ts'
import type { PeerHost } from '../contract/peer-host.ts'
import type { Jobs } from '../jobs/jobs.ts'
import type { LeaderCalls } from '../leading/leader-calls.ts'
import { stoppedError } from '../model/errors.ts'
import type { PeerStatus } from '../status/peer-status.ts'
import { askAll } from './ask-all.ts'
import { Calls } from './calls.ts'
import {
  bytesFormat,
  checkedSize,
  checkTopic,
  type Format,
  jsonFormat,
  textFormat,
} from './formats.ts'
import { type Handler, Handlers } from './handlers.ts'
import type {
  HandleOptions,
  MessageHandler,
  Messages,
  MessagesView,
  Topic,
  TopicSchema,
} from './messages.ts'
import { type Audience, Receiver } from './receiver.ts'
import { Recipients } from './recipients.ts'
import { kinds, type MessageRecord } from './records.ts'
import { requestError } from './request-errors.ts'
import { Sender } from './sender.ts'

export interface ExchangeOptions {
  readonly host: PeerHost
  readonly status: PeerStatus
  readonly jobs: Jobs
  readonly leaderCalls: LeaderCalls
  readonly warn: (text: string, fields: object) => void
}

export class Exchange {
  readonly messages: Messages = {
    ...this.#view(bytesFormat),
    json: {
      ...this.#view(jsonFormat),
      topic: (name, options) => this.#topic(name, options) as never,
    },
    text: this.#view(textFormat),
    hooks: {
      signListeners: new Set(),
      keepFor: (topic, members) => {
        const keepFor = { topic, members }
        if (!this.#isStopping)
          this.#host.dispatch({ type: 'send-messages', batches: [], taken: [], keepFor })
      },
    },
  }
  readonly #host: PeerHost
  readonly #status: PeerStatus
  readonly #sender: Sender
  readonly #calls: Calls
  readonly #handlers: Handlers
  readonly #receiver: Receiver
  readonly #recipients: Recipients
  /** Since when there is a handler, and one that catches up. */
  #since: Instant | undefined
  #catchUpSince: Instant | undefined
  #isStopping = false

  constructor({ host, status, jobs, leaderCalls, warn }: ExchangeOptions) {
    const { clock } = host
    const sender = new Sender(host, (bytes) => this.#receiver.add(host.id, bytes))
    this.#host = host
    this.#status = status
    this.#sender = sender
    this.#recipients = new Recipients(host)
    this.#calls = new Calls(host, sender, () => this.#count('request-failed'))
    const count = (mark: MessageMark) => this.#count(mark)
    this.#handlers = new Handlers({
      leaderCalls,
      jobs,
      status,
      sender,
      warn,
      pacing: { clock, calls: this.#calls, resume: () => this.#receiver.run() },
      count,
      now: () => clock.now(),
    })
    this.#receiver = new Receiver({
      clock,
      onRecord: (from, record, only) => this.#onRecord(from, record, only),
      onLoss: (from, only) => this.#handlers.onLoss(from, only),
      onTaken: (from, bytes) => sender.taken(from, bytes),
      afterSlice: sender.flush,
    })
  }

  onNotice(notice: MessagesNotice): void {
    if (notice.type === 'messages') {
      this.#recipients.onHeard(notice.from)
      this.#receiver.add(notice.from, notice.bytes, notice.only)
    } else if (notice.type === 'sign') {
      for (const listener of this.messages.hooks.signListeners) listener(notice.from, notice.sign)
    } else if (notice.type === 'messages-lost') this.#receiver.add(notice.from, 'loss', notice.only)
    else if (notice.type === 'broadcasts-released') this.#sender.onReleased(notice.bytes)
    else this.#calls.onFailed(notice)
  }

  onLeader(): void {
    this.#calls.retry()
  }

  onMember({ id, status }: Member): void {
    if (status === 'dead' || status === 'left') this.#handlers.cancel(id)
  }

  /**
   * Gives the host what is still batched here, so that the shutdown waits for it. Further messages
   * are accepted until `sending` resolves.
   */
  beginStop(sending?: Promise<unknown>): void {
    this.#isStopping = sending === undefined
    this.#handlers.abort(stoppedError())
    this.#sender.flush()
    void sending?.then(() => {
      if (this.#isStopping) return
      this.beginStop()
      this.#host.dispatch({ type: 'send-messages', batches: [], taken: [], isLast: true })
    })
  }

  stop(reason: unknown): void {
    this.#isStopping = true
    this.#handlers.abort(reason)
    this.#receiver.stop()
    this.#handlers.stop()
    this.#calls.stop()
    this.#sender.stop()
  }

  #view<Base>(format: Format): MessagesView<Base> {
    return {
      handle: (topic, fn, options) => this.#handle(format, topic, fn as Handler['fn'], options),
      // An `async` function would add three microtasks to each call.
      broadcast: (topic, value) => {
        try {
          return this.#broadcast(format, topic, value)
        } catch (error) {
          return Promise.reject(error)
        }
      },
      send: async (to, topic, value) => {
        const isId = typeof to === 'string' && to !== '' && to !== 'leader'
        requireRule('to', to, isId, "a member's id; only request takes 'leader'")
        await this.#broadcast(format, topic, value, to)
      },
      requestAll: async (topic, given, options = noOptions) => {
        checkTopic(topic)
        checkOptions(options)
        const value = format.encode(topic, given)
        checkedSize(topic, value)
        if (this.#isStopping) throw stoppedError()
        const encoded = { ...format, encode: () => value }
        const ask = async (to: PeerId) => await this.#request(encoded, to, topic, given, options)
        return (await askAll(this.#recipients, this.#host.clock, ask)) as never
      },
      request: (to, topic, value, options = noOptions) => {
        try {
          return this.#request(format, to, topic, value, options) as Promise<never>
        } catch (error) {
          return Promise.reject(error)
        }
      },
    }
  }

  #topic(name: string, options: { readonly schema?: TopicSchema | undefined } = {}): Topic {
    checkTopic(name)
    requireFields(undefined, options, ['schema'])
    const { schema } = options
    const isSchema = schema === undefined || typeof schema?.['~standard']?.validate === 'function'
    requireRule('schema', schema, isSchema, 'a Standard Schema')
    const { json } = this.messages
    return {
      handle: (fn, options) => this.#handle(jsonFormat, name, fn, options, schema),
      broadcast: (value) => json.broadcast(name, value),
      send: (to, value) => json.send(to, name, value),
      request: (to, value, options) => json.request(to, name, value, options),
      requestAll: (value, options) => json.requestAll(name, value, options),
    }
  }

  #handle(
    format: Format,
    topic: string,
    fn: Handler['fn'],
    options: HandleOptions = {},
    schema?: TopicSchema,
  ): MessageHandler {
    checkTopic(topic)
    requireRule('fn', fn, typeof fn === 'function', 'a function')
    requireFields(undefined, options, ['onLoss', 'catchUp'])
    const { onLoss, catchUp = false } = options
    requireRule('catchUp', catchUp, typeof catchUp === 'boolean', 'true or false')
    requireRule(
      'onLoss',
      onLoss,
      onLoss === undefined || typeof onLoss === 'function',
      'a function',
    )
    if (this.#isStopping) throw stoppedError()
    const remove = this.#handlers.add(topic, { fn, format, onLoss, catchUp, schema })
    this.#announceHandlers()
    const stop = () => {
      remove()
      this.#announceHandlers()
    }
    return { stop, [Symbol.dispose]: stop }
  }

  #announceHandlers(): void {
    const now = this.#host.clock.now()
    const since = this.#handlers.size > 0 ? (this.#since ?? now) : undefined
    const catchUpSince = this.#handlers.catchesUp ? (this.#catchUpSince ?? now) : undefined
    if (since === this.#since && catchUpSince === this.#catchUpSince) return
    this.#since = since
    this.#catchUpSince = catchUpSince
    this.#host.dispatch({ type: 'take-broadcasts', since, catchUpSince })
  }

  /** With `to`, only that member gets it. */
  #broadcast(format: Format, topic: string, value: unknown, to?: PeerId): Promise<void> {
    checkTopic(topic)
    const payload = format.encode(topic, value)
    const size = checkedSize(topic, payload)
    if (this.#isStopping) throw stoppedError()
    const refusal = to && this.#recipients.refusalOf(to)
    if (refusal) throw requestError({ to, topic }, refusal, 'not-applied')
    this.#count('broadcast-sent')
    return this.#sender.broadcast(topic, payload, size, to)
  }

  #request(
    format: Format,
    to: string,
    topic: string,
    given: unknown,
    options: AbortOptions,
  ): Promise<unknown> {
    requireRule('to', to, typeof to === 'string' && to !== '', "a member's id, or 'leader'")
    checkTopic(topic)
    checkOptions(options)
    const payload = format.encode(topic, given)
    const valueBytes = checkedSize(topic, payload)
    if (this.#isStopping) throw requestError({ to, topic }, 'stopped', 'not-applied')
    // The caller may reuse its buffer before there is a leader.
    const value = to === 'leader' && typeof payload !== 'string' ? new Uint8Array(payload) : payload
    this.#count('request-sent')
    // The reply may be behind paused broadcasts.
    if (!this.#receiver.isEmpty) detached(() => queueMicrotask(() => this.#receiver.run()))
    return this.#calls.start({ to, topic, value, valueBytes, format, signal: options.signal })
  }

  /** A later release may send other kinds, which are skipped. */
  #onRecord(from: PeerId, record: MessageRecord, only: Audience): boolean {
    const { kind } = record
    if (kind === kinds.broadcast) {
      if (!this.#handlers.onBroadcast(from, record, only)) return false
      this.#count('broadcast-received')
    } else if (kind === kinds.request || kind === kinds.leaderRequest) {
      this.#count('request-received')
      this.#handlers.onRequest(from, record)
    } else if (kind === kinds.cancel) this.#handlers.cancel(from, record.id)
    else if (kind >= kinds.reply && kind <= kinds.cause) this.#calls.onAnswer(from, record)
    return true
  }

  #count(mark: MessageMark): void {
    const { marks } = this.#status
    marks[mark] = (marks[mark] ?? 0) + 1
  }
}
