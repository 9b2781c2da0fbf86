/** Restores a backup of format 1, which has no nodes, and backups that have versions or nodes. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytes, createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { within } from '@quorate/test-support/until'
import { errors, opcodes } from '@quorate/zookeeper'
import type { Peer, PeerOptions } from 'quorate'
import { run } from '../command/run.ts'
import { clientOf, create, treeOf } from './nodes.ts'

describe('A restore', function () {
  this.timeout(120_000)
  const peers: Peer[] = []
  let folder: string

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-backup-'))
  })

  afterEach(async () => {
    await stopAll(peers.splice(0))
    rmSync(folder, { recursive: true })
  })

  async function startPeer(options: Partial<PeerOptions> = {}): Promise<Peer> {
    const cluster = uniqueCluster('backup')
    const peer = await createPeer({ cluster, bootstrap: { expect: 1 }, ...options })
    peers.push(peer)
    await within('it is ready', peer.ready())
    return peer
  }

  async function succeed(peer: Peer, ...args: string[]): Promise<string> {
    const { code, stderr } = await run(peer, ...args)
    assert.equal(code, 0, stderr)
    await peer.state.sync()
    return stderr
  }

  // The gateway and the command of 0.2.0 wrote the file. Never regenerate it with later code. Each of
  // `/queue`, `/emptied` and `/digits` had eight sequential children.
  it('restores a file of 0.2.0 with a warning and safe counters, and opens no private node', async () => {
    const peer = await startPeer()
    await create(await clientOf(peer), '/queue', { isPrivate: true })
    const file = join(import.meta.dirname, '../command/fixtures/format-1-zookeeper.backup')
    assert.match(
      await succeed(peer, 'restore', file, '--replace'),
      /Warning: .*only keys and values.*ACLs/,
    )
    // The restore has raised the epoch, which ends the earlier session.
    const owner = await clientOf(peer)
    const last = { '/queue/item-': 7, '/emptied/log-': 7, '/digits/2026': 7, '/named/id-': 17e8 }
    for (const [prefix, number] of Object.entries(last)) {
      const digits = `${await create(owner, prefix, { mode: 2 })}`.slice(prefix.length)
      assert.ok(digits.length === 10 && Number(digits) > number, prefix + digits)
    }
    const stranger = await clientOf(peer, false)
    assert.equal((await stranger.read(opcodes.getData, '/queue')).error, errors.noPermission)
  })

  it('restores a file of 0.2.0 to a store that has no space for counters, and says so', async () => {
    const peer = await startPeer({
      limits: { storeBytes: 8_000, valueBytes: 1_024, transactionBytes: 1_024 },
    })
    const file = join(import.meta.dirname, '../command/fixtures/format-1-zookeeper.backup')
    assert.match(await succeed(peer, 'restore', file), /Warning: .*may collide.*raise storeBytes/)
    assert.equal(peer.state.local.children('/queue').names.length, 2)
  })

  it('keeps the versions of native keys', async () => {
    const [source, target] = [await startPeer(), await startPeer()]
    const file = join(folder, 'backup')
    for (const value of ['1', '2', '3']) await source.state.set('/a', bytes(value))
    await succeed(source, 'backup', file)
    assert.doesNotMatch(await succeed(target, 'restore', file), /Warning/)
    assert.equal(target.state.local.get('/a')?.version, 3)
  })

  it("restores to an 'auto' cluster whose directory keeps the nodes", async () => {
    const source = await startPeer()
    const owner = await clientOf(source)
    await create(owner, '/private', { isPrivate: true })
    await create(owner, '/private/n-', { mode: 2 })
    const nodes = await treeOf(owner)
    const storage = { directory: join(folder, 'data') }
    const options = { cluster: uniqueCluster('backup'), storage }
    const target = await startPeer({ ...options, bootstrap: 'auto' })
    await succeed(source, 'backup', join(folder, 'backup'))
    await succeed(target, 'restore', join(folder, 'backup'))
    await target.stop()

    const client = await clientOf(await startPeer({ ...options, bootstrap: 'auto' }))
    assert.deepEqual(await treeOf(client), nodes)
    const { zxid } = await client.create('/later')
    assert.ok(nodes.every(({ mzxid, pzxid }) => zxid > mzxid && zxid > pzxid))
  })
})
