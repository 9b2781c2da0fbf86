/**
 * A peer starts on directories of formats 9 and 10. Commit 757256d5 wrote both. Never regenerate them with
 * later code.
 *
 * A single voter created `/timed` as an ephemeral key, and set it to `v 0` up to `v 4` with a TTL. A
 * transaction made the persistent key `/owned` ephemeral, and the voter stopped: that is format 9.
 * Format 10 was copied during the next run, which set `/owned` again, and `v 5` up to `v 9`.
 */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createPeer } from '@quorate/test-support/peers'
import { unpackDirectory } from './stored-directories.ts'

describe('a peer on a directory with the feature set-lifetime', function () {
  this.timeout(60_000)
  let directory: string

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-lifetime-'))
  })

  afterEach(() => rmSync(directory, { recursive: true }))

  for (const [format, value, version] of [
    [9, 'v 4', 6],
    [10, 'v 9', 11],
  ] as const) {
    it(`opens format ${format} with the lifetimes that its keys were given`, async () => {
      unpackDirectory(format, directory)
      const storage = { directory, adopt: true }
      await using peer = await createPeer({
        cluster: 'fixture',
        discovery: { lan: false },
        storage,
      })
      await peer.ready()
      assert.ok(peer.features.has('set-lifetime'))
      const key = await peer.state.text.get('/timed')
      assert.deepEqual([key?.value, key?.version, key?.ttlMs], [value, version, 3_600_000])
      assert.equal(await peer.state.get('/owned'), undefined)
    })
  }
})
