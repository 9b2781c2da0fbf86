import assert from 'node:assert/strict'
import { onEachThread } from '@quorate/test-support/each-thread'
import { bytes, createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { within } from '@quorate/test-support/until'
import type { Peer, PeerOptions } from 'quorate'

const mine = 'the secret of the first project'
const theirs = 'the secret of the second project'

onEachThread('two projects with one cluster name on one host', function (worker) {
  this.timeout(60_000)
  let cluster: string
  let peers: Peer[]
  let warnings: string[]

  beforeEach(() => {
    cluster = uniqueCluster('projects')
    peers = []
    warnings = []
  })
  afterEach(() => stopAll(peers))

  async function start(secret: string, more: Partial<PeerOptions> = { bootstrap: 'auto' }) {
    const warn = (fields: { err?: Error; reason?: string }, message: string) =>
      warnings.push(`${message} ${fields.err?.message ?? fields.reason}`)
    const logger = { debug() {}, info() {}, warn, error: warn }
    const peer = await createPeer({ cluster, secret, worker, logger, ...more })
    peers.push(peer)
    await within('ready', peer.ready())
    return peer
  }

  it('each have a cluster of their own, also after a restart', async () => {
    const first = await start(mine)
    const other = await start(theirs)
    await other.state.set('/theirs', bytes('yes'))
    await first.stop()
    const again = await start(mine)
    const second = await start(mine)
    assert.equal(second.state.cursor.cluster, again.state.cursor.cluster)
    assert.equal(await second.state.get('/theirs'), undefined)
    assert.notEqual(await other.state.get('/theirs'), undefined)
    assert.match(warnings.join('\n'), /has another secret.*counts as another project/)
  })

  it("still refuse a peer with the wrong secret and without 'auto'", async () => {
    const { address } = await start(mine)
    const joining = start(theirs, { discovery: { lan: false, seeds: [address] } })
    await assert.rejects(joining, { code: 'ERR_QUORATE_NOT_ADMITTED' })
    assert.match(warnings.join('\n'), /has another secret/)
  })
})
