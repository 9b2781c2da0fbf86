/** A peer starts on a storage directory of format 4, which holds every new kind of entry. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createPeer, text } from '@quorate/test-support/peers'
import { errors, opcodes } from '@quorate/zookeeper'
import type { Peer } from 'quorate'
import { serveZooKeeper } from 'quorate/zookeeper'
import { RawClient } from '../../zookeeper/support/raw-client.ts'
import { unpackDirectory } from './stored-directories.ts'

/**
 * Commit c808eadd wrote this directory. Never regenerate it with later code.
 *
 * A single voter did the following once before a snapshot and once after it, with `before` and `after`
 * as NAME. It added 21 to `/sum`, and created `/NAME-leased` under a new lease. A ZooKeeper client
 * created `/NAME` for the digest of `a:b` alone and changed its data. It created and deleted one
 * sequential child, and then created an ephemeral one.
 */
const tokens = {
  before: '8-b0f9ae79f2b10d51fb9377a9889aa43f',
  after: '87-355ce4fbd16007f50b08c0c540f0b34d',
}
const session = { id: 5n, password: Buffer.from('928aa23bc8d71c171603f9343f7b1c63', 'hex') }

describe('a peer on a directory of format 4', function () {
  this.timeout(30_000)
  let directory: string
  let peer: Peer

  before(async () => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-features-'))
    unpackDirectory(4, directory)
    peer = await createPeer({
      cluster: 'fixture',
      discovery: { lan: false },
      storage: { directory, adopt: true },
    })
    await peer.ready()
  })

  after(async () => {
    await peer?.stop()
    rmSync(directory, { recursive: true })
  })

  it('keeps its id, its cluster, its features and its additions', async () => {
    assert.equal(peer.id, '12D3KooWGhDEv3Usy12jn1KQLKrCb8hGosEoTCN2MAr5iRhfzqC7')
    assert.equal(peer.inspect().cluster.id, '5a0677f220f28b0107b1ca74e36a2b83')
    assert.ok(peer.state.features.has('zookeeper') && peer.state.features.has('recipes-2'))
    assert.equal(text((await peer.state.get('/sum'))?.value), '42')
  })

  it('keeps the leases of the snapshot and of the log, with their keys', async () => {
    for (const [name, token] of Object.entries(tokens)) {
      const lease = await peer.state.resumeLease(token)
      assert.equal(text((await peer.state.get(`/${name}-leased`))?.value), name)
      await lease.release()
      assert.equal(await peer.state.get(`/${name}-leased`), undefined)
    }
  })

  it("keeps a ZooKeeper session, and its nodes' ACLs, versions and sequence numbers", async () => {
    await using gateway = await serveZooKeeper(peer, { listen: 0 })
    const client = await RawClient.connect(gateway.address, session)
    assert.equal(client.session.id, session.id)
    const paths = ['/before', '/after']
    for (const path of paths) {
      assert.equal((await client.read(opcodes.getData, path)).error, errors.noPermission)
    }
    await client.auth('a:b')
    for (const path of paths) {
      const { body } = await client.read(opcodes.getData, path)
      assert.equal(body.text(), 'changed')
      const [created, changed, createdAt] = [body.long(), body.long(), body.long(), body.long()]
      assert.ok(changed === created + 1n && createdAt > 0n)
      assert.deepEqual({ version: body.int(), cversion: body.int() }, { version: 1, cversion: 3 })
      assert.equal((await client.create(`${path}/n-`, 2)).body.text(), `${path}/n-0000000002`)
      assert.notEqual(await peer.state.get(`${path}/n-0000000001`), undefined)
    }
    await client.call(opcodes.close)
    for (const path of paths) assert.equal(await peer.state.get(`${path}/n-0000000001`), undefined)
  })
})
