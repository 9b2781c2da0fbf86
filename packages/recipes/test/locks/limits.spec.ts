/** `waitMs` and `timeoutMs` of locks, semaphores and read-write locks. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { seededRandom } from '@quorate/kernel'
import { OperationAbandonedError, type Peer } from '@quorate/peer'
import { type Held, leaderElection, lock, readWriteLock, semaphore } from '@quorate/recipes'
import { collectWarnings, settled, startCluster } from '../support/calls.ts'
import type { SimulatedCluster } from '../support/cluster.ts'
import { useWorldTime } from '../support/world-time.ts'

const waitTimeout = (outcome, message = /./) => ({
  code: 'ERR_QUORATE_WAIT_TIMEOUT',
  outcome,
  message,
})

const kinds = {
  'lock "a"': (peer) => lock(peer, 'a'),
  'lock "b" with lock "a"': (peer) => lock(peer, ['b', 'a']),
  'semaphore "a"': (peer) => semaphore(peer, 'a', { permits: 1 }),
  'read-write lock "a"': (peer) => readWriteLock(peer, 'a').write,
}

describe('the limits of a lock', function () {
  this.timeout(60_000)
  const warnings = collectWarnings()
  let cluster: SimulatedCluster
  let peer: Peer
  let other: Peer
  let time: Disposable
  const done = (promise) => settled(cluster, promise)
  const tickets = () =>
    other.state.local.children('/recipes').names.length === 0 ? 0 : keysBelow('/recipes')
  const keysBelow = (path) => {
    const { names } = other.state.local.children(path)
    return names.length === 0 ? 1 : names.reduce((sum, one) => sum + keysBelow(`${path}/${one}`), 0)
  }
  /** Resolves with the error of the call, and how long it took. */
  const failure = async (promise) => {
    const from = cluster.world.now
    const timed = promise.then(assert.fail, (error) => ({ error, ms: cluster.world.now - from }))
    return await done(timed)
  }

  beforeEach(async () => {
    ;[cluster, peer, other] = await startCluster(3)
    time = useWorldTime(cluster.world)
  })
  afterEach(() => time[Symbol.dispose]())

  for (const [label, of] of Object.entries(kinds)) {
    it(`ends the wait for ${label} on time, names the holder, and leaves no key`, async () => {
      const held = await done((label.includes('with') ? lock(other, 'a') : of(other)).acquire())
      const keys = label.startsWith('read-write') ? 2 : 1
      const message = `${label} was not acquired within 700 ms: it is held by "${other.name}"`
      for (const call of [
        () => of(peer).run(assert.fail, { waitMs: 700 }),
        () => of(peer).acquire({ waitMs: 700 }),
      ]) {
        const { error, ms } = await failure(call())
        assert.throws(() => assert.fail(error), waitTimeout('not-applied', new RegExp(message)))
        assert.ok(ms >= 700 && ms < 750, `${ms} ms`)
        await cluster.until('only the holder has a key', () => tickets() === keys)
      }
      await done(held.release())
    })

    it(`ends the wait for ${label} on time without a quorum`, async () => {
      cluster.isolate(cluster.members[0])
      for (const [waitMs, message] of [
        [50, /no quorum answered in time/],
        [8_000, /there is no quorum \(missing voters: "p2", "p3"\)/],
        [50, /there is no quorum/],
      ]) {
        const { error, ms } = await failure(of(peer).run(assert.fail, { waitMs }))
        assert.throws(() => assert.fail(error), waitTimeout('not-applied', message))
        assert.ok(ms >= waitMs && ms < waitMs + 50, `${ms} ms`)
      }
      cluster.rejoin(cluster.members[0])
      assert.equal(await done(of(peer).run(() => 'ran', { waitMs: 20_000 })), 'ran')
      await cluster.until('no key is left', () => tickets() === 0)
    })

    it(`tries ${label} for at most waitMs without a quorum, and never waits for a holder`, async () => {
      const tries = (waitMs) => [
        () => of(peer).tryRun(assert.fail, { waitMs }),
        () => of(peer).tryAcquire({ waitMs }),
      ]
      const held = await done(of(other).acquire())
      for (const call of tries(60_000)) assert.equal(await done(call()), undefined)
      await done(held.release())
      cluster.isolate(cluster.members[0])
      for (const call of tries(700)) {
        const { error, ms } = await failure(call())
        assert.throws(() => assert.fail(error), waitTimeout('not-applied', /no quorum/))
        assert.ok(ms >= 700 && ms < 750, `${ms} ms`)
      }
      cluster.rejoin(cluster.members[0])
      assert.equal(await done(of(peer).tryRun(() => 'ran', { waitMs: 20_000 })), 'ran')
      await cluster.until('no key is left', () => tickets() === 0)
    })

    it(`keeps ${label} after the timeout until the function ends, and keeps its result`, async () => {
      const work = Promise.withResolvers()
      let held: Held
      const hold = (given) => {
        held = given
        return work.promise
      }
      const run = of(peer).run(hold, { waitMs: 500, timeoutMs: 1_000 })
      await cluster.until('it has begun', () => held !== undefined)
      const next = of(other).run(() => 'next')
      await cluster.run(900)
      assert.equal(held.signal.aborted, false)
      await cluster.run(5_000)
      assert.equal(held.signal.reason.code, 'ERR_QUORATE_JOB_TIMEOUT')
      assert.deepEqual(warnings, [])
      await cluster.run(6_000)
      assert.equal(warnings.length, 1)
      assert.match(warnings[0], new RegExp(`^${label} stays held, .* 5000 ms after its timeout`))
      assert.equal(held.isHeld, true)
      assert.equal(await Promise.race([next, 'waiting']), 'waiting')
      work.resolve('late')
      assert.deepEqual(await done(Promise.all([run, next])), ['late', 'next'])
    })
  }

  it('counts the timeout from the start of the function, also in tryRun', async () => {
    const heed = async ({ signal }) => {
      const from = cluster.world.now
      await once(signal, 'abort')
      return [Math.round((cluster.world.now - from) / 100), signal.reason.data]
    }
    const first = lock(other, 'a').tryRun(heed, { timeoutMs: 2_000 })
    await cluster.run(500)
    const second = lock(peer, 'a').run(heed, { timeoutMs: 300 })
    assert.deepEqual(await done(Promise.all([first, second])), [
      [20, { name: 'a', timeoutMs: 2_000 }],
      [3, { name: 'a', timeoutMs: 300 }],
    ])
    await cluster.run(10_000)
    assert.deepEqual(warnings, [])
  })

  it('does not time out or warn once the function has released the lock', async () => {
    const work = Promise.withResolvers()
    const early = (held) => held.release().then(() => work.promise.then(() => held.signal.reason))
    const run = lock(peer, 'a').run(early, { timeoutMs: 1_000 })
    await cluster.run(10_000)
    work.resolve()
    assert.equal((await done(run)).code, 'ERR_QUORATE_RELEASED')
    assert.deepEqual(warnings, [])
  })

  it("rejects with the reason of the caller's signal if that aborts first", async () => {
    await done(lock(other, 'a').acquire())
    const caller = new AbortController()
    const run = lock(peer, 'a').run(assert.fail, { waitMs: 5_000, signal: caller.signal })
    await cluster.run(100)
    caller.abort('mine')
    assert.equal((await failure(run)).error, 'mine')
  })

  for (const hasDrained of [false, true]) {
    it(`ends the wait on time while the peer stops ${hasDrained ? 'after' : 'without'} a drain`, async () => {
      if (hasDrained) await done(peer.drain())
      cluster.isolate(cluster.members[0])
      const stopped = peer.stop()
      await cluster.until('its session is closed', () => peer.state.session.status === 'closed')
      const { error, ms } = await failure(lock(peer, 'a').run(assert.fail, { waitMs: 50 }))
      assert.ok(ms < 100, `${ms} ms`)
      assert.throws(() => assert.fail(error), waitTimeout('not-applied', /this peer is stopping/))
      await done(stopped)
    })
  }

  it('ends 2,000 waits that share a signal, and leaves no key', async () => {
    await done(lock(other, 'a').acquire())
    const options = { waitMs: 1_000, signal: new AbortController().signal }
    const runs = Array.from({ length: 2_000 }, () => lock(peer, 'a').run(assert.fail, options))
    const codes = await done(Promise.all(runs.map((run) => run.catch(({ code }) => code))))
    assert.deepEqual(new Set(codes), new Set(['ERR_QUORATE_WAIT_TIMEOUT']))
    await cluster.until('only the holder has a key', () => tickets() === 1)
    assert.deepEqual(warnings, [])
  })

  it('refuses a limit that the call does not take, or that is no positive time', async () => {
    const a = lock(peer, 'a')
    const calls = [
      () => a.acquire({ timeoutMs: 5 }),
      () => a.tryAcquire({ timeoutMs: 5 }),
      () => leaderElection(peer, 'a').run(assert.fail, { waitMs: 5 }),
      ...[0, -1, '5', Number.NaN, 2 ** 31].flatMap((ms) => [
        () => a.run(assert.fail, { waitMs: ms }),
        () => a.run(assert.fail, { timeoutMs: ms }),
        () => a.acquire({ waitMs: ms }),
        () => a.tryAcquire({ waitMs: ms }),
        () => a.tryRun(assert.fail, { waitMs: ms }),
      ]),
    ]
    for (const call of calls) await assert.rejects(done(call()), { code: 'ERR_QUORATE_OPTION' })
  })

  describe('once the function has begun', () => {
    const innerWait = () => lock(peer, 'inner').run(assert.fail, { waitMs: 100 })
    const unsent = new OperationAbandonedError('not-applied', Promise.resolve('not-applied'), 'why')
    const thrownBy = async (error, options) =>
      (await failure(lock(peer, 'a').run(() => Promise.reject(error), options))).error

    it("gives an inner lock's timeout the outcome unknown, also without options", async () => {
      await done(lock(other, 'inner').acquire())
      for (const run of [
        () => lock(peer, 'a').run(innerWait),
        () => lock(peer, 'a').tryRun(innerWait),
        () => lock(peer, 'a').run(innerWait, { waitMs: 1_000 }),
      ]) {
        await assert.rejects(done(run()), waitTimeout('unknown', /lock "inner" was not acquired/))
      }
    })

    it('gives an inner write the outcome unknown, with or without a limit', async () => {
      for (const options of [{}, { waitMs: 1_000 }, { timeoutMs: 1_000 }]) {
        const error = await thrownBy(unsent, options)
        assert.ok(error instanceof OperationAbandonedError)
        const { outcome, data, cause, settled } = error
        assert.deepEqual([outcome, data, cause], ['unknown', { outcome: 'unknown' }, 'why'])
        assert.equal(await settled, 'not-applied')
      }
      assert.equal(unsent.outcome, 'not-applied')
    })

    it("passes on the application's own errors", async () => {
      for (const own of [Object.assign(new Error('own'), { outcome: 'not-applied' }), undefined]) {
        assert.equal(await thrownBy(own, { waitMs: 1_000, timeoutMs: 1_000 }), own)
      }
    })
  })

  for (const seed of [1, 4]) {
    it(`has one holder, and says not-applied only before the function, in random history ${seed}`, async () => {
      const random = seededRandom(seed)
      const upTo = (ms) => 1 + Math.floor(random.next() * ms)
      const delay = (ms) => new Promise((resolve) => cluster.world.after(ms, resolve))
      const holders = new Set()
      const outcomes = new Set()
      const call = async (caller, name) => {
        const [waitMs, from] = [upTo(1_500), cluster.world.now]
        let hasBegun = false
        const work = async (held) => {
          hasBegun = true
          if (name === 'inner') return await delay(upTo(900))
          assert.ok([...holders].every(({ isHeld }) => !isHeld))
          holders.add(held)
          await delay(upTo(600)) // ignores its signal
          await lock(caller, 'inner')
            .run(() => {}, { waitMs: upTo(200) })
            .finally(() => assert.ok(!held.isHeld || holders.delete(held)))
        }
        const options = { waitMs, timeoutMs: upTo(300) }
        const error = await lock(caller, name)
          .run(work, options)
          .catch((thrown) => thrown)
        if (error === undefined) return outcomes.add('returned')
        if (error.code === 'ERR_QUORATE_LOCK_LOST') return assert.ok(hasBegun)
        assert.throws(() => assert.fail(error), waitTimeout(hasBegun ? 'unknown' : 'not-applied'))
        assert.ok(hasBegun || cluster.world.now - from < waitMs + 50)
        outcomes.add(error.outcome)
      }
      const calls = []
      for (let i = 0; i < 150; i++) {
        if (i === 50) cluster.isolate(cluster.members[seed % 2])
        if (i === 50 + 10 * seed) cluster.rejoin(cluster.members[seed % 2])
        calls.push(call(upTo(2) === 1 ? peer : other, upTo(3) === 1 ? 'inner' : 'outer'))
        await cluster.run(upTo(400))
      }
      await done(Promise.all(calls))
      assert.deepEqual(outcomes, new Set(['returned', 'not-applied', 'unknown']))
      await cluster.until('no key is left', () => tickets() === 0)
    })
  }
})
