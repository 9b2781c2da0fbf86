/** The view of one level of the key tree. */
import type { Peer } from '../../peer.ts'
import type { Excerpt, KeyDetails, KeyListing, KeyRow } from '../protocol.ts'
import { namesBelow, type Range } from './names.ts'
import type { Reading } from './pacer.ts'

const maxRows = 100
const maxPreviewBytes = 120
const maxValueBytes = 64 * 1024

export async function listKeys(reading: Reading, path: string, range: Range): Promise<KeyListing> {
  const { peer } = reading
  const names = namesBelow(reading, path, range, maxRows + 1)
  const rows: KeyRow[] = []
  for (const name of names.slice(0, maxRows)) {
    await reading.pace()
    const child = path === '/' ? `/${name}` : `${path}/${name}`
    const hasChildren = peer.state.local.children(child, { limit: 1 }).names.length > 0
    const key = detailsOf(peer, child, maxPreviewBytes)
    if (hasChildren || key !== undefined) rows.push({ name, hasChildren, key })
  }
  const key = path === '/' ? undefined : detailsOf(peer, path, maxValueBytes)
  return { key, rows, hasMore: names.length > maxRows }
}

function detailsOf(peer: Peer, path: string, maxBytes: number): KeyDetails | undefined {
  const key = peer.state.local.get(path)
  if (key === undefined) return undefined
  const { value, version, revision, ttlMs, isContainer } = key
  const owner = ownerName(peer, path)
  return { value: excerptOf(value, maxBytes), version, revision, owner, ttlMs, isContainer }
}

/** The name of the peer that owns an ephemeral key, or the end of its id if gossip lacks the name. */
export function ownerName(peer: Peer, path: string): string | undefined {
  const id = peer.state.ownerOf(path)
  if (id !== undefined) return peer.members.get(id)?.name ?? id.slice(-6)
  return peer.state.local.get(path)?.owner === undefined ? undefined : 'a lease'
}

/** Returns text if the bytes are UTF-8 without control characters, and hexadecimal otherwise. */
export function excerptOf(value: Uint8Array, maxBytes: number): Excerpt {
  const start = value.subarray(0, maxBytes)
  const size = { bytes: value.length, isCut: value.length > maxBytes }
  const text = textOf(start, size.isCut)
  if (text !== undefined) return { encoding: 'text', content: text, ...size }
  return { encoding: 'hex', content: Buffer.from(start).toString('hex'), ...size }
}

function textOf(bytes: Uint8Array, isCut: boolean): string | undefined {
  try {
    // In stream mode, the decoder accepts a character that the cut has split.
    const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })
    const text = decoder.decode(bytes, { stream: isCut })
    return /[^\P{Cc}\t\n\r]/u.test(text) ? undefined : text
  } catch {
    return undefined
  }
}
