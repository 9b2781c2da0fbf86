/** `peer.stop()` while functions hold something. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mock } from 'node:test'
import type { Peer } from '@quorate/peer'
import { leaderElection, lock, queue, scheduler, semaphore, shards } from '@quorate/recipes'
import { collectWarnings, settled, startCluster } from '../support/calls.ts'
import { quietLogger, type SimulatedCluster } from '../support/cluster.ts'
import { createTestCluster } from '../support/test-cluster.ts'
import { useWorldTime } from '../support/world-time.ts'

const stopped = { code: 'ERR_QUORATE_STOPPED' }
const lost = { code: 'ERR_QUORATE_LOCK_LOST' }

const kinds = {
  lock: (peer, fn) => lock(peer, 'a').run(fn),
  semaphore: (peer, fn) => semaphore(peer, 'a', { permits: 1 }).run(fn),
  election: (peer, fn) => leaderElection(peer, 'a').run(fn),
  shard: (peer, fn) => shards(peer, 'a', { count: 1 }).run(fn),
  schedule: (peer, run) => scheduler(peer, 'a', { schedule: { every: 100 }, run }),
  'queue item': (peer, fn) => [
    queue(peer, 'a').text.process(fn),
    queue(peer, 'a').text.put('x', { id: 'x' }),
  ],
}

describe('a stop under a running function', function () {
  this.timeout(60_000)
  const warnings = collectWarnings()
  beforeEach(() => void mock.method(quietLogger, 'warn', (_fields, text) => warnings.push(text)))
  afterEach(() => mock.restoreAll())
  let cluster: SimulatedCluster
  let peer: Peer
  let other: Peer
  let time: Disposable
  const done = (promise) => settled(cluster, promise)
  const delay = (ms) => new Promise((resolve) => cluster.world.after(ms, resolve))
  const seconds = async (call) => {
    const from = cluster.world.now
    await done(call())
    return Math.round((cluster.world.now - from) / 1_000)
  }
  /** Resolves when `fn` has begun under the lock. */
  const begin = async (fn) => {
    const begun = Promise.withResolvers()
    const run = lock(peer, 'a').run((held) => begun.resolve(held) ?? fn(held))
    return { run, held: await done(begun.promise) }
  }

  beforeEach(async () => {
    ;[cluster, peer, other] = await startCluster(3)
    time = useWorldTime(cluster.world)
  })
  afterEach(() => time[Symbol.dispose]())

  for (const [kind, start] of Object.entries(kinds)) {
    it(`aborts the signal at once, and keeps the ${kind} until the function has ended`, async () => {
      const events = []
      start(peer, async ({ signal }) => {
        events.push('began')
        await once(signal, 'abort')
        events.push(signal.reason.code)
        await delay(2_000)
        events.push('ended')
      })
      await cluster.until('it has begun', () => events.length > 0)
      start(other, ({ signal }) => events.push('next') && once(signal, 'abort'))
      await cluster.run(500)
      assert.equal(await seconds(() => peer.stop()), 2)
      await cluster.until('the other peer takes over', () => events.includes('next'))
      assert.deepEqual(events, ['began', stopped.code, 'ended', 'next'])
      assert.doesNotMatch(warnings.join(), /cut off/)
    })
  }

  it('keeps the result, and starts no further function', async () => {
    const { run } = await begin(async ({ signal }) => {
      await once(signal, 'abort')
      await assert.rejects(lock(peer, 'inner').run(assert.fail), stopped)
      await delay(1_000)
      return await peer.state.text.set('/saved', 'yes').then(() => 'saved')
    })
    const waiting = lock(peer, 'a').run(assert.fail)
    await cluster.run(100)
    const stopping = peer.stop()
    // An uncaught rejection must not end the process before the peer has left.
    for (const refused of [lock(peer, 'b').run(assert.fail), waiting]) {
      await assert.rejects(done(refused), stopped)
      assert.equal(peer.state.session.status, 'closed')
    }
    assert.equal(await done(run), 'saved')
    await done(stopping)
  })

  it('releases after 5 s, and the late run rejects without counting as unhandled', async () => {
    const { run, held } = await begin(() => delay(8_000))
    assert.equal(await seconds(() => peer.stop()), 5)
    assert.equal(held.isHeld, false)
    assert.match(warnings.join(), /the peer stopped, and cut off lock "a"/)
    await cluster.run(4_000)
    await assert.rejects(run, lost)
  })

  for (const [drainedMs, waited] of [
    [500, 5],
    [3_000, 3],
    [7_000, 0],
  ]) {
    it(`waits ${waited} s if a drain with a deadline of 1 s began ${drainedMs} ms ago`, async () => {
      await begin(() => new Promise(() => {}))
      const drained = peer.drain({ timeoutMs: 1_000 })
      await cluster.run(drainedMs)
      assert.equal(await seconds(() => peer.stop()), waited)
      assert.deepEqual(await drained, { interrupted: ['lock "a"'], unfinished: ['lock "a"'] })
    })
  }

  it('does not wait inside a job, also if another stop waits already', async () => {
    const { run } = await begin(({ signal }) => once(signal, 'abort').then(() => peer.stop()))
    assert.equal(await seconds(() => peer.stop()), 0)
    await assert.rejects(done(run), lost)
    const own = () =>
      assert.rejects(
        lock(other, 'b').run(() => other.stop()),
        lost,
      )
    assert.ok((await seconds(own)) < 5)
  })

  it('does not wait for the function of whileLeading that calls it', async () => {
    const leader = cluster.members.find(({ run }) => run.peer.isLeader).run.peer
    const leading = () =>
      assert.rejects(
        leader.whileLeading(() => leader.stop()),
        stopped,
      )
    assert.ok((await seconds(leading)) < 5)
  })

  it('does not wait for acquire, or for a function that has released its lock', async () => {
    await done(lock(peer, 'b').acquire())
    await begin((held) => held.release().then(() => delay(20_000)))
    assert.equal(await seconds(() => peer.stop()), 0)
  })
})

describe('the test kit under a running function', () => {
  for (const end of ['crash', 'dispose']) {
    it(`takes the lock at once in ${end}`, async () => {
      await using cluster = await createTestCluster()
      const [peer] = cluster.peers
      const [begun, work] = [Promise.withResolvers(), Promise.withResolvers()]
      const run = lock(peer, 'a').run((held) => begun.resolve(held) ?? work.promise)
      const held = await begun.promise
      const ending = cluster[end](peer)
      assert.deepEqual([held.signal.reason.code, held.isHeld], ['ERR_QUORATE_SESSION_OVER', false])
      await ending
      work.resolve()
      await cluster.dispose()
      await assert.rejects(run, lost)
    })
  }
})
