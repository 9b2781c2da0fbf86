/** The bound, the use of the rate, the shares and the writes under steady demand, on simulated time. */
import assert from 'node:assert/strict'
import { type RateLimiterOptions, rateLimiter } from '@quorate/recipes'
import { mostInWindow, Rig, type User } from './rig.ts'

type Load = (rig: Rig, user: User, limit: RateLimiterOptions) => void

/** Callers that ask again once they are granted and have worked, each time with a new handle. */
const callers =
  (count: number, workMs = 0): Load =>
  (rig, user, limit) => {
    for (let i = 0; i < count; i++) {
      rig.repeat(async (signal) => {
        await rateLimiter(user.peer, 'api', limit).acquire({ signal })
        rig.note(user)
        if (workMs > 0) await user.sleep(workMs)
      })
    }
  }

/** Calls of `tryAcquire` at `times` the limit's rate. */
const tries =
  (times: number): Load =>
  (rig, user, limit) => {
    const limiter = rateLimiter(user.peer, 'api', limit)
    rig.repeat(async () => {
      for (let i = 0; i < (times * limit.count * 5) / limit.perMs; i++) {
        void limiter.tryAcquire().then((isGranted) => isGranted && rig.note(user))
      }
      await user.sleep(5)
    })
  }

const mixed = [callers(1), callers(10), callers(200)]
const perSecond = (count: number) => ({ count, perMs: 1_000 })

interface Case {
  readonly limit: RateLimiterOptions
  readonly loads: readonly Load[]
  readonly windows?: number
  readonly delayMs?: number
  readonly maxWrites?: number
}

const cases: Record<string, Case> = {
  '10,000 a second': { limit: perSecond(10_000), loads: mixed, windows: 3, maxWrites: 100 },
  '7 a second': { limit: perSecond(7), loads: mixed },
  '1 a second': { limit: perSecond(1), loads: mixed, windows: 12 },
  '50 in 100 ms': { limit: { count: 50, perMs: 100 }, loads: mixed, windows: 30 },
  '300 in 3 s': { limit: { count: 300, perMs: 3_000 }, loads: mixed, windows: 3 },
  // A batch takes at most three writes, there are 20 a second, and a measured window lasts 1.11 s.
  'one caller alone': { limit: perSecond(1_000), loads: [callers(1)], maxWrites: 3 * 20 * 1.11 },
  'callers that work': {
    limit: perSecond(100),
    loads: [callers(1, 5), callers(2, 8), callers(15, 100)],
  },
  'one caller that works, beside greedy peers': {
    limit: perSecond(100),
    loads: [callers(1, 20), callers(1), callers(10)],
    maxWrites: 100,
  },
  'one caller that works briefly, beside greedy peers': {
    limit: perSecond(1_000),
    loads: [callers(1, 2), callers(1), callers(10)],
    maxWrites: 150,
  },
  'slow links': { limit: perSecond(1_000), loads: mixed, delayMs: 8 },
  'tryAcquire alone': { limit: perSecond(1_000), loads: [tries(2), tries(4)], maxWrites: 250 },
  'tryAcquire beside acquire': { limit: perSecond(100), loads: [tries(4), callers(5)] },
}

describe('a rate limiter under steady demand', function () {
  this.timeout(0)

  for (const [title, { limit, loads, windows = 5, delayMs, maxWrites }] of Object.entries(cases)) {
    it(`${title}: keeps the bound, uses 90 %, shares fairly and leaves nothing`, async () => {
      using rig = await Rig.start()
      const { cluster, users, grants } = rig
      const { count, perMs } = limit
      if (delayMs) cluster.topology.weather = { ...cluster.topology.weather, delayMs }
      const { state } = users[0].peer
      const revision = state.cursor.revision
      const watches = users.map(({ peer }) => peer.inspect().watches)
      for (const [i, load] of loads.entries()) load(rig, users[i] as User, limit)
      // One window goes to the peer that asks first. The last one lets the measured ones complete.
      await cluster.run((windows + 2) * perMs * 1.11)
      const writes = (state.cursor.revision - revision) / (windows + 2)
      rig.rest()

      assert.equal(mostInWindow(grants, perMs), count)
      const measured = grants.slice(count, (windows + 1) * count)
      const tookMs = (grants[(windows + 1) * count]?.at ?? Number.NaN) - (measured[0]?.at ?? 0)
      const use = (windows * perMs) / tookMs
      const shares = loads.map(
        (_, i) => measured.filter(({ name }) => name === `p${i + 1}`).length / measured.length,
      )
      assert.ok(use >= 0.9, `used ${use} of the rate`)
      for (const share of shares) assert.ok(share * loads.length > 0.8, `shares ${shares}`)
      if (maxWrites) assert.ok(writes <= maxWrites, `${writes} writes in a window`)

      await cluster.run(1.1 * perMs + 300)
      assert.deepEqual(state.local.children('/recipes').names, [])
      for (const [i, { peer, timers }] of users.entries()) {
        assert.equal(peer.inspect().watches, watches[i])
        assert.equal(timers.size, 0)
      }
    })
  }
})
