import assert from 'node:assert/strict'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { mayBeWorker } from '@quorate/test-support/each-thread'
import { bytes, createPeer, stopAll, text, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { Peer, PeerOptions } from 'quorate'

const secret = 'what only the tills of this shop know'

describe('a peer that restarts on its directory', function () {
  this.timeout(90_000)
  let folder: string
  let cluster: string
  let peers: Peer[]
  let running: Peer

  async function start(
    name: string,
    more: Partial<PeerOptions> = {},
    create = createPeer,
  ): Promise<Peer> {
    const storage = { directory: join(folder, name) }
    const peer = await create({
      cluster,
      name,
      secret,
      storage,
      discovery: { lan: false },
      ...more,
    })
    peers.push(peer)
    return peer
  }

  const via = ({ address }: Peer) => ({ discovery: { lan: false, seeds: [address] } })
  const read = async (peer: Peer) => text((await peer.state.get('/key'))?.value)

  /** Leaves the voter `a` running, and `b` stopped. A restart of `b` gets another port. */
  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-reboot-'))
    cluster = uniqueCluster('reboot')
    peers = []
    running = await start('a', { bootstrap: { expect: 1 } })
    const second = await start('b', via(running))
    await second.state.set('/key', bytes('kept'))
    await second.stop()
  })

  afterEach(async () => {
    await stopAll(peers)
    rmSync(folder, { recursive: true })
  })

  it('finds the voters without discovery', async () => {
    assert.equal(await read(await start('b')), 'kept')
  })

  it("contacts no remembered address from a copy, or with 'auto'", async () => {
    const directory = join(folder, 'copy')
    cpSync(join(folder, 'b'), directory, { recursive: true })
    const copy = await start('copy', { storage: { directory, adopt: true } })
    const discovery = { lan: false, resolve: () => [] }
    const replica = await start('b', { bootstrap: 'auto', discovery })
    await delay(2_000)
    for (const peer of [copy, replica]) assert.equal(peer.members.list().length, 1)
  })

  it('works with hints that are missing, damaged or cannot be written', async () => {
    const file = join(folder, 'b', 'hints.json')
    const wrong = JSON.stringify([null, 1, { id: running.id, name: 'a', address: 7 }])
    const damages = ['[{"id', 'null', wrong].map((text) => () => writeFileSync(file, text))
    for (const damage of [() => {}, ...damages, () => mkdirSync(file)]) {
      // This fails unless the run before has written the file again.
      rmSync(file)
      damage()
      const peer = await start('b', via(running))
      assert.equal(await read(peer), 'kept')
      await peer.stop()
    }
  })

  for (const worker of mayBeWorker ? [false, true] : [false]) {
    it(`rejects ready() when its own voter refuses its secret (worker: ${worker})`, async () => {
      const peer = await start('b', { ...via(running), secret: `not ${secret}`, worker })
      await assert.rejects(peer.ready({ signal: AbortSignal.timeout(30_000) }), {
        code: 'ERR_QUORATE_NOT_ADMITTED',
      })
    })

    it(`names its missing voter, and waits beside a neighbour with another secret (worker: ${worker})`, async () => {
      await running.stop()
      const neighbour = await start('c', { secret: `not ${secret}`, bootstrap: { expect: 1 } })
      const peer = await start('b', { ...via(neighbour), worker })
      let isRefused = false
      peer.on('refused', () => {
        isRefused = true
      })
      const outcome = peer.ready().then(() => 'ready', String)
      await until('the neighbour refuses it', () => isRefused)
      assert.equal(await Promise.race([outcome, delay(1_000, 'waiting')]), 'waiting')
      assert.deepEqual(
        peer.quorum.missing.map(({ name }) => name),
        ['a'],
      )
      await start('a', via(peer))
      assert.equal(await outcome, 'ready')
    })
  }
})
