/** A peer starts on a directory of format 6, and takes the earlier formats through a kill. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytes, createPeer, text } from '@quorate/test-support/peers'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import type { PeerOptions } from 'quorate'
import { unpackDirectory } from './stored-directories.ts'

describe('a peer on a directory with a journal', function () {
  this.timeout(60_000)
  let directory: string
  let options: PeerOptions
  let child: PeerProcess | undefined

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-journal-'))
    options = { cluster: 'fixture', discovery: { lan: false }, storage: { directory, adopt: true } }
  })

  afterEach(async () => {
    await child?.kill()
    rmSync(directory, { recursive: true })
  })

  /**
   * Commit 2f9366ab wrote the fixture. Never regenerate it with later code. A single voter set `/key-0`
   * to `/key-299`, deleted `/key-0`, and was killed. The journal has the last writes, followed by blocks
   * from before its last checkpoint.
   */
  it('opens format 6 with its id, its cluster, and the keys of the database and of the journal', async () => {
    unpackDirectory(6, directory)
    await using peer = await createPeer(options)
    await peer.ready()
    assert.equal(peer.id, '12D3KooWJFj9K7AevGkqBKrSFoNNre9BGGB8Vrfpj3RthtRRy847')
    assert.equal(peer.inspect().cluster.id, 'f15830de3eae7864952796291b95bcaf')
    assert.equal(await peer.state.get('/key-0'), undefined)
    for (let i = 1; i < 300; i++) {
      assert.equal(text((await peer.state.get(`/key-${i}`))?.value), `value ${i}`)
    }
  })

  for (const [format, path, value] of [
    [3, '/before-19', 'value 19'],
    [4, '/sum', '42'],
    [5, '/implicit/native', 'n'],
  ] as const) {
    it(`keeps the keys of format ${format}, and the writes that follow them, through a kill`, async () => {
      unpackDirectory(format, directory)
      child = await PeerProcess.start(options)
      await child.ask('ready')
      for (let i = 0; i < 20; i++) await child.ask('state.set', `/new-${i}`, bytes(`${i}`))
      await child.kill()

      await using peer = await createPeer({ ...options, storage: { directory } })
      await peer.ready()
      assert.equal(peer.id, child.id)
      assert.equal(text((await peer.state.get(path))?.value), value)
      for (let i = 0; i < 20; i++) {
        assert.equal(text((await peer.state.get(`/new-${i}`))?.value), `${i}`)
      }
    })
  }
})
