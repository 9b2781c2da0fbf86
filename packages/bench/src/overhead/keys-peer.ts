/**
 * A peer of the key count benchmark. Usage: `keys-peer.ts OPTIONS KEYS`, with the options as JSON.
 * It writes the keys if its cluster has none, and reports once it holds them all.
 */

import process from 'node:process'
import { report } from '@quorate/test-support/processes/parent'
import { createPeer, type PeerOptions } from 'quorate'

export interface Report {
  readonly address: string
  /** Both times run from `createPeer` until the peer held all keys. */
  readonly tookMs: number
  readonly cpuMs: number
  readonly peakBytes: number
  /** The heap and the buffers after a full garbage collection. */
  readonly liveBytes: number
}

const stepsPerTransaction = 128

const [options = '{}', count] = process.argv.slice(2)
const keys = Number(count)
const begun = { atMs: performance.now(), cpu: process.cpuUsage() }
const peer = await createPeer(JSON.parse(options) as PeerOptions)
await peer.ready()
if ((await peer.state.get(pathOf(keys - 1))) === undefined) await fill()
const tookMs = performance.now() - begun.atMs
const { user, system } = process.cpuUsage(begun.cpu)
const held = peer.inspect().store.keys
if (held < keys) throw new Error(`the peer holds ${held} of ${keys} keys`)
report<Report>({
  address: peer.address,
  tookMs,
  cpuMs: (user + system) / 1_000,
  peakBytes: process.resourceUsage().maxRSS * 1_024,
  liveBytes: liveBytes(),
})

function pathOf(key: number): string {
  return `/bench/k${key}`
}

async function fill(): Promise<void> {
  const value = new Uint8Array(100)
  for (let first = 0; first < keys; first += stepsPerTransaction) {
    const transaction = peer.state.transaction()
    const end = Math.min(keys, first + stepsPerTransaction)
    for (let key = first; key < end; key++) transaction.set(pathOf(key), value)
    await transaction.commit()
  }
}

function liveBytes(): number {
  // The second collection waits until the first has freed its buffers.
  globalThis.gc?.()
  globalThis.gc?.()
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return heapUsed + arrayBuffers
}
