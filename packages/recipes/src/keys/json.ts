/** Encodes and decodes the JSON values that recipes store in keys. */

import { type Json, stringifyJson } from '@quorate/peer'
import { jsonCodec, requireRule } from '@quorate/peer/stateless'
import { messageOf } from '../warning.ts'

/**
 * The maximum nesting depth. Recursive readers (this package, `JSON.stringify`, applications) use
 * stack for each level, so a few kilobytes of brackets could overflow the stack on every peer.
 */
const maxLevels = 200

/**
 * Returns a deeply frozen copy, exactly as other peers will read it.
 *
 * @throws QuorateError ERR_QUORATE_OPTION: JSON would lose a part of the value
 */
export function asJson(option: string, value: unknown): Json {
  let json: Json | undefined
  let why = ''
  try {
    json = frozen(JSON.parse(stringifyJson(value)))
  } catch (error) {
    why = messageOf(error)
  }
  const rule = `a JSON-serializable value of at most ${maxLevels} levels (${why})`
  requireRule(option, value, json !== undefined, rule)
  return json as Json
}

export function encodeJson(value: Json): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(value))
}

/**
 * Returns undefined for invalid or too deep JSON. Never throws, as any peer may have written it.
 */
export function decodeJson(bytes: Uint8Array): Json | undefined {
  try {
    return frozen(jsonCodec.decode('a key', bytes) as Json)
  } catch {
    return undefined
  }
}

/** Compares two JSON values, ignoring the order of fields. */
export function isSameJson(a: Json, b: Json): boolean {
  return JSON.stringify(a, inOrder) === JSON.stringify(b, inOrder)
}

function inOrder(_field: string, part: Json): unknown {
  const record = recordOf(part)
  if (record === undefined) return part
  const names = Object.keys(record).sort()
  return Object.fromEntries(names.map((name) => [name, record[name]]))
}

/** Returns the value if it is a record, and otherwise undefined. */
export function recordOf(json: Json | undefined): { readonly [key: string]: Json } | undefined {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) return undefined
  return json as { readonly [key: string]: Json }
}

/** Decodes a key's value. Returns undefined if there is none, or if it is not a JSON record. */
export function recordIn(value: Uint8Array | undefined): ReturnType<typeof recordOf> {
  return recordOf(value && decodeJson(value))
}

/** How a stored value names the peer that wrote it. */
export type PeerLabel = { readonly id: string; readonly name: string }

export function peerLabelOf(json: Json | undefined): PeerLabel | undefined {
  const { id, name } = recordOf(json) ?? {}
  return typeof id === 'string' && typeof name === 'string' ? { id, name } : undefined
}

function frozen(value: Json, levels = maxLevels): Json {
  if (typeof value === 'object' && value !== null) {
    if (levels === 0) throw new RangeError('too deep')
    for (const part of Object.values(value)) frozen(part as Json, levels - 1)
    Object.freeze(value)
  }
  return value
}
