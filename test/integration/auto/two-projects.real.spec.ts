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

  for (const [what, first, second] of [
    ['another secret', mine, theirs],
    ['no secret', mine, undefined],
    ['a secret beside none', undefined, theirs],
  ]) {
    it(`refuse a replica with ${what}, and the first cluster goes on`, async () => {
      const owner = await start(first)
      await assert.rejects(start(second), { code: 'ERR_QUORATE_NOT_ADMITTED' })
      const refused = peers.at(-1)
      // Longer than a session, after which a replica takes silent addresses to have no cluster.
      await assert.rejects(
        refused.state.set('/theirs', bytes('yes'), { signal: AbortSignal.timeout(6_000) }),
      )
      assert.equal(refused.leader, undefined)
      await within('a write', owner.state.set('/mine', bytes('yes')))
      const joiner = await start(first)
      assert.notEqual(await joiner.state.get('/mine'), undefined)
    })
  }

  it("still refuse a peer with the wrong secret and without 'auto'", async () => {
    const { address } = await start(mine)
    const joining = start(theirs, { discovery: { lan: false, seeds: [address] } })
    await assert.rejects(joining, { code: 'ERR_QUORATE_NOT_ADMITTED' })
    assert.match(warnings.join('\n'), /has another secret/)
  })
})
