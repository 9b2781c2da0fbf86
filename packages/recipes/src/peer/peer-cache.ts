/**
 * What the handles of one recipe share within a peer, because applications often create a new handle
 * for each call.
 */
import { processWide } from '@quorate/peer/stateless'

/** Returns the table of the peer with this `state`. */
export type PeerTables<T> = (state: object) => Map<string, T>

/**
 * Keeps one table for each peer. Tables with a `sharedName` are the same for all copies of this
 * package in the process.
 */
export function peerTables<T>(sharedName?: string): PeerTables<T> {
  const create = () => new WeakMap<object, Map<string, T>>()
  const tables = sharedName ? processWide(`recipes.${sharedName}`, create) : create()
  return (state) => {
    const table = tables.get(state) ?? new Map<string, T>()
    tables.set(state, table)
    return table
  }
}

const maxEntries = 4_096

/** An entry must be safe to forget: only the most recently used ones are kept. */
export class PeerCache<T> {
  readonly #tableOf: PeerTables<T>

  constructor(sharedName?: string) {
    this.#tableOf = peerTables(sharedName)
  }

  /** Returns the entry of this `state` under the key, and creates it if there is none. */
  get(state: object, key: string, create: () => T): T {
    const entries = this.#tableOf(state)
    const entry = entries.get(key) ?? create()
    entries.delete(key)
    entries.set(key, entry)
    if (entries.size > maxEntries) entries.delete(entries.keys().next().value as string)
    return entry
  }
}
