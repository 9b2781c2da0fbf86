import assert from 'node:assert/strict'
import { createTestCluster } from '@quorate/testing'

describe('a watch that is not recursive', () => {
  it('wakes when a deeper key adds or removes a child, also from a cursor, and not otherwise', async () => {
    await using cluster = await createTestCluster({ size: 1 })
    const { text } = cluster.peers[0].state
    const { cursor } = await text.children('/online')
    const live = text.watch('/online')
    const expected = []
    const wakes = async (write, ...paths) => expected.push([(await write).revision, ...paths])
    await wakes(text.set('/online/ada/tab-1', ''))
    await text.set('/online/ada/tab-1', 'changed')
    await text.set('/online/ada/phone/tab-2', '')
    await wakes(text.set('/online/bob', ''), '/online/bob')
    await text.set('/online/bob/tab-1', '')
    await text.delete('/online/bob/tab-1')
    await text.delete('/online/ada/tab-1')
    await wakes(text.delete('/online/ada/phone/tab-2'))
    await assert.rejects(text.transaction().set('/online/eve/a', '').delete('/none').commit())
    await wakes(
      text.transaction().set('/online/eve/a/b', '').set('/online/x', '').commit(),
      '/online/x',
    )
    await wakes(text.delete('/online/eve', { recursive: true }))
    await wakes(text.set('/online', 'last'), '/online')
    for (const watch of [live, text.watch('/online', { from: cursor })]) {
      const seen = []
      for await (const batch of watch) {
        seen.push([batch.cursor.revision, ...batch.changes.map(({ path }) => path)])
        if (batch.changes[0]?.value === 'last') break
      }
      assert.deepEqual(seen, expected)
    }
  })
})
