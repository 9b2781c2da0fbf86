/** All peers of a cluster use the same transport. On a mismatch, both sides report it. */
import assert from 'node:assert/strict'
import { bootstrapPeers, createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import type { Peer } from 'quorate'

describe('a peer with a different transport', function () {
  this.timeout(60_000)
  const peers: Peer[] = []

  afterEach(() => stopAll(peers.splice(0)))

  for (const [own, other, reported] of [
    ['tcp', 'quic', /p1 at .* over TCP, and this peer over QUIC/],
    ['quic', 'tcp', /p1 at .* over QUIC, and this peer over TCP/],
  ] as const) {
    it(`${other}: is promptly refused by a cluster over ${own}, and both sides say why`, async () => {
      const cluster = uniqueCluster('mixed')
      const warnings: string[] = []
      const ignore = () => {}
      const warn = (fields: object) => warnings.push(JSON.stringify(fields))
      const logger = { debug: ignore, info: ignore, warn, error: ignore }
      peers.push(...(await bootstrapPeers(1, { cluster, transport: own, logger })))
      const [initialVoter] = peers
      assert.ok(initialVoter !== undefined)
      const reasons: string[] = []
      const client = await createPeer({
        cluster,
        name: 'guest',
        transport: other,
        discovery: { seeds: [initialVoter.address] },
      })
      peers.push(client)
      client.on('refused', ({ reason }) => reasons.push(reason))
      await assert.rejects(within('it is refused', client.ready()), {
        code: 'ERR_QUORATE_NOT_ADMITTED',
        data: { address: initialVoter.address, reason: 'other-transport' },
        message: reported,
      })
      assert.equal(reasons.length, 1)
      assert.match(reasons[0] ?? '', reported)
      await until("the cluster's peer also warns", () =>
        warnings.some((text) => text.includes('guest at')),
      )
    })
  }
})
