/**
 * The peer's thread stalls while the application's keeps running. Some applications rely on signals
 * alone.
 */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { Session } from 'node:inspector/promises'
import type { Worker } from 'node:worker_threads'
import { lanTiming, localTiming } from '@quorate/kernel'
import { lock } from '@quorate/recipes'
import { noWorkers } from '@quorate/test-support/each-thread'
import { onTcpAlone } from '@quorate/test-support/each-transport'
import {
  bootstrapPeers,
  createPeer,
  leaderOf,
  stopAll,
  uniqueCluster,
} from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import type { Peer } from 'quorate'

/** Keeps the process's only worker thread busy until it is terminated. */
async function stall(): Promise<Session> {
  const inspector = new Session()
  inspector.connect()
  const attached = once(inspector, 'NodeWorker.attachedToWorker')
  await inspector.post('NodeWorker.enable', { waitForDebuggerOnStart: false })
  const [{ params }] = (await attached) as [{ params: { sessionId: string } }]
  const evaluate = { id: 1, method: 'Runtime.evaluate', params: { expression: 'for (;;);' } }
  const message = JSON.stringify(evaluate)
  await inspector.post('NodeWorker.sendMessageToWorker', { ...params, message })
  return inspector
}

onTcpAlone('a stalled worker thread', noWorkers, function () {
  this.timeout(60_000)
  let others: Peer[] = []
  let peer: Peer
  let thread: Worker

  before(async () => {
    const cluster = uniqueCluster('stalled')
    const timing = { ...lanTiming, sessionTimeoutMs: 2_000 }
    others = await bootstrapPeers(2, { cluster, timing })
    const started = once(process, 'worker') as Promise<[Worker]>
    peer = await createPeer({ cluster, timing, worker: true })
    ;[thread] = await started
    await within('it is ready', peer.ready())
  })

  after(async () => await stopAll(others))

  it('has all its signals aborted by the time other peers take its lock and leadership', async () => {
    const [other] = others as [Peer]
    const isVoter = () => other.quorum.voters.some(({ id }) => id === peer.id)
    await until('it votes', isVoter)
    const leader = await leaderOf([...others, peer])
    await within('it leads', leader.transferLeadership(peer.id))
    const { signal } = (await until('it knows that it leads', () => peer.leadership)) ?? {}
    const held = await lock(peer, 'l').acquire()
    const next = lock(other, 'l').acquire()
    const inspector = await stall()
    try {
      await until('another one leads', () => others.some(({ isLeader }) => isLeader))
      assert.equal(signal?.aborted, true)
      await within('another peer holds the lock', next)
      assert.equal(held.signal.aborted, true)
      await within('release resolves', held.release())
    } finally {
      peer.on('fatal', () => {})
      inspector.disconnect()
      await thread.terminate()
      await peer.stop()
    }
  })

  it('does not keep stop() from resolving', async () => {
    const cluster = uniqueCluster('stuck')
    const timing = { ...localTiming, sessionTimeoutMs: 500 }
    const stuck = await createPeer({ cluster, timing, bootstrap: { expect: 1 }, worker: true })
    await within('it is ready', stuck.ready())
    const fatal = once(stuck, 'fatal')
    const inspector = await stall()
    inspector.disconnect()
    await within('it stops', stuck.stop(), 20_000)
    const [{ error }] = await fatal
    assert.equal(error.code, 'ERR_QUORATE_WORKER_ENDED')
  })
})
