/** The `allow` option: a list of accepted peer ids, in addition to the secret. */
import assert from 'node:assert/strict'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onEachTransport } from '@quorate/test-support/each-transport'
import { createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { within } from '@quorate/test-support/until'
import { type Peer, type PeerOptions, QuorateError } from 'quorate'

const secret = 'the secret that all of them know'

onEachTransport('an allow list', (transport) => {
  let directory = ''
  let peers: Peer[] = []

  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'quorate-allow-'))
  })

  afterEach(async () => {
    await stopAll(peers)
    await rm(directory, { recursive: true, force: true })
  })

  async function start(name: string, options: PeerOptions): Promise<Peer> {
    const storage = { directory: join(directory, name) }
    const peer = await createPeer({ ...options, transport, secret, name, storage })
    peers.push(peer)
    return peer
  }

  /** Returns the id that the peer in this directory keeps from now on. */
  async function idOf(name: string, cluster: string): Promise<string> {
    const peer = await start(name, { cluster, discovery: { lan: false } })
    await peer.stop()
    peers = []
    return peer.id
  }

  it('accepts listed peers, and refuses an unlisted one even if it knows the secret', async () => {
    const cluster = uniqueCluster('allow')
    const allow = [await idOf('a', cluster), await idOf('b', cluster)]
    const options = { cluster, allow, bootstrap: { expect: 2 } }
    const listed = await Promise.all([start('a', options), start('b', options)])
    await within('they bootstrap a cluster', Promise.all(listed.map((peer) => peer.ready())))
    const outsider = await start('c', { cluster })
    await assert.rejects(within('it is refused', outsider.ready(), 4_000), (error) => {
      assert.ok(error instanceof QuorateError, String(error))
      assert.equal(error.code, 'ERR_QUORATE_NOT_ADMITTED')
      assert.equal(error.data.reason, 'not-listed')
      assert.match(error.message, /does not have this peer on its allow list/)
      return true
    })
    await within('they go on', listed[0].state.set('/a', new Uint8Array([1])))
    assert.equal(outsider.leader, undefined)
  })

  it('lets listed peers bootstrap without an unlisted one that would be the first to propose', async () => {
    const cluster = uniqueCluster('allow-founding')
    const ids = new Map<string, string>()
    for (const name of ['a', 'b', 'c']) ids.set(await idOf(name, cluster), name)
    const [first = '', ...allow] = [...ids.keys()].sort()
    const bootstrap = { expect: 2 }
    const outsider = await start(ids.get(first) ?? '', { cluster, bootstrap })
    const listed = allow.map((id) => start(ids.get(id) ?? '', { cluster, allow, bootstrap }))
    const ready = Promise.all(listed).then((peers) => Promise.all(peers.map((one) => one.ready())))
    await within('they bootstrap a cluster', ready)
    assert.equal(outsider.leader, undefined)
  })
})
