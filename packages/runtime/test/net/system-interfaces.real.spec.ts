import assert from 'node:assert/strict'
import { syncBuiltinESMExports } from 'node:module'
import os from 'node:os'
import { parseAddress } from '@quorate/kernel'
import { startNode } from '../../src/libp2p/node.ts'
import { tcpTransport } from '../../src/libp2p/tcp-transport.ts'
import { isOwnHost } from '../../src/net/system-interfaces.ts'
import { closeAll, link, record } from '../support/world.ts'

describe('a sandbox that does not list the network interfaces', () => {
  const { networkInterfaces } = os

  beforeEach(() => {
    os.networkInterfaces = () => {
      throw new Error('uv_interface_addresses returned Unknown system error 97')
    }
    syncBuiltinESMExports()
  })

  afterEach(async () => {
    os.networkInterfaces = networkInterfaces
    syncBuiltinESMExports()
    await closeAll()
  })

  for (const lan of [true, { interfaces: ['lo'] }]) {
    it(`lets peers on loopback find each other with lan: ${JSON.stringify(lan)}`, async () => {
      const options = { cluster: `sandbox-${process.pid}`, discovery: { lan, seeds: [] } }
      const [a, b] = [await record(options), await record(options)]
      assert.equal((await a.nth('discovered')).address, b.ports.address)
      await link(a, b.ports)
    })
  }

  it('lets a peer listen on all addresses', async () => {
    const secret = 'a secret of sixteen bytes or more'
    const free = await record()
    const advertise = free.ports.address
    await free.ports.close()
    const listen = { host: '0.0.0.0', port: parseAddress(advertise)?.port ?? 0 }
    const [a, b] = [await record({ secret, listen, advertise }), await record({ secret })]
    await link(b, a.ports)
    await link(a, b.ports)
    assert.equal(a.of('link-opened')[0]?.peer, b.ports.id)
  })

  it('does not throw when libp2p asks a listener on 0.0.0.0 for its addresses', async () => {
    const refuse = () => assert.fail('no connection is expected')
    const node = await startNode({
      transport: tcpTransport,
      host: '0.0.0.0',
      port: 0,
      enter: refuse,
      dialled: refuse,
      key: undefined,
    })
    try {
      assert.deepEqual(node.libp2p.getMultiaddrs(), [])
    } finally {
      await node.stop()
    }
  })

  it('counts an advertised address as forwarded unless the peer is bound to it', () => {
    assert.ok(isOwnHost(undefined, '10.0.0.5', '10.0.0.5'))
    assert.ok(!isOwnHost(undefined, '0.0.0.0', '10.0.0.5'))
  })
})
