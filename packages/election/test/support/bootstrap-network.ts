/** Bootstrap machines on the test network, with delays, losses, slow disks, crashes and restarts. */
import assert from 'node:assert/strict'
import type { PeerId } from '@quorate/kernel'
import { TestNetwork, TestProcess } from '@quorate/kernel/testing'
import {
  Bootstrap,
  type BootstrapEffect,
  type BootstrapInput,
  type BootstrapMessage,
  decodeBootstrapMessage,
  encodeBootstrapMessage,
} from '../../src/index.ts'

export const roundMs = 30
export const settings = new Uint8Array([1, 2, 3])

interface Proposal {
  readonly id: string
  readonly voters: readonly PeerId[]
}

export class BootstrapPeer extends TestProcess<BootstrapInput, BootstrapEffect> {
  readonly effects: BootstrapEffect[] = []
  machine!: Bootstrap
  settings: Uint8Array = settings
  stored: Uint8Array | undefined
  /** The proposal that this peer has durably installed. */
  installed: Proposal | undefined
  readonly #world: World

  constructor(world: World, id: PeerId) {
    super(world, id, { type: 'tick' })
    this.#world = world
  }

  start(): void {
    const { id, settings, stored: restored } = this
    const { expect } = this.#world
    const random = this.#world.fork()
    this.machine = new Bootstrap({ id, expect, settings, random, roundMs, restored })
    this.boot(this.machine)
  }

  protected perform(effects: readonly BootstrapEffect[]): void {
    for (const effect of effects) {
      this.effects.push(effect)
      if (effect.type === 'send') this.#send(effect.to, effect.message)
      else if (effect.type === 'persist') {
        const store = () => {
          this.stored = effect.bytes
        }
        this.write(store, { type: 'persisted', token: effect.token })
      } else if (effect.type === 'founded') {
        assert.ok((this.installed?.id ?? effect.id) === effect.id, 'installing is final')
        this.#world.everInstalled.set(effect.id, effect.voters)
        this.installed = { id: effect.id, voters: effect.voters }
      }
    }
  }

  #send(to: PeerId, sent: BootstrapMessage): void {
    const world = this.#world
    if (!world.passes(this.id, to, sent)) return
    const message = decodeBootstrapMessage(encodeBootstrapMessage(sent))
    assert.ok(message !== undefined)
    world.transmit(() => world.input(to, { type: 'message', from: this.id, message }))
  }
}

export class World extends TestNetwork<BootstrapPeer> {
  /** Every proposal that any peer ever installed, with its voters. */
  readonly everInstalled = new Map<string, readonly PeerId[]>()
  readonly expect: number
  /** Decides which messages are delivered, apart from random loss. */
  passes: (from: PeerId, to: PeerId, message: BootstrapMessage) => boolean = () => true

  /** The peer `other` has different settings. */
  constructor(seed: number, expect: number, ids: readonly PeerId[], other?: PeerId) {
    super(seed, { loss: 0, doubled: 0, delayMs: [0.1, 5.1] })
    this.expect = expect
    for (const id of ids) {
      const peer = new BootstrapPeer(this, id)
      if (id === other) peer.settings = new Uint8Array([9])
      this.peers.set(id, peer)
      peer.start()
    }
  }

  see(id: PeerId, peers: readonly PeerId[]): void {
    this.input(id, { type: 'candidates', peers })
  }

  seeAll(peers: readonly PeerId[]): void {
    for (const id of peers) this.see(id, peers)
  }

  input(id: PeerId, input: BootstrapInput): void {
    this.peer(id).input(input)
  }

  installedIds(): string[] {
    return [...this.peers.values()].map(({ installed }) => installed?.id.slice(0, 4) ?? '')
  }

  states(): string[] {
    return [...this.peers.values()].map(({ machine }) => machine.state)
  }

  /** The proposals that live peers have installed. */
  living(): Proposal[] {
    const all = this.up.flatMap(({ installed }) => installed ?? [])
    return [...new Map(all.map((proposal) => [proposal.id, proposal])).values()]
  }
}
