/** Checks topics, and converts the values of messages to and from bytes. */
import { Buffer } from 'node:buffer'
import { types } from 'node:util'
import { QuorateError } from '@quorate/kernel'
import { requireRule } from '../arguments/rules.ts'
import { stringifyJson } from '../views/json-text.ts'
import { maxTopicBytes, maxValueBytes, type Payload } from './records.ts'

export interface Format {
  /** Undefined becomes an empty value. @throws QuorateError ERR_QUORATE_VALUE */
  readonly encode: (topic: string, value: unknown) => Payload
  /** @throws QuorateError ERR_QUORATE_DECODE */
  readonly decode: (topic: string, bytes: Uint8Array) => unknown
}

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

export const bytesFormat: Format = {
  encode(topic, value) {
    if (value === undefined) return ''
    if (!types.isUint8Array(value)) {
      const view = typeof value === 'string' ? 'text for a string' : 'json for other data'
      throw valueError(topic, `must be a Uint8Array; use messages.${view}`)
    }
    if (value.length > 0) return value
    if ((value.buffer as ArrayBuffer).detached) throw valueError(topic, 'has a transferred buffer')
    return ''
  },
  decode: (_, bytes) => bytes,
}

export const textFormat: Format = {
  encode(topic, value = '') {
    if (typeof value !== 'string') {
      throw valueError(
        topic,
        `must be a string, got ${typeof value}; use messages.json for other data`,
      )
    }
    if (value.isWellFormed()) return value
    throw valueError(topic, 'has a lone surrogate, which UTF-8 cannot hold; use messages.json')
  },
  decode(topic, bytes) {
    try {
      return decoder.decode(bytes)
    } catch {
      throw decodeError(topic, 'UTF-8 text')
    }
  },
}

export const jsonFormat: Format = {
  encode(topic, value) {
    try {
      if (value === undefined) return ''
      return stringifyJson(value)
    } catch (cause) {
      const why = cause instanceof Error ? `: ${cause.message}` : ''
      throw valueError(topic, `cannot be sent as JSON${why}`, { cause })
    }
  },
  decode(topic, bytes) {
    try {
      return bytes.length === 0 ? undefined : JSON.parse(decoder.decode(bytes))
    } catch {
      throw decodeError(topic, 'JSON')
    }
  },
}

/** Returns the payload's size in bytes. @throws QuorateError ERR_QUORATE_VALUE_SIZE */
export function checkedSize(topic: string, payload: Payload): number {
  const size = typeof payload === 'string' ? Buffer.byteLength(payload) : payload.length
  if (size <= maxValueBytes) return size
  const text = `${subject(topic)} has ${size} bytes, the limit is ${maxValueBytes} (1 MiB); send it in parts`
  throw new QuorateError('ERR_QUORATE_VALUE_SIZE', text, { topic, size, limit: maxValueBytes })
}

/** Most messages have the topic of the one before. */
let lastChecked: string | undefined

export function checkTopic(topic: string): void {
  if (topic === lastChecked && topic !== undefined) return
  const isText = typeof topic === 'string' && topic !== '' && topic.isWellFormed()
  const rule = `a string of 1 to ${maxTopicBytes} bytes`
  requireRule('topic', topic, isText && Buffer.byteLength(topic) <= maxTopicBytes, rule)
  lastChecked = topic
}

function subject(topic: string): string {
  return `a message on the topic ${JSON.stringify(topic)}`
}

function valueError(topic: string, problem: string, options?: ErrorOptions): QuorateError {
  return new QuorateError('ERR_QUORATE_VALUE', `${subject(topic)} ${problem}`, { topic }, options)
}

/** It has no cause, because the error of `JSON.parse` quotes the value, which may be a secret. */
function decodeError(topic: string, format: string): QuorateError {
  const text = `${subject(topic)} is not ${format}; use the same format on both peers`
  return new QuorateError('ERR_QUORATE_DECODE', text, { topic })
}
