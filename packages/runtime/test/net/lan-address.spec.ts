import assert from 'node:assert/strict'
import type { QuorateError } from '@quorate/kernel'
import { resolveSources } from '../../src/discovery/options.ts'
import type { InterfaceTable } from '../../src/net/interfaces.ts'
import { chooseLanAddress, type LanChoice } from '../../src/net/lan-address.ts'
import { noLanWarning } from '../../src/net/lan-wait.ts'
import { lostAddressCheck } from '../../src/net/lost-address.ts'
import { type PortsOptions, resolveOptions } from '../../src/options.ts'

/** Each interface is an address in CIDR notation, and optionally a hardware address. */
function tableOf(interfaces: Record<string, string>): InterfaceTable {
  const entries = Object.entries({ lo: '127.0.0.1/8', ...interfaces }).map(([name, text]) => {
    const [cidr = '', mac = 'b8:27:eb:00:00:01'] = text.split(' ')
    const [address] = cidr.split('/')
    const family = cidr.includes(':') ? 'IPv6' : 'IPv4'
    return [name, [{ address, cidr, mac, family, netmask: '', internal: name === 'lo' }]]
  })
  return Object.fromEntries(entries)
}

const choose = (interfaces: Record<string, string>, more?: LanChoice) =>
  chooseLanAddress({ table: tableOf(interfaces), ...more })

const systems = {
  Linux: {
    lans: ['eth0', 'enp3s0', 'end0', 'wlan0', 'wlp2s0', 'br0', 'br-lan', 'bond0', 'usb0'],
    others: {
      docker0: '172.17.0.1/16',
      'br-0123456789ab': '172.18.0.1/16',
      veth12ab: '169.254.3.3/16',
      tailscale0: '100.64.0.5/32',
      wg0: '10.88.0.2/24',
      office: '10.89.0.2/24 00:00:00:00:00:00',
      service: '10.90.0.2/32',
      vboxnet0: '192.168.56.1/24',
      virbr0: '192.168.122.1/24',
      wwan0: '10.200.0.2/30',
      eth9: 'fe80::1/64',
    },
  },
  macOS: {
    lans: ['en0', 'en7', 'bridge0'],
    others: { utun3: '10.8.0.2/24', bridge100: '192.168.64.1/24', vmnet8: '172.16.5.1/24' },
  },
  Windows: {
    lans: [
      'Ethernet',
      'Wi-Fi',
      'WLAN',
      'イーサネット',
      'vEthernet (External)',
      'vEthernet (WSLBridge)',
    ],
    others: {
      'vEthernet (WSL (Hyper-V firewall))': '172.20.0.1/20',
      'vEthernet (Default Switch)': '172.21.0.1/20',
      'Ethernet 2': '192.168.56.1/24 0a:00:27:00:00:05',
      'VMware Network Adapter VMnet1': '192.168.5.1/24',
      'Local Area Connection* 2': '192.168.137.1/24',
      'LAN-Verbindung* 3': '192.168.138.1/24',
      'Ethernet 3': '10.8.0.6/24 00:ff:11:22:33:44',
      'Ethernet 4': '10.9.0.6/24 00:05:9a:3c:7a:00',
      'Ethernet 5': '10.10.0.6/24 02:50:41:00:00:01',
      Tailscale: '169.254.83.107/16',
    },
  },
}

describe('the choice of an address on the LAN', () => {
  for (const [system, { lans, others }] of Object.entries(systems)) {
    it(`never takes a tunnel or a network of guests on ${system}`, () => {
      assert.equal(choose(others), undefined)
      for (const name of lans) {
        for (const address of ['192.168.1.7', '169.254.1.7', '203.0.113.7']) {
          assert.equal(choose({ ...others, [name]: `${address}/16` }), address, name)
        }
      }
    })
  }

  const both = { wlan0: '192.168.1.8/24', eth0: '192.168.1.7/24' }

  it('prefers Ethernet, but stays on Wi-Fi when a cable is plugged in', () => {
    assert.equal(choose(both), '192.168.1.7')
    assert.equal(choose(both, { current: '192.168.1.8' }), '192.168.1.8')
    assert.equal(choose(both, { current: '192.168.1.9' }), '192.168.1.7')
  })

  it('prefers Ethernet to the default route under the names that Windows translates', () => {
    for (const name of ['以太网', '乙太網路', 'イーサネット', '이더넷', '以太网 2']) {
      const table = { 'Wi-Fi': both.wlan0, [name]: both.eth0 }
      const routed = '192.168.1.8'
      assert.equal(choose(table, { routed }), '192.168.1.7', name)
      const ofGuest = { ...table, [name]: `${both.eth0} 00:15:5d:01:02:03` }
      assert.equal(choose(ofGuest, { routed }), '192.168.1.7', name)
      assert.equal(choose({ ...table, [name]: `${both.eth0} 0a:00:27:00:00:05` }), routed, name)
    }
  })

  it('leaves a link-local address, a public one or an unknown interface when DHCP answers', () => {
    const fallbacks = { eth0: '169.254.1.7', eth1: '203.0.113.7', guests: '10.0.0.1' }
    for (const [name, current] of Object.entries(fallbacks)) {
      const before = { [name]: `${current}/16` }
      assert.equal(choose(before, { current }), current)
      assert.equal(choose({ ...before, wlan0: both.wlan0 }, { current }), '192.168.1.8')
    }
  })

  it("ranks the host's side of a virtual network last, but not a guest's own Ethernet", () => {
    const lab = { 'vEthernet (Lab)': '192.168.200.1/24 00:15:5d:01:02:03' }
    const addOns = { hassio: '172.30.32.1/23 02:42:ac:00:00:01' }
    for (const name of ['Wi-Fi', 'イーサネット', 'lan0']) {
      assert.equal(choose({ ...lab, ...addOns, [name]: both.eth0 }), '192.168.1.7')
    }
    assert.equal(choose(lab), '192.168.200.1')
    assert.equal(choose({ ...both, eth0: `${both.eth0} 00:15:5d:01:02:03` }), '192.168.1.7')
  })

  it("takes a router's own LAN, although its default route leads to the internet", () => {
    const router = { eth0: '203.0.113.5/24', 'br-lan': both.eth0 }
    assert.equal(choose(router, { routed: '203.0.113.5' }), '192.168.1.7')
  })

  it('lets the default route choose only among equals', () => {
    const bridges = { vmbr1: '10.10.10.1/24', vmbr0: both.eth0 }
    assert.equal(choose(bridges, { routed: '192.168.1.7' }), '192.168.1.7')
    assert.equal(choose(both, { routed: '192.168.1.8' }), '192.168.1.7')
    const listed = { interfaces: ['vmbr1', 'vmbr0'], routed: '192.168.1.7' }
    assert.equal(choose(bridges, listed), '10.10.10.1')
  })

  it('takes the first listed interface that is up, of any kind, and no other', () => {
    const all = { ...both, wg0: '10.88.0.2/32' }
    assert.equal(choose(all, { interfaces: ['eth1', 'wg0', 'eth0'] }), '10.88.0.2')
    assert.equal(choose(all, { interfaces: ['192.168.1.8'] }), '192.168.1.8')
    assert.equal(choose(all, { interfaces: ['eth1'] }), undefined)
  })

  it('says what it waits for, and which addresses it has passed over', () => {
    const { message } = noLanWarning(['eth0'], tableOf({ wg0: '10.88.0.2/32' }))
    assert.match(message, /no IPv4 address on eth0;.*10\.88\.0\.2 on wg0, set discovery\.lan/)
  })
})

describe('a fixed address', () => {
  it('is lost only if the machine had it, and until it is back', () => {
    const before = tableOf({ eth0: '192.168.1.7/24' })
    let table: InterfaceTable | undefined = before
    const checks = [
      lostAddressCheck('192.168.1.7', '203.0.113.7:1', () => table),
      lostAddressCheck('0.0.0.0', '192.168.1.7:1', () => table),
      lostAddressCheck('0.0.0.0', '203.0.113.7:1', () => table),
      lostAddressCheck('lan', '192.168.1.7:1', () => table),
    ]
    const lost = () => checks.map((check) => check() !== undefined)
    table = tableOf({ eth0: '192.168.1.8/24' })
    assert.deepEqual(lost(), [true, true, false, false])
    for (table of [before, undefined]) assert.ok(!lost().includes(true))
  })
})

describe("the options with the host 'lan'", () => {
  const options: PortsOptions = {
    cluster: 'shop',
    secret: 'a secret of enough bytes',
    listen: { host: 'lan', port: 7400 },
    discovery: { lan: true, seeds: [] },
  }

  it('refuses what cannot work', () => {
    const refused: [string, Partial<PortsOptions>][] = [
      ['secret', { secret: undefined }],
      ['bootstrap', { list: { lagMs: 0 } }],
      ['advertise[0]', { advertise: 'till.example:7400' }],
      ['advertise[0]', { advertise: '192.168.1.7:7401' }],
      ['advertise[0]', { advertise: '127.0.0.1:7400' }],
      ['discovery.lan', { discovery: { lan: { interfaces: 'eth0' as never }, seeds: [] } }],
    ]
    for (const [option, more] of refused) {
      const isRight = ({ message }: QuorateError) =>
        message.includes(`${option} must`) && /lan/.test(message)
      assert.throws(() => resolveOptions({ ...options, ...more }), isRight)
    }
  })

  it("offers both ways to start a cluster in place of 'auto'", () => {
    const bothWays = /expect: 3 } on .* identical devices, or { expect: 1 } on the first/
    assert.throws(() => resolveOptions({ ...options, list: { lagMs: 0 } }), bothWays)
  })

  it('lets `advertise` choose among the addresses of this machine', () => {
    const { onLan, advertise } = resolveOptions({ ...options, advertise: '192.168.1.8:7400' })
    assert.deepEqual([onLan, advertise], [{ interfaces: ['192.168.1.8'] }, undefined])
  })

  it('accepts a listed interface that is down, and multicasts only where it listens', () => {
    const discovery = { lan: { interfaces: ['eth0', ' wlan0', ''] }, seeds: [] }
    const resolved = resolveOptions({ ...options, discovery })
    assert.deepEqual(resolved.onLan?.interfaces, ['eth0', 'wlan0'])
    assert.equal(resolveSources(resolved, tableOf({ wlan0: '192.168.1.8/24' })).lan, true)
  })
})
