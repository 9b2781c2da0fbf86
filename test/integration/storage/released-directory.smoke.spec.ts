/** A peer starts on a storage directory that the released version wrote. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytes, createPeer, text } from '@quorate/test-support/peers'
import { unpackDirectory } from './stored-directories.ts'

/** `packages/runtime/test/storage/support/released-directory.ts` describes its content. */
describe('a peer on a directory of the released version', function () {
  this.timeout(30_000)
  let directory: string
  let stop: (() => Promise<void>) | undefined

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-released-'))
    unpackDirectory(3, directory)
  })

  afterEach(async () => {
    await stop?.()
    rmSync(directory, { recursive: true })
  })

  it('keeps its id, its cluster, and the keys of the snapshot and of the log', async () => {
    const peer = await createPeer({
      cluster: 'fixture',
      discovery: { lan: false },
      storage: { directory, adopt: true },
    })
    stop = () => peer.stop()
    await peer.ready()
    assert.equal(peer.id, '12D3KooWPhptHpouHRAEvzRipao44PUwrwWuyEKKMfJn1NuMXVdV')
    assert.equal(peer.inspect().cluster.id, 'c06decf8b0f7d9974d7226bdb683c05a')
    assert.ok(peer.inspect().term > 2, 'it campaigns above the stored term')
    const read = async (path: string) => text((await peer.state.get(path))?.value)
    assert.equal(await read('/before-0'), undefined)
    for (let i = 1; i < 20; i++) assert.equal(await read(`/before-${i}`), `value ${i}`)
    for (let i = 0; i < 5; i++) assert.equal(await read(`/after-${i}`), `value ${i}`)
    await peer.state.set('/counter', bytes('y'))
    assert.equal((await peer.state.get('/counter'))?.version, 18_002)
  })
})
