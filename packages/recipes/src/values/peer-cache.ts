/**
 * What the handles of one recipe share within a peer, because applications often create a new handle
 * for each call. An entry must be safe to forget: only the most recently used ones are kept.
 */

const maxEntries = 4_096

export class PeerCache<T> {
  readonly #entries = new WeakMap<object, Map<string, T>>()

  /** Returns the entry of this `state` under the key, and creates it if there is none. */
  get(state: object, key: string, create: () => T): T {
    const entries = this.#entries.get(state) ?? new Map<string, T>()
    this.#entries.set(state, entries)
    const entry = entries.get(key) ?? create()
    entries.delete(key)
    entries.set(key, entry)
    if (entries.size > maxEntries) entries.delete(entries.keys().next().value as string)
    return entry
  }
}
