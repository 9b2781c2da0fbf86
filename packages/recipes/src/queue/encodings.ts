/** How a queue turns its items into bytes and back. */

import { QuorateError, stringifyJson } from '@quorate/peer'
import { type Codec, jsonCodec, textCodec } from '@quorate/peer/stateless'

export interface Encoding<T> {
  /** @throws QuorateError ERR_QUORATE_VALUE; `path` names the queue */
  readonly encode: (value: T, path: string) => Uint8Array
  /** @throws QuorateError ERR_QUORATE_VALUE; `path` names the queue */
  readonly decode: (bytes: Uint8Array, path: string) => T
}

export const bytesEncoding: Encoding<Uint8Array> = {
  encode(value, path) {
    if (value instanceof Uint8Array) return value
    const view = typeof value === 'string' ? 'text.put for a string' : 'json.put for other data'
    throw valueError(path, `an item of ${path} must be a Uint8Array; use the queue's ${view}`)
  },
  // The replica's own bytes must not change.
  decode: (bytes) => new Uint8Array(bytes),
}

export const textEncoding: Encoding<string> = {
  encode(value, path) {
    try {
      return textCodec.encode(path, value)
    } catch {
      // The codec's message recommends `state.json`, which does not apply to a queue.
      throw valueError(path, `a text item of ${path} must be a string of well-formed Unicode`)
    }
  },
  decode: decoderOf(textCodec, 'UTF-8 text'),
}

export function jsonEncoding<T>(): Encoding<T> {
  return {
    encode(value, path) {
      try {
        return Buffer.from(stringifyJson(value))
      } catch (cause) {
        const why = cause instanceof Error ? `: ${cause.message}` : ''
        throw valueError(path, `a JSON item of ${path} must be JSON-serializable${why}`, cause)
      }
    },
    decode: decoderOf(jsonCodec, 'JSON'),
  }
}

/** A key that does not decode is ERR_QUORATE_DECODE, but a queue's released code is ERR_QUORATE_VALUE. */
function decoderOf<T>(codec: Codec, format: string): Encoding<T>['decode'] {
  return (bytes, path) => {
    try {
      return codec.decode(path, bytes) as T
    } catch {
      throw valueError(path, `an item of ${path} is not ${format}; read its \`bytes\``)
    }
  }
}

/** Gives `target` the decoded `value`. If that fails, reading `value` throws. */
export function withValue<Target extends object, T>(
  target: Target,
  decode: () => T,
): Target & { readonly value: T } {
  try {
    return Object.assign(target, { value: decode() })
  } catch (error) {
    const get = () => {
      throw error
    }
    Object.defineProperty(target, 'value', { get, enumerable: false })
    return target as Target & { readonly value: T }
  }
}

function valueError(path: string, text: string, cause?: unknown): QuorateError {
  return new QuorateError('ERR_QUORATE_VALUE', text, { path }, cause === undefined ? {} : { cause })
}
