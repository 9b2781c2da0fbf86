/** The types of `peer.messages`. */
import type { PeerId } from '@quorate/kernel'
import type { AbortOptions } from '../arguments/operation-arguments.ts'
import type { AdapterHooks } from './adapter-hooks.ts'
import type { RequestError } from './request-errors.ts'

/** The second argument of a handler. */
export interface MessageContext {
  /** The id of the member that sent the message. */
  readonly from: PeerId
  /**
   * Aborts at the deadline of a drain, and when this peer stops. For a request, it also aborts when
   * the caller aborts or is gone, and for one to `'leader'` when the leadership ends.
   */
  readonly signal: AbortSignal
}

export interface HandleOptions {
  /** Called when broadcasts from this member may have been lost, on any topic. */
  readonly onLoss?: ((from: PeerId) => unknown) | undefined
  /**
   * Whether the handler gets the broadcasts that this peer missed in a stall or a partition of up to
   * 60 s. They arrive late, in order and at most once. Each sender keeps up to 32 MiB of them.
   *
   * @default false
   */
  readonly catchUp?: boolean | undefined
}

export interface MessageHandler extends Disposable {
  /** Removes the handler. Calls that have begun go on. */
  readonly stop: () => void
}

/** Messages in one format. A value has at most 1 MiB, and a topic 128 bytes. */
export interface MessagesView<Base> {
  /**
   * Calls `fn` for each broadcast and request on the topic, in the order in which each member sent
   * them. It does not wait for one call before the next. The result is the reply to a request.
   *
   * @throws QuorateError ERR_QUORATE_OPTION, ERR_QUORATE_TOPIC_TAKEN, ERR_QUORATE_STOPPED
   */
  readonly handle: <Value extends Base = Base>(
    topic: string,
    // biome-ignore lint/suspicious/noConfusingVoidType: a handler need not return anything
    fn: (value: Value, context: MessageContext) => Base | void | PromiseLike<Base | void>,
    options?: HandleOptions,
  ) => MessageHandler
  /**
   * Sends the value to every other live member that has a handler, at most once. Resolves when the
   * caller may send more, which does not mean that it has arrived.
   *
   * @throws QuorateError ERR_QUORATE_OPTION, ERR_QUORATE_VALUE, ERR_QUORATE_VALUE_SIZE,
   * ERR_QUORATE_STOPPED; nothing was sent.
   */
  readonly broadcast: (topic: string, value: Base) => Promise<void>
  /**
   * Like `broadcast`, and in order with broadcasts, but only to the member with this id.
   *
   * @throws a `RequestError` if that member is gone or its release has no messages; or as `broadcast`.
   */
  readonly send: (to: PeerId, topic: string, value: Base) => Promise<void>
  /**
   * Resolves with the result of the handler at the member with this id. With `'leader'`, it waits for
   * a leader, and the handler starts only while `isLeader` is true there.
   *
   * @throws an error with the handler's message; a `RequestError`, whose `outcome` says whether the
   * handler may have run; or as `broadcast`.
   */
  readonly request: <Reply extends Base = Base>(
    to: PeerId | 'leader',
    topic: string,
    value: Base,
    options?: AbortOptions,
  ) => Promise<Reply>
  /**
   * Asks every live member that handles the topic and does not drain, including this peer. After an
   * abort, it resolves at once, and lists the unanswered members as rejected.
   *
   * @throws as `broadcast`
   */
  readonly requestAll: <Reply extends Base = Base>(
    topic: string,
    value: Base,
    options?: AbortOptions,
  ) => Promise<MemberAnswer<Reply>[]>
}

/** One member's part of `requestAll`. `reason` is what `request` would reject with. */
export type MemberAnswer<Reply = unknown> = { readonly member: PeerId } & (
  | { readonly status: 'fulfilled'; readonly value: Reply }
  | { readonly status: 'rejected'; readonly reason: Failure }
)

type Failure = Error & { readonly code: string } & Partial<Pick<RequestError, 'outcome' | 'data'>>

/** The calls of `messages.json` for one topic. Senders pass a `Value`, and the handler gets an `Output`. */
export interface Topic<Value = unknown, Reply = unknown, Output = Value> {
  readonly handle: (
    fn: (value: Output, context: MessageContext) => Reply | PromiseLike<Reply>,
    options?: HandleOptions,
  ) => MessageHandler
  readonly broadcast: (value: Value) => Promise<void>
  readonly send: (to: PeerId, value: Value) => Promise<void>
  readonly request: (to: PeerId | 'leader', value: Value, options?: AbortOptions) => Promise<Reply>
  readonly requestAll: (value: Value, options?: AbortOptions) => Promise<MemberAnswer<Reply>[]>
}

/** Messages between members, as bytes. They need no disk, leader or majority. */
export interface Messages extends MessagesView<Uint8Array> {
  /** @internal */
  readonly hooks: AdapterHooks
  readonly json: MessagesView<unknown> & {
    /** Gives a topic its types. With a `schema`, the receiver validates each message before its handler. */
    readonly topic: <Value = unknown, Reply = unknown, Output = Value>(
      name: string,
      options?: { readonly schema?: TopicSchema<Value, Output> | undefined },
    ) => Topic<Value, Reply, Output>
  }
  readonly text: MessagesView<string>
}

/** A Standard Schema (standardschema.dev), such as one of Zod, Valibot or ArkType. */
export interface TopicSchema<Input = unknown, Output = unknown> {
  readonly '~standard': {
    readonly validate: (value: unknown) => Validated<Output> | Promise<Validated<Output>>
    readonly types?: { readonly input: Input; readonly output: Output } | undefined
  }
}

type Validated<Output> =
  | { readonly value: Output; readonly issues?: undefined }
  | { readonly issues: readonly { readonly message: string }[] }
