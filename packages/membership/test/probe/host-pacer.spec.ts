/** Probes of closed ports leave a host enough ICMP errors to prove the next crash. */
import assert from 'node:assert/strict'
import type { Address } from '@quorate/kernel'
import { Network, type Peer } from '../support/network.ts'

const hostOf = (address: Address) => address.slice(0, address.lastIndexOf(':'))

/** The Linux limit on ICMP errors from one host to another: a burst of six, then one a second. */
class IcmpLimit {
  readonly #network: Network
  #tokens = 6
  #at: number

  constructor(network: Network, source: string, target: string) {
    this.#network = network
    this.#at = network.now
    network.intercept = (from, to) => {
      const isOpen = network.up.some(({ address }) => address === to)
      if (hostOf(from) === source && hostOf(to) === target && !isOpen && this.tokens() >= 1) {
        this.#tokens--
      }
      return false
    }
  }

  tokens(): number {
    const { now } = this.#network
    this.#tokens = Math.min(6, this.#tokens + (now - this.#at) / 1_000)
    this.#at = now
    return this.#tokens
  }

  /** Runs the network and returns the fewest errors that were left at any moment. */
  fewestDuring(ms: number): number {
    let fewest = this.tokens()
    this.#network.runUntil(() => {
      fewest = Math.min(fewest, this.tokens())
      return false
    }, ms)
    return fewest
  }
}

/** Members named after their addresses, which have all met. */
function joined(addresses: readonly [Address, ...Address[]]): Network {
  const network = new Network()
  for (const address of addresses) {
    network.add(address, { address }).input({ type: 'discovered', address: addresses[0] })
  }
  assert.notEqual(
    network.runUntil(() => network.agrees(), 3_000),
    undefined,
  )
  return network
}

function discover(peers: readonly Peer[], seeds: readonly Address[]): void {
  for (const peer of peers) {
    for (const address of seeds) peer.input({ type: 'discovered', address })
  }
}

const ports = (host: number, count: number) =>
  Array.from({ length: count }, (_, i) => `10.0.0.${host}:${7_401 + i}`)

describe('datagrams to closed ports on the host of a live member', () => {
  it('leave ICMP errors for crash evidence when a seed is dead', () => {
    const network = joined(['10.0.0.1:7400', '10.0.0.2:7400'])
    const limit = new IcmpLimit(network, '10.0.0.1', '10.0.0.2')
    discover(network.up, ports(2, 1))
    assert.ok(limit.fewestDuring(20_000) >= 4)
  })

  it('leave them for good when several members of one host list many dead seeds', () => {
    const network = joined(['10.0.0.2:7400', ...ports(1, 3)])
    const limit = new IcmpLimit(network, '10.0.0.1', '10.0.0.2')
    const seeds = ports(2, 8)
    discover(network.up, seeds)
    network.run(12_000)
    // Discovery repeats its list every 3 s. This runs past the five minutes of patience with a seed.
    for (let ms = 0; ms < 330_000; ms += 3_000) {
      discover(network.up, seeds)
      assert.ok(limit.fewestDuring(3_000) >= 2, `after ${ms} ms`)
    }
  })

  it('leave them when members are dead', () => {
    const network = joined(['10.0.0.1:7400', '10.0.0.2:7400', '10.0.0.3:7400', ...ports(2, 2)])
    const limit = new IcmpLimit(network, '10.0.0.1', '10.0.0.2')
    for (const id of ports(2, 2)) {
      network.peer(id).crash()
      for (const peer of network.up) peer.input({ type: 'crashed', peer: id })
      network.run(10_000)
      assert.deepEqual(new Set(network.statuses(id)), new Set(['dead']))
      assert.ok(limit.tokens() >= 4)
    }
    assert.ok(limit.fewestDuring(120_000) >= 4)
  })

  it('start at once for a newly discovered address, and are repeated once', () => {
    const network = joined(['10.0.0.1:7400', '10.0.0.2:7400'])
    let joins = 0
    network.intercept = (_from, to) => to === '10.0.0.2:7401' && ++joins > 0
    discover([network.peer('10.0.0.1:7400')], ports(2, 1))
    network.run(1_500)
    assert.equal(joins, 2)
  })

  it('reach each seed in turn, so a late seed that knows no other peer is found', () => {
    for (const address of ports(2, 4)) {
      const network = joined(['10.0.0.1:7400', '10.0.0.2:7400'])
      discover([network.peer('10.0.0.1:7400')], ports(2, 4))
      network.run(30_000)
      network.add(address, { address })
      // The next join is due within 5 s, and then waits for at most one turn of each seed.
      assert.notEqual(
        network.runUntil(() => network.agrees(), 5_000 + 4 * 2_000),
        undefined,
      )
    }
  })

  it('are not paced from that host itself, so a late seed on a shared list is found as before', () => {
    const network = joined(['10.0.0.2:7400', ...ports(1, 3)])
    discover(network.up, ports(2, 8))
    network.run(30_000)
    network.add('late', { address: '10.0.0.2:7408' })
    assert.notEqual(
      network.runUntil(() => network.agrees(), 5_500),
      undefined,
    )
  })

  it('do not slow the healing of a partition between hosts with several members', () => {
    const network = joined(['10.0.0.1:7400', ...ports(1, 2), ...ports(2, 3)])
    network.passes = (from, to) => hostOf(from) === hostOf(to)
    network.run(40_000)
    assert.equal(network.statuses('10.0.0.1:7400').filter((it) => it === 'dead').length, 3)
    network.passes = () => true
    assert.notEqual(
      network.runUntil(() => network.agrees(), 2_000),
      undefined,
    )
  })

  it('find a dead member that restarts without seeds, even if only another host can reach it', () => {
    const alone = '10.0.0.2:7401'
    const network = joined(['10.0.0.1:7400', '10.0.0.2:7400', alone])
    network.peer(alone).crash()
    network.run(20_000)
    network.add(alone, { address: alone })
    network.passes = (from, to) =>
      hostOf(from) !== hostOf(to) || network.peer(alone).packetsSent > 0
    assert.notEqual(
      network.runUntil(() => network.agrees(), 3_500),
      undefined,
    )
  })
})
