import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { StateCopy } from '@quorate/replicated-state'
import { createPeer } from '../../src/index.ts'
import { internalsOf } from '../../src/internal.ts'

const keys = 60_000
const tree = Object.getPrototypeOf(new StateCopy().tree)

/** The most keys that any tree gains in one iteration of the event loop while `start` runs. */
async function mostKeysInOneTurn(start) {
  const { put } = tree
  let [count, most] = [0, 0]
  tree.put = function (key) {
    if (count++ === 0) setImmediate(() => (count = 0))
    most = Math.max(most, count)
    return put.call(this, key)
  }
  try {
    return { peer: await start(), most }
  } finally {
    tree.put = put
  }
}

describe('a restart with many keys', () => {
  let storage = ''

  beforeEach(() => {
    storage = mkdtempSync(join(tmpdir(), 'quorate-load-'))
  })
  afterEach(() => rmSync(storage, { recursive: true, force: true }))

  it('does not search the whole log for the former voters', async () => {
    const options = { cluster: `load-${process.pid}`, discovery: { lan: false }, storage }
    const start = () => createPeer({ ...options, bootstrap: { expect: 1 } })
    {
      await using first = await start()
      await Promise.all(Array.from({ length: 1_000 }, () => first.state.text.set('/key', '')))
    }
    await using peer = await start()
    const { log } = internalsOf(peer).nodes.view.state
    const { entry } = log
    let lowest = Number.POSITIVE_INFINITY
    log.entry = (index) => {
      if (log.configurationIndex < index && peer.inspect().role === 'follower')
        lowest = Math.min(lowest, index)
      return entry.call(log, index)
    }
    await peer.ready()
    assert.ok(lowest > 900, `it read entry ${lowest} before the election`)
  })

  for (const source of ['the log', 'a snapshot']) {
    it(`lets the event loop run while it loads them from ${source}`, async () => {
      const options = { discovery: { lan: false }, bootstrap: { expect: 1 }, timing: 'wan' }
      const start = () => createPeer({ ...options, cluster: `load-${process.pid}`, storage })
      {
        await using first = await start()
        for (let key = 0; key < keys;) {
          const transaction = first.state.text.transaction()
          for (let step = 0; step < 100; step++) transaction.set(`/users/${key++}`, 'x')
          await transaction.commit()
        }
        // A restart leaves the last MiB of the log to the leader.
        const write = () => first.state.set('/large', new Uint8Array(600_000))
        await Promise.all([write(), write(), write()])
        while (source === 'a snapshot' && !first.inspect().marks['log-compacted']) await write()
      }
      const { peer, most } = await mostKeysInOneTurn(start)
      await using _ = peer
      assert.equal(peer.state.local.children('/users', { limit: 0 }).count, keys)
      assert.ok(most > 0 && most < keys * 0.75, `${most} keys at once`)
    })
  }
})
