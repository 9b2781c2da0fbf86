import assert from 'node:assert/strict'
import { AsyncLocalStorage } from 'node:async_hooks'
import { lock, queue } from '@quorate/recipes'
import { createTestCluster } from '@quorate/testing'
import { clusterWithWarnings, settled, untilAborted } from './support.ts'

describe("the error of a request's handler", () => {
  it('reaches the caller with its stack, name and numeric code, and causes no warning', async () => {
    await using cluster = await clusterWithWarnings()
    const [a, b] = cluster.peers
    b.messages.json.handle('t', function placeOfTheBug() {
      throw Object.assign(new RangeError('duplicate'.repeat(10_000)), { code: 11000 })
    })
    const error = await a.messages.json.request(b.id, 't', 1).catch((thrown) => thrown)
    assert.deepEqual([error.name, error.code], ['QuorateError', 'ERR_QUORATE_HANDLER_FAILED'])
    assert.deepEqual([error.cause.name, error.cause.code], ['RangeError', 11000])
    assert.match(error.stack, /placeOfTheBug/)
    assert.deepEqual(cluster.warnings, [])
  })

  for (const ending of ['aborts', 'dies', 'aborts while the error is on its way']) {
    it(`is a warning with its stack if the caller ${ending}`, async () => {
      await using cluster = await clusterWithWarnings()
      const [a, b] = cluster.peers
      const controller = new AbortController()
      let calls = 0
      b.messages.json.handle('obeys', async (_, { signal }) => {
        throw await untilAborted(signal)
      })
      b.messages.json.handle('t', async function placeOfTheBug(_, { signal }) {
        calls++
        if (ending.endsWith('way')) controller.abort()
        else await untilAborted(signal)
        throw new Error('bug')
      })
      for (const topic of ['obeys', 't'])
        a.messages.json.request(b.id, topic, 1, { signal: controller.signal }).catch(() => {})
      await cluster.until(() => calls === 1)
      if (ending === 'dies') await cluster.crash(a)
      else controller.abort()
      await cluster.until(() => cluster.warnings.length > 0)
      assert.equal(cluster.warnings.length, 1)
      assert.match(cluster.warnings[0], /"t" failed: bug.*placeOfTheBug/s)
    })
  }
})

describe('a store that a callback sets with enterWith', () => {
  const storage = new AsyncLocalStorage()
  const seen = []
  const enter = () => {
    seen.push(storage.getStore())
    storage.enterWith('leaked')
  }
  afterEach(() => {
    seen.length = 0
    storage.disable()
  })

  it('reaches no other handler of messages', async () => {
    await using cluster = await createTestCluster()
    const [a, b] = cluster.peers
    b.messages.json.handle('sync', enter)
    b.messages.json.handle('async', async () => enter())
    await cluster.advance(1_000)
    const topics = ['sync', 'sync', 'async', 'async']
    for (const topic of topics) void a.messages.json.broadcast(topic, 1)
    await Promise.all(topics.map((topic) => a.messages.json.request(b.id, topic, 1)))
    assert.deepEqual(seen, Array(8).fill(undefined))
  })

  it('reaches no other job, and only a lock keeps the store of its caller', async () => {
    await using cluster = await createTestCluster()
    const [a] = cluster.peers
    const items = queue(a, 'items').json
    for (let i = 0; i < 6; i++) await items.put(i)
    await storage.run('own', async () => {
      await settled(cluster, lock(a, 'l').run(enter))
      items.process(enter, { concurrency: 3 })
    })
    await cluster.until(() => seen.length === 7)
    assert.deepEqual(seen, ['own', ...Array(6).fill(undefined)])
  })
})
