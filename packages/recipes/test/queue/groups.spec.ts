/** Groups and priorities. */
import assert from 'node:assert/strict'
import { queueWaits } from '@quorate/recipes/internal'
import { fails, manual, none, Queues, storedOf } from '../support/queues.ts'

/** The group of `a1` is `a`, and `-1` has none. */
const put = (q: Queues, value: string, options = {}) =>
  q.at(0).put(value, { id: value, group: value[0] === '-' ? undefined : value[0], ...options })
const putAll = (q: Queues, values: string) =>
  Promise.all(values.split(' ').map((value) => put(q, value)))
const valuesOf = (items) => items.map((one) => (one.job ?? one).value).join(' ')
function reasonsOf(q: Queues): string[] {
  const waits = queueWaits(q.peer(0), 'jobs', () => false)
  const heads = [...waits.heads()].filter(([name]) => name !== undefined)
  return heads.map(([name, { number }]) => `${name} ${waits.reasonOf(number)}`)
}

describe('the groups of a queue', function () {
  this.timeout(60_000)

  it('take turns, and each keeps its order', async () => {
    await using q = await Queues.start({ size: 1 })
    await putAll(q, 'a1 a2 a3 b1 b2 -1 -2 c1')
    const order = 'a1 b1 -1 c1 a2 b2 -2 a3'
    assert.equal(valuesOf(await q.at(0).list()), order)
    const seen = []
    const worker = q.at(0).process((job) => seen.push(job))
    await q.untilCounts(none)
    assert.equal(valuesOf(seen), order)
    assert.deepEqual([seen[0].group, seen[2].group], ['a', undefined])
    assert.equal(storedOf(q.peer(0)).groups.size, 0)
    await worker.stop()
  })

  for (const concurrency of [undefined, 2]) {
    it(`have ${concurrency ?? 'by default 1'} active in the whole cluster, and waiting items use no slot`, async () => {
      await using q = await Queues.start()
      await putAll(q, 'a1 a2 a3 a4 a5 a6 a7 -1 -2 -3')
      const { calls, handler } = manual()
      for (const i of [0, 1, 2])
        q.at(i).process(handler, { concurrency: 2, group: { concurrency } })
      const active = (concurrency ?? 1) + 3
      await q.cluster.advance(1_000)
      assert.deepEqual(await q.at(0).counts(), { ...none, waiting: 10 - active, active })
      assert.deepEqual(reasonsOf(q), ['a concurrency'])
      await put(q, 'b1')
      assert.equal((await q.cluster.until(() => calls[active])).job.value, 'b1')
      calls.find(({ job }) => job.value === 'a1').resolve()
      assert.equal((await q.cluster.until(() => calls[active + 1])).job.value, `a${active - 2}`)
    })
  }

  it('give take one item each', async () => {
    await using q = await Queues.start()
    await putAll(q, 'a1 a2 b1')
    const [first, second] = [await q.at(1).take(), await q.at(2).take()]
    assert.deepEqual([first.value, second.group, await q.at(0).tryTake()], ['a1', 'b', undefined])
    await first.giveBack()
    const again = await q.at(2).take()
    const next = q.at(1).take()
    await again.done()
    assert.equal(valuesOf([again, await next]), 'a1 a2')
  })

  it('wait for an item in its backoff, and go on once it has failed; a retry joins the end', async () => {
    await using q = await Queues.start({ size: 1 })
    await putAll(q, 'a1 a2 a3 b1 b2')
    const { calls, handler } = manual()
    const seen = []
    const handle = (job) => {
      seen.push(job)
      if (job.value === 'a1') fails()
      return job.value === 'a2' && handler(job)
    }
    q.at(0).process(handle, { concurrency: 5, attempts: 2, backoffMs: 10_000, timeoutMs: 5_000 })
    await q.untilCounts({ waiting: 2, delayed: 1 })
    assert.deepEqual(reasonsOf(q), ['a backoff'])
    assert.deepEqual(await q.at(0).counts({ group: 'a' }), { ...none, waiting: 2, delayed: 1 })
    const { job, resolve } = await q.cluster.until(() => calls[0])
    assert.deepEqual([job.attempt, job.signal.aborted], [1, false])
    assert.equal(valuesOf(await q.at(0).list({ group: 'a' })), 'a2 a3 a1')
    await q.at(0).retry('a1')
    resolve()
    await q.untilCounts({ delayed: 1 })
    assert.equal(valuesOf(seen), 'a1 b1 b2 a1 a2 a3 a1')
  })

  it('let a delayed item join their end when it is due', async () => {
    await using q = await Queues.start({ size: 1 })
    const { calls, handler } = manual()
    await put(q, 'a3', { delayMs: 1_000 })
    await putAll(q, 'a1 a2')
    q.at(0).process(handler)
    await q.cluster.advance(2_000)
    await put(q, 'a4')
    for (let i = 0; i < 4; i++) (await q.cluster.until(() => calls[i])).resolve()
    assert.equal(valuesOf(calls), 'a1 a2 a3 a4')
  })

  for (const fault of ['crash', 'deploy']) {
    it(`keep their order through a ${fault}`, async () => {
      await using q = await Queues.start()
      await putAll(q, 'a1 a2')
      const { calls, handler } = manual()
      q.at(1).process(handler, { concurrency: 5 })
      const first = await q.cluster.until(() => calls[0])
      q.at(2).process(handler, { concurrency: 5 })
      if (fault === 'crash') {
        await q.cluster.crash(q.peer(1))
        await q.cluster.until(() => reasonsOf(q)[0] === 'a crash')
      } else {
        void q.peer(1).drain({ timeoutMs: 100 })
        await q.cluster.until(() => first.job.signal.aborted)
        first.resolve()
      }
      ;(await q.cluster.until(() => calls[1])).resolve()
      await q.cluster.until(() => calls[2])
      assert.equal(valuesOf(calls), 'a1 a1 a2')
    })
  }

  for (const empties of [false, true]) {
    it(`start no more items than their rate in any window, ${empties ? 'if they empty in between' : 'while others go on'}`, async () => {
      await using q = await Queues.start()
      const starts = { a: [], b: [] }
      const group = { concurrency: 5, rate: { count: 3, perMs: 45_000 } }
      const handler = (job) => starts[job.group].push(q.cluster.dateNow())
      for (const i of [0, 1, 2]) q.at(i).process(handler, { concurrency: 2, group })
      for (let i = 0; i < 12; i++) {
        await put(q, `a${i}`)
        if (empties) await q.cluster.until(() => starts.a[i])
      }
      await put(q, 'b1')
      await q.cluster.until(() => starts.b[0])
      if (!empties) assert.deepEqual([starts.a.length, reasonsOf(q)], [3, ['a rate']])
      for (let i = 0; i < 12; i++) await q.cluster.until(() => starts.a[i])
      const windows = starts.a.slice(3).map((at, i) => at - starts.a[i])
      assert.ok(
        windows.every((ms) => ms >= 45_000 && ms < 55_000),
        `${windows}`,
      )
    })
  }

  it('follow only the fastest rate if the workers differ, and the other once that is gone', async () => {
    await using q = await Queues.start()
    const starts = []
    const start = (i, rate) =>
      q.at(i).process(() => starts.push(q.cluster.now()), { group: { concurrency: 20, rate } })
    const putMany = (count) =>
      Promise.all(Array.from({ length: count }, () => q.at(0).put('a', { group: 'a' })))
    start(0, { count: 10, perMs: 3_600_000 })
    const fast = start(1, { count: 2, perMs: 1_000 })
    await q.cluster.advance(1_000)
    for (const _ of [1, 2, 3]) {
      await putMany(8)
      await q.cluster.advance(10_000)
    }
    for (let i = 2; i < 24; i++) assert.ok(starts[i] - starts[i - 2] >= 1_000, `${starts}`)
    await Promise.all([fast.stop(), q.cluster.advance(1_000)])
    await putMany(12)
    await q.cluster.advance(10_000)
    assert.equal(starts.length, 34)
  })

  it('are empty if they are unknown', async () => {
    await using q = await Queues.start({ size: 1 })
    await put(q, 'a1')
    const unknown = { group: 'unknown' }
    assert.deepEqual([await q.at(0).list(unknown), await q.at(0).counts(unknown)], [[], none])
  })
})

describe('the priority of an item', function () {
  this.timeout(60_000)

  it('lets the highest go first, among groups and within one', async () => {
    await using q = await Queues.start({ size: 1 })
    const priorities = { '-1': -100, '-2': 0, a1: 0, a2: 5, b1: 100, '-3': 1, a3: 5 }
    for (const [value, priority] of Object.entries(priorities)) await put(q, value, { priority })
    const order = 'b1 a2 a3 -3 a1 -2 -1'
    const [first] = await q.at(0).list()
    assert.deepEqual([first.group, first.priority], ['b', 100])
    const seen = []
    q.at(0).process((job) => seen.push(job))
    await q.untilCounts(none)
    assert.equal(valuesOf(seen), order)
  })

  it('overtakes no item that has begun its attempts', async () => {
    await using q = await Queues.start({ size: 1 })
    const seen = []
    await put(q, 'a1')
    q.at(0).process((job) => seen.push(job) === 1 && fails(), { concurrency: 5 })
    await q.untilCounts({ delayed: 1 })
    await put(q, 'a2', { priority: 100 })
    await q.untilCounts(none)
    assert.equal(valuesOf(seen), 'a1 a1 a2')
  })
})
