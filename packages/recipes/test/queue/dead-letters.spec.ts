import assert from 'node:assert/strict'
import { queue } from '@quorate/recipes'
import { queueItems } from '@quorate/recipes/internal'
import { fails, fillStore, manual, Queues, withActions } from '../support/queues.ts'

const deadLetter = 'eu/failures'
const lettersOf = (q, options = {}) => queue(q.peer(0), deadLetter, options).text

describe("a worker's deadLetter", function () {
  this.timeout(60_000)

  it('gets an item after its last attempt, in the same write, with its group and origin', async () => {
    await using q = await Queues.start()
    await q.at(0).put('video', { id: 'a', group: 'acme' })
    const sizes = []
    const watched = withActions(q.peer(1), async (_, send) => {
      const result = await send()
      sizes.push([...q.peer(1).jobs.queues.all()].reduce((sum, { items }) => sum + items.size, 0))
      return result
    })
    q.on(watched).process(fails, { attempts: 2, deadLetter })
    await q.untilCounts({})
    assert.deepEqual(new Set(sizes), new Set([1]))
    const origin = { queue: 'jobs', id: 'a', error: 'boom' }
    assert.deepEqual((await lettersOf(q).list())[0].origin, origin)
    assert.deepEqual(queueItems(q.peer(0), deadLetter).next().value.origin, origin)
    const { calls, handler } = manual()
    lettersOf(q).process(handler)
    const { job } = await q.cluster.until(() => calls[0])
    assert.deepEqual([job.value, job.group, job.attempt, job.origin], ['video', 'acme', 1, origin])
    assert.match(q.warnings[1], /"a" failed attempt 2 of 2, and moves to the queue "eu\/failures"/)
  })

  it('gets an item whose process has crashed in its last attempt', async () => {
    await using q = await Queues.start()
    const { calls, handler } = manual()
    await q.at(0).put('video', { id: 'a' })
    q.at(1).process(handler, { maxCrashes: 1, deadLetter })
    await q.cluster.until(() => calls[0])
    q.at(0).process(handler, { maxCrashes: 1, deadLetter })
    await q.cluster.crash(q.peer(1))
    await q.untilCounts({})
    assert.match((await lettersOf(q).list())[0].origin.error, /crashed.*maxCrashes: 1/)
    assert.match(q.warnings.join(), /"a" moves to the queue "eu\/failures": the worker crashed/)
    assert.equal(calls.length, 1)
  })

  for (const [limits, moved] of [
    [{ attempts: 1 }, ['old']],
    [{ maxCrashes: 1 }, ['old']],
    [{ attempts: 2, maxCrashes: 2 }, []],
  ]) {
    it(`gets ${moved.length} replaced values after a crash, with ${JSON.stringify(limits)}`, async () => {
      await using q = await Queues.start()
      const { calls, handler } = manual()
      await q.at(0).put('old', { id: 'a' })
      q.at(1).process(handler, { ...limits, deadLetter })
      await q.cluster.until(() => calls[0])
      await q.at(0).put('new', { id: 'a' })
      q.at(0).process(handler, { ...limits, deadLetter })
      await q.cluster.crash(q.peer(1))
      const { job, resolve } = await q.cluster.until(() => calls[1])
      resolve()
      await q.untilCounts({})
      const letters = await lettersOf(q).list()
      assert.deepEqual([job.value, letters.map(({ value }) => value)], ['new', moved])
      for (const { origin } of letters)
        assert.match(`${origin.id}: ${origin.error}`, /^a: .*crashed/)
    })
  }

  const reasons = {
    'times out': [{ attempts: 1, timeoutMs: 10 }, /timeout of 10 ms/],
    'is given up by backoffMs': [{ timeoutMs: 10, backoffMs: () => false }, /timeout/],
    'is cut off by a drain in its only attempt': [{ attempts: 1 }, /drain/],
  } as const
  for (const [what, [options, error]] of Object.entries(reasons)) {
    it(`gets an item that ${what}`, async () => {
      await using q = await Queues.start()
      await q.at(0).put('video')
      const handler = ({ signal }) => new Promise((end) => signal.addEventListener('abort', end))
      q.at(1).process(handler, { ...options, deadLetter })
      if (what.includes('drain')) {
        await q.untilCounts({ active: 1 })
        void q.peer(1).drain({ timeoutMs: 10 })
      }
      await q.untilCounts({})
      const [{ origin }] = await lettersOf(q).list()
      assert.match(origin.error, error)
      assert.equal(origin.id, undefined)
    })
  }

  it("replaces no item, and ignores a full store, the capacity and the group's share", async () => {
    await using q = await Queues.start({ size: 1, limits: { storeBytes: 64 * 1_024 } })
    const letters = lettersOf(q, { capacity: 1 })
    await letters.put('own', { id: 'a', group: 'acme' })
    await q.at(0).put('first', { id: 'a', group: 'acme' })
    const options = { attempts: 1, deadLetter }
    const first = q.at(0).process(fails, options)
    await q.untilCounts({})
    await first.stop()
    await q.at(0).put('second', { id: 'a', group: 'acme' })
    await q.at(0).put('third', { group: 'other' })
    await fillStore(q.peer(0))
    q.at(0).process(fails, options)
    await q.untilCounts({})
    const values = (await letters.list()).map(({ value }) => value)
    assert.deepEqual(values.sort(), ['first', 'own', 'second', 'third'])
  })

  it('keeps the first queue and id when a letter fails and moves on', async () => {
    await using q = await Queues.start({ size: 1 })
    await q.at(0).put('video', { id: 'a' })
    q.at(0).process(fails, { attempts: 1, deadLetter })
    const refuse = () => Promise.reject(new Error('no mail'))
    lettersOf(q).process(refuse, { attempts: 1, deadLetter: 'last' })
    await q.cluster.advance(1_000)
    const [{ origin }] = await queue(q.peer(0), 'last').text.list()
    assert.deepEqual(origin, { queue: 'jobs', id: 'a', error: 'no mail' })
  })

  for (const ifExists of [undefined, 'replace']) {
    it(`gets a value that fails for good while a put with ifExists: ${ifExists} waits to replace it`, async () => {
      await using q = await Queues.start({ size: 1 })
      const { calls, handler } = manual()
      q.at(0).process(handler, { attempts: 1, deadLetter })
      await q.at(0).put('old', { id: 'a' })
      await q.cluster.until(() => calls[0])
      await q.at(0).put('new', { id: 'a', ifExists })
      for (const i of [0, 1]) (await q.cluster.until(() => calls[i])).reject(new Error(`no ${i}`))
      await q.untilCounts({})
      const letters = await lettersOf(q).list()
      assert.deepEqual(
        letters.map(({ value, origin }) => `${origin.id} ${value}: ${origin.error}`),
        ['a old: no 0', 'a new: no 1'],
      )
      assert.match(q.warnings[0], /moves to the queue "eu\/failures", and is replaced by the value/)
    })
  }

  it('leaves out a replaced value that had attempts left, and keeps the origin through a failure and a retry', async () => {
    await using q = await Queues.start({ size: 1 })
    const { calls, handler } = manual()
    q.at(0).process(handler, { attempts: 2, deadLetter })
    await q.at(0).put('old', { id: 'a' })
    await q.cluster.until(() => calls[0])
    await q.at(0).put('new', { id: 'a' })
    for (const i of [0, 1]) (await q.cluster.until(() => calls[i])).reject(new Error('boom'))
    const letters = manual()
    lettersOf(q).process(letters.handler, { attempts: 1 })
    ;(await q.cluster.until(() => letters.calls[0])).reject(new Error('no mail'))
    await q.cluster.advance(100)
    const [{ id, value, error }, ...others] = await lettersOf(q).failed()
    assert.deepEqual([value, error, others], ['new', 'no mail', []])
    await lettersOf(q).retry(id)
    assert.equal((await q.cluster.until(() => letters.calls[1])).job.origin.error, 'boom')
  })

  it('gets each occurrence that fails, but only within half of the reserve', async () => {
    await using q = await Queues.start({ size: 1, limits: { storeBytes: 512 * 1_024 } })
    await q.at(0).setSchedule('s', 'x'.repeat(100 * 1_024), { schedule: { every: 60_000 } })
    await fillStore(q.peer(0))
    q.at(0).process(fails, { attempts: 1, deadLetter })
    for (const minutes of [10, 100]) {
      await q.cluster.advance(minutes * 60_000)
      const letters = await lettersOf(q).list()
      assert.deepEqual([letters.length, letters[0].origin.id], [5, 's'])
      assert.equal((await q.at(0).counts()).failed, 1)
    }
  })

  it('must name another queue', async () => {
    await using q = await Queues.start({ size: 1 })
    for (const name of ['jobs', '', lettersOf(q)])
      assert.throws(() => q.at(0).process(fails, { deadLetter: name }), /name of another queue/)
  })
})
