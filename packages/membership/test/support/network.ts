/** Membership machines on the test network, which exchange datagrams by address. */
import type { Address } from '@quorate/kernel'
import { type Faults, TestNetwork, TestProcess } from '@quorate/kernel/testing'
import {
  type Member,
  Membership,
  type MembershipEffect,
  type MembershipInput,
} from '@quorate/membership'

export const timing = { probeIntervalMs: 200, probeTimeoutMs: 100 }

export class Peer extends TestProcess<MembershipInput, MembershipEffect> {
  readonly address: Address
  readonly machine: Membership
  readonly events: { at: number; change: string; id: string }[] = []
  readonly marks = new Map<string, number>()
  readonly dropped = new Map<string, number>()
  hasLeft = false
  /** Whether it stopped because an older process has its id. */
  isCloned = false
  bytesSent = 0
  packetsSent = 0
  largestPacket = 0
  readonly #network: Network

  constructor(
    network: Network,
    own: { cluster: string; id: string; address: Address; name: string },
  ) {
    super(network, own.id, { type: 'tick' })
    this.#network = network
    this.address = own.address
    this.machine = new Membership({ ...own, timing, random: network.fork(), now: network.now })
    this.boot(this.machine)
  }

  protected perform(effects: readonly MembershipEffect[]): void {
    for (const effect of effects) {
      if (effect.type === 'datagram') this.#send(effect.to, effect.bytes)
      else if (effect.type === 'stream') this.#stream(effect.to, effect.bytes)
      else if (effect.type === 'member') {
        this.events.push({ at: this.now, change: effect.change, id: effect.member.id })
      } else if (effect.type === 'mark') {
        this.marks.set(effect.mark, (this.marks.get(effect.mark) ?? 0) + 1)
      } else if (effect.type === 'dropped') {
        this.dropped.set(effect.reason, (this.dropped.get(effect.reason) ?? 0) + 1)
      } else if (effect.type === 'cloned' || effect.type === 'left') {
        this.isCloned ||= effect.type === 'cloned'
        this.hasLeft ||= effect.type === 'left'
        this.crash()
      }
    }
  }

  #send(to: Address, bytes: Uint8Array): void {
    const network = this.#network
    const from = this.address
    this.packetsSent++
    this.bytesSent += bytes.length
    this.largestPacket = Math.max(this.largestPacket, bytes.length)
    if (network.intercept(from, to, bytes) || !network.passes(from, to)) return
    network.transmit(() => network.byAddress.get(to)?.deliver({ type: 'datagram', from, bytes }))
  }

  #stream(toId: string, bytes: Uint8Array): void {
    const network = this.#network
    const to = network.peers.get(toId)?.address
    if (to === undefined || !network.streamPasses(this.address, to)) return
    network.after(network.streamMs(), () => {
      network.byAddress.get(to)?.deliver({ type: 'stream', from: this.id, bytes })
    })
  }
}

export type NetworkOptions = Partial<Faults> & { readonly seed?: number }

export class Network extends TestNetwork<Peer> {
  /** Whether a datagram may pass, by addresses. */
  passes: (from: Address, to: Address) => boolean = () => true
  /** Whether there are links; nothing is lost on them. */
  streamPasses: (from: Address, to: Address) => boolean = () => false
  /** How long a message takes on a link. @default the longest latency */
  streamMs: () => number = () => this.faults.delayMs[1]
  /** Sees every datagram that is sent. Returning true drops it. */
  intercept: (from: Address, to: Address, bytes: Uint8Array) => boolean = () => false
  readonly byAddress = new Map<Address, Peer>()

  constructor({ seed = 1, ...faults }: NetworkOptions = {}) {
    super(seed, { loss: 0, doubled: 0, delayMs: [0.2, 1.5], ...faults })
    this.run(1_000)
  }

  /** Adds a second process with an existing id. */
  addClone(id: string, address: Address): Peer {
    return this.add(id, { address, key: `${id} again` })
  }

  add(
    id: string,
    {
      cluster = 'test',
      name = id,
      address = `127.0.0.1:${7_001 + this.peers.size}`,
      key = id,
    } = {},
  ): Peer {
    const peer = new Peer(this, { cluster, id, address, name })
    this.peers.set(key, peer)
    this.byAddress.set(address, peer)
    return peer
  }

  /** Returns a network of `count` peers that have joined through the first one. */
  static joined(count: number, options: NetworkOptions = {}): Network {
    const network = new Network(options)
    const { faults } = network
    network.faults = { ...faults, loss: 0 }
    const first = network.add('p0')
    for (let n = 1; n < count; n++) {
      const peer = network.add(`p${n}`)
      peer.input({ type: 'discovered', address: first.address })
    }
    network.run(2_000)
    for (const peer of network.peers.values()) peer.events.length = 0
    network.faults = faults
    return network
  }

  /** Runs until the condition holds. Returns the elapsed time, or undefined on timeout. */
  runUntil(condition: () => boolean, maxMs: number): number | undefined {
    const start = this.now
    return this.run(maxMs, condition) ? this.now - start : undefined
  }

  /** Whether everyone up sees exactly those up as alive. */
  agrees(): boolean {
    const { up } = this
    return up.every(({ machine }) => {
      const alive = machine.members().filter(({ status }) => status === 'alive')
      return alive.length === up.length && up.every(({ id }) => machine.get(id)?.status === 'alive')
    })
  }

  /** The status of `id` at every other peer that is up. */
  statuses(id: string): (Member['status'] | undefined)[] {
    return this.up.filter((peer) => peer.id !== id).map(({ machine }) => machine.get(id)?.status)
  }

  changes(change: string): string[] {
    return this.up.flatMap(({ id: by, events }) =>
      events
        .filter((event) => event.change === change)
        .map(({ id, at }) => `${by}: ${id} at ${at}`),
    )
  }
}
