/**
 * A peer of the transfer benchmark. It writes continuously, several values at a time, and
 * timestamps each acknowledgement on the clock that all processes share.
 */

import { monotonicMs } from '@quorate/test-support/monotonic'
import { report } from '@quorate/test-support/processes/parent'
import { createPeer } from 'quorate'
import type { LeaderMessage } from './cluster-peer.ts'

export type PeerRequest =
  | { readonly type: 'write'; readonly writers: number }
  | { readonly type: 'transfer'; readonly to: string }
  /** Requests the acknowledgements since this time. Sent after the transfer. */
  | { readonly type: 'noted'; readonly since: number }

export type PeerMessage =
  | LeaderMessage
  /** The call has returned. `reason` is undefined if the transfer succeeded. */
  | { readonly type: 'transferred'; readonly at: number; readonly reason: string | undefined }
  | { readonly type: 'noted'; readonly acknowledged: readonly number[]; readonly failed: number }

const [cluster = '', name = '', expect = '5', algorithm = 'bully'] = process.argv.slice(2)
const keptNotes = 200_000

const peer = await createPeer({
  cluster,
  name,
  bootstrap: { expect: Number(expect) },
  election: { algorithm: algorithm as 'bully' | 'ring' },
})
let acknowledged: number[] = []
let failed = 0

process.on('message', (asked: PeerRequest) => {
  if (asked.type === 'write')
    for (let i = 0; i < asked.writers; i++) void write(`/bench/${name}/${i}`)
  else if (asked.type === 'transfer') void transfer(asked.to)
  else
    report<PeerMessage>({
      type: 'noted',
      acknowledged: acknowledged.filter((at) => at >= asked.since),
      failed,
    })
})
peer.on('leader:change', ({ leader, term }) =>
  report<PeerMessage>({ type: 'leader', id: leader?.id, term }),
)
await peer.ready()
report<PeerMessage>({ type: 'ready', id: peer.id })

async function write(path: string): Promise<void> {
  const value = new Uint8Array(100)
  while (process.connected) {
    try {
      await peer.state.set(path, value)
      acknowledged.push(monotonicMs())
      if (acknowledged.length > keptNotes) acknowledged = acknowledged.slice(keptNotes / 2)
    } catch {
      failed++
    }
  }
}

async function transfer(to: string): Promise<void> {
  let reason: string | undefined
  try {
    await peer.transferLeadership(to)
  } catch (error) {
    reason = error instanceof Error ? error.message : String(error)
  }
  report<PeerMessage>({ type: 'transferred', at: monotonicMs(), reason })
}
