/**
 * A peer of the snapshot benchmark. It writes on request, and measures the stalls of its event
 * loop.
 */

import { monitorEventLoopDelay, PerformanceObserver } from 'node:perf_hooks'
import { report } from '@quorate/test-support/processes/parent'
import { createPeer, type PeerOptions } from 'quorate'

export type PeerRequest =
  /** Writes this many keys of 100 bytes in transactions, `rounds` times. */
  | { readonly type: 'write'; readonly keys: number; readonly rounds: number }
  /** Requests the measurements since the previous request. */
  | { readonly type: 'measured' }

export type PeerMessage =
  | {
      readonly type: 'open'
      readonly loadMs: number
      readonly createMs: number
      readonly keys: number
    }
  | {
      readonly type: 'ready'
      readonly leads: boolean
      readonly term: number
      readonly readyMs: number
    }
  | { readonly type: 'written' }
  | {
      readonly type: 'measured'
      readonly maxMs: number
      readonly p99Ms: number
      /** The longest uninterrupted CPU time of this thread, which excludes waiting for a core. */
      readonly ownMs: number
      /** The longest garbage collection. */
      readonly gcMs: number
      readonly marks: Record<string, number>
    }

const stepsPerTransaction = 128

const delay = monitorEventLoopDelay({ resolution: 1 })
let ownMs = 0
let usedMs = 0
setInterval(() => {
  const now = threadMs()
  ownMs = Math.max(ownMs, now - usedMs)
  usedMs = now
}, 1)
let gcMs = 0
new PerformanceObserver((list) => {
  for (const { duration } of list.getEntries()) gcMs = Math.max(gcMs, duration)
}).observe({ entryTypes: ['gc'] })
const begun = performance.now()
const peer = await createPeer(JSON.parse(process.argv[2] ?? '{}') as PeerOptions)
report<PeerMessage>({
  type: 'open',
  createMs: performance.now() - begun,
  keys: peer.inspect().store.keys,
  loadMs: begun,
})

process.on('message', (asked: PeerRequest) => {
  if (asked.type === 'write') void write(asked.keys, asked.rounds)
  else measured()
})
// Exclude startup, but include the snapshot that the leader sends before this peer is ready.
peer.once('leader:change', () => {
  delay.enable()
  usedMs = threadMs()
  ownMs = 0
})
await peer.ready()
report<PeerMessage>({
  type: 'ready',
  leads: peer.isLeader,
  term: peer.leader?.term ?? 0,
  readyMs: performance.now() - begun,
})

async function write(keys: number, rounds: number): Promise<void> {
  for (let round = 0; round < rounds; round++) {
    for (let first = 0; first < keys; first += stepsPerTransaction) {
      const transaction = peer.state.transaction()
      const end = Math.min(keys, first + stepsPerTransaction)
      for (let key = first; key < end; key++) {
        transaction.set(`/bench/k${key}`, new Uint8Array(100).fill(round + key))
      }
      await transaction.commit()
    }
  }
  report<PeerMessage>({ type: 'written' })
}

function measured(): void {
  const { marks } = peer.inspect() as { marks: Record<string, number> }
  const maxMs = delay.max / 1e6
  const p99Ms = delay.percentile(99) / 1e6
  report<PeerMessage>({ type: 'measured', maxMs, p99Ms, ownMs, gcMs, marks })
  gcMs = 0
  ownMs = 0
  delay.reset()
}

function threadMs(): number {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1_000
}
