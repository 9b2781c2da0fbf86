/**
 * A peer's metadata: a small JSON record that gossip spreads to all members. Other peers' metadata
 * is whatever their applications set. Unreadable metadata decodes as an empty record.
 */
import { optionError } from '@quorate/kernel'
import { maxMetadataBytes } from '@quorate/membership'
import { fromString } from 'uint8arrays/from-string'
import { toString as asText } from 'uint8arrays/to-string'

/** A JSON value. */
export type Json =
  string | number | boolean | null | readonly Json[] | { readonly [key: string]: Json }

/** At most 512 bytes as JSON. */
export type Metadata = { readonly [key: string]: Json }

/** Metadata as a program passes it. Its values are checked at run time. */
// biome-ignore lint/suspicious/noExplicitAny: no other index signature accepts an interface
export type GivenMetadata = { readonly [key: string]: any }

const rule = `a plain object of JSON values, of at most ${maxMetadataBytes} bytes as JSON`
const none: Metadata = Object.freeze({})

/** Bytes from gossip never change, so each array is parsed once. */
const read = new WeakMap<Uint8Array, Metadata>()

/** `fields` override fields of the same name. @throws QuorateError ERR_QUORATE_OPTION */
export function encodeMetadata(metadata: unknown, fields: Metadata = none): Uint8Array {
  if (!isRecord(metadata)) throw refusal(metadata)
  const all = { ...metadata, ...fields }
  if (!isJson(all, new Set())) throw refusal(all)
  const bytes = fromString(JSON.stringify(all))
  if (bytes.length > maxMetadataBytes) throw refusal(all)
  return bytes
}

/** The result is deeply frozen, because all callers share it. */
export function decodeMetadata(bytes: Uint8Array): Metadata {
  if (bytes.length === 0) return none
  let metadata = read.get(bytes)
  if (metadata === undefined) {
    metadata = parse(bytes)
    read.set(bytes, metadata)
  }
  return metadata
}

function parse(bytes: Uint8Array): Metadata {
  try {
    const value: unknown = JSON.parse(asText(bytes))
    return isRecord(value) ? freeze(value) : none
  } catch {
    return none
  }
}

function freeze<T>(value: T): T {
  if (typeof value === 'object' && value !== null) {
    for (const part of Object.values(value)) freeze(part)
    Object.freeze(value)
  }
  return value
}

function isRecord(value: unknown): value is Metadata {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false
  const prototype: unknown = Object.getPrototypeOf(value)
  return prototype === Object.prototype || prototype === null
}

/** Whether the value survives a JSON round trip. `above` holds its ancestors, to detect cycles. */
function isJson(value: unknown, above: ReadonlySet<unknown>): boolean {
  if (typeof value === 'number') return Number.isFinite(value)
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return true
  if (above.has(value) || !(Array.isArray(value) || isRecord(value))) return false
  const within = new Set([...above, value])
  // `Array.from` turns the holes of a sparse array into undefined, so that they are rejected.
  const parts: unknown[] = Array.isArray(value) ? Array.from(value) : Object.values(value)
  // A value this deep exceeds the size limit anyway. Stop before it overflows the stack.
  return within.size <= maxMetadataBytes && parts.every((part) => isJson(part, within))
}

function refusal(value: unknown): Error {
  return optionError('metadata', value, rule)
}
