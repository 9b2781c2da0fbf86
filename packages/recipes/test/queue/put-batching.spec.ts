/** How many writes concurrent puts need, and what an abort does to the puts that share one. */
import assert from 'node:assert/strict'
import { OperationAbandonedError } from '@quorate/peer'
import { queue } from '@quorate/recipes'
import { none, Queues, withActions } from '../support/queues.ts'

const numbers = (count: number) => Array.from({ length: count }, (_, i) => `${i}`)
const valuesOf = async (q: Queues) => (await q.at(0).list()).map(({ value }) => value)

describe('concurrent puts', function () {
  this.timeout(60_000)

  it('need no more writes with a signal or a capacity than without', async () => {
    await using q = await Queues.start()
    // The first write of a cluster has a revision that comes from the clock.
    await q.peer(1).state.text.set('/first', '')
    const { state } = q.peer(1)
    const writesOf = async (name: string, capacity: number | undefined, hasSignal: boolean) => {
      const jobs = queue(q.peer(1), name, { capacity }).text
      const before = state.cursor.revision
      const caller = async (value: string) => {
        for (let i = 0; i < 10; i++)
          await jobs.put(value, hasSignal ? { signal: new AbortController().signal } : {})
      }
      await Promise.all(numbers(50).map(caller))
      assert.equal((await jobs.counts()).waiting, 500)
      return state.cursor.revision - before
    }
    const plain = await writesOf('plain', undefined, false)
    assert.ok(plain <= 25, `${plain} writes`)
    assert.ok((await writesOf('signal', undefined, true)) <= plain + 2)
    assert.ok((await writesOf('capacity', 1_000, false)) <= plain + 2)
  })

  it('fill a capacity exactly, and the others wait in their order', async () => {
    await using q = await Queues.start()
    const small = (i: number) => queue(q.peer(i), 'jobs', { capacity: 10 }).text
    const tries = [0, 1, 2].flatMap((i) => numbers(8).map(() => small(i).tryPut('first')))
    assert.equal((await Promise.all(tries)).filter(Boolean).length, 10)
    const gaveUp = new AbortController()
    const aborted = small(0).put('aborted', { signal: gaveUp.signal })
    const waiting = Promise.all(numbers(5).map((value) => small(0).put(value)))
    await q.cluster.advance(100)
    gaveUp.abort(new Error('enough'))
    await assert.rejects(aborted, /^Error: enough/)
    for (const _ of numbers(5)) await (await q.at(1).take()).done()
    await waiting
    assert.deepEqual((await valuesOf(q)).slice(5), numbers(5))
  })

  for (const outcome of ['applied', 'not-applied'] as const) {
    it(`one that is aborted in flight learns that it was ${outcome}, and the others go on`, async () => {
      await using q = await Queues.start({ size: 1 })
      const gaveUp = new AbortController()
      await q.at(0).put('rival', { id: 'used' })
      await q.cluster.advance(10)
      const racing = withActions(q.peer(0), (_, send) => {
        gaveUp.abort(new Error('enough'))
        return send()
      })
      const jobs = queue(racing, 'jobs').text
      const id = outcome === 'applied' ? 'free' : 'used'
      const options = { id, ifExists: 'fail', signal: gaveUp.signal } as const
      const aborted = jobs.put('aborted', options).catch((error) => error)
      await jobs.put('other')
      const error = await aborted
      assert.ok(error instanceof OperationAbandonedError)
      assert.deepEqual(
        [error.outcome, error.cause, await error.settled],
        ['unknown', gaveUp.signal.reason, outcome],
      )
      assert.deepEqual(await valuesOf(q), [
        'rival',
        ...(outcome === 'applied' ? ['aborted'] : []),
        'other',
      ])
    })

    it(`the only one in a write that is aborted in flight learns that it was ${outcome}`, async () => {
      await using q = await Queues.start()
      await q.at(0).put('rival', { id: 'used' })
      const gaveUp = new AbortController()
      const racing = withActions(q.peer(1), (_, send) => {
        const sent = send()
        queueMicrotask(() => gaveUp.abort(new Error('enough')))
        return sent
      })
      const id = outcome === 'applied' ? 'free' : 'used'
      const options = { id, ifExists: 'fail', signal: gaveUp.signal } as const
      const error = await queue(racing, 'jobs')
        .text.put('aborted', options)
        .catch((error) => error)
      assert.deepEqual([error.outcome, await error.settled], ['unknown', outcome])
    })
  }

  it('are withdrawn if they are aborted without a quorum', async () => {
    await using q = await Queues.start()
    await q.at(1).clear()
    q.cluster.partition(q.peer(1))
    await q.cluster.until(() => !q.peer(1).quorum.isAvailable && !q.peer(1).state.session.isHeld)
    const gaveUp = new AbortController()
    const aborted = numbers(2).map((value) =>
      q
        .at(1)
        .put(value, { signal: gaveUp.signal })
        .catch((error) => error),
    )
    const kept = q.at(1).put('kept')
    await q.cluster.advance(10)
    gaveUp.abort(new Error('enough'))
    const [first, second] = await Promise.all(aborted)
    assert.deepEqual([first.outcome, second], ['not-applied', gaveUp.signal.reason])
    q.cluster.heal()
    await q.untilCounts({ ...none, waiting: 1 })
    await kept
    assert.deepEqual(await valuesOf(q), ['kept'])
  })
})
