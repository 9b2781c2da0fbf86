/**
 * Hosts on a switch. Each host is a network namespace with one interface, and the switch is a
 * bridge in its own namespace. The machine's real network is neither changed nor reachable.
 *
 * The nftables table `weather`, in the bridge's namespace, injects the network faults.
 */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import process from 'node:process'
import { removeNamespaces, runVariable } from './namespaces.ts'

// Exit if the supervisor is gone, because nothing would clean up after this run.
process.once('disconnect', () => process.exit(1))
process.channel?.unref()

const weather = `
add table bridge weather
add set bridge weather cut { type ifname . ifname; }
add set bridge weather silent { type ifname; flags timeout; }
add set bridge weather blocked { type ifname . ifname; }
add set bridge weather blockedTcp { type ifname . ifname; }
add chain bridge weather forward { type filter hook forward priority 0; }
add chain bridge weather loss
add rule bridge weather forward iifname . oifname @cut drop
add rule bridge weather forward iifname . oifname @blocked meta l4proto udp drop
add rule bridge weather forward iifname . oifname @blockedTcp meta l4proto tcp drop
add rule bridge weather forward iifname @silent drop
add rule bridge weather forward oifname @silent drop
add rule bridge weather forward jump loss
`

/**
 * Each host's firewall. It rejects packets from the listed addresses as if the port were closed.
 */
const firewall = `
add table ip firewall
add set ip firewall refused { type ipv4_addr; }
add chain ip firewall input { type filter hook input priority 0; }
add rule ip firewall input iif lo tcp flags & rst == rst accept
add rule ip firewall input iif lo ip protocol icmp accept
add rule ip firewall input ip saddr @refused meta l4proto tcp reject with tcp reset
add rule ip firewall input ip saddr @refused reject with icmp port-unreachable
`

/** Numbers the networks, so that one left by a failed test does not collide with the next. */
let built = 0

export interface LanOptions {
  /** If false, hosts reach each other through a route, and share no subnet. @default true */
  readonly isOneNetwork?: boolean
  /**
   * The run that owns the namespaces and removes them at its end. @default the run of `npm run
   * test:net`
   */
  readonly run?: string
}

/** One direction of traffic between two hosts. */
export interface Way {
  readonly from: number
  readonly to: number
}

export class Lan {
  readonly size: number
  readonly #run: string
  readonly #names: string
  readonly #isOneNetwork: boolean
  #hasGuestWifi = false

  constructor(size: number, { isOneNetwork = true, ...options }: LanOptions = {}) {
    const run = options.run ?? process.env[runVariable]
    assert.ok(run !== undefined, 'run these tests with npm run test:net')
    this.size = size
    this.#isOneNetwork = isOneNetwork
    this.#run = run
    this.#names = `${run}-${++built}`
    ip('netns', 'add', this.#switch)
    this.#onSwitch('link', 'add', 'br0', 'type', 'bridge')
    this.#onSwitch('link', 'set', 'br0', 'up')
    for (const number of this.numbers) this.#addHost(number)
    this.#rules(weather)
  }

  /** The numbers of all hosts, starting at 1. */
  get numbers(): number[] {
    return Array.from({ length: this.size }, (_, i) => i + 1)
  }

  addressOf(number: number): string {
    return `10.77.0.${number}`
  }

  namespaceOf(number: number): string {
    return `${this.#names}-host${number}`
  }

  /** The prefix that runs a command on this host. */
  enter(number: number): readonly string[] {
    return ['ip', 'netns', 'exec', this.namespaceOf(number)]
  }

  /** Drops packets from `from` to `to` until `heal`. The other direction is unaffected. */
  cutOneWay(from: readonly number[], to: readonly number[]): void {
    this.#rules(`add element bridge weather cut { ${waysOf(from, to)} }`)
  }

  cut(some: readonly number[], others: readonly number[]): void {
    this.cutOneWay(some, others)
    this.cutOneWay(others, some)
  }

  /** Drops all packets of these hosts. The kernel ends that after `ms`, also on a busy machine. */
  silence(hosts: readonly number[], ms: number): void {
    const ports = hosts.map((number) => `${port(number)} timeout ${Math.round(ms)}ms`).join(', ')
    this.#rules(`flush set bridge weather silent\nadd element bridge weather silent { ${ports} }`)
  }

  heal(): void {
    this.cutOnly([])
  }

  /** Atomically replaces all cuts with these. */
  cutOnly(ways: readonly Way[]): void {
    const pairs = ways.map(({ from, to }) => `${port(from)} . ${port(to)}`).join(', ')
    const add = ways.length === 0 ? '' : `\nadd element bridge weather cut { ${pairs} }`
    this.#rules(`flush set bridge weather cut${add}`)
  }

  /** Drops datagrams between these hosts, in both directions, until `passDatagrams`. */
  blockDatagrams(some: readonly number[], others: readonly number[]): void {
    const ways = `${waysOf(some, others)}, ${waysOf(others, some)}`
    this.#rules(`add element bridge weather blocked { ${ways} }`)
  }

  passDatagrams(): void {
    this.#rules('flush set bridge weather blocked')
  }

  /** Drops TCP packets between these hosts, in both directions, until `passTcp`. */
  blockTcp(some: readonly number[], others: readonly number[]): void {
    const ways = `${waysOf(some, others)}, ${waysOf(others, some)}`
    this.#rules(`add element bridge weather blockedTcp { ${ways} }`)
  }

  passTcp(): void {
    this.#rules('flush set bridge weather blockedTcp')
  }

  /**
   * Makes the firewall of `to` reject everything from these hosts, on behalf of the peer running
   * there.
   */
  reject(from: readonly number[], to: number): void {
    const addresses = from.map((number) => this.addressOf(number))
    rules(this.namespaceOf(to), `add element ip firewall refused { ${addresses.join(', ')} }`)
  }

  /** Undoes `reject` on this host. */
  accept(to: number): void {
    rules(this.namespaceOf(to), 'flush set ip firewall refused')
  }

  /** Drops this percentage of UDP and TCP packets at random. */
  lose(percent: number): void {
    const rule = `meta l4proto { tcp, udp } numgen random mod 100 < ${percent} drop`
    this.#rules(`flush chain bridge weather loss\nadd rule bridge weather loss ${rule}`)
  }

  /** Pulls the host's cable out of the switch. */
  unplug(number: number): void {
    this.#onSwitch('link', 'set', port(number), 'down')
  }

  /** Takes the carrier from all hosts, or gives it back. Their kernels keep the addresses. */
  setSwitch(state: 'up' | 'down'): void {
    for (const number of this.numbers) this.#onSwitch('link', 'set', port(number), state)
  }

  /** Gives each host an address in 10.20.0.0/24 on `wlan0`, where it reaches no other host. */
  addGuestWifi(): void {
    if (this.#hasGuestWifi) return
    this.#hasGuestWifi = true
    for (const number of this.numbers) {
      const host = this.namespaceOf(number)
      const pair = ['type', 'veth', 'peer', 'wlan0', 'netns', host]
      this.#onSwitch('link', 'add', `air${number}`, 'up', ...pair)
      ip('-n', host, 'address', 'add', `10.20.0.${number}/24`, 'dev', 'wlan0')
      ip('-n', host, 'link', 'set', 'wlan0', 'up')
    }
  }

  async remove(): Promise<void> {
    await removeNamespaces(this.#run)
  }

  #addHost(number: number): void {
    const host = this.namespaceOf(number)
    ip('netns', 'add', host)
    this.#onSwitch('link', 'add', port(number), 'type', 'veth', 'peer', 'eth0', 'netns', host)
    this.#onSwitch('link', 'set', port(number), 'master', 'br0', 'up')
    const bits = this.#isOneNetwork ? 24 : 32
    ip('-n', host, 'address', 'add', `${this.addressOf(number)}/${bits}`, 'dev', 'eth0')
    ip('-n', host, 'link', 'set', 'lo', 'up')
    ip('-n', host, 'link', 'set', 'eth0', 'up')
    if (!this.#isOneNetwork) ip('-n', host, 'route', 'add', '10.77.0.0/24', 'dev', 'eth0')
    rules(host, firewall)
  }

  get #switch(): string {
    return `${this.#names}-switch`
  }

  #onSwitch(...args: readonly string[]): void {
    ip('-n', this.#switch, ...args)
  }

  #rules(script: string): void {
    rules(this.#switch, script)
  }
}

/** Runs an nftables script in the namespace. */
export function rules(namespace: string, script: string): void {
  const args = ['netns', 'exec', namespace, 'nft', '-f', '-']
  execFileSync('ip', args, { input: script, stdio: ['pipe', 'ignore', 'inherit'] })
}

function waysOf(from: readonly number[], to: readonly number[]): string {
  return from.flatMap((a) => to.map((b) => `${port(a)} . ${port(b)}`)).join(', ')
}

/** The name of the switch port for this host. */
function port(number: number): string {
  return `port${number}`
}

export function ip(...args: readonly string[]): void {
  execFileSync('ip', args, { stdio: ['ignore', 'ignore', 'inherit'] })
}
