/** The errors of `messages.request`. */
import type { DeliveryFailure } from '@quorate/cluster'
import { QuorateError } from '@quorate/kernel'

/** Why a receiver did not start the handler. */
export type Refusal = 'no-handler' | 'not-leader' | 'draining' | 'overloaded' | 'undecodable'

/** Thrown in place of a call of the application's handler. */
export class Refused extends Error {
  readonly refusal: Refusal

  constructor(refusal: Refusal, message?: string) {
    super(message)
    this.refusal = refusal
  }
}

export type RequestFailure = DeliveryFailure | Refusal | 'aborted' | 'stopped' | 'moving'

/** A request that got no answer from a handler. `data.reason` says why. */
export interface RequestError extends QuorateError {
  /** `not-applied`: the handler did not run and never will, so a retry is safe. */
  readonly outcome: 'not-applied' | 'unknown'
}

const texts: Readonly<Record<RequestFailure, string>> = {
  'no-handler': 'it has no handler for this topic; call messages.handle there first',
  'not-leader': 'it is not the leader',
  draining: 'it is draining or stopping',
  overloaded: 'too many messages are pending; retry after a pause',
  undecodable:
    'its handler takes another format, or its schema rejects the value; check the value, and use the same format on both peers',
  gone: 'it is not a live member, or has restarted; pass the id of a live member',
  lost: 'a link lost messages, or more than 32 MiB of replies waited at once',
  unreachable: 'no link reaches it; check the network, and the options allow and transport',
  moving: 'a move of a shard has waited too long for its handlers; shorten them',
  aborted: 'the signal aborted',
  stopped: 'this peer has stopped',
}

const codes: Partial<Record<RequestFailure, QuorateError['code']>> = {
  overloaded: 'ERR_QUORATE_OVERLOADED',
  stopped: 'ERR_QUORATE_STOPPED',
}

/** Whether this many pending requests, with this many bytes in all, are `overloaded`. */
export function areTooMany(requests: number, bytes: number): boolean {
  return requests > 16_384 || bytes > 32 * 2 ** 20
}

export function requestError(
  { topic, to }: { readonly topic: string; readonly to: string },
  reason: RequestFailure,
  outcome: RequestError['outcome'],
  options?: ErrorOptions,
  detail?: string,
): RequestError {
  const effect = outcome === 'unknown' ? 'may have run' : 'did not run'
  const why = Object.hasOwn(texts, reason) ? texts[reason] : 'it was refused'
  const text = `the message on the topic ${JSON.stringify(topic)} to ${to} failed, and the handler ${effect}: ${detail ?? why}`
  const code = (Object.hasOwn(codes, reason) && codes[reason]) || 'ERR_QUORATE_REQUEST_FAILED'
  const data = { topic, to, reason, outcome }
  return Object.assign(new QuorateError(code, text, data, options), { outcome })
}

export const handlerFailedCode = 'ERR_QUORATE_HANDLER_FAILED'

/**
 * What the handler threw, with its message and its own code. One of Quorate's codes goes into `data`,
 * because the caller would take it for the fate of its own request.
 */
export function handlerError(topic: string, code: string, message: string, json?: string): Error {
  const options = json ? { cause: Object.assign(new Error(message), JSON.parse(json)) } : undefined
  const error = code.startsWith('ERR_QUORATE_')
    ? new QuorateError(handlerFailedCode, message, { topic, code }, options)
    : Object.assign(new Error(message, options), { code })
  if (options?.cause.stack) error.stack += `\nThe handler threw: ${options.cause.stack}`
  return error
}

/** The fields of the caller's `error.cause`. Never throws. */
export function causeOf(thrown: unknown): { name?: unknown; code?: unknown; stack: string } {
  const short = (text: unknown) => (typeof text === 'string' ? text.slice(0, 128) : undefined)
  try {
    const { name, code, stack = '' } = Object(thrown)
    // The frames follow the message, which can be long.
    const frames = String(stack).slice(-16_384)
    return {
      name: short(name) ?? 'Error',
      code: Number.isFinite(code) ? code : short(code),
      stack: frames,
    }
  } catch {
    return { stack: '' }
  }
}

/** Describes anything that a handler can throw. Never throws. */
export function describeThrown(thrown: unknown): { code: string; message: string } {
  try {
    const { code, message = thrown } = Object(thrown)
    const isCode = typeof code === 'string' && /^[\w.:-]{1,128}$/.test(code)
    return { code: isCode ? code : handlerFailedCode, message: String(message).slice(0, 4_096) }
  } catch {
    return { code: handlerFailedCode, message: 'the handler threw a value that cannot be shown' }
  }
}

/** Node's calls wrap the reason of a signal as their error's `cause`. Runs no getter, which could throw. */
export function isCausedBy(thrown: unknown, reason: unknown): boolean {
  return [thrown, Object.getOwnPropertyDescriptor(Object(thrown), 'cause')?.value].includes(reason)
}
