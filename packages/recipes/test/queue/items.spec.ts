/** Delays, ids, and the calls that manage a queue. */
import assert from 'node:assert/strict'
import { sized } from '@quorate/kernel/test-size'
import type { ChildrenRange } from '@quorate/peer'
import { queue, queueNames } from '@quorate/recipes'
import { withState } from '../support/overridden-peer.ts'
import { fails, manual, none, Queues } from '../support/queues.ts'

const folder = '/recipes/queues/jobs'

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

  it('an id is ignored in every state of its first item, and free afterwards', async () => {
    await using q = await Queues.start()
    const id = '../größe 100%/😀'
    const again = () => Promise.all([0, 0, 1, 2].map((i) => q.at(i).put('second', { id })))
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

  it('remove deletes a failed, delayed or waiting item with all its keys', async () => {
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
    assert.deepEqual((await q.peer(0).state.children(folder)).names, [])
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

  it('the views list all queues, and accept keys that other code wrote', async () => {
    await using q = await Queues.start({ size: 1 })
    const names = ['..', 'a/b', 'jobs']
    for (const name of names) await queue(q.peer(0), name).text.put('a')
    for (const path of ['failed/x', 'failed/y/z', 'ids/id-a', 'ids/%'])
      await q.peer(0).state.text.set(`${folder}/${path}`, '?')
    assert.deepEqual(queueNames(q.peer(0)), names)
    assert.deepEqual(await q.at(0).failed(), [{ id: 'x', value: '?', error: '', attempts: 0 }])
    await q.at(0).put('b', { id: 'a' })
    assert.equal((await q.at(0).counts()).waiting, 2)
  })

  const maxThousands = sized({ quick: 5, full: 100 })
  for (const delayMs of [0, 3_600_000]) {
    const state = delayMs === 0 ? 'waiting' : 'delayed'
    it(`the default store holds ${maxThousands},000 ${state} items, and calls cost as much as with 1,000`, async () => {
      await using q = await Queues.start({ size: 1 })
      const value = 'x'.repeat(500)
      const add = async (thousands: number) => {
        for (let i = 0; i < thousands; i++)
          await Promise.all(Array.from({ length: 1_000 }, () => q.at(0).put(value, { delayMs })))
      }
      await add(1)
      const few = await costOfCalls(q)
      await add(maxThousands - 1)
      const many = await costOfCalls(q)
      assert.ok((await q.at(0).counts())[state] >= maxThousands * 1_000)
      assert.ok(many.reads <= 1.1 * few.reads, `${few.reads} reads, then ${many.reads}`)
      assert.ok(many.writes <= 1.1 * few.writes, `${few.writes} writes, then ${many.writes}`)
    })
  }
})

/** The names and keys that are read, and the writes, to put, count and handle 200 items. */
async function costOfCalls(q: Queues): Promise<{ reads: number; writes: number }> {
  let reads = 0
  const counting = withState(q.peer(0), ({ local }) => ({
    local: {
      get: (path: string) => {
        reads++
        return local.get(path)
      },
      children: (path: string, range?: ChildrenRange) => {
        const children = local.children(path, range)
        reads += 1 + children.names.length
        return children
      },
    },
  }))
  const jobs = queue(counting, 'jobs').text
  const before = counting.state.cursor.revision
  await Promise.all(Array.from({ length: 200 }, () => jobs.put('a')))
  await Promise.all([jobs.counts(), jobs.failed(), jobs.remove('none')])
  const stopped = Promise.withResolvers<void>()
  let handled = 0
  const handle = () => {
    if (++handled === 200) stopped.resolve(worker.stop())
  }
  const worker = jobs.process(handle, { concurrency: 10 })
  await stopped.promise
  return { reads, writes: counting.state.cursor.revision - before }
}
