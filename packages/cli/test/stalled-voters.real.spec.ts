/** What the tools say about voters that answer heartbeats but store nothing. */
import assert from 'node:assert/strict'
import { healthChecks, prometheusMetrics } from '@quorate/metrics'
import type { Peer } from '@quorate/peer'
import { internalsOf } from '@quorate/peer/internal'
import type { ReplicatedState } from '@quorate/replicated-state'
import { createTestCluster } from '@quorate/testing'
import { observe } from '../src/doctor/observe.ts'

const logger = { debug() {}, info() {}, warn() {}, error() {} }

/** Makes the peer ignore the leader's entries until the returned function is called. */
function stall(peer: Peer): () => void {
  const state = internalsOf(peer)?.nodes.view.state as ReplicatedState
  const { step } = state
  state.step = (input, now) =>
    input.type === 'message' && input.message.type === 'append' ? [] : step.call(state, input, now)
  return () => {
    state.step = step
  }
}

describe('voters that store no new entries', function () {
  this.timeout(60_000)

  it('count as missing in doctor, the metrics and the health check, until they catch up', async () => {
    await using cluster = await createTestCluster({ logger })
    const leader = await cluster.leader()
    const [first, second] = cluster.peers.filter((peer) => peer !== leader) as [Peer, Peer]
    const observer = await cluster.addPeer({ voter: false })
    using metrics = prometheusMetrics(observer)
    const health = healthChecks(observer, { requireQuorum: true })
    const missing = async () =>
      /^quorate_voters_missing\{.*\} (\d+)$/m.exec(await metrics.text())?.[1]
    const problemOf = async (name: string) => {
      const { diagnosis } = await observe(observer, [], AbortSignal.timeout(30_000))
      return diagnosis.problems.find(({ check }) => check === name)
    }

    await cluster.advance(15_000)
    assert.equal(await missing(), '0', 'an idle voter is not stalled')

    const resumes = [stall(first)]
    await leader.state.text.set('/a', '1')
    await cluster.until(() => observer.quorum.missing.length === 1)
    assert.equal(await missing(), '1')
    assert.equal((await health.check()).isReady, true)
    assert.deepEqual((await problemOf('tolerance'))?.peers, [{ id: first.id, name: first.name }])

    resumes.push(stall(second))
    const write = leader.state.text.set('/a', '2')
    await cluster.until(() => !observer.quorum.isAvailable)
    assert.equal(await missing(), '2')
    assert.equal((await health.check()).isReady, false)
    assert.match((await problemOf('quorum'))?.problem ?? '', /replication to .* makes no progress/)

    for (const resume of resumes) resume()
    await cluster.until(() => observer.quorum.isAvailable && observer.quorum.missing.length === 0)
    await write
    assert.equal(await missing(), '0')
  })
})
