/**
 * Queues of `@quorate/recipes` on a test cluster: order, capacity, returned items, and consumers that
 * die.
 */
import assert from 'node:assert/strict'
import { setImmediate } from 'node:timers/promises'
import { type Queue, queue, queueNames } from '@quorate/recipes'
import { bytes, text } from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import { OperationAbandonedError, type Peer } from 'quorate'
import { createTestCluster, type TestCluster } from 'quorate/testing'

describe('queues', function () {
  this.timeout(30_000)
  let cluster: TestCluster
  let peers: readonly [Peer, Peer, Peer]
  let name = ''
  let count = 0

  before(async () => {
    cluster = await createTestCluster({ size: 3 })
    peers = cluster.peers as unknown as typeof peers
  })

  after(async () => await cluster.dispose())

  beforeEach(() => {
    name = `queue-${++count}`
  })

  const at = (i: number, capacity = 100): Queue => queue(peers[i] as Peer, name, { capacity })
  const counted = async () => Object.values(await at(0).count())

  it('deliver items in order, each to one consumer, until they are done', async () => {
    for (const [i, each] of ['a', 'b', 'c'].entries()) await at(i).put(bytes(each))
    assert.deepEqual(await counted(), [3, 0])
    const [first, second] = [await at(2).take(), await at(1).take()]
    assert.deepEqual([text(first.value), text(second.value)], ['a', 'b'])
    assert.deepEqual([first.attempt, first.isHeld, first.signal.aborted], [1, true, false])
    assert.deepEqual(await counted(), [1, 2])
    await first.done()
    assert.deepEqual([first.isHeld, first.signal.aborted], [false, true])
    assert.equal((first.signal.reason as { code: string }).code, 'ERR_QUORATE_RELEASED')
    await first.done()
    await first.giveBack()
    await second.done()
    await (await at(0).take()).done()
    assert.deepEqual([await counted(), await at(0).tryTake()], [[0, 0], undefined])
    assert.equal(queueNames(peers[0]).includes(name), false)
  })

  it('a returned item keeps its position, and shows that it was taken before', async () => {
    await at(0).put(bytes('a'))
    await at(0).put(bytes('b'))
    const first = await at(1).take()
    {
      await using again = first
      assert.equal(text(again.value), 'a')
    }
    const second = await at(2).take()
    assert.deepEqual([text(second.value), second.attempt], ['a', 2])
    assert.ok(second.fencingToken > first.fencingToken)
    await assert.rejects(first.done(), { code: 'ERR_QUORATE_ITEM_LOST' })
    assert.equal(second.isHeld, true, 'the earlier consumer has not affected it')
    await second.done()
  })

  it('concurrent consumers each get a different item', async () => {
    const all = Array.from({ length: 12 }, (_, i) => at(i % 3).take())
    for (let i = 0; i < 12; i++) await at(i % 3).put(bytes(`${i}`))
    const taken = await within('each has one', Promise.all(all))
    const texts = new Set(taken.map(({ value }) => text(value)))
    assert.equal(texts.size, 12)
    await Promise.all(taken.map((item) => item.done()))
    assert.deepEqual(await counted(), [0, 0])
  })

  it('never exceed their capacity under concurrent puts', async () => {
    const tries = Array.from({ length: 12 }, (_, i) => at(i % 3, 5).tryPut(bytes(`${i}`)))
    const put = (await Promise.all(tries)).filter((isPut) => isPut)
    assert.deepEqual([put.length, await counted()], [5, [5, 0]])
    let isPut = false
    const waiting = at(1, 5)
      .put(bytes('late'))
      .then(() => {
        isPut = true
      })
    const taken = await at(0).take()
    await peers[1].state.sync()
    assert.deepEqual([isPut, await counted()], [false, [4, 1]], 'a taken item counts')
    await taken.done()
    await within('there is space', waiting)
    assert.deepEqual(await counted(), [5, 0])
  })

  it('concurrent puts from one peer keep their order', async () => {
    const peer = peers[1]
    const names = Array.from({ length: 60 }, (_, i) => `${i}`)
    const signal = AbortSignal.abort(new Error('never'))
    const puts = names.map((each) => queue(peer, name, { capacity: 100 }).put(bytes(each)))
    const late = queue(peer, name, { capacity: 100 }).put(bytes('late'), { signal })
    await assert.rejects(late, /never/)
    await Promise.all(puts)
    const taken: unknown[] = []
    for (const _ of names) {
      const item = await at(0).take()
      taken.push(text(item.value))
      await item.done()
    }
    assert.deepEqual(taken, names)
  })

  it('an item returns when its consumer stops, and that consumer is notified', async () => {
    const leaving = await cluster.addPeer({ name: 'leaving' })
    await at(0).put(bytes('a'))
    const lost = await queue(leaving, name, { capacity: 5 }).take()
    const next = at(1).take()
    const refused = assert.rejects(queue(leaving, name, { capacity: 5 }).take(), {
      code: 'ERR_QUORATE_STOPPED',
    })
    await leaving.stop()
    assert.deepEqual([lost.isHeld, lost.signal.aborted], [false, true])
    await assert.rejects(lost.done(), { code: 'ERR_QUORATE_ITEM_LOST' })
    await within('the waiting take is rejected', refused)
    const taken = await within('another one has it', next)
    assert.deepEqual([text(taken.value), taken.attempt], ['a', 2])
    await taken.done()
  })

  for (const again of ['later', 'at once'] as const) {
    it(`a done() that was aborted but applied succeeds when retried ${again}`, async () => {
      await at(0).put(bytes('a'))
      const item = await at(1).take()
      const reasons: unknown[] = []
      item.signal.addEventListener('abort', () => reasons.push(item.signal.reason))
      const controller = new AbortController()
      const given = item.done({ signal: controller.signal }).catch((error: unknown) => error)
      await setImmediate()
      controller.abort()
      const error = await given
      if (again === 'at once') await item.done()
      // If it was answered before the abort, there is nothing to retry.
      if (error instanceof OperationAbandonedError) assert.equal(await error.settled, 'applied')
      await item.done()
      await item.giveBack()
      const codes = reasons.map((reason) => (reason as { code: string }).code)
      assert.deepEqual(codes, ['ERR_QUORATE_RELEASED'])
      assert.deepEqual(await counted(), [0, 0])
    })
  }

  it("each producer's own capacity applies to its puts", async () => {
    for (const each of ['a', 'b']) assert.equal(await at(0, 2).tryPut(bytes(each)), true)
    assert.equal(await at(0, 2).tryPut(bytes('c')), false)
    assert.equal(await at(1, 3).tryPut(bytes('c')), true)
    assert.deepEqual(await counted(), [3, 0])
    const item = await at(2, 1).take()
    assert.equal(text(item.value), 'a', "the consumer's capacity does not matter")
    await item.done()
    assert.equal(await at(0, 2).tryPut(bytes('d')), false)
  })

  it('a put that waits for space does not block one with a larger capacity on the same peer', async () => {
    await at(0, 1).put(bytes('a'))
    const end = new AbortController()
    const waiting = at(0, 1).put(bytes('b'), { signal: end.signal })
    await at(0, 2).put(bytes('c'), { signal: AbortSignal.timeout(10_000) })
    end.abort(new Error('over'))
    await assert.rejects(waiting, /over/)
  })

  it('clear empties the queue, and notifies consumers that hold items', async () => {
    await at(0).put(bytes('a'))
    await at(0).put(bytes('b'))
    const item = await at(1).take()
    await queue(peers[2], name).clear()
    await until('its signal aborts', () => item.signal.aborted)
    assert.equal((item.signal.reason as { code: string }).code, 'ERR_QUORATE_FORCE_RELEASED')
    await assert.rejects(item.done(), { code: 'ERR_QUORATE_ITEM_LOST' })
    const next = at(1).take()
    await at(0).put(bytes('c'))
    const other = await within('it goes on', next)
    assert.deepEqual([text(other.value), other.attempt], ['c', 1])
    await assert.rejects(item.done(), { code: 'ERR_QUORATE_ITEM_LOST' })
    await other.done()
  })

  it('a take that is aborted at any moment takes nothing', async () => {
    await at(0).put(bytes('a'))
    for (let turns = 0; turns < 12; turns++) {
      const controller = new AbortController()
      const taking = at(0).take({ signal: controller.signal })
      for (let turn = 0; turn < turns; turn++) await setImmediate()
      controller.abort()
      // The item may have been taken first, in which case the caller holds it.
      const item = await taking.catch((error) => {
        assert.equal(error, controller.signal.reason)
        return undefined
      })
      await item?.giveBack()
      await until('it is back', async () => (await counted()).join() === '1,0')
    }
    const last = await at(1).take()
    await last.done()
    const controller = new AbortController()
    const waiting = at(1).take({ signal: controller.signal })
    await peers[1].state.sync()
    controller.abort(new Error('enough'))
    await assert.rejects(within('it ends', waiting), /enough/)
  })

  it('put copies its value when called, and rejects an invalid item at once', async () => {
    const value = bytes('abc')
    const put = at(0, 1).put(value)
    value.fill(90)
    await put
    const code = 'ERR_QUORATE_VALUE'
    const late = at(0, 1).put('text' as unknown as Uint8Array)
    await assert.rejects(within('it does not wait for space', late), { code })
    await assert.rejects(at(0, 1).tryPut('text' as unknown as Uint8Array), { code })
    const item = await at(1).take()
    assert.equal(text(item.value), 'abc')
    await item.done()
  })

  it("a queue whose name extends another queue's name is separate", async () => {
    await at(0).put(bytes('a'))
    const names = ['/items', '/items/item-0000000000000001', '/taken', '%2Fitems'].map(
      (end) => name + end,
    )
    for (const each of names) await queue(peers[0], each, { capacity: 1 }).put(bytes(each))
    assert.deepEqual(await counted(), [1, 0])
    for (const each of names) {
      const other = queue(peers[1], each, { capacity: 1 })
      const item = await other.take()
      assert.deepEqual([text(item.value), Object.values(await other.count())], [each, [0, 1]])
    }
    assert.deepEqual(await counted(), [1, 0])
  })

  it('an item of the maximum value size can be taken and completed, and blocks no other', async () => {
    const large = new Uint8Array(1_048_576).fill(7)
    await at(0).put(large)
    await at(0).put(bytes('b'))
    const items = [await at(1).take(), await at(2).take()]
    assert.deepEqual(items[0]?.value, large)
    assert.equal(text(items[1]?.value), 'b')
    for (const item of items) await item.done()
    assert.deepEqual(await counted(), [0, 0])
  })

  it('reject invalid arguments with the rule', async () => {
    const isOption = { code: 'ERR_QUORATE_OPTION' }
    for (const capacity of [0, 1.5, 10_001]) assert.throws(() => at(0, capacity), isOption)
    assert.throws(() => queue(peers[0], '', { capacity: 1 }), isOption)
    assert.throws(() => queue(peers[0], name, null as never), isOption)
    await assert.rejects(at(0).put('text' as unknown as Uint8Array), { code: 'ERR_QUORATE_VALUE' })
    const signal = AbortSignal.abort(new Error('never'))
    await assert.rejects(at(0).put(bytes('a'), { signal }), /never/)
    await assert.rejects(at(0).tryTake({ signal }), /never/)
    assert.deepEqual(await counted(), [0, 0])
  })
})

describe('a queue in a full store', function () {
  this.timeout(30_000)
  const isFull = { code: 'ERR_QUORATE_STORE_FULL' }
  let cluster: TestCluster
  let peers: readonly Peer[] = []
  let queues = 0
  const at = (i: number) => queue(peers[i] as Peer, `job${queues}`, { capacity: 1_000 })

  /** Fills the store until not even the smallest key fits. */
  const fill = async (folder: string) => {
    const { state } = peers[0] as Peer
    const create = async () => {
      for (;;) await state.create(`${folder}-`, new Uint8Array(), { sequential: true })
    }
    await assert.rejects(create(), isFull)
  }

  before(async () => {
    const limits = { storeBytes: 64 * 1_024 }
    cluster = await createTestCluster({ size: 2, limits })
    peers = cluster.peers
  })

  beforeEach(() => {
    queues++
  })

  after(async () => await cluster.dispose())

  it('can be emptied', async () => {
    let count = 0
    const putAll = async () => {
      for (;;) {
        await at(0).put(bytes(`${count}`))
        count++
      }
    }
    await assert.rejects(putAll(), isFull)
    await fill('/a')
    assert.ok(count > 10, `${count} items`)
    // All at once, so that none relies on space that another has freed.
    const taken = await Promise.all(Array.from({ length: count }, (_, i) => at(i % 2).take()))
    assert.deepEqual(
      taken.map(({ value }) => Number(text(value))).sort((a, b) => a - b),
      [...Array(count).keys()],
    )
    const [first] = taken
    await first?.giveBack()
    const again = await at(1).take()
    assert.deepEqual([again.value, again.attempt], [first?.value, 2])
    await again.done()
    await Promise.all(taken.slice(1).map((item) => item.done()))
    assert.deepEqual(await at(0).count(), { waiting: 0, taken: 0 })
  })

  it('delivers an item again, however often other writes fill the store', async () => {
    await at(0).put(bytes('a'))
    for (const attempt of [1, 2, 3]) {
      await fill(`/b${attempt}`)
      await using item = await at(1).take()
      assert.deepEqual([text(item.value), item.attempt], ['a', attempt])
    }
  })
})
