/** What a rate limiter keeps between its calls. */
import assert from 'node:assert/strict'
import { queryObjects } from 'node:v8'
import { OperationAbandonedError } from '@quorate/peer'
import { rateLimiter } from '@quorate/recipes'
import { Issuer } from '../../src/rate-limiter/issuer.ts'
import { LimiterKeys } from '../../src/rate-limiter/keys.ts'
import { SpentKeys } from '../../src/rate-limiter/spent-keys.ts'
import { Timing } from '../../src/rate-limiter/timing.ts'
import { overlaid, withState } from '../support/overridden-peer.ts'
import { Rig } from './rig.ts'

const daily = { count: 100, perMs: 86_400_000 }

describe('an idle rate limiter', function () {
  this.timeout(60_000)

  it('has no issuer, and in a long window no timer', async () => {
    using rig = await Rig.start()
    const [a, b] = rig.users
    const before = queryObjects(Issuer)
    for (let i = 0; i < 20; i++) {
      await rig.settle(rateLimiter(a.peer, `day-${i}`, daily).acquire())
      await rig.settle(rateLimiter(b.peer, `minute-${i}`, { count: 9, perMs: 60_000 }).acquire())
    }
    await rig.cluster.run(100)
    assert.deepEqual([a.timers.size, b.timers.size], [0, 20])
    assert.ok(queryObjects(Issuer) <= before)
    await rig.settle(b.peer.stop())
    assert.equal(b.timers.size, 0)
  })

  it('loses its timer to the 10,000 keys that its peer has spent since', async () => {
    using rig = await Rig.start()
    const [a] = rig.users
    const limit = { id: 'other', name: 'other', folder: '/other', count: 1, perMs: 4_000 }
    await rig.settle(rateLimiter(a.peer, 'api', { count: 1, perMs: 4_000 }).acquire())
    await rig.cluster.run(100)
    const [first] = a.timers
    const timing = new Timing(a.peer, limit.perMs)
    const spent = new SpentKeys(a.peer.state, new LimiterKeys(a.peer, limit, timing), timing)
    // The keys of another cluster cause no write.
    const key = { size: 1, revision: 1, cluster: 'other', group: undefined }
    for (let i = 0; i < 10_000; i++) void spent.keep(Promise.resolve({ ...key, path: `/${i}` }))
    await rig.cluster.run(100)
    assert.deepEqual([a.timers.size, a.timers.has(first)], [10_000, false])
    await rig.cluster.until('the TTL deletes the key', () => rig.keysOf(a).length === 0)
  })

  it('adds its next grant to a key that is younger than a fortieth of the window', async () => {
    using rig = await Rig.start()
    const [a] = rig.users
    const limiter = rateLimiter(a.peer, 'api', { count: 6, perMs: 40_000 })
    const keys = []
    for (let i = 0; i < 6; i++) {
      await rig.settle(limiter.acquire())
      await rig.cluster.run(400)
      keys.push(rig.keysOf(a).length)
    }
    assert.deepEqual(keys, [1, 1, 1, 2, 2, 2])
    assert.equal(a.timers.size, 2)
    assert.equal(await rig.settle(limiter.tryAcquire()), false)
  })

  it('adds no grant to the key of another issuer on its peer, whose batch may be open', async () => {
    using rig = await Rig.start()
    const [a] = rig.users
    const wrapper = withState(a.peer, () => ({}))
    await rig.settle(rateLimiter(a.peer, 'api', daily).acquire())
    await rig.settle(rateLimiter(wrapper, 'api', daily).acquire())
    await rig.settle(rateLimiter(a.peer, 'api', { ...daily, count: 99 }).acquire())
    await rig.cluster.run(100)
    assert.equal(rig.keysOf(a).length, 3)
  })

  it('adds no grant to the key of an abandoned write, which is about to be deleted', async () => {
    using rig = await Rig.start()
    const [a] = rig.users
    const abandoned = new OperationAbandonedError('unknown', new Promise(() => {}), undefined)
    let commits = 0
    const peer = withState(a.peer, (state) => ({
      transaction() {
        const real = state.transaction()
        const commit = () => real.commit().then(() => Promise.reject(abandoned))
        return commits++ === 0 ? overlaid(real, { commit }) : real
      },
    }))
    await rig.settle(rateLimiter(peer, 'api', daily).acquire())
    await rig.cluster.run(100)
    assert.equal(rig.keysOf(a).length, 2)
  })
})
