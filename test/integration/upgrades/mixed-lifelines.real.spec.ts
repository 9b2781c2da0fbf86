/** 0.8.0 neither asks for a trial of the path nor offers one. */
import { createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { useRelease } from '@quorate/test-support/released'
import { until } from '@quorate/test-support/until'

describe('lifelines in a cluster with a peer of 0.8.0', function () {
  this.timeout(90_000)
  const release = useRelease('0.8.0')
  const peers = []
  after(() => stopAll(peers))

  it('cover the old peer and the new ones, each of which needs both others as watchers', async () => {
    const old = await import(release.quorate())
    const options = {
      cluster: uniqueCluster('mixed-lifelines'),
      transport: 'tcp',
      crashEvidence: 'lifelines',
      bootstrap: { expect: 3 },
    }
    for (const create of [old.createPeer, createPeer, createPeer]) {
      peers.push(await create({ ...options, name: `p${peers.length}` }))
    }
    const isCovered = (peer) => {
      const { watchedBy, members } = peer.inspect().lifelines
      return watchedBy.length === 2 && members.filter((one) => one.isCovered).length === 3
    }
    await until('all are covered', () => peers.every(isCovered), 60_000)
  })
})
