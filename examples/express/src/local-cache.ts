/** A cache in this process's memory. The replicas share only its invalidations, as broadcasts. */
import type { Peer } from 'quorate'

export interface LocalCache<Value> {
  /** Returns the cached value, or loads it. Concurrent calls share one load. */
  get(key: string): Promise<Value>
  /** Makes every replica load the key again. Call it after the database has the new value. */
  invalidate(key: string): Promise<void>
}

/** The number 7 from a database would not invalidate the string '7' from a URL. */
function checkKey(key: string): void {
  if (typeof key !== 'string') throw new TypeError('a cache key must be a string; use String(id)')
}

/**
 * `maxAgeMs` limits how long a value stays stale if no invalidation comes: while this replica is cut
 * off, or if the writer crashed before it sent one.
 */
export function localCache<Value>(
  peer: Peer,
  name: string,
  load: (key: string) => Value | PromiseLike<Value>,
  { maxEntries = 10_000, maxAgeMs = 60_000 } = {},
): LocalCache<Value> {
  // An entry is added when its load starts. So an invalidation also removes a load in progress,
  // whose result may already be stale. The least recently used entry comes first.
  const entries = new Map<string, { value: Promise<Value>; endsAt: number }>()
  const topic = peer.messages.json.topic<string>(`cache/${name}`)
  topic.handle((key) => void entries.delete(key), { onLoss: () => entries.clear() })

  function startLoad(key: string) {
    const entry = { value: Promise.resolve(load(key)), endsAt: performance.now() + maxAgeMs }
    entry.value.catch(() => entries.get(key) === entry && entries.delete(key))
    return entry
  }

  return {
    async get(key) {
      checkKey(key)
      const cached = entries.get(key)
      const entry = cached && cached.endsAt > performance.now() ? cached : startLoad(key)
      entries.delete(key)
      entries.set(key, entry)
      if (entries.size > maxEntries) entries.delete(entries.keys().next().value as string)
      return await entry.value
    },
    async invalidate(key) {
      checkKey(key)
      entries.delete(key) // a broadcast does not reach its sender
      await topic.broadcast(key)
    },
  }
}
