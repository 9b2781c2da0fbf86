/** Converts between the bytes of a key and text or JSON. Every error names the key's path. */
import { QuorateError } from '@quorate/kernel'
import { stringifyJson } from './json-text.ts'

export interface Codec {
  /** @throws QuorateError ERR_QUORATE_VALUE */
  readonly encode: (path: string, value: unknown) => Uint8Array
  /** @throws QuorateError ERR_QUORATE_DECODE */
  readonly decode: (path: string, bytes: Uint8Array) => unknown
}

const encoder = new TextEncoder()
/** Keeps a leading byte order mark, so that text is read exactly as it was written. */
const textDecoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })
/** Drops a leading byte order mark, which some editors put in front of JSON. */
const jsonDecoder = new TextDecoder('utf-8', { fatal: true })

export const textCodec: Codec = {
  encode(path, value) {
    if (typeof value !== 'string') {
      throw valueError(path, `must be a string, got ${typeof value}; use state.json for other data`)
    }
    // The encoder would silently replace a lone surrogate.
    if (/\p{Surrogate}/u.test(value)) {
      throw valueError(path, 'has a lone surrogate, which UTF-8 cannot hold; use state.json')
    }
    return encoder.encode(value)
  },
  decode(path, bytes) {
    try {
      return textDecoder.decode(bytes)
    } catch {
      throw decodeError(path, 'UTF-8 text')
    }
  },
}

export const jsonCodec: Codec = {
  encode(path, value) {
    try {
      return encoder.encode(stringifyJson(value))
    } catch (cause) {
      const why = cause instanceof Error ? `: ${cause.message}` : ''
      throw valueError(path, `cannot be stored as JSON${why}`, { cause })
    }
  },
  decode(path, bytes) {
    try {
      return JSON.parse(jsonDecoder.decode(bytes))
    } catch {
      throw decodeError(path, 'JSON')
    }
  },
}

function valueError(path: string, problem: string, options?: ErrorOptions): QuorateError {
  const text = `the value of ${path} ${problem}`
  return new QuorateError('ERR_QUORATE_VALUE', text, { path }, options)
}

/** It has no cause, because the error of `JSON.parse` quotes the value, which may be a secret. */
function decodeError(path: string, format: string): QuorateError {
  const text = `the value of ${path} is not ${format}; read its bytes with state.get, or overwrite it`
  return new QuorateError('ERR_QUORATE_DECODE', text, { path })
}
