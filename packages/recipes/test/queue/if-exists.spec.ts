/** A put whose id is in use. */
import assert from 'node:assert/strict'
import { queue } from '@quorate/recipes'
import { fails, manual, none, plain, Queues, storedOf, withActions } from '../support/queues.ts'

const replace = { id: 'a', ifExists: 'replace' } as const

describe('a put with ifExists', function () {
  this.timeout(60_000)

  it("'fail' rejects all but one put of an id, in one process or several", async () => {
    await using q = await Queues.start()
    const puts = [0, 0, 1, 2].map((i) => q.at(i).put(`${i}`, { id: 'a', ifExists: 'fail' }))
    const other = q.at(0).put('other')
    const codes = await Promise.all(
      puts.map((put) =>
        put.then(
          () => 'put',
          (error) => error.code,
        ),
      ),
    )
    await other
    assert.deepEqual(codes.sort(), [...Array(3).fill('ERR_QUORATE_ITEM_EXISTS'), 'put'])
    q.at(0).process(fails, { attempts: 1 })
    await q.untilCounts({ failed: 2 })
    await assert.rejects(q.at(0).tryPut('b', { id: 'a', ifExists: 'fail' }), {
      code: 'ERR_QUORATE_ITEM_EXISTS',
      data: { path: '/recipes/queues/jobs', id: 'a' },
    })
  })

  it("'replace' keeps the position of a waiting item, and the order of the calls", async () => {
    await using q = await Queues.start({ size: 1 })
    await Promise.all([q.at(0).put('a1', replace), q.at(0).put('b')])
    await Promise.all([q.at(0).put('a2', replace), q.at(0).put('a3', replace)])
    const values = (await q.at(0).list()).map(({ value }) => value)
    assert.deepEqual(values, ['a3', 'b'])
  })

  it("'replace' gives a failed or delayed item all its attempts, within the capacity", async () => {
    await using q = await Queues.start({ size: 1 })
    const small = queue(q.peer(0), 'jobs', { capacity: 1 }).text
    for (const [attempts, state] of [
      [2, 'delayed'],
      [1, 'failed'],
    ] as const) {
      await small.put(state, replace)
      const item = { ...plain, id: 'a', state: 'waiting', value: state, attempts: 0 }
      assert.deepEqual(await small.get('a'), item)
      await using _worker = small.process(fails, { attempts, backoffMs: 3_600_000 })
      await q.untilCounts({ [state]: 1 })
    }
    await small.put('other', { id: 'b' })
    assert.equal(await small.tryPut('new', replace), false)
    await small.remove('b')
    assert.equal(await small.tryPut('new', replace), true)
    assert.deepEqual(await small.counts(), { ...none, waiting: 1 })
  })

  it("'replace' with delayMs is a debounce", async () => {
    await using q = await Queues.start({ size: 1 })
    const seen: string[] = []
    q.at(0).process(({ value }) => seen.push(value))
    for (const value of ['1', '2', '3']) {
      await q.at(0).put(value, { ...replace, delayMs: 100_000 })
      await q.cluster.advance(70_000)
    }
    assert.deepEqual(seen, [])
    await q.untilCounts(none)
    assert.deepEqual(seen, ['3'])
  })

  for (const end of ['returns', 'throws', 'throws for the last time', 'crashes'] as const) {
    it(`'replace' runs the latest value once, after an active handler ${end}`, async () => {
      await using q = await Queues.start()
      const { calls, handler } = manual()
      const options = { concurrency: 5, attempts: end === 'throws' ? 3 : 1 }
      const peer = await q.cluster.addPeer({ voter: false })
      await q.at(0).put('1', { id: 'a' })
      queue(peer, 'jobs').text.process(handler, options)
      const first = await q.cluster.until(() => calls[0])
      const worker = q.at(2).process(handler, options)
      for (const value of ['2', '3']) await q.at(0).put(value, replace)
      await q.at(0).put('ignored', { id: 'a', ifExists: 'ignore' })
      await q.cluster.advance(500)
      assert.deepEqual([calls.length, first.job.isHeld], [1, true])
      if (end === 'returns') first.resolve()
      else if (end === 'crashes') await q.cluster.crash(peer)
      else first.reject(new Error('boom'))
      const next = await q.cluster.until(() => calls[1])
      assert.deepEqual([next.job.value, next.job.id, next.job.attempt], ['3', 'a', 1])
      next.resolve()
      await q.untilCounts(none)
      await worker.stop()
      await q.cluster.crash(peer)
      await q.cluster.until(() => storedOf(q.peer(0)) === undefined)
      assert.equal(calls.length, 2)
    })
  }

  for (const end of ['done', 'giveBack'] as const) {
    it(`'replace' of a taken item takes effect at ${end}`, async () => {
      await using q = await Queues.start({ size: 1 })
      await q.at(0).put('1', { id: 'a' })
      const first = await q.at(0).take()
      await q.at(0).put('2', replace)
      assert.equal(await q.at(0).tryTake(), undefined)
      await first[end]()
      assert.equal((await q.at(0).get('a'))?.value, '2')
      const next = await q.at(0).tryTake()
      assert.deepEqual([next?.value, next?.attempt], ['2', 1])
      await next?.done()
      await q.cluster.until(() => storedOf(q.peer(0)) === undefined)
    })
  }

  for (const consumer of ['worker', 'take'] as const) {
    it(`a ${consumer} that completes an item before it sees the replacement does not lose it`, async () => {
      await using q = await Queues.start({ size: 1 })
      let before: (() => Promise<void>) | undefined
      const racing = withActions(q.peer(0), (_, send) => {
        const first = before
        before = undefined
        return first ? first().then(() => send()) : send()
      })
      const jobs = queue(racing, 'jobs').text
      const race = () => {
        before = () => q.at(0).put('2', { ...replace, delayMs: 3_600_000 })
      }
      await q.at(0).put('1', { id: 'a' })
      if (consumer === 'worker') jobs.process(race)
      else {
        const item = await jobs.take()
        race()
        await item.done()
      }
      await q.untilCounts({ delayed: 1 })
      assert.equal((await jobs.get('a'))?.value, '2')
      assert.deepEqual(q.warnings, [])
    })
  }

  it('a full store can be drained of items that were replaced while active', async () => {
    await using q = await Queues.start({ size: 1, limits: { storeBytes: 64 * 1_024 } })
    const { calls, handler } = manual()
    await q.at(0).put('1', { id: 'a' })
    q.at(0).process(handler)
    const first = await q.cluster.until(() => calls[0])
    await q.at(0).put('2', replace)
    const fill = async () => {
      for (;;) await q.peer(0).state.create('/-', new Uint8Array(), { sequential: true })
    }
    await assert.rejects(fill(), { code: 'ERR_QUORATE_STORE_FULL' })
    first.resolve()
    ;(await q.cluster.until(() => calls[1])).resolve()
    await q.untilCounts(none)
  })

  it('refuses an unknown choice, and a choice without an id', async () => {
    await using q = await Queues.start({ size: 1 })
    await assert.rejects(
      q.at(0).put('a', { id: 'a', ifExists: 'update' as never }),
      /'ignore', 'fail' or/,
    )
    await assert.rejects(q.at(0).put('a', { ifExists: 'replace' }), /id must be a string, because/)
  })
})

describe('a put without ifExists', function () {
  this.timeout(60_000)
  const id = 'a'

  it('is ignored while the item with its id is untried', async () => {
    await using q = await Queues.start({ size: 1 })
    for (const value of ['first', 'second']) await q.at(0).put(value, { id, delayMs: 1_000 })
    await q.cluster.advance(1_000)
    await q.at(0).put('third', { id })
    assert.deepEqual(
      (await q.at(0).list()).map(({ value }) => value),
      ['first'],
    )
  })

  it('replaces a failed item, and runs after an active one, also from its own handler', async () => {
    await using q = await Queues.start({ size: 1 })
    const seen = []
    await q.at(0).put('fails', { id })
    const handler = async ({ value }) => {
      seen.push(value)
      if (value === 'fails') fails()
      if (value === 'replaces') await q.at(0).put('own', { id })
    }
    q.at(0).process(handler, { attempts: 1, concurrency: 5 })
    await q.untilCounts({ failed: 1 })
    await q.at(0).put('replaces', { id })
    await q.untilCounts(none)
    assert.deepEqual(seen, ['fails', 'replaces', 'own'])
  })

  it('keeps a pending backoff', async () => {
    await using q = await Queues.start({ size: 1 })
    await q.at(0).put('old', { id })
    q.at(0).process(fails, { backoffMs: 60_000 })
    await q.untilCounts({ delayed: 1 })
    const { dueAt } = await q.at(0).get(id)
    await q.at(0).put('new', { id })
    const after = await q.at(0).get(id)
    assert.deepEqual([after.value, after.state, after.dueAt], ['new', 'delayed', dueAt])
  })

  it('keeps the count of crashes', async () => {
    await using q = await Queues.start({ size: 1 })
    for (let crashes = 0; crashes < 3; crashes++) {
      await q.at(0).put(`${crashes}`, { id })
      const peer = await q.cluster.addPeer({ voter: false })
      const { calls, handler } = manual()
      queue(peer, 'jobs').text.process(handler)
      assert.equal((await q.cluster.until(() => calls[0])).job.value, `${crashes}`)
      await q.cluster.crash(peer)
      await q.untilCounts({ waiting: 1 })
    }
    q.at(0).process(() => {})
    await q.untilCounts({ failed: 1 })
    assert.match((await q.at(0).get(id)).error, /maxCrashes: 3/)
  })

  it('keeps the wait after a crash', async () => {
    await using q = await Queues.start()
    const { calls, handler } = manual()
    await q.at(0).put('old', { id })
    q.at(1).process(handler)
    await q.cluster.until(() => calls[0])
    q.at(2).process(handler)
    await q.cluster.crash(q.peer(1))
    await q.untilCounts({ waiting: 1 })
    await q.at(0).put('new', { id })
    await q.cluster.advance(15_000)
    assert.equal(calls.length, 1)
    assert.equal((await q.cluster.until(() => calls[1])).job.value, 'new')
  })
})
