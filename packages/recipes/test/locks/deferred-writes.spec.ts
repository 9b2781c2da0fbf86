/** A release must not overtake a write that its holder has asked for, but that is not sent yet. */
import assert from 'node:assert/strict'
import type { Peer } from '@quorate/peer'
import { config, counter, leaderElection, lock, queue, semaphore } from '@quorate/recipes'
import { triggerSchedule } from '../../src/scheduler/trigger.ts'
import { settled, startCluster } from '../support/calls.ts'
import type { SimulatedCluster } from '../support/cluster.ts'
import { storedOf } from '../support/queues.ts'

const jobs = (peer, options?) => queue(peer, 'jobs', options).text
const textAt = (peer, path) => peer.state.text.local.get(path)?.value
const schema = { '~standard': { version: 1, vendor: 'test', validate: (value) => ({ value }) } }
const settings = (peer) => config(peer, '/c', { schema, defaults: { n: 0 } })
const yearly = { schedule: '0 0 1 1 *' }

describe('the next holder', function () {
  this.timeout(60_000)
  let cluster: SimulatedCluster
  let first: Peer
  let second: Peer
  const done = <T>(promise: Promise<T>) => settled(cluster, promise)

  beforeEach(async () => {
    ;[cluster, first, second] = await startCluster(3)
    await done(jobs(first).put('old', { id: 'old' }))
  })

  afterEach(() => assert.deepEqual(cluster.fatal, []))

  /** Releases directly after `write`, and returns what `look` finds at the next grant. */
  async function seenAfter(write, look, acquire = (peer) => lock(peer, 'a').acquire()) {
    const held = await done(acquire(first))
    const seen = acquire(second).then(look)
    await cluster.run(100)
    void write()
    void held[Symbol.asyncDispose]()
    return await done(seen)
  }

  const size = () => storedOf(second)?.items.size ?? 0
  const schedules = () => storedOf(second).schedules.size
  const cases = {
    'a put': [() => jobs(first).put('a'), size, 2],
    'a tryPut': [() => jobs(first).tryPut('a'), size, 2],
    'a delayed put': [() => jobs(first).put('a', { delayMs: 1_000 }), size, 2],
    'a put below the capacity': [() => jobs(first, { capacity: 5 }).put('a'), size, 2],
    'puts of several rounds': [
      () => Array.from({ length: 3_000 }, () => jobs(first).put('a')),
      size,
      3_001,
    ],
    'a remove': [() => jobs(first).remove('old'), size, 0],
    'a cancel': [() => jobs(first).cancel('old'), size, 0],
    'a clear': [() => jobs(first).clear(), size, 0],
    'a clear with a filter': [() => jobs(first).clear({ state: 'waiting' }), size, 0],
    'a pause': [() => jobs(first).pause(), () => storedOf(second).isPaused, true],
    'a setSchedule': [() => jobs(first).setSchedule('s', 'a', yearly), schedules, 1],
    'an addition with a signal': [
      () => counter(first, 'n').add(7, { signal: new AbortController().signal }),
      () => textAt(second, '/recipes/counters/n'),
      '7',
    ],
    "a view's transaction": [
      () => first.state.text.transaction().set('/a', '7').commit(),
      () => textAt(second, '/a'),
      '7',
    ],
  }
  for (const [what, [write, look, expected]] of Object.entries(cases)) {
    it(`sees ${what} that the former one did not await`, async () => {
      assert.equal(await seenAfter(write, look), expected)
    })
  }

  it('sees a put after a semaphore or an election too', async () => {
    const put = () => jobs(first).put('a')
    const permit = (peer) => semaphore(peer, 'a', { permits: 1 }).acquire()
    assert.equal(await seenAfter(put, size, permit), 2)
    assert.equal(await seenAfter(put, size, (peer) => leaderElection(peer, 'a').campaign()), 3)
  })

  it('sees a deleteSchedule', async () => {
    await done(jobs(first).setSchedule('s', 'a', yearly))
    assert.equal(await seenAfter(() => jobs(first).deleteSchedule('s'), schedules), 0)
  })

  it('sees a retry', async () => {
    const worker = jobs(first).process(() => Promise.reject(new Error('no')), { attempts: 1 })
    await cluster.until('it has failed', () => storedOf(first).failed.size === 1)
    await done(worker.stop())
    const failed = () => storedOf(second).failed.size
    assert.equal(await seenAfter(() => jobs(first).retry('old'), failed), 0)
  })

  for (const end of ['done', 'giveBack']) {
    it(`sees the ${end} of a taken item`, async () => {
      const item = await done(jobs(first).take())
      const active = () => storedOf(second)?.active ?? 0
      assert.equal(await seenAfter(() => item[end](), active), 0)
    })
  }

  it('sees the update of a configuration', async () => {
    const handle = await done(settings(first))
    const update = () => handle.update(async () => ({ n: 7 }))
    assert.equal(await seenAfter(update, () => textAt(second, '/c')), '{"n":7}')
  })

  it('does not wait for a write that has failed', async () => {
    const trigger = () => triggerSchedule(first, 'none').catch(() => {})
    assert.equal(await seenAfter(trigger, size), 1)
  })

  it('does not wait for puts that wait for space, which only it may make', async () => {
    const puts = []
    const put = () => puts.push(...['a', 'b'].map((one) => jobs(first, { capacity: 2 }).put(one)))
    assert.equal(await seenAfter(put, size), 2)
    assert.equal(await seenAfter(put, size, (peer) => lock(peer, 'b').acquire()), 2)
    for (const _ of puts) await done((await done(jobs(second).take())).done())
    await done(Promise.all(puts))
  })

  it('does not wait for an update behind the slow update of another peer', async () => {
    const [own, other] = await done(Promise.all([settings(first), settings(second)]))
    const add = ({ n }) => ({ n: n + 1 })
    // Peers that have competed take turns.
    await done(Promise.all([own, other, own, other, own, other].map((one) => one.update(add))))
    const held = await done(lock(first, 'a').acquire())
    const gate = Promise.withResolvers()
    const slow = other.update((value) => gate.promise.then(() => add(value)))
    await cluster.run(100)
    const waiting = own.update(add)
    await cluster.run(50)
    const from = Date.now()
    await settled(cluster, held.release(), 600_000)
    assert.ok(Date.now() - from < 2_000, 'the release has not waited for the turn')
    gate.resolve()
    await settled(cluster, Promise.all([slow, waiting]), 600_000)
  })

  it('does not wait for updates whose function needs the lock', async () => {
    const handle = await done(settings(first))
    const change = ({ n }) => lock(first, 'a').run(() => ({ n: n + 1 }))
    const from = Date.now()
    const updates = Promise.all([handle.update(change), handle.update(change)])
    assert.deepEqual(await settled(cluster, updates, 600_000), [{ n: 1 }, { n: 2 }])
    assert.ok(Date.now() - from < 5_000, 'no update has lost its turn')
  })
})
