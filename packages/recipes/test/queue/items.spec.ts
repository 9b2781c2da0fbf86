/** Delays, ids, and the calls that manage a queue. */
import assert from 'node:assert/strict'
import { sized } from '@quorate/kernel/test-size'
import { queue, queueNames } from '@quorate/recipes'
import { fails, manual, none, Queues, storedOf } from '../support/queues.ts'

describe('the items of a queue', function () {
  this.timeout(120_000)

  it('take and tryTake get a delayed item only when it is due, without a worker', async () => {
    await using q = await Queues.start()
    await q.at(0).put('late', { delayMs: 50_000 })
    await q.at(0).put('early', { delayMs: 20_000 })
    assert.deepEqual(
      [await q.at(1).tryTake(), await q.at(1).counts()],
      [undefined, { ...none, delayed: 2 }],
    )
    await q.untilCounts({ waiting: 1, delayed: 1 })
    assert.equal((await q.at(1).tryTake())?.value, 'early')
    const taking = q.at(2).take()
    await q.untilCounts({ active: 2 })
    assert.equal((await taking).value, 'late')
  })

  it("with 'ignore', an id is ignored in every state of its first item, and free afterwards", async () => {
    await using q = await Queues.start()
    const id = '../größe 100%/😀'
    const again = () =>
      Promise.all([0, 0, 1, 2].map((i) => q.at(i).put('second', { id, ifExists: 'ignore' })))
    await q.at(0).put('first', { id, delayMs: 20_000 })
    await again()
    await q.untilCounts({ waiting: 1 })
    const { calls, handler } = manual()
    q.at(1).process(handler, { attempts: 1 })
    const call = await q.cluster.until(() => calls[0])
    await again()
    assert.deepEqual(
      [await q.at(0).retry(id), await q.at(0).remove(id), call.job.isHeld],
      [false, false, true],
    )
    call.reject(new Error('boom'))
    await q.untilCounts({ failed: 1 })
    await again()
    const retried = await Promise.all([0, 1, 2].map((i) => q.at(i).retry(id)))
    assert.deepEqual(retried.sort(), [false, false, true])
    ;(await q.cluster.until(() => calls[1])).resolve()
    await q.untilCounts(none)
    await again()
    await q.untilCounts({ active: 1 }, 1)
    const runs = calls.map(({ job }) => [job.value, job.id, job.attempt])
    assert.deepEqual(runs, [
      ['first', id, 1],
      ['first', id, 1],
      ['second', id, 1],
    ])
  })

  it('a put is not ignored because of an item that only its stale replica has', async () => {
    await using q = await Queues.start()
    const leader = q.cluster.peers.indexOf(await q.cluster.leader())
    const stale = (leader + 1) % 3
    await q.at(stale).put('first', { id: 'a' })
    q.cluster.pause(q.peer(stale))
    await (await q.at(leader).take()).done()
    const putting = q.at(stale).put('second', { id: 'a' })
    await q.cluster.advance(10)
    q.cluster.resume(q.peer(stale))
    await putting
    assert.equal((await q.at(leader).tryTake())?.value, 'second')
  })

  it('remove deletes a failed, delayed or waiting item', async () => {
    await using q = await Queues.start({ size: 1 })
    await q.at(0).put('no id')
    await q.at(0).put('a', { id: 'failed' })
    const worker = q.at(0).process(fails, { attempts: 1 })
    await q.untilCounts({ failed: 2 })
    await worker.stop()
    await q.at(0).put('a', { id: 'waiting' })
    await q.at(0).put('a', { id: 'delayed', delayMs: 3_600_000 })
    for (const id of [...(await q.at(0).failed()).map(({ id }) => id), 'waiting', 'delayed'])
      assert.deepEqual([await q.at(0).remove(id), await q.at(0).remove(id)], [true, false])
    assert.equal(storedOf(q.peer(0)), undefined)
  })

  it('a capacity counts delayed items, and does not hold up a duplicate', async () => {
    await using q = await Queues.start({ size: 1 })
    const small = queue(q.peer(0), 'jobs', { capacity: 1 }).text
    await small.put('a', { id: 'a', delayMs: 3_600_000 })
    await small.put('a', { id: 'a' })
    assert.deepEqual([await small.tryPut('b'), await small.tryPut('a', { id: 'a' })], [false, true])
    const waiting = small.put('c')
    await small.remove('a')
    await waiting
    assert.deepEqual(await small.counts(), { ...none, waiting: 1 })
  })

  it('concurrent puts share transactions, and keep their order beside puts with a signal', async () => {
    await using q = await Queues.start({ size: 1 })
    const { state } = q.peer(0)
    const { signal } = new AbortController()
    const values = Array.from({ length: 200 }, (_, i) => `${i}`)
    // The first write of a cluster has a revision that comes from the clock.
    await q.peer(0).state.text.set('/first', '')
    const before = state.cursor.revision
    await Promise.all(values.map((value, i) => q.at(0).put(value, i % 70 === 5 ? { signal } : {})))
    assert.ok(state.cursor.revision - before <= 10, `${state.cursor.revision - before} writes`)
    const seen: string[] = []
    q.at(0).process(({ value }) => seen.push(value), { concurrency: 50 })
    await q.untilCounts(none)
    assert.deepEqual(seen, values)
  })

  it('clear deletes the items of every state, aborts their holders, and keeps the pause', async () => {
    await using q = await Queues.start()
    for (const id of ['failed', 'active', 'taken']) await q.at(0).put(id, { id })
    const { calls, handler } = manual()
    q.at(1).process((job) => (job.id === 'failed' ? fails() : handler(job)), { attempts: 1 })
    const { job, resolve } = await q.cluster.until(() => calls[0])
    const taken = await q.at(2).take()
    const signals = [job.signal, taken.signal]
    for (const delayMs of [0, 60_000]) await q.at(0).put('other', { delayMs })
    await q.at(0).pause()
    await q.at(0).clear()
    await q.cluster.until(() => signals.every(({ aborted }) => aborted))
    for (const { reason } of signals) assert.equal(reason.code, 'ERR_QUORATE_FORCE_RELEASED')
    await q.at(0).put('new', { id: 'active' })
    resolve()
    await assert.rejects(taken.done(), { code: 'ERR_QUORATE_ITEM_LOST' })
    await q.cluster.advance(1_000)
    assert.deepEqual(await q.at(0).counts(), { ...none, waiting: 1 })
    await q.at(0).resume()
    assert.equal((await q.cluster.until(() => calls[1])).job.value, 'new')
  })

  it('a reader cannot change the bytes of an item', async () => {
    await using q = await Queues.start({ size: 1 })
    const jobs = queue(q.peer(0), 'jobs')
    await q.at(0).put('abc', { id: 'a' })
    const taken = await jobs.take()
    for (const bytes of [taken.value, taken.bytes, (await jobs.get('a')).value]) bytes.fill(0)
    assert.equal((await q.at(0).get('a')).value, 'abc')
  })

  it('queueNames lists all queues', async () => {
    await using q = await Queues.start({ size: 1 })
    const names = ['..', 'a/b', 'jobs']
    for (const name of names) await queue(q.peer(0), name).text.put('a')
    assert.deepEqual(queueNames(q.peer(0)), names)
  })

  const maxThousands = sized({ quick: 5, full: 300 })
  for (const delayMs of [0, 3_600_000]) {
    const state = delayMs === 0 ? 'waiting' : 'delayed'
    it(`the default store holds ${maxThousands},000 ${state} items, and calls write as much as with 1,000`, async () => {
      await using q = await Queues.start({ size: 1 })
      const value = 'x'.repeat(500)
      const add = async (thousands: number) => {
        for (let i = 0; i < thousands; i++)
          await Promise.all(
            Array.from({ length: 1_000 }, () =>
              q.at(0).put(value, { delayMs, id: crypto.randomUUID() }),
            ),
          )
      }
      await add(1)
      const few = await costOfCalls(q)
      await add(maxThousands - 1)
      const many = await costOfCalls(q)
      assert.ok((await q.at(0).counts())[state] >= maxThousands * 1_000)
      assert.ok(many <= 1.1 * few, `${few} writes, then ${many}`)
    })
  }
})

/** The writes to put, count and handle 200 items. */
async function costOfCalls(q: Queues): Promise<number> {
  const [jobs, { state }] = [q.at(0), q.peer(0)]
  const before = state.cursor.revision
  await Promise.all(Array.from({ length: 200 }, () => jobs.put('a')))
  await Promise.all([jobs.counts(), jobs.failed(), jobs.remove('none')])
  const stopped = Promise.withResolvers<void>()
  let handled = 0
  const handle = () => {
    if (++handled === 200) stopped.resolve(worker.stop())
  }
  const worker = jobs.process(handle, { concurrency: 10 })
  await stopped.promise
  return state.cursor.revision - before
}
