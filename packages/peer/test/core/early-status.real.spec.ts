/** A peer starts one event-loop iteration after `createPeer`. These calls change its status before that. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createPeer } from '../../src/index.ts'

const calls = {
  handle: (peer) => peer.messages.handle('t', () => {}),
  whileLeading: (peer) => peer.whileLeading(() => {}),
}

describe('a sole voter serves writes, also after a restart, if its first line calls', () => {
  let directory = ''

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-early-'))
  })
  afterEach(() => rmSync(directory, { recursive: true, force: true }))

  for (const [name, call] of Object.entries(calls)) {
    for (const where of ['in memory', 'on disk', 'in a worker']) {
      it(`${name}, ${where}`, async () => {
        for (const run of [1, 2]) {
          await using peer = await createPeer({
            cluster: `early-${process.pid}`,
            discovery: { lan: false },
            bootstrap: { expect: 1 },
            storage: where === 'on disk' ? directory : undefined,
            worker: where === 'in a worker',
          })
          void call(peer)
          const signal = AbortSignal.timeout(10_000)
          await peer.ready({ signal })
          await new Promise(setImmediate)
          await peer.state.json.set('/run', run, { signal })
          assert.equal((await peer.state.json.get('/run', { signal }))?.value, run)
        }
      })
    }
  }
})
