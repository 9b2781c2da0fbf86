/** Runs some of the members of the benchmark `many` in one process. */

import process from 'node:process'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { report } from '@quorate/test-support/processes/parent'
import { createPeer, type Peer } from 'quorate'

export type PeerMessage =
  | { readonly type: 'listening'; readonly at: number }
  /** Every member of this process sees all members alive. */
  | { readonly type: 'seen'; readonly at: number }

const voters = 5
const [cluster = '', ...numbers] = process.argv.slice(2)
const [members = 0, first = 0, next = 0] = numbers.map(Number)

const peers: Peer[] = []
let hasSeen = false
for (let n = first; n < next; n++) {
  const initialVoter = n < voters ? { bootstrap: { expect: voters } } : {}
  const peer = await createPeer({ cluster, name: `m${n}`, ...initialVoter })
  peer.on('member:join', reportIfAllAlive)
  peer.on('member:alive', reportIfAllAlive)
  peers.push(peer)
}
report<PeerMessage>({ type: 'listening', at: monotonicMs() })
reportIfAllAlive()

function reportIfAllAlive(): void {
  const seesAll = (peer: Peer) =>
    peer.members.list().filter(({ status }) => status === 'alive').length === members
  if (hasSeen || peers.length < next - first || !peers.every(seesAll)) return
  hasSeen = true
  report<PeerMessage>({ type: 'seen', at: monotonicMs() })
}
