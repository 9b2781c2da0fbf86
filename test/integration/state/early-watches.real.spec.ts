import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onEachThread } from '@quorate/test-support/each-thread'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import type { Peer } from 'quorate'

/** Opens two watches, writes at once, and returns what each gave. The second is read only later. */
async function watchAndWrite({ state: { text } }: Peer): Promise<string[][]> {
  const read = async (batches: ReturnType<typeof text.watch>) => {
    const seen: string[] = []
    for await (const batch of batches) {
      if (batch.type === 'resync') seen.push(`resync ${batch.entries.map(({ value }) => value)}`)
      else seen.push(...batch.changes.map(({ type, value }) => `${type} ${value}`))
      if (seen.length === 3) break
    }
    return seen
  }
  const snapshot = read(text.watch('/flags', { from: 'snapshot' }))
  const now = text.watch('/flags')
  await Promise.all([text.set('/flags/own', 'own'), text.delete('/flags/own')])
  return [await snapshot, await read(now)]
}

onEachThread('watches that open before ready()', function (worker) {
  this.timeout(120_000)
  let directory: string
  before(() => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-early-watches-'))
  })
  after(() => rmSync(directory, { recursive: true, force: true }))

  it('skip the past but no write of their peer, on joining and after a restart from disk', async () => {
    const cluster = uniqueCluster('early-watches')
    const storageOf = (name: string) => ({ directory: join(directory, name) })
    await using voter = await createPeer({
      cluster,
      bootstrap: { expect: 1 },
      storage: storageOf('a'),
    })
    for (const current of ['joined', 'restarted']) {
      await voter.state.text.set('/flags/a', 'old')
      await voter.state.text.set('/flags/a', current)
      await using peer = await createPeer({
        cluster,
        worker,
        voter: false,
        storage: storageOf('b'),
      })
      const expected = [`resync ${current}`, 'create own', 'delete own']
      assert.deepEqual(await watchAndWrite(peer), [expected, expected])
    }
  })
})
