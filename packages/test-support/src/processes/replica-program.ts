/** One replica of an ordinary service: it writes all the time, and competes for one lock. */
import { setTimeout as delay } from 'node:timers/promises'
import type { PeerOptions } from 'quorate'
import { lock } from 'quorate/recipes'
import { recordPeer } from '../diagnosis.ts'
import { monotonicMs } from '../monotonic.ts'
import { createPeer } from '../peers.ts'
import { report } from './parent.ts'
import type { ReplicaReport } from './replicas.ts'

const ignore = () => {}
const logger = { debug: ignore, info: ignore, warn: ignore, error: console.error }
const peer = await createPeer({ ...(JSON.parse(process.argv[2] ?? '') as PeerOptions), logger })
const reportOfPeer = recordPeer(peer)
process.on('message', () => report<ReplicaReport>({ type: 'peer', ...reportOfPeer() }))
peer.on('cluster:recover', ({ keptRevision }) =>
  report<ReplicaReport>({ type: 'recovered', keptRevision }),
)
await peer.ready()
await Promise.all([write(), hold()])

async function write(): Promise<never> {
  for (; ; await delay(100)) {
    const at = monotonicMs()
    const done = await peer.state.set(`/written/${peer.name}`, Uint8Array.of(1)).catch(ignore)
    const { names } = peer.state.local.children('/written')
    const { cluster } = peer.state.cursor
    if (done)
      report<ReplicaReport>({
        type: 'wrote',
        at,
        cluster,
        voters: peer.quorum.voters.length,
        isLeader: peer.leader?.id === peer.id,
        session: `${peer.state.session.id}`,
        names,
      })
  }
}

async function hold(): Promise<never> {
  for (; ; await delay(20)) {
    const held = await lock(peer, 'job').acquire().catch(ignore)
    const from = monotonicMs()
    for (let to = from; held?.isHeld === true; to = monotonicMs()) {
      report<ReplicaReport>({ type: 'held', from, to, token: held.fencingToken })
      await delay(20)
    }
  }
}
