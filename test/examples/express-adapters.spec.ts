/** The three adapters of the Express example, on the test kit, with the races in a fixed order. */
import assert from 'node:assert/strict'
import { promisify } from 'node:util'
import { localCache } from '@quorate/example-express/local-cache'
import { rateLimitStore } from '@quorate/example-express/rate-limit-store'
import { sessionStore } from '@quorate/example-express/session-store'
import { createTestCluster, type TestCluster } from 'quorate/testing'

const minute = 60_000

describe("the Express example's", function () {
  this.timeout(30_000)
  const realNow = Date.now
  let cluster: TestCluster
  let now: number

  /** Moves the wall clock, which the adapters read, together with the cluster's time. */
  async function advance(ms: number) {
    now += ms
    await cluster.advance(ms)
  }

  beforeEach(async () => {
    cluster = await createTestCluster({ size: 3 })
    now = Math.ceil(realNow() / minute) * minute
    Date.now = () => now
  })

  afterEach(async () => {
    Date.now = realNow
    await cluster.dispose()
  })

  describe('session store', () => {
    let stores: ReturnType<typeof sessionStore>[]
    const call = (store, name, ...args) => promisify(store[name]).call(store, 'a/../id', ...args)
    /** Returns express-session's own `Session`, as a request gets it. */
    const load = (store) => call(store, 'load')
    const stored = async () => {
      const data = await call(stores[2], 'get')
      return data && { ...data, cookie: data.cookie.originalMaxAge }
    }
    const ttlMs = 30 * minute

    beforeEach(async () => {
      stores = cluster.peers.map((peer) => sessionStore(peer))
      await call(stores[0], 'set', { cookie: { originalMaxAge: ttlMs }, user: 'ada' })
    })

    for (const end of ['touch', 'set']) {
      for (const isAtOnce of [false, true]) {
        const when = isAtOnce ? 'at the same time' : 'afterwards'

        it(`keeps a logout, although a slow request calls ${end} ${when}`, async () => {
          const slow = await load(stores[0])
          await advance(2 * minute)
          slow.theme = 'dark'
          const logout = call(stores[1], 'destroy')
          if (!isAtOnce) await logout
          await Promise.all([logout, call(stores[0], end, slow)])
          assert.equal(await stored(), null)
        })

        it(`keeps a deleted field, although a slow request calls ${end} ${when}`, async () => {
          const [slow, other] = [await load(stores[0]), await load(stores[1])]
          await advance(2 * minute)
          if (end === 'set') slow.theme = 'dark'
          delete other.user
          const change = call(stores[1], 'set', other)
          if (!isAtOnce) await change
          await Promise.all([change, call(stores[0], end, slow)])
          assert.deepEqual(await stored(), {
            cookie: ttlMs,
            ...(end === 'set' && { theme: 'dark' }),
          })
        })
      }

      for (const maxAge of [minute, 1_000 * minute]) {
        it(`keeps a new maxAge of ${maxAge} ms, although a slow request calls ${end}`, async () => {
          const [slow, other] = [await load(stores[0]), await load(stores[1])]
          await advance(2 * minute)
          // If only the cookie has changed, express-session calls `touch`.
          other.cookie.maxAge = maxAge
          await call(stores[1], 'touch', other)
          if (end === 'set') slow.theme = 'dark'
          slow.cookie.maxAge = ttlMs - 1 // its renewal, in which the clock can tick
          await call(stores[0], end, slow)
          assert.equal((await load(stores[2])).cookie.maxAge, maxAge)
          now += maxAge - 1
          assert.equal((await stored()).cookie, maxAge)
          now += 1
          assert.equal(await stored(), null)
        })
      }
    }

    for (const expires of [false, null]) {
      it(`keeps a session for a day if its cookie's expires is ${expires}`, async () => {
        const data = await load(stores[0])
        data.cookie.expires = expires
        await call(stores[0], 'set', data)
        now += 24 * 60 * minute - 1
        assert.equal((await load(stores[1])).cookie.expires, null)
        now += 1
        assert.equal(await stored(), null)
      })
    }

    it('takes a maxAge of a hundred years, which is longer than any TTL', async () => {
      const originalMaxAge = 100 * 365 * 24 * 60 * minute
      await call(stores[0], 'set', { cookie: { originalMaxAge }, user: 'bo' })
      assert.deepEqual(await stored(), { cookie: originalMaxAge, user: 'bo' })
    })

    it('shows no session id in a path, which logs and the dashboard print', async () => {
      await promisify(stores[0].set).call(stores[0], 'the-secret-id', { cookie: {} })
      const { names } = await cluster.peers[0].state.children('/sessions')
      assert.equal(names.length, 2)
      assert.doesNotMatch(names.join(), /secret/)
    })

    it('creates no session with a touch', async () => {
      const data = await call(stores[0], 'get')
      await call(stores[1], 'destroy')
      await call(stores[1], 'touch', data)
      assert.equal(await stored(), null)
    })

    it('keeps a field named __proto__ as data', async () => {
      const data = await load(stores[0])
      data.form = JSON.parse('{ "__proto__": { "isAdmin": true } }')
      Object.defineProperty(data, '__proto__', { value: { isAdmin: true }, enumerable: true })
      await call(stores[0], 'set', data)
      const again = await load(stores[1])
      assert.deepEqual([again.isAdmin, again.form.isAdmin], [undefined, undefined])
      assert.deepEqual(Object.keys(again.form), ['__proto__'])
    })

    it('keeps a logout, although the request that created the session saves it again', async () => {
      await call(stores[0], 'destroy')
      const created = { cookie: { originalMaxAge: ttlMs }, user: 'bo' }
      await call(stores[0], 'set', created)
      await call(stores[1], 'destroy')
      await call(stores[0], 'set', created)
      assert.equal(await stored(), null)
    })

    it('keeps the changes of thirty requests at once', async () => {
      const loaded = await Promise.all(Array.from({ length: 30 }, (_, n) => load(stores[n % 3])))
      await Promise.all(
        loaded.map((data, n) =>
          call(stores[n % 3], 'set', Object.assign(data, { [`field${n}`]: n })),
        ),
      )
      const data = await stored()
      for (const n of loaded.keys()) assert.equal(data[`field${n}`], n)
    })

    it('saves a change inside a field, and a second save of one request', async () => {
      const data = await load(stores[0])
      data.basket = ['tea']
      await call(stores[0], 'set', data)
      const again = await load(stores[1])
      again.basket.push('milk')
      await call(stores[1], 'set', again)
      data.user = 'bo'
      await call(stores[0], 'set', data)
      assert.deepEqual(await stored(), { cookie: ttlMs, user: 'bo', basket: ['tea', 'milk'] })
    })

    it('renews a session in use only once a minute', async () => {
      const { state } = cluster.peers[0]
      const before = state.cursor.revision
      for (let n = 0; n < 120; n++) {
        now += 20_000
        await call(stores[n % 3], 'touch', await load(stores[n % 3]))
      }
      await state.sync()
      assert.equal(state.cursor.revision - before, 40)
    })

    it('keeps a short session while it is in use, and then frees its key', async () => {
      await call(stores[0], 'set', { cookie: { originalMaxAge: 5_000 }, user: 'bo' })
      for (let n = 0; n < 12; n++) {
        await advance(1_000)
        await call(stores[n % 3], 'touch', await load(stores[n % 3]))
      }
      assert.equal((await stored()).user, 'bo')
      await advance(6_000)
      assert.deepEqual((await cluster.peers[0].state.children('/sessions')).names, [])
    })

    it('ends a session by the wall clock, although its TTL stood still', async () => {
      now += ttlMs
      assert.equal(await stored(), null)
    })

    it('destroys without a callback, and also twice', async () => {
      stores[0].destroy('a/../id')
      await call(stores[0], 'destroy')
      assert.equal(await stored(), null)
    })

    it('fails each call without a quorum', async () => {
      const [peer] = cluster.peers
      const store = sessionStore(peer, { timeoutMs: 50, renewAfterMs: 0 })
      const data = await load(stores[0])
      cluster.partition(...cluster.peers)
      await assert.rejects(call(store, 'get'), { name: 'TimeoutError' })
      for (const [name, ...args] of [['set', data], ['touch', data], ['destroy']]) {
        await assert.rejects(call(store, name, ...args), {
          code: 'ERR_QUORATE_OPERATION_ABANDONED',
        })
      }
    })
  })

  describe('rate-limit store', () => {
    const storesOf = (name: string, windowMs: number) =>
      cluster.peers.map((peer) => {
        const store = rateLimitStore(peer, name)
        store.init({ windowMs })
        return store
      })

    it("counts a steady visitor's requests in each window from 1, and leaves no key", async () => {
      const stores = storesOf('shop', 2_000)
      for (let n = 0; n < 40; n++, await advance(500)) {
        const resetTime = new Date(now + 2_000 - (n % 4) * 500)
        assert.deepEqual(await stores[n % 3].increment('ada'), {
          totalHits: (n % 4) + 1,
          resetTime,
        })
      }
      await advance(10_000)
      assert.deepEqual((await cluster.peers[0].state.children('/hits')).names, [])
    })

    it('does not start a window again for a request whose write arrives after its end', async () => {
      const [a, b] = storesOf('shop', 2_000)
      await a.increment('ada')
      // The wall clock stays, so the next call is one from that window.
      await cluster.advance(6_500)
      assert.equal((await b.increment('ada')).totalHits, 2)
    })

    it('gives each request of a flood its own number, apart from other keys and limiters', async () => {
      const [stores, [other]] = [storesOf('shop', minute), storesOf('shop/..', minute)]
      const numbers = Array.from({ length: 1_000 }, (_, n) => n + 1)
      const hits = await Promise.all(numbers.map((n) => stores[n % 3].increment('')))
      assert.deepEqual(
        hits.map(({ totalHits }) => totalHits).sort((a, b) => a - b),
        numbers,
      )
      assert.equal((await other.increment('')).totalHits, 1)
      for (const key of ['..', 7]) assert.equal((await stores[0].increment(key)).totalHits, 1)
    })

    it("reads a visitor's count in this window, without counting", async () => {
      const [a, b] = storesOf('shop', minute)
      assert.equal(await b.get('ada'), undefined)
      await a.increment('ada')
      const second = await a.increment('ada')
      assert.deepEqual([await b.get('ada'), await b.get('ada')], [second, second])
      await advance(minute)
      assert.equal(await b.get('ada'), undefined)
    })

    it('takes a request back, and resets a key that may be missing', async () => {
      const [a, b] = storesOf('shop', minute)
      await b.resetKey('ada')
      for (const _ of [1, 2, 3]) await a.increment('ada')
      await b.decrement('ada')
      assert.equal((await a.increment('ada')).totalHits, 3)
      await b.resetKey('ada')
      await b.decrement('ada')
      assert.equal((await a.increment('ada')).totalHits, 1)
    })

    it('grants no extra requests for those that it takes back after a reset', async () => {
      const stores = storesOf('login', minute)
      await Promise.all(stores.map((store) => store.increment('ada')))
      await stores[0].resetKey('ada')
      await Promise.all(stores.map((store) => store.decrement('ada')))
      for (const n of [1, 2, 3]) assert.equal((await stores[0].increment('ada')).totalHits, n)
    })
  })

  describe('local cache', () => {
    let price: number
    let loads: string[]
    const load = async (key: string) => {
      loads.push(key)
      return price
    }

    /** Resolves when the second peer has handled all earlier broadcasts of the first. */
    async function delivered() {
      const [a, b] = cluster.peers
      const handler = b.messages.json.handle('ping', () => null)
      await a.messages.json.request(b.id, 'ping', null)
      handler.stop()
    }

    beforeEach(() => {
      price = 1
      loads = []
    })

    it('loads once, and again on every replica after an invalidation', async () => {
      const [a, b] = cluster.peers.map((peer) => localCache(peer, 'prices', load))
      await advance(1_000)
      const read = () => Promise.all([a.get('tea'), b.get('tea'), b.get('tea'), b.get('milk')])
      await read()
      price = 2
      await a.invalidate('tea')
      await delivered()
      assert.deepEqual(await read(), [2, 2, 2, 1])
      assert.equal(loads.length, 5)
    })

    it('does not keep the result of a load that an invalidation overtook', async () => {
      const { promise: answered, resolve: answer } = Promise.withResolvers()
      const slowLoad = async (key) => (await Promise.all([load(key), answered]))[0]
      const [a, b] = cluster.peers.map((peer) => localCache(peer, 'prices', slowLoad))
      await advance(1_000)
      const stale = [a.get('tea'), b.get('tea')]
      price = 2
      await a.invalidate('tea')
      await delivered()
      answer()
      assert.deepEqual(await Promise.all(stale), [1, 1])
      assert.deepEqual([await a.get('tea'), await b.get('tea')], [2, 2])
    })

    it('forgets what it loaded during a partition, whose invalidations are lost', async () => {
      const [a, b] = cluster.peers.map((peer) => localCache(peer, 'prices', load))
      await advance(1_000)
      cluster.partition(cluster.peers[1])
      await advance(2 * minute)
      await b.get('tea')
      price = 2
      await a.invalidate('tea')
      await advance(10_000)
      assert.equal(await b.get('tea'), 1)
      cluster.heal()
      await advance(30_000)
      assert.equal(await b.get('tea'), 2)
    })

    it('misses no invalidation that is sent before the sender knows of its handler', async () => {
      const a = localCache(cluster.peers[0], 'prices', load)
      await advance(1_000)
      const b = localCache(cluster.peers[1], 'prices', load)
      const first = b.get('tea')
      price = 2
      await a.invalidate('tea')
      await advance(5_000)
      assert.deepEqual([await first, await b.get('tea')], [1, 2])
    })

    it('takes a synchronous load', async () => {
      assert.equal(await localCache(cluster.peers[0], 'prices', () => price).get('tea'), 1)
    })

    it('refuses a key that is no string, because 7 would not invalidate "7"', async () => {
      const cache = localCache(cluster.peers[0], 'prices', load)
      await assert.rejects(cache.get(7), /must be a string.*String\(id\)/)
      await assert.rejects(cache.invalidate(7), /must be a string.*String\(id\)/)
    })

    it('keeps only the most recently used entries', async () => {
      const cache = localCache(cluster.peers[0], 'prices', load, { maxEntries: 100 })
      for (let n = 0; n < 1_000; n++) await Promise.all([cache.get('tea'), cache.get(`${n}`)])
      assert.equal(loads.splice(0).length, 1_001)
      for (const key of ['tea', '999', '901', '900']) await cache.get(key)
      assert.deepEqual(loads, ['900'])
    })

    it('keeps neither a failure nor an entry beyond its age', async () => {
      const [a, b] = cluster.peers
      const failing = localCache(a, 'prices', (key) =>
        price === 1 ? Promise.reject(new Error('down')) : load(key),
      )
      const aged = localCache(b, 'prices', load, { maxAgeMs: 0 })
      await assert.rejects(failing.get('tea'), /down/)
      await aged.get('tea')
      price = 2
      assert.deepEqual([await failing.get('tea'), await aged.get('tea')], [2, 2])
    })
  })
})
