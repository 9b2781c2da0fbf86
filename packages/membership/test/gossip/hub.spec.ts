import assert from 'node:assert/strict'
import { decode } from '../../src/wire/wire.ts'
import { Network } from '../support/network.ts'
import { addressOf, member, SingleMachine, update } from '../support/single-machine.ts'

const tags = Uint8Array.of(1)

/** Starts members that all discover each other at once. */
function start(size, options = {}) {
  const network = new Network(options)
  const peers = Array.from({ length: size }, (_, n) => network.add(`p${100 + n}`))
  for (const [n, peer] of peers.entries()) {
    for (const { address } of [...peers.slice(n), ...peers.slice(0, n)])
      peer.input({ type: 'discovered', address })
  }
  assert.ok(network.runUntil(() => network.agrees(), 10_000) !== undefined, 'all know all')
  return { network, peers, hub: peers.at(-1) }
}

const haveTags = (observers, subjects) => () =>
  observers.every(({ machine }) => subjects.every(({ id }) => machine.get(id).tags.length === 1))

describe('a wave of joins', () => {
  it('costs a member few datagrams, also at ten times the size', () => {
    for (const size of [20, 200]) {
      const { network, peers } = start(size)
      for (const peer of peers) peer.input({ type: 'tags', tags })
      assert.ok(network.runUntil(haveTags(peers, peers), 3_000) !== undefined)
      const sent = peers.map(({ packetsSent }) => packetsSent).sort((a, b) => a - b)
      assert.ok(sent[size / 2] < 80, `the median of ${size} sent ${sent[size / 2]}`)
      assert.deepEqual(network.changes('suspect'), [])
    }
  }).timeout(60_000)

  it('spreads every record although a fifth of the datagrams is lost', () => {
    for (let seed = 0; seed < 5; seed++) {
      const { network, peers } = start(24, { seed, loss: 0.2 })
      for (const peer of peers) peer.input({ type: 'tags', tags })
      assert.ok(network.runUntil(haveTags(peers, peers), 10_000) !== undefined, `seed ${seed}`)
    }
  })

  it('is only delayed by the death of its hub', () => {
    const { network, hub } = start(24)
    hub.crash()
    for (const peer of network.up) peer.input({ type: 'tags', tags })
    assert.ok(network.runUntil(haveTags(network.up, network.up), 8_000) !== undefined)
    network.run(5_000)
    assert.deepEqual(new Set(network.statuses(hub.id)), new Set(['dead']))
  })

  it('is only delayed by a hub that answers probes and sends no batch', () => {
    const { network, peers, hub } = start(24)
    network.intercept = (from, _to, bytes) =>
      from === hub.address && decode(bytes).message.type === 'sync'
    for (const peer of peers) peer.input({ type: 'tags', tags })
    assert.ok(network.runUntil(haveTags(peers, peers), 15_000) !== undefined)
  })

  it('reaches a member whose datagrams are blocked', () => {
    const { network, peers } = start(24)
    const [blocked] = peers
    network.streamPasses = () => true
    network.passes = (from, to) => from !== blocked.address && to !== blocked.address
    for (const peer of peers) peer.input({ type: 'tags', tags })
    assert.ok(network.runUntil(haveTags(peers, peers), 8_000) !== undefined)
  })

  it('does not delay a new address', () => {
    const { network, peers } = start(24)
    peers[0].input({ type: 'moved', address: '127.0.0.1:9999' })
    network.run(5)
    const addresses = peers.map(({ machine }) => machine.get(peers[0].id).address)
    assert.deepEqual(new Set(addresses), new Set(['127.0.0.1:9999']))
  })

  it('does not begin when the members keep changing their metadata', () => {
    const { network, peers } = start(24)
    network.run(40_000)
    let batches = 0
    network.intercept = (_from, _to, bytes) => {
      if (decode(bytes).message.hub !== undefined) batches++
      return false
    }
    for (let round = 1; round <= 5; round++) {
      for (const peer of peers) peer.input({ type: 'metadata', metadata: Uint8Array.of(round) })
      network.run(500)
    }
    assert.equal(batches, 0)
  })

  it('does not change a small group with a long list of dead seeds', () => {
    const network = Network.joined(3)
    const [first] = network.up
    let batches = 0
    network.intercept = (_from, _to, bytes) => {
      if (decode(bytes).message.type === 'sync') batches++
      return false
    }
    for (let n = 0; n < 100; n++) first.input({ type: 'discovered', address: `10.0.0.${n}:7400` })
    first.input({ type: 'tags', tags })
    assert.ok(network.runUntil(haveTags(network.up, [first]), 100) !== undefined)
    assert.equal(batches, 0)
  })

  const crowd = Array.from({ length: 20 }, (_, n) => update(member(n + 1)))
  const batch = { type: 'sync', sequence: 0, wantsYours: false, hub: 'm9' } as const

  it('adds the members of a batch without a ping, unless all must be verified', () => {
    const counts = [false, true].map((verifiesAll) => {
      const solo = new SingleMachine(0, 7, { verifiesAll })
      solo.hear(9, batch, crowd)
      return solo.machine.liveCount
    })
    assert.deepEqual(counts, [21, 1])
  })

  it('does not begin for one peer that joins a calm group', () => {
    const solo = new SingleMachine()
    for (let n = 1; n <= 20; n++) solo.input({ type: 'discovered', address: addressOf(n) })
    const [{ message }] = solo.sentOf('join')
    solo.hear(1, { type: 'sync', sequence: message.sequence, wantsYours: false }, crowd)
    assert.equal(solo.machine.liveCount, 2, 'the others are verified')
    solo.clear()
    solo.input({ type: 'tags', tags })
    solo.runAnswering(100)
    assert.deepEqual(solo.told('me').at(-1).tags, tags)
    assert.ok(solo.sentOf('sync').every(({ message }) => message.hub === undefined))
  })
})

describe('shared probes', () => {
  it('find a silent one of 40 members in at most 1.7 times as long as among eight', () => {
    const [few, many] = [8, 40].map((size) => {
      const network = Network.joined(size)
      network.run(40_000)
      const times = Array.from({ length: 9 }, (_, n) => {
        const victim = network.up.at(1)
        victim.crash()
        const isKnown = () => network.statuses(victim.id).every((status) => status === 'dead')
        const ms = network.runUntil(isKnown, 30_000)
        network.add(`q${n}`).input({ type: 'discovered', address: network.up[0].address })
        network.run(10_000)
        return ms
      })
      return times.sort((a, b) => a - b)[4]
    })
    assert.ok(many <= 1.7 * few, `${many} ms against ${few} ms`)
  }).timeout(60_000)
})
