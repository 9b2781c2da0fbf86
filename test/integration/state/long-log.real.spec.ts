/** A peer that starts with megabytes of log, and no snapshot. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onEachThread } from '@quorate/test-support/each-thread'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'

onEachThread('a peer with a long log', function (worker) {
  this.timeout(60_000)
  let directory: string

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-long-log-'))
  })

  afterEach(() => rmSync(directory, { recursive: true, force: true }))

  it('has its term and earlier keys as soon as it is created, and resumes a watch, at each start', async () => {
    const options = {
      cluster: uniqueCluster('long-log'),
      storage: { directory },
      bootstrap: { expect: 1 },
      metadata: { zone: 'a' },
      worker,
    }
    let peer = await createPeer(options)
    try {
      await peer.ready()
      for (let i = 0; i < 100; i++) await peer.state.set(`/k/${i}`, new Uint8Array(100_000))
      const from = peer.state.cursor
      await peer.state.delete('/k/99')
      for (let start = 0; start < 2; start++) {
        const { term } = peer
        await peer.stop()
        peer = await createPeer(options)
        assert.ok(peer.term >= term, `term ${peer.term} after ${term}`)
        assert.deepEqual(peer.members.get(peer.id)?.metadata, { zone: 'a' })
        assert.ok(peer.state.local.get('/k/80'))
        const { value } = await peer.state.watch('/k', { from }).next()
        assert.deepEqual([value.type, value.cursor.revision], ['changes', from.revision + 1])
        assert.equal((await peer.state.children('/k')).names.length, 99)
      }
    } finally {
      await peer.stop()
    }
  })
})
