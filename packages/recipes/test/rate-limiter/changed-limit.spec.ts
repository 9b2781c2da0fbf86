/** Two limits for one name, as during and after a deployment, on simulated time. */
import assert from 'node:assert/strict'
import { type RateLimiterOptions, rateLimiter } from '@quorate/recipes'
import { mostInWindow, Rig, type User } from './rig.ts'

const daily = { count: 50, perMs: 86_400_000 }
const perSecond = { count: 10, perMs: 1_000 }

function take(rig: Rig, user: User, limit: RateLimiterOptions, name = 'api') {
  const limiter = rateLimiter(user.peer, name, limit)
  const one = () => limiter.acquire().then(() => rig.note(user))
  return rig.settle(Promise.all(Array.from({ length: limit.count }, one)))
}

describe('a rate limiter whose window changes', function () {
  this.timeout(60_000)

  for (const perMs of [1_000, 3_000]) {
    it(`counts the grants of a day for its new window of ${perMs} ms`, async () => {
      using rig = await Rig.start()
      const [a, b, c] = rig.users
      await take(rig, a, daily)
      const changedAt = rig.now
      await take(rig, b, { count: 10, perMs })
      assert.ok(Number(rig.grants[daily.count]?.at) - changedAt >= perMs)
      assert.ok(rig.now - changedAt < 1.07 * perMs + 1_200, `after ${rig.now - changedAt} ms`)
      await rig.cluster.run(1.1 * perMs)
      // After a rollback, the day's grants still count.
      assert.equal(await rig.settle(rateLimiter(c.peer, 'api', daily).tryAcquire()), false)
    })
  }

  it('grants a rare tryAcquire, also the first one for another name', async () => {
    using rig = await Rig.start()
    const [a, b] = rig.users
    const tryOne = (name: string) => rig.settle(rateLimiter(b.peer, name, perSecond).tryAcquire())
    for (const name of ['ada', 'bo']) await take(rig, a, daily, name)
    await rig.cluster.run(100)
    assert.equal(await tryOne('ada'), false)
    await rig.cluster.run(2_300)
    await take(rig, a, daily, 'cy')
    assert.deepEqual(
      [await tryOne('ada'), await tryOne('bo'), await tryOne('cy')],
      [true, true, false],
    )
  })

  it('gives a longer window its whole count once the shorter one has passed', async () => {
    using rig = await Rig.start()
    await take(rig, rig.users[0], perSecond)
    const changedAt = rig.now
    await take(rig, rig.users[0], daily)
    assert.ok(rig.now - changedAt < 1_200)
  })

  const ttlOf = (validMs: number, drift: number) =>
    Math.ceil((validMs / (1 - drift) + daily.perMs) * (1 + drift)) + 1
  for (const [which, ttlMs, openMs] of [
    ['a slow writer', ttlOf(4_000, 0.02), 4_000],
    ['a lower drift bound', ttlOf(1_000, 0.01), 15_000],
    ['a higher drift bound', ttlOf(1_000, 0.03), 15_000],
  ] as const) {
    it(`counts a key of 0.4.0 with ${which} for as long as its batch may be open`, async () => {
      using rig = await Rig.start()
      const [a, b] = rig.users
      const value = { size: 10, ...daily, peer: { id: 'old', name: 'old' }, attempt: 'a' }
      const path = '/recipes/rate-limiters/api/batch-'
      await rig.settle(a.peer.state.json.create(path, value, { ttlMs, sequential: true }))
      const writtenAt = rig.now
      await rig.settle(rateLimiter(b.peer, 'api', perSecond).acquire())
      const share = (rig.now - writtenAt) / (openMs + perSecond.perMs)
      assert.ok(share >= 1 && share < 1.1, `${share}`)
    })
  }

  it('keeps each limit for its own grants, and the higher count over the shorter window', async () => {
    using rig = await Rig.start()
    const limits = [
      { count: 6, perMs: 4_000 },
      { count: 5, perMs: 300 },
      { count: 4, perMs: 1_000 },
    ]
    for (const [i, limit] of limits.entries()) {
      const user = rig.users[i] as User
      rig.repeat(async (signal) => {
        await rateLimiter(user.peer, 'api', limit).acquire({ signal })
        rig.note(user)
      })
    }
    await rig.cluster.run(15_000)
    assert.ok(mostInWindow(rig.grants, 300) <= 6)
    for (const [i, { count, perMs }] of limits.entries()) {
      const own = rig.grants.filter(({ name }) => name === `p${i + 1}`)
      assert.ok(own.length > count && mostInWindow(own, perMs) <= count, `p${i + 1}: ${own.length}`)
    }
  })
})
