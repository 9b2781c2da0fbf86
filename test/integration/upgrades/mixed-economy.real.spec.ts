/** Earlier releases lack the preset `'economy'`, and get its values instead. */
import assert from 'node:assert/strict'
import { transport } from '@quorate/test-support/each-transport'
import { trackPeer } from '@quorate/test-support/leftovers'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { useRelease } from '@quorate/test-support/released'

const values = { beatMs: 250, stickinessMs: 1600, leaseMs: 1400, probeIntervalMs: 1000 }

for (const version of ['0.1.0', '0.7.0']) {
  describe(`a cluster with 'economy', beside ${version}`, function () {
    this.timeout(90_000)
    const released = useRelease(version)

    it('admits a peer that has the same values', async () => {
      const cluster = uniqueCluster('economy')
      const options = (seeds) => ({
        cluster,
        transport,
        listen: { host: '127.0.0.1', port: 0 },
        discovery: { lan: false, seeds },
      })
      await using current = await createPeer({
        ...options([]),
        timing: 'economy',
        bootstrap: { expect: 1 },
      })
      await current.ready()
      const earlier = await import(released.quorate())
      await using old = trackPeer(
        await earlier.createPeer({ ...options([current.address]), timing: values }),
      )
      await old.ready()
      await old.state.set('/key', Uint8Array.of(7))
      assert.equal((await current.state.get('/key')).value[0], 7)
    })
  })
}
