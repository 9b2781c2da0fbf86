/** How many writes a worker needs, and when it sends its completions. */
import assert from 'node:assert/strict'
import { queue } from '@quorate/recipes'
import { manual, none, Queues, withActions } from '../support/queues.ts'

describe("a worker's completions", function () {
  this.timeout(60_000)

  for (const [concurrency, awaits] of [
    [1, 0],
    [20, 0],
    [20, 3],
    [20, 50],
  ]) {
    it(`share a write with the next claim, at concurrency ${concurrency}, after ${awaits} awaits`, async () => {
      await using q = await Queues.start({ size: 1 })
      await Promise.all(Array.from({ length: 3 * concurrency }, (_, i) => q.at(0).put(`${i}`)))
      const endings = []
      const counting = withActions(q.peer(0), (action, send) => {
        endings.push(action.endings.length / concurrency)
        return send()
      })
      const handler = async () => {
        for (let i = 0; i < awaits; i++) await undefined
      }
      queue(counting, 'jobs').process(handler, { concurrency })
      await q.untilCounts(none)
      assert.deepEqual(endings, [0, 1, 1, 1])
    })
  }

  it('do not wait for a claim that is in flight', async () => {
    await using q = await Queues.start({ size: 1 })
    const answer = Promise.withResolvers<void>()
    let commits = 0
    const slow = withActions(q.peer(0), ({ claim }, send) =>
      claim && ++commits === 2 ? answer.promise.then(() => send()) : send(),
    )
    const { calls, handler } = manual()
    queue(slow, 'jobs').text.process(handler, { concurrency: 2 })
    await q.at(0).put('first')
    await q.cluster.until(() => calls.length === 1)
    await q.at(0).put('second')
    await q.cluster.until(() => commits === 2)
    calls[0]?.resolve()
    await q.untilCounts({ active: 1 })
    assert.equal((await q.at(0).list())[0].value, 'second')
    answer.resolve()
  })
})
