import assert from 'node:assert/strict'
import { sized } from '@quorate/kernel/test-size'
import { decode, type StateEffect } from '../../src/index.ts'
import { MiniNetwork, type Node, noFaults } from '../support/network.ts'

const writes = 200
const valueBytes = 1_000

interface Cost {
  /** What the leader sent to learners, for each of them. */
  readonly messages: number
  readonly entries: number
  /** Messages that it or a follower published, whatever the number of learners. */
  readonly published: number
}

/** Measures what a leader sends its learners during writes, and checks that all receive them. */
function costOf(learners: number, hasPubsub: boolean): Cost {
  const net = new MiniNetwork(7)
  // With random delays, a probe may overtake a publication, and the counts would depend on the seed.
  net.faults = { ...noFaults, delayMs: [0.05, 0.05], diskMs: [0, 0] }
  net.hasPubsub = hasPubsub
  net.publish = (from, bytes) => deliver(net, from, bytes)
  const voters = ['a', 'b', 'c']
  const others = Array.from({ length: learners }, (_, i) => `l${i}`)
  for (const id of [...voters, ...others]) net.add(id)
  for (const node of net.peers.values()) node.start()
  net.bootstrap(voters)
  const leader = net.peer('a')
  assert.ok(net.elect(leader))
  leader.input({ type: 'open-session' })
  const isServed = ({ state }: Node) => state.appliedIndex === leader.state.appliedIndex
  assert.ok(net.run(5_000, () => net.up.every(isServed)))
  net.run(1_500)
  // A learner that has just joined moves to pubsub after the next entry that is streamed to it.
  write(leader, 0)
  net.run(1_500)

  let messages = 0
  let entries = 0
  let published = 0
  const isLearner = new Set(others)
  net.onStep = (node: Node, effects: readonly StateEffect[]) => {
    for (const effect of effects) {
      if (effect.type === 'publish') published++
      if (node !== leader || effect.type !== 'send' || !isLearner.has(effect.to)) continue
      messages++
      if (effect.message.type === 'append') entries += effect.message.entries.length
    }
  }
  for (let n = 1; n <= writes; n++) {
    write(leader, n)
    net.run(10)
  }
  net.run(5_000)
  for (const id of others) assert.equal(net.peer(id).state.tree.revision, writes + 1)
  return { messages: messages / learners, entries: entries / learners, published }
}

function write(leader: Node, id: number): void {
  const operation = { type: 'set', path: `/k${id}`, value: new Uint8Array(valueBytes) } as const
  leader.input({ type: 'operate', operations: [{ id, operation }] })
}

/** Lossless pubsub. Lost messages would be streamed, which is a separate cost. */
function deliver(net: MiniNetwork, from: Node, bytes: Uint8Array): void {
  const message = decode(bytes)
  if (message === undefined) throw new Error('what was published can be read')
  for (const to of net.up) {
    if (to !== from) net.after(0, () => to.input({ type: 'gossip', from: from.id, message }))
  }
}

describe('what learners cost their leader', function () {
  this.timeout(60_000)

  it('with pubsub: one publication for all, no streamed entries, and an occasional probe', () => {
    const few = costOf(5, true)
    assert.equal(few.published, writes)
    assert.equal(few.entries, 0)
    assert.ok(few.messages < writes / 5, `${few.messages} messages to each`)
    const many = costOf(50, true)
    assert.deepEqual([many.published, many.entries], [writes, 0])
    assert.ok(many.messages < few.messages, 'each of 50 learners is probed less often')
  })

  it('without pubsub: a stream of all entries for each', () => {
    const few = costOf(5, false)
    assert.equal(few.published, 0)
    assert.equal(few.entries, writes)
    assert.deepEqual(
      costOf(sized({ quick: 10, full: 50 }), false),
      few,
      'among more learners the same for each',
    )
  })
})
