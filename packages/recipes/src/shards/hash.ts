/** Maps keys to shards. Applications store data by this mapping, so it must never change. */

import { createHash } from 'node:crypto'
import { requireRule } from '@quorate/peer/stateless'

/** The first four bytes of the key's SHA-256, big-endian, modulo `count`. Text is hashed as UTF-8. */
export function shardOfKey(key: string | Uint8Array, count: number): number {
  const isKey = typeof key === 'string' || ArrayBuffer.isView(key)
  requireRule('key', key, isKey, 'a string or a Uint8Array; convert an id with String(id)')
  return createHash('sha256').update(key).digest().readUInt32BE(0) % count
}
