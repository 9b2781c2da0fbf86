/** The timing that earlier manuals recommended for small devices. */
import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { resolveOptions, silentLogger } from '@quorate/peer/internal'
import { type Member, type PeerRun, SimulatedCluster } from '../support/cluster.ts'

const options = { timing: { heartbeatMs: 100 } }
const { timing } = resolveOptions({ cluster: 'devices', ...options })

describe('a cluster with `timing: { heartbeatMs: 100 }`', () => {
  it("has the other times of 'lan'", () => {
    assert.deepEqual(timing, { ...lanTiming, heartbeatMs: 100 })
  })

  it('keeps its data and its timing through a restart of all peers', async () => {
    const cluster = await started(3)
    await settled(cluster, leaderOf(cluster).peer.state.set('/kept', Uint8Array.of(7)))
    for (const member of cluster.members) member.crash()
    await start(cluster, cluster.members)
    const kept = await settled(cluster, leaderOf(cluster).peer.state.get('/kept'))
    assert.equal(kept?.value[0], 7)
    await assertWorks(cluster)
  })

  it("comes from 'lan' by `reconfigure()` and a rolling restart", async () => {
    const cluster = await started(3, lanTiming)
    const before = [termsOf(cluster), sessionsOf(cluster)]
    await settled(cluster, leaderOf(cluster).peer.reconfigure(options))
    await cluster.run(timing.sessionTimeoutMs)
    assert.deepEqual([termsOf(cluster), sessionsOf(cluster)], before)
    cluster.timing = timing
    for (const member of cluster.members) {
      await settled(cluster, (member.run as PeerRun).peer.stop())
      member.crash()
      await start(cluster, [member])
      await assertWorks(cluster)
    }
  })

  it('keeps a leader that pauses for 225 ms, at any point between two heartbeats', async () => {
    const cluster = await started(3)
    const terms = termsOf(cluster)
    for (let offsetMs = 0; offsetMs < 100; offsetMs += 10) {
      const { process } = leaderOf(cluster)
      process.pause()
      await cluster.run(225)
      process.resume()
      await cluster.run(500 + offsetMs)
    }
    assert.deepEqual(termsOf(cluster), terms)
  })

  for (const size of [3, 30]) {
    it(`is steady with ${size} peers, and keeps all sessions through 3 s without a network`, async () => {
      const cluster = await started(size)
      const sessions = sessionsOf(cluster)
      let changes = 0
      for (const { peer } of runsOf(cluster)) peer.on('leader:change', () => changes++)
      await cluster.run(timing.sessionTimeoutMs)
      assert.equal(changes, 0)

      for (const member of cluster.members) cluster.isolate(member, true)
      await cluster.run(3_000)
      for (const member of cluster.members) cluster.rejoin(member)
      await cluster.run(timing.sessionTimeoutMs)
      assert.ok(changes > 0)
      assert.deepEqual(sessionsOf(cluster), sessions)
      await assertWorks(cluster)
    })
  }
})

async function started(size: number, initial = timing): Promise<SimulatedCluster> {
  const cluster = new SimulatedCluster(1, size, Math.min(size, 5))
  cluster.timing = initial
  cluster.logger = silentLogger
  await start(cluster, cluster.members)
  return cluster
}

async function start(cluster: SimulatedCluster, members: readonly Member[]): Promise<void> {
  await settled(cluster, Promise.all(members.map((member) => member.start().peer.ready())))
  await cluster.run(1_000)
}

async function assertWorks(cluster: SimulatedCluster): Promise<void> {
  for (const { peer } of runsOf(cluster)) {
    await settled(cluster, peer.state.set('/written', Uint8Array.of(1)))
    assert.equal(peer.inspect().settings.timing.heartbeatMs, 100)
  }
  assert.deepEqual(cluster.fatal, [])
}

async function settled<T>(cluster: SimulatedCluster, call: Promise<T>): Promise<T> {
  let isSettled = false
  void Promise.allSettled([call]).then(() => {
    isSettled = true
  })
  await cluster.until('the call settles', () => isSettled, 30_000)
  return await call
}

function runsOf({ members }: SimulatedCluster): PeerRun[] {
  return members.flatMap(({ run }) => run ?? [])
}

function leaderOf(cluster: SimulatedCluster): PeerRun {
  return runsOf(cluster).find(({ peer }) => peer.isLeader) ?? assert.fail('no peer leads')
}

function termsOf(cluster: SimulatedCluster): number[] {
  return runsOf(cluster).map(({ peer }) => peer.inspect().term)
}

function sessionsOf(cluster: SimulatedCluster): unknown[] {
  return runsOf(cluster).map(({ peer }) => peer.state.session.id ?? assert.fail('no session'))
}
