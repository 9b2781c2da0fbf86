/** Keeps the recent values of a configuration as sequential keys below its own key. */

import { type Json, type KeyValue, realTime } from '@quorate/peer'
import { encodeJson, peerLabelOf, recordIn } from '../keys/json.ts'
import type { KeyPeer, KeyState } from '../peer/key-peer.ts'

/** A value that was stored by an update. */
export interface ConfigVersion {
  /** The revision of the update. */
  readonly revision: number
  /** The value as stored. The current schema may reject it. */
  readonly value: Json
  /** The time of the update, by the wall clock of the peer that made it. */
  readonly at: Date
  readonly by: { readonly id: string; readonly name: string }
}

/** Also the most entries that one update deletes. Later updates delete the rest. */
export const maxHistory = 100

export function historyPath(path: string): string {
  return `${path}/history`
}

/** Returns the history entries that an update creates and deletes so that `keep` remain. */
export function historySteps(
  peer: KeyPeer,
  path: string,
  { value, keep }: { readonly value: Json; readonly keep: number },
): { readonly create: Uint8Array | undefined; readonly delete: readonly string[] } {
  const paths = pathsIn(peer.state.local, path)
  const added = keep > 0 ? 1 : 0
  const surplus = Math.min(Math.max(paths.length + added - keep, 0), maxHistory)
  const by = { id: peer.id, name: peer.name }
  const create = added > 0 ? encodeJson({ value, at: realTime.dateNow(), by }) : undefined
  return { create, delete: paths.slice(0, surplus) }
}

/** Reads the history from this peer's copy, oldest first. */
export function historyOf(local: KeyState['local'], path: string): ConfigVersion[] {
  return pathsIn(local, path).flatMap((each) => versionOf(local.get(each)) ?? [])
}

function pathsIn(local: KeyState['local'], path: string): string[] {
  const folder = historyPath(path)
  const paths = local.children(folder).names.map((name) => `${folder}/${name}`)
  return paths.filter((each) => local.get(each) !== undefined)
}

/** Returns undefined if other code has overwritten the key. */
function versionOf(key: KeyValue | undefined): ConfigVersion | undefined {
  const { at, value, by: label } = recordIn(key?.value) ?? {}
  const by = peerLabelOf(label)
  if (typeof at !== 'number' || by === undefined) return undefined
  if (key === undefined || value === undefined) return undefined
  return { revision: key.revision, value, at: new Date(at), by }
}
