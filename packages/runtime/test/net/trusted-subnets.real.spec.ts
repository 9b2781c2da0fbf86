import assert from 'node:assert/strict'
import { closeAll, record } from '../support/world.ts'

describe('crash evidence from beyond the subnets of this machine', () => {
  afterEach(closeAll)

  for (const [trustedSubnets, isEvidence] of [
    [undefined, false],
    [['198.51.100.0/24', '::/0'], false],
    [['0.0.0.0/8'], true],
  ] as const) {
    it(`${isEvidence ? 'counts' : 'does not count'} with the trusted subnets ${trustedSubnets}`, async () => {
      const [peer, gone] = [await record({ trustedSubnets }), await record()]
      // 0.0.0.0 is in no subnet of an interface, yet the kernel delivers to it over loopback.
      const address = gone.ports.address.replace('127.0.0.1', '0.0.0.0')
      await gone.ports.close()
      peer.ports.streams.verify(gone.ports.id, address)
      assert.equal((await peer.nth('verified')).refused, isEvidence)
    })
  }
})
