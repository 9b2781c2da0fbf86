/** How a test cluster skips time: for the jobs' timers, and over long stretches. */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Peer } from '@quorate/peer'
import { silentLogger } from '@quorate/peer/internal'
import { lock, queue } from '@quorate/recipes'
import { createTestCluster } from '@quorate/testing'

const hourMs = 3_600_000
const dayMs = 24 * hourMs
const value = new Uint8Array([1])

describe('skipping time in a test cluster', function () {
  this.timeout(30_000)

  it("fires the jobs' timers in order, each at its time, and none that is later", async () => {
    await using cluster = await createTestCluster()
    const { time } = (await cluster.leader()).jobs
    const start = time.dateNow()
    const hours: number[] = []
    const note = () => hours.push(Math.floor((time.dateNow() - start) / hourMs))
    for (const hour of [25, 3, 1, 24]) time.setTimeout(note, hour * hourMs)
    time.clearTimeout(time.setTimeout(note, 2 * hourMs))
    await cluster.advance(dayMs)
    assert.deepEqual(hours, [1, 3, 24])
    time.setTimeout(note, 20_000)
    await cluster.advance(20_000)
    assert.equal(hours.length, 4)
    time.setTimeout(note, 50_000)
    await cluster.until(() => hours.length === 5)
  })

  it("moves a lock's limits", async () => {
    await using cluster = await createTestCluster()
    const [first, second] = cluster.peers
    const start = cluster.dateNow()
    const ends = []
    const note = ({ code }) => ends.push([code, Math.floor((cluster.dateNow() - start) / hourMs)])
    const begun = Promise.withResolvers()
    const hang = ({ signal }) => {
      begun.resolve()
      return sleep(dayMs, undefined, { signal }).catch(() => note(signal.reason))
    }
    const holding = lock(first, 'report').run(hang, { timeoutMs: 3 * hourMs })
    await begun.promise
    const waiting = lock(second, 'report').run(assert.fail, { waitMs: hourMs }).catch(note)
    await cluster.advance(4 * hourMs)
    await Promise.all([holding, waiting])
    assert.deepEqual(ends, [
      ['ERR_QUORATE_WAIT_TIMEOUT', 1],
      ['ERR_QUORATE_JOB_TIMEOUT', 3],
    ])
  })

  it("moves a queue's delays and backoffs", async () => {
    await using cluster = await createTestCluster({ logger: silentLogger })
    const [first, second] = cluster.peers as [Peer, Peer]
    const start = cluster.dateNow()
    const hours: number[] = []
    const fail = () => {
      hours.push(Math.floor((cluster.dateNow() - start) / hourMs))
      throw new Error('not yet')
    }
    queue(second, 'mail').text.process(fail, { attempts: 3, backoffMs: 2 * hourMs })
    await queue(first, 'mail').text.put('a', { delayMs: 5 * hourMs })
    await cluster.advance(dayMs)
    assert.deepEqual(hours, [5, 7, 9])
  })

  it('leaves the wall clock alone until the test skips', async () => {
    await using cluster = await createTestCluster()
    await cluster.expireSession(await cluster.addPeer())
    const [before, during, after] = [Date.now(), cluster.dateNow(), Date.now()]
    assert(before <= during && during <= after)
  })

  it('keeps sessions, locks and the leader for a day, with deadlines that match now()', async () => {
    await using cluster = await createTestCluster()
    const leader = await cluster.leader()
    const { term } = leader
    const held = await Promise.all(cluster.peers.map((peer) => lock(peer, peer.name).acquire()))
    const before = cluster.now()
    await cluster.advance(dayMs)
    assert(cluster.now() >= before + dayMs)
    assert(held.every(({ isHeld }) => isHeld))
    assert.equal(leader.term, term)
    for (const deadline of [leader.leaseUntil ?? 0, leader.state.session.deadline]) {
      assert(deadline > cluster.now() && deadline < cluster.now() + 5_000)
    }
    const follower = cluster.peers.find((peer) => peer !== leader) as Peer
    cluster.partition(follower)
    await cluster.advance(6_000)
    assert.equal(follower.state.session.isHeld, false)
  })

  for (const fault of ['pause', 'crash', 'partition'] as const) {
    it(`lets a ${fault} take effect during a long skip`, async () => {
      await using cluster = await createTestCluster()
      const victim = await cluster.leader()
      const other = cluster.peers.find((peer) => peer !== victim) as Peer
      const held = await lock(victim, 'a').acquire()
      let grantedAt = Number.POSITIVE_INFINITY
      const waiting = lock(other, 'a').acquire()
      void waiting.then(() => {
        grantedAt = cluster.now()
      })
      const start = cluster.now()
      await cluster[fault](victim)
      await cluster.advance(dayMs)
      assert(grantedAt - start < 15_000)
      assert.deepEqual([held.isHeld, (await waiting).isHeld], [false, true])
      if (fault === 'crash') return
      cluster.resume(victim)
      cluster.heal()
      await cluster.until(() => victim.state.session.isHeld)
    })
  }

  it('holds back the timers of a paused peer', async () => {
    await using cluster = await createTestCluster({ size: 1 })
    const peer = await cluster.leader()
    const fired: string[] = []
    peer.jobs.time.setTimeout(() => fired.push('kept'), 100)
    const cleared = peer.jobs.time.setTimeout(() => fired.push('cleared'), 100)
    cluster.pause(peer)
    await cluster.advance(200)
    assert.equal(fired.length, 0)
    peer.jobs.time.clearTimeout(cleared)
    cluster.resume(peer)
    assert.deepEqual(fired, ['kept'])
  })

  it('expires a TTL key during a long skip, unless it is renewed', async () => {
    await using cluster = await createTestCluster()
    const { state } = await cluster.leader()
    for (const path of ['/a/old', '/renewed']) await state.create(path, value, { ttlMs: hourMs })
    const present = () => ['/a/old', '/renewed'].filter((path) => state.local.get(path))
    await cluster.advance(0.75 * hourMs)
    assert.equal(present().length, 2)
    await state.set('/renewed', value)
    await cluster.advance(0.75 * hourMs)
    assert.deepEqual(present(), ['/renewed'])
    await cluster.advance(0.5 * hourMs)
    assert.deepEqual(present(), [])
  })

  it('ends the lease of a crashed peer during a long skip', async () => {
    await using cluster = await createTestCluster({ timing: { sessionTimeoutMs: 1_000 } })
    const leader = await cluster.leader()
    const holder = cluster.peers.find((peer) => peer !== leader) as Peer
    const lease = await holder.state.lease({ timeoutMs: 30_000 })
    await holder.state.create('/a', value, { lease })
    await cluster.crash(holder)
    await cluster.advance(dayMs)
    assert.equal(await leader.state.get('/a'), undefined)
  })

  it('waits for a job that awaits a real timer, but not for one that hangs', async () => {
    await using cluster = await createTestCluster({ size: 1 })
    const { jobs } = await cluster.leader()
    let tookMs = Number.POSITIVE_INFINITY
    jobs.time.setTimeout(async () => {
      const [end, start] = [jobs.begin(), cluster.dateNow()]
      await sleep(5)
      tookMs = cluster.dateNow() - start
      end()
    }, hourMs)
    jobs.time.setTimeout(() => jobs.begin(), 2 * hourMs)
    await cluster.advance(dayMs)
    assert(tookMs < 60_000)
  })
})
