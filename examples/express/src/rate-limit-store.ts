/**
 * A store for express-rate-limit. Each window of the wall clock has its own key, so that every
 * replica knows its `resetTime`.
 */
import type { Store } from 'express-rate-limit'
import { type Peer, pathSegment } from 'quorate'

/** Give each limiter its own `name`. */
export function rateLimitStore(peer: Peer, name: string, { timeoutMs = 5_000 } = {}): Store {
  let windowMs = 60_000
  const windowNow = () => Math.floor(Date.now() / windowMs)
  const pathOf = (key: string, window: number) =>
    `/hits/${pathSegment(name)}/${windowMs}-${window}/${pathSegment(String(key))}`
  const endOf = (window: number) => new Date((window + 1) * windowMs)

  async function add(key: string, delta: bigint) {
    const window = windowNow()
    // A write can arrive after its window. If the key had expired by then, it would count from 1.
    const ttlMs = Math.ceil(windowMs + timeoutMs)
    const options = { ttlMs, signal: AbortSignal.timeout(timeoutMs) }
    const result = await peer.state.tryAdd(pathOf(key, window), delta, options)
    return { sum: Number(result.sum), resetTime: endOf(window) }
  }

  return {
    prefix: `${name}/`,
    init(options) {
      windowMs = options.windowMs
    },
    async get(key) {
      const window = windowNow()
      const signal = AbortSignal.timeout(timeoutMs)
      const hits = await peer.state.text.get(pathOf(key, window), { signal })
      return hits && { totalHits: Math.max(0, Number(hits.value)), resetTime: endOf(window) }
    },
    async increment(key) {
      const { sum, resetTime } = await add(key, 1n)
      return { totalHits: Math.max(1, sum), resetTime }
    },
    // The library calls this only before the `resetTime` of the request that it takes back.
    async decrement(key) {
      const { sum } = await add(key, -1n)
      if (sum < 0) await add(key, 1n) // `resetKey` had already taken the request back
    },
    async resetKey(key) {
      const signal = AbortSignal.timeout(timeoutMs)
      await peer.state.delete(pathOf(key, windowNow()), { force: true, signal })
    },
  }
}
