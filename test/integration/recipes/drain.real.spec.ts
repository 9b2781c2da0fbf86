/** What `peer.drain()` does to locks and elections. */
import assert from 'node:assert/strict'
import { setImmediate as nextTurn } from 'node:timers/promises'
import {
  type Held,
  leaderElection,
  lock,
  readWriteLock,
  scheduler,
  semaphore,
  shards,
} from '@quorate/recipes'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import { createTestCluster, type TestCluster } from 'quorate/testing'

const draining = { code: 'ERR_QUORATE_DRAINING' }
const clean = { interrupted: [], unfinished: [] }

/** A function that runs until the test ends it. */
function job<Given = Held>() {
  const [start, end] = [Promise.withResolvers<Given>(), Promise.withResolvers<string>()]
  const fn = (given: Given) => {
    start.resolve(given)
    return end.promise
  }
  return { fn, started: start.promise, finish: () => end.resolve('done') }
}

describe('a drain', function () {
  this.timeout(60_000)
  let cluster: TestCluster
  let peer: Peer
  let other: Peer

  beforeEach(async () => {
    const ignore = () => {}
    const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore }
    cluster = await createTestCluster({ size: 3, logger })
    ;[peer, other] = cluster.peers as [Peer, Peer]
  })

  afterEach(() => cluster[Symbol.asyncDispose]())

  const kinds = {
    'a lock': (one: Peer) => lock(one, 'a'),
    'a joint lock': (one: Peer) => lock(one, ['a', 'b']),
    'a semaphore': (one: Peer) => semaphore(one, 'a', { permits: 1 }),
    'a read-write lock': (one: Peer) => readWriteLock(one, 'a').write,
  }
  for (const [kind, of] of Object.entries(kinds)) {
    it(`waits for a run of ${kind}, which stays held`, async () => {
      const { fn, started, finish } = job()
      const running = of(peer).run(fn)
      const held = await started
      const drained = peer.drain()
      assert.equal(await Promise.race([drained, of(other).tryAcquire()]), undefined)
      assert.deepEqual([held.isHeld, held.signal.aborted], [true, false])
      finish()
      assert.deepEqual(await drained, clean)
      assert.equal(await of(other).tryRun(() => 'free'), 'free')
      assert.equal(await running, 'done')
    })
  }

  it('aborts the signal at the deadline, and keeps the lock until the function returns', async () => {
    const { fn, started, finish } = job()
    void lock(peer, 'a').run(fn)
    const held = await started
    const drained = peer.drain({ timeoutMs: 0 })
    await until('the signal aborts', () => held.signal.aborted)
    assert.equal(held.signal.reason.code, draining.code)
    assert.equal(await lock(other, 'a').tryAcquire(), undefined)
    assert.equal(held.isHeld, true)
    finish()
    assert.deepEqual(await drained, { interrupted: ['lock "a"'], unfinished: [] })
  })

  it('refuses waiting and new runs, leaves no key, and causes no unhandled rejection', async () => {
    await using _held = await lock(other, 'a').acquire()
    const { signal } = new AbortController()
    const waiting = [{}, { signal }, { signal }].map((options) =>
      lock(peer, 'a').run(() => assert.fail(), options),
    )
    void lock(peer, 'a').run(() => assert.fail())
    await until('all wait', async () => (await lock(other, 'a').queue()).length === 5)
    assert.deepEqual(await peer.drain(), clean)
    void lock(peer, 'b').run(() => assert.fail())
    const late = [lock(peer, 'b').run(assert.ifError), lock(peer, 'b').tryRun(assert.ifError)]
    for (const run of [...waiting, ...late]) await assert.rejects(run, draining)
    await until('none waits', async () => (await lock(other, 'a').queue()).length === 1)
  })

  it('lets the event loop turn under a caller that retries at once', async () => {
    await peer.drain()
    let hasTurned = false
    void nextTurn().then(() => {
      hasTurned = true
    })
    for (let tries = 0; !hasTurned; tries++) {
      assert.ok(tries < 100)
      await assert.rejects(lock(peer, 'a').run(assert.ifError), draining)
    }
  })

  it('lets a job take further locks, also one that it already waits for', async () => {
    const blocker = await lock(other, 'b').acquire()
    const running = lock(peer, 'a').run(async () => {
      await lock(peer, 'b').run(() => {})
      return await lock(peer, 'c').run(() => lock(peer, 'd').tryRun(() => 'done'))
    })
    await until('it waits', async () => (await lock(other, 'b').queue()).length === 2)
    const drained = peer.drain()
    await blocker.release()
    assert.equal(await running, 'done')
    assert.deepEqual(await drained, clean)
  })

  it('lets a scheduled run and a shard function take a lock', async () => {
    const [ofSchedule, ofShard] = [job<unknown>(), job<unknown>()]
    const ran: string[] = []
    const thenLock = (name: string, fn: (given: unknown) => unknown) => async (given: unknown) => {
      await fn(given)
      await lock(peer, name).run(() => void ran.push(name))
    }
    scheduler(peer, 's', { schedule: { every: 100 }, run: thenLock('schedule', ofSchedule.fn) })
    void shards(peer, 's', { count: 1 }).run(thenLock('shard', ofShard.fn))
    await Promise.all([ofSchedule.started, ofShard.started])
    const drained = peer.drain()
    ofSchedule.finish()
    ofShard.finish()
    assert.deepEqual(await drained, clean)
    assert.deepEqual(ran.sort(), ['schedule', 'shard'])
  })

  it('ends the wait of a nested run at the deadline', async () => {
    await using _held = await lock(other, 'b').acquire()
    const running = lock(peer, 'a').run(() => lock(peer, 'b').run(() => assert.fail()))
    await until('it waits', async () => (await lock(other, 'b').queue()).length === 2)
    assert.deepEqual((await peer.drain({ timeoutMs: 0 })).unfinished, [])
    await assert.rejects(running, draining)
  })

  it('refuses a run from a callback that a finished job left behind', async () => {
    const later = Promise.withResolvers<void>()
    const { left } = await lock(peer, 'a').run(() => ({
      left: later.promise.then(() => lock(peer, 'b').run(() => assert.fail())),
    }))
    await peer.drain()
    later.resolve()
    await assert.rejects(left, draining)
  })

  it('leaves acquire and the keys usable', async () => {
    await using held = await lock(peer, 'a').acquire()
    assert.deepEqual(await peer.drain(), clean)
    await using next = await lock(peer, 'b').acquire()
    assert.deepEqual([held.isHeld, next.isHeld], [true, true])
  })

  it('ends when the peer stops, and names what still ran', async () => {
    const { fn, started, finish } = job()
    void lock(peer, 'a').run(fn)
    const held = await started
    const drained = peer.drain()
    await peer.stop()
    assert.deepEqual(await drained, { interrupted: ['lock "a"'], unfinished: ['lock "a"'] })
    assert.equal(held.isHeld, false)
    finish()
  })

  it('continues when a refused run leaves the block of `await using peer`', async () => {
    const { fn, started, finish } = job()
    void lock(peer, 'a').run(fn)
    const held = await started
    const main = async () => {
      await using own = peer
      await lock(own, 'a').run(() => {})
    }
    const refused = assert.rejects(main(), draining)
    const drained = peer.drain()
    // The refusal comes after a real timer, which the cluster does not skip.
    await assert.rejects(lock(peer, 'b').run(fn), draining)
    await cluster.advance(1_000)
    assert.deepEqual([held.isHeld, held.signal.aborted], [true, false])
    finish()
    assert.deepEqual(await drained, clean)
    await refused
    assert.equal(peer.state.session.status, 'closed')
  })

  it("aborts a leader's signal at once, and moves the leadership after its function", async () => {
    const { fn, started, finish } = job<{ signal: AbortSignal; isHeld: boolean }>()
    const running = leaderElection(peer, 'e').run(fn)
    const leadership = await started
    const candidate = leaderElection(peer, 'e').run(() => assert.fail())
    const election = leaderElection(other, 'e')
    await until('both campaign', async () => (await election.queue()).length === 2)
    const drained = peer.drain()
    assert.equal(leadership.signal.reason?.code, draining.code)
    await until('the candidate withdraws', async () => (await election.queue()).length === 1)
    assert.equal(leadership.isHeld, true)
    finish()
    assert.deepEqual(await drained, clean)
    assert.deepEqual(await election.queue(), [])
    await peer.stop()
    for (const run of [running, candidate]) {
      await assert.rejects(run, { code: 'ERR_QUORATE_STOPPED' })
    }
  })

  it('does not let a job wait for an election that has ended', async () => {
    const { fn, started, finish } = job<unknown>()
    const running = lock(peer, 'a').run(() => leaderElection(peer, 'e').run(fn))
    await started
    const drained = peer.drain()
    finish()
    await assert.rejects(running, draining)
    assert.deepEqual(await drained, clean)
  })

  it('refuses bad options, and then has not begun', async () => {
    const bad = [{ timeoutMs: -1 }, { timeoutMs: '5' }, { timeoutMs: 2 ** 31 }, { ms: 1 }, 5, null]
    for (const options of bad) {
      await assert.rejects(peer.drain(options as never), { code: 'ERR_QUORATE_OPTION' })
    }
    assert.equal(await lock(peer, 'a').run(() => 'ran'), 'ran')
  })
})
