/** Three voters and many learners on the simulated network, with lossless pubsub. */
import assert from 'node:assert/strict'
import type { PeerId } from '@quorate/kernel'
import { decode, encode } from '../../src/index.ts'
import { MiniNetwork, type Node } from './network.ts'

export interface LearnerClusterOptions {
  readonly learners: number
  readonly hasPubsub?: boolean
  /** Voters whose acknowledgements lack the number of listeners, like those of 0.1.0. */
  readonly withoutListeners?: readonly PeerId[]
}

const voters = ['a', 'b', 'c']

export class LearnerCluster {
  readonly net = new MiniNetwork(7)
  readonly leader: Node
  readonly learners: readonly Node[]
  /** The peers that have published since the setup. */
  readonly publishers = new Set<PeerId>()
  /** The bytes of the leader's messages. A publication counts once for each learner. */
  leaderBytes = 0
  /** The entries that the leader has streamed to learners. */
  streamed = 0
  /** How long a publication takes to arrive. */
  publishMs = 1
  #writes = 0

  constructor({ learners, hasPubsub = true, withoutListeners = [] }: LearnerClusterOptions) {
    const { net } = this
    net.hasPubsub = hasPubsub
    const send = net.send.bind(net)
    net.send = (from, to, bytes) => {
      const message = withoutListeners.includes(from.id) ? decode(bytes) : undefined
      if (message?.type !== 'append-ack') return send(from, to, bytes)
      const { listeners: _, ...older } = message
      send(from, to, encode(older))
    }
    net.publish = (from, bytes) => this.#deliver(from, bytes)
    // As in production, learners have no links to each other.
    const link = net.link.bind(net)
    net.link = (a, b) => {
      if (voters.includes(a.id) || voters.includes(b.id)) link(a, b)
    }
    for (const id of voters) net.add(id)
    this.learners = Array.from({ length: learners }, (_, i) => net.add(`l${i}`))
    for (const node of net.peers.values()) node.start()
    net.bootstrap(voters)
    this.leader = net.peer('a')
    assert.ok(net.elect(this.leader))
    this.leader.input({ type: 'open-session' })
    net.run(1_500)
    this.write(1)
    net.run(1_500)
    assert.ok(this.hasDelivered)
    this.#count()
  }

  /** Whether every learner has applied every write. */
  get hasDelivered(): boolean {
    return this.learners.every(({ state }) => state.tree.revision === this.#writes)
  }

  /** Writes values of 100 bytes at the leader, one every 10 ms. */
  write(count: number): void {
    for (let i = 0; i < count; i++) {
      const operation = { type: 'set', path: '/key', value: new Uint8Array(100) } as const
      this.leader.input({ type: 'operate', operations: [{ id: this.#writes++, operation }] })
      this.net.run(10)
    }
  }

  #count(): void {
    this.net.onStep = (node, effects) => {
      for (const effect of effects) {
        if (effect.type === 'publish') this.publishers.add(node.id)
        if (node !== this.leader || (effect.type !== 'send' && effect.type !== 'publish')) continue
        const { message } = effect
        const copies = effect.type === 'publish' ? this.learners.length : 1
        this.leaderBytes += copies * encode(message).length
        const isToLearner = effect.type === 'send' && !voters.includes(effect.to)
        if (isToLearner && message.type === 'append') this.streamed += message.entries.length
      }
    }
  }

  #deliver(from: Node, bytes: Uint8Array): void {
    const message = decode(bytes)
    assert.ok(message !== undefined)
    this.net.after(this.publishMs, () => {
      for (const to of this.learners) to.input({ type: 'gossip', from: from.id, message })
    })
  }
}
