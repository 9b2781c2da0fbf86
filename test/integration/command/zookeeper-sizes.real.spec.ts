/** Which clusters get ZooKeeper's sizes from `quorate serve --zookeeper`, and which peers can join them. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { commandFile } from '@quorate/test-support/command-file'
import { transport } from '@quorate/test-support/each-transport'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { useRelease } from '@quorate/test-support/released'
import { until } from '@quorate/test-support/until'
import { errors } from '@quorate/zookeeper'
import type { Peer, PeerOptions } from 'quorate'
import { Program } from '../../zookeeper/support/programs.ts'
import { fourLetters, RawClient } from '../../zookeeper/support/raw-client.ts'

const longPath = `/${'x'.repeat(5_000)}`

describe('quorate serve --zookeeper', function () {
  this.timeout(90_000)
  const release = useRelease('0.2.0')
  const stops: (() => unknown)[] = []
  let cluster: string
  let directory: string

  beforeEach(() => {
    cluster = uniqueCluster('sizes')
    directory = mkdtempSync(join(tmpdir(), 'quorate-sizes-'))
  })

  afterEach(async () => {
    for (const stop of stops.splice(0).reverse()) await stop()
    rmSync(directory, { recursive: true, force: true })
  })

  async function serve(...flags: string[]) {
    const program = new Program(process.execPath, [
      ...[commandFile, 'serve', '-c', cluster, '--json', '--no-lan', '--zookeeper', '127.0.0.1:0'],
      ...flags,
    ])
    stops.push(() => program.kill())
    const { address, zookeeper: gateway } = JSON.parse(await program.line(/"event":"zookeeper"/))
    const connect = async () => {
      await program.line(/"event":"ready"/)
      return await RawClient.connect(gateway)
    }
    return { address, gateway, connect }
  }

  async function start(options: Partial<PeerOptions>, isOld = false): Promise<Peer> {
    const create: typeof createPeer = isOld
      ? (await import(release.quorate())).createPeer
      : createPeer
    const peer = await create({ cluster, transport, discovery: { lan: false }, ...options })
    stops.push(() => peer.stop())
    await peer.ready()
    return peer
  }

  const via = (address: string) => ({ discovery: { lan: false, seeds: [address] } })

  it('bootstraps with a plain peer, and admits another after it has stored long paths', async () => {
    const server = await serve('--bootstrap', '2')
    const plain = await start({ ...via(server.address), bootstrap: { expect: 2 } })
    const client = await server.connect()
    assert.equal((await client.create(longPath)).error, errors.ok)
    for (let levels = 1; levels <= 40; levels++) {
      assert.equal((await client.create('/d'.repeat(levels))).error, errors.ok)
    }
    const late = await start(via(server.address))
    for (const peer of [plain, late]) {
      await peer.state.sync()
      assert.ok(await peer.state.get(longPath))
    }
    assert.match(await fourLetters(server.gateway, 'conf'), /^clientPort=[1-9]/)
  })

  it('lets 0.2.0 join its cluster, and uses the sizes once that peer has left', async () => {
    const server = await serve('--bootstrap', '1', '--voters', '1')
    const client = await server.connect()
    assert.equal((await client.create('/short')).error, errors.ok)
    const old = await start(via(server.address), true)
    assert.equal((await client.create(longPath)).error, errors.badArguments)
    await old.stop()
    await until(
      'the long path fits',
      async () => (await client.create(longPath)).error === errors.ok,
    )
  })

  it('joins a running cluster of 0.2.0', async () => {
    const old = await start({ bootstrap: { expect: 1 } }, true)
    const client = await (await serve('--seeds', old.address)).connect()
    assert.equal((await client.create('/short')).error, errors.ok)
    assert.equal((await client.create(longPath)).error, errors.badArguments)
  })

  it('keeps the limits of a directory of 0.2.0 until it is reconfigured', async () => {
    const old = await start({ bootstrap: { expect: 1 }, storage: { directory } }, true)
    await old.stop()
    const server = await serve('--bootstrap', '1', '--data', directory)
    const client = await server.connect()
    const admin = await start({ ...via(server.address), voter: false })
    assert.ok(await admin.state.features.enable('zookeeper-2'))
    assert.equal((await client.create(longPath)).error, errors.badArguments)
    await admin.reconfigure({ limits: { pathBytes: 16_000 } })
    assert.equal((await client.create(longPath)).error, errors.ok)
  })
})
