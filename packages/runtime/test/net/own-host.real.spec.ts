import assert from 'node:assert/strict'
import { isIP } from 'node:net'
import type { NetworkInterfaceInfo } from 'node:os'
import type { InterfaceTable } from '../../src/net/interfaces.ts'
import { ambiguousHosts, type Listed, ownHost } from '../../src/net/own-host.ts'

function machine(interfaces: Record<string, readonly string[]>): InterfaceTable {
  return Object.fromEntries(
    Object.entries({ lo: ['127.0.0.1', '::1'], ...interfaces }).map(([name, addresses]) => [
      name,
      addresses.map(
        (address) =>
          ({
            address,
            family: `IPv${isIP(address)}`,
            internal: name === 'lo',
          }) as NetworkInterfaceInfo,
      ),
    ]),
  )
}

function refuses(listened: string, table: InterfaceTable | undefined, message: RegExp): void {
  assert.throws(() => ownHost(listened, table), { code: 'ERR_QUORATE_OPTION', message })
}

describe('the address of a peer without advertise', () => {
  const pod = machine({ eth0: ['10.1.0.5', 'fd00:0::5', 'fe80::1'] })

  it('is the listen address, unless that is a wildcard', () => {
    assert.equal(ownHost('127.0.0.1', pod), '127.0.0.1')
    assert.equal(ownHost('10.9.9.9', undefined), '10.9.9.9')
  })

  it("is the machine's only address of the wildcard's family", () => {
    assert.equal(ownHost('0.0.0.0', pod), '10.1.0.5')
    assert.equal(ownHost('::', pod), 'fd00::5')
  })

  it('is the one that the list names, if the machine has several', () => {
    const task = machine({ eth0: ['10.0.1.2', 'fd00::2'], eth1: ['172.18.0.2'] })
    const hosts = ambiguousHosts('0.0.0.0', task)
    assert.deepEqual(hosts, ['10.0.1.2', '172.18.0.2'])
    assert.deepEqual([ambiguousHosts('::', task), ambiguousHosts('10.0.1.2', task)], [[], []])
    for (const host of hosts) assert.equal(ownHost('0.0.0.0', task, { hosts: [host] }), host)
    const refusals: [Listed, RegExp][] = [
      [{ hosts }, /discovery lists 10.0.1.2 and 172.18.0.2/],
      [{ hosts: [] }, /discovery lists none/],
      [{ hosts: [], problem: 'no answer' }, /discovery fails \(no answer\)/],
    ]
    for (const [listed, message] of refusals)
      assert.throws(() => ownHost('0.0.0.0', task, listed), { code: 'ERR_QUORATE_OPTION', message })
  })

  it('is never link-local, nor on a bridge for containers', () => {
    const host = machine({
      docker0: ['172.17.0.1'],
      'br-0123456789ab': ['172.18.0.1'],
      eth1: ['169.254.3.4'],
      br0: ['192.168.1.7'],
    })
    assert.equal(ownHost('0.0.0.0', host), '192.168.1.7')
    refuses('0.0.0.0', machine({ docker0: ['172.17.0.1'] }), /\(it has 172\.17\.0\.1 on docker0\)/)
  })

  it('may be on two interfaces', () => {
    assert.equal(ownHost('0.0.0.0', machine({ a: ['10.0.0.1'], b: ['10.0.0.1'] })), '10.0.0.1')
  })

  it('is not guessed among several: the error lists them', () => {
    const host = machine({ eth0: ['10.0.0.1', 'fd00::1'], wg0: ['10.8.0.2'] })
    refuses(
      '0.0.0.0',
      host,
      /^advertise .* several addresses \(it has 10.0.0.1 on eth0, 10.8.0.2 on wg0\)/,
    )
    refuses('0.0.0.0', machine({ eth0: ['10.0.0.1', '10.0.0.2'] }), /several addresses/)
  })

  it('is never loopback, nor of the other family', () => {
    refuses('0.0.0.0', machine({}), /no IPv4 address for other machines/)
    refuses(
      '::',
      machine({ eth0: ['10.0.0.1', 'fe80::1'] }),
      /no IPv6 .*\(it has 10.0.0.1 on eth0\)/,
    )
  })

  it('is not known in a sandbox that lists no interfaces', () => {
    refuses('0.0.0.0', undefined, /the system does not list this machine's addresses/)
  })
})
