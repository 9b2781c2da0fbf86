import assert from 'node:assert/strict'
import {
  bootstrapPeers,
  bytes,
  createPeer,
  leaderOf,
  stopAll,
  text,
  uniqueCluster,
} from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'

describe('two clusters of the same size on one machine', function () {
  this.timeout(60_000)

  it('bootstrap side by side and never mix, even if a seed points to the other cluster', async () => {
    const clusters = [uniqueCluster('left'), uniqueCluster('right')]
    const [left = [], right = []] = await Promise.all(
      clusters.map((cluster) => bootstrapPeers(3, { cluster })),
    )
    const all = [...left, ...right]
    let misrouted: Peer | undefined
    try {
      const leaders = [await leaderOf(left), await leaderOf(right)]
      await Promise.all([
        left[0]?.state.set('/side', bytes('left')),
        right[0]?.state.set('/side', bytes('right')),
      ])
      // A peer of the right cluster uses a peer of the left one as its seed.
      const seeds = left.map(({ address }) => address)
      misrouted = await createPeer({
        cluster: clusters[1] ?? '',
        name: 'astray',
        discovery: { seeds, lan: true },
      })
      await misrouted.ready()
      await until('it joins its own cluster', () =>
        right.every((peer) => peer.members.list().some(({ name }) => name === 'astray')),
      )
      for (const [side, peers] of [left, right].entries()) {
        const ids = peers.map(({ id }) => id)
        if (side === 1) ids.push(misrouted.id)
        for (const peer of peers) {
          assert.equal(text((await peer.state.get('/side'))?.value), ['left', 'right'][side])
          assert.equal(peer.leader?.id, leaders[side]?.id)
          assert.deepEqual(
            peer.members
              .list()
              .map(({ id }) => id)
              .sort(),
            ids.toSorted(),
          )
        }
      }
      assert.equal(text((await misrouted.state.get('/side'))?.value), 'right')
    } finally {
      await stopAll(misrouted === undefined ? all : [...all, misrouted])
    }
  })
})
