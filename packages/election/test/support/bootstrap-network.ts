import assert from 'node:assert/strict'
import { type PeerId, type Random, seededRandom } from '@quorate/kernel'
import {
  decodeFoundingMessage,
  encodeFoundingMessage,
  Founding,
  type FoundingEffect,
  type FoundingInput,
  type FoundingMessage,
} from '../../src/index.ts'

export const roundMs = 30
export const settings = new Uint8Array([1, 2, 3])

export interface BootstrapPeer {
  readonly id: PeerId
  readonly settings: Uint8Array
  machine: Founding
  isUp: boolean
  life: number
  diskFreeAt: number
  stored: Uint8Array | undefined
  /** The proposal that this peer has durably installed. */
  installed: { id: string; voters: readonly PeerId[] } | undefined
  readonly effects: FoundingEffect[]
}

/**
 * Bootstrap machines in a simulated network with delays, losses, slow disks, crashes and restarts.
 */
export class World {
  readonly peers = new Map<PeerId, BootstrapPeer>()
  /** Every proposal that any peer ever installed, with its voters. */
  readonly everInstalled = new Map<string, readonly PeerId[]>()
  readonly random: Random
  readonly #expect: number
  now = 0
  loss = 0
  mostDelayMs = 5
  mostDiskMs = 0
  /** Decides which messages are delivered, apart from random loss. */
  passes: (from: PeerId, to: PeerId, message: FoundingMessage) => boolean = () => true
  #queue: { at: number; run: () => void }[] = []

  constructor(seed: number, expect: number, ids: readonly PeerId[], other?: PeerId) {
    this.random = seededRandom(seed)
    this.#expect = expect
    for (const id of ids) {
      this.peers.set(id, {
        id,
        settings: id === other ? new Uint8Array([9]) : settings,
        machine: undefined as unknown as Founding,
        isUp: false,
        life: 0,
        diskFreeAt: 0,
        stored: undefined,
        installed: undefined,
        effects: [],
      })
      this.start(id)
    }
  }

  peer(id: PeerId): BootstrapPeer {
    return this.peers.get(id) as BootstrapPeer
  }

  start(id: PeerId): void {
    const initialVoter = this.peer(id)
    initialVoter.isUp = true
    initialVoter.life++
    initialVoter.diskFreeAt = this.now
    initialVoter.machine = new Founding({
      id,
      expect: this.#expect,
      settings: initialVoter.settings,
      random: seededRandom(this.random.next() * 2 ** 32),
      roundMs,
      restored: initialVoter.stored,
    })
    this.#arm(initialVoter)
  }

  crash(id: PeerId): void {
    this.peer(id).isUp = false
  }

  see(id: PeerId, peers: readonly PeerId[]): void {
    this.input(id, { type: 'candidates', peers })
  }

  seeAll(peers: readonly PeerId[]): void {
    for (const id of peers) this.see(id, peers)
  }

  input(id: PeerId, input: FoundingInput): void {
    const initialVoter = this.peer(id)
    if (!initialVoter.isUp) return
    for (const effect of initialVoter.machine.step(input, this.now))
      this.#perform(initialVoter, effect)
    this.#arm(initialVoter)
  }

  after(ms: number, run: () => void): void {
    const at = this.now + ms
    const index = this.#queue.findLastIndex((other) => other.at <= at)
    this.#queue.splice(index + 1, 0, { at, run })
  }

  run(ms: number): void {
    const end = this.now + ms
    for (let next = this.#queue[0]; next !== undefined && next.at <= end; next = this.#queue[0]) {
      this.#queue.shift()
      this.now = next.at
      next.run()
    }
    this.now = end
  }

  foundings(): string[] {
    return [...this.peers.values()].map(({ installed }) => installed?.id.slice(0, 4) ?? '')
  }

  states(): string[] {
    return [...this.peers.values()].map(({ machine }) => machine.state)
  }

  /** The proposals that live peers have installed. */
  living(): { id: string; voters: readonly PeerId[] }[] {
    const living = [...this.peers.values()].filter(({ isUp }) => isUp)
    const all = living.flatMap(({ installed }) => installed ?? [])
    return [...new Map(all.map((founding) => [founding.id, founding])).values()]
  }

  #perform(initialVoter: BootstrapPeer, effect: FoundingEffect): void {
    initialVoter.effects.push(effect)
    const { life: processRun } = initialVoter
    if (effect.type === 'persist') {
      initialVoter.diskFreeAt =
        Math.max(initialVoter.diskFreeAt, this.now) + this.mostDiskMs * this.random.next()
      this.after(initialVoter.diskFreeAt - this.now, () => {
        if (initialVoter.life !== processRun || !initialVoter.isUp) return
        initialVoter.stored = effect.bytes
        this.input(initialVoter.id, { type: 'persisted', token: effect.token })
      })
    } else if (effect.type === 'send') {
      if (
        this.random.next() < this.loss ||
        !this.passes(initialVoter.id, effect.to, effect.message)
      ) {
        return
      }
      const message = decodeFoundingMessage(encodeFoundingMessage(effect.message))
      assert.ok(message !== undefined)
      this.after(0.1 + this.mostDelayMs * this.random.next(), () => {
        this.input(effect.to, { type: 'message', from: initialVoter.id, message })
      })
    } else if (effect.type === 'founded') {
      assert.ok((initialVoter.installed?.id ?? effect.id) === effect.id, 'installing is final')
      this.everInstalled.set(effect.id, effect.voters)
      initialVoter.installed = { id: effect.id, voters: effect.voters }
    }
  }

  #arm(initialVoter: BootstrapPeer): void {
    const deadline = initialVoter.machine.deadline()
    if (deadline === undefined || !initialVoter.isUp) return
    const { life: processRun } = initialVoter
    this.after(Math.max(deadline - this.now, 0), () => {
      if (initialVoter.life !== processRun || initialVoter.machine.deadline() !== deadline) return
      this.input(initialVoter.id, { type: 'tick' })
    })
  }
}
