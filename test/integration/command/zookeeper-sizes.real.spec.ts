/** Which clusters get ZooKeeper's sizes from `quorate serve --zookeeper`, and which peers can join them. */
import assert from 'node:assert/strict'
import { commandFile } from '@quorate/test-support/command-file'
import { transport } from '@quorate/test-support/each-transport'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { errors } from '@quorate/zookeeper'
import type { Peer, PeerOptions } from 'quorate'
import { Program } from '../../zookeeper/support/programs.ts'
import { fourLetters, RawClient } from '../../zookeeper/support/raw-client.ts'

const longPath = `/${'x'.repeat(5_000)}`

describe('quorate serve --zookeeper', function () {
  this.timeout(90_000)
  const stops: (() => unknown)[] = []
  let cluster: string

  beforeEach(() => {
    cluster = uniqueCluster('sizes')
  })

  afterEach(async () => {
    for (const stop of stops.splice(0).reverse()) await stop()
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

  async function start(options: Partial<PeerOptions>): Promise<Peer> {
    const peer = await createPeer({ cluster, transport, discovery: { lan: false }, ...options })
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
})
