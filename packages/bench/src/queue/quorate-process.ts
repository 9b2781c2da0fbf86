/** One process of Quorate in the queue benchmark: a voter, and the application beside it. */
import { setTimeout as sleep } from 'node:timers/promises'
import { createPeer } from 'quorate'
import { queue } from 'quorate/recipes'
import { payload, serve } from './protocol.ts'

// The blocked groups fail on purpose.
const logger = { debug() {}, info() {}, warn() {}, error: console.error }
const peer = await createPeer({ ...JSON.parse(process.argv[2] ?? '{}'), logger })
await peer.ready()

serve({
  put(name, count, delayMs, groups) {
    const jobs = queue(peer, name).json
    const optionsOf = (i: number) => (groups ? { group: `free-${i % groups}` } : { delayMs })
    return Promise.all(Array.from({ length: count }, (_, i) => jobs.put(payload, optionsOf(i))))
  },
  async block(name, groups) {
    const jobs = queue(peer, name).json
    const put = (_: unknown, i: number) => jobs.put(payload, { group: `blocked-${i % groups}` })
    await Promise.all(Array.from({ length: 2 * groups }, put))
    const fail = () => Promise.reject(new Error('the endpoint is down'))
    const worker = jobs.process(fail, { concurrency: 1_000, backoffMs: 3_600_000 })
    while ((await jobs.counts()).delayed < groups) await sleep(50)
    await worker.stop()
  },
  async overfill(name) {
    const [jobs, value] = [queue(peer, name), new Uint8Array(500)]
    const put = () => jobs.put(value, { id: crypto.randomUUID() })
    for (let isFull = false; !isFull;) {
      const results = await Promise.allSettled(Array.from({ length: 1_000 }, put))
      isFull = results.some((one) => one.reason?.code === 'ERR_QUORATE_STORE_FULL')
    }
    return (await jobs.counts()).waiting
  },
  putOne(name, kind) {
    if (kind === 'key') return peer.state.json.set(`/${name}`, payload)
    const jobs = queue(peer, name, kind === 'capacity' ? { capacity: 10_000 } : {}).json
    return jobs.put(payload, kind === 'signal' ? { signal: AbortSignal.timeout(60_000) } : {})
  },
  work: async (name, concurrency, handler) =>
    queue(peer, name).json.process(handler, { concurrency }).stop,
  isLeader: () => peer.isLeader,
})
