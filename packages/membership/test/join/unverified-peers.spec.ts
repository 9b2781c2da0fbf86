import assert from 'node:assert/strict'
import type { Membership } from '@quorate/membership'
import { decode, type Message } from '../../src/wire/wire.ts'
import { Network, type Peer } from '../support/network.ts'
import { addressOf, member, SingleMachine, update } from '../support/single-machine.ts'

/** Records every datagram that a peer sends from now on. */
function record(network: Network, peer: Peer): Uint8Array[] {
  const recorded: Uint8Array[] = []
  network.intercept = (from, _to, bytes) => {
    if (from === peer.address) recorded.push(bytes.slice())
    return false
  }
  return recorded
}

function replay(network: Network, recorded: readonly Uint8Array[], from: string): void {
  for (const bytes of recorded) {
    for (const peer of network.up) peer.input({ type: 'datagram', from, bytes })
    network.run(1)
  }
}

function statusesOf(id: string, ...machines: readonly Membership[]): (string | undefined)[] {
  return machines.map((machine) => machine.get(id)?.status)
}

describe('a replayed datagram', () => {
  for (const from of ['the address of the dead', '127.0.0.1:9999']) {
    it(`revives no reaped member, even at a peer that never knew it (from ${from})`, () => {
      const network = Network.joined(3)
      const gone = network.add('gone')
      const recorded = record(network, gone)
      gone.input({ type: 'discovered', address: network.peer('p0').address })
      network.run(2_000)
      const last = network.add('p3')
      last.input({ type: 'discovered', address: gone.address })
      network.run(10_000)
      assert.ok(network.agrees())
      const types = new Set(recorded.map((bytes) => decode(bytes)?.message.type))
      assert.ok(['join', 'ack', 'sync'].every((type) => types.has(type as Message['type'])))
      gone.crash()
      network.run(90_000)
      const fresh = network.add('fresh')
      fresh.input({ type: 'discovered', address: network.peer('p0').address })
      network.run(2_000)
      const machines = ['p0', 'p1', 'p2', 'p3', 'fresh'].map((id) => network.peer(id).machine)
      const nobody = machines.map(() => undefined)
      assert.deepEqual(statusesOf('gone', ...machines), nobody, 'forgotten')
      for (const peer of network.up) peer.events.length = 0
      replay(network, recorded, from === '127.0.0.1:9999' ? from : gone.address)
      network.run(20_000)
      assert.deepEqual([network.changes('join'), network.changes('alive')], [[], []])
      assert.deepEqual(statusesOf('gone', ...machines), nobody)
    })
  }

  it('causes a few pings and nothing else', () => {
    const solo = new SingleMachine(1)
    for (let n = 0; n < 20; n++) solo.hear(8, { type: 'gossip' }, [update(member(8))])
    solo.runAnswering(10_000, [8])
    const asked = solo.sent.filter(({ to }) => to === addressOf(8))
    assert.deepEqual([...new Set(asked.map(({ packet }) => packet.message.type))], ['ping'])
    assert.equal(asked.length, 5)
    assert.equal(solo.told('m8').length, 0, 'it is not gossiped')
  })
})

describe('an unknown peer that reports itself', () => {
  it('is admitted one round trip later, when it answers the verification ping', () => {
    const solo = new SingleMachine(1)
    solo.hear(8, { type: 'join', sequence: 5 }, [update(member(8))])
    assert.equal(solo.sentOf('sync')[0]?.message.sequence, 5, 'its join is answered')
    const ask = solo.sentOf('ping').find(({ to }) => to === addressOf(8))
    assert.ok(ask?.message.introduce)
    const { sequence } = ask.message
    const included = [update(member(8, { incarnation: 4 }))]
    for (const other of [sequence - 1, sequence + 1, 0]) {
      solo.hear(8, { type: 'ack', sequence: other, target: 'm8' }, included)
      solo.hear(8, { type: 'sync', sequence: other, wantsYours: false }, included)
    }
    // The right sequence, but from another peer or in a message that is not the ack.
    solo.hear(9, { type: 'ack', sequence, target: 'm9' }, [update(member(9))])
    solo.hear(8, { type: 'sync', sequence, wantsYours: false }, included)
    solo.hear(8, { type: 'ping', sequence, target: 'me', introduce: true }, included)
    assert.deepEqual(solo.changes(), [])
    solo.hear(8, { type: 'ack', sequence, target: 'm8' }, included)
    assert.deepEqual(solo.changes(), ['join m8'])
    assert.equal(solo.machine.get('m8')?.incarnation, 4, 'its latest record applies')
    assert.ok(solo.marks().includes('stranger-introduced'))
  })

  it('is admitted by a sync only if that answers a join', () => {
    const solo = new SingleMachine(1)
    solo.input({ type: 'discovered', address: addressOf(8) })
    solo.runAnswering(300)
    const sequence = solo.sentOf('join')[0]?.message.sequence ?? 0
    solo.hear(7, { type: 'sync', sequence: sequence + 1, wantsYours: false }, [update(member(7))])
    assert.deepEqual(solo.changes(), [])
    solo.hear(8, { type: 'sync', sequence, wantsYours: false }, [update(member(8))])
    assert.deepEqual(solo.changes(), ['join m8'])
  })

  it('is pinged with an unpredictable sequence that no earlier run has used', () => {
    const numbers = new Set<number>()
    for (let seed = 1; seed <= 50; seed++) {
      const solo = new SingleMachine(1, seed)
      solo.hear(7, { type: 'gossip' }, [update(member(7))])
      solo.hear(8, { type: 'gossip' }, [update(member(8))])
      const asked = solo.sentOf('ping').filter(({ message }) => message.introduce)
      for (const { message } of asked) numbers.add(message.sequence)
    }
    assert.equal(numbers.size, 100)
    const sorted = [...numbers].sort((a, b) => a - b)
    const gaps = sorted.slice(1).map((number, i) => number - (sorted[i] ?? 0))
    assert.ok(Math.min(...gaps) > 2 ** 24, `${Math.min(...gaps)}`)
    assert.ok((sorted.at(-1) ?? 0) < 2 ** 52)
  })

  it('is pinged at the address in its newest record, whatever the source address', () => {
    const solo = new SingleMachine(1)
    solo.hear(8, { type: 'gossip' })
    const moved = addressOf(18)
    solo.hear(8, { type: 'gossip' }, [update(member(8, { address: moved }))])
    solo.hear(8, { type: 'gossip' }, [
      update(member(8, { address: addressOf(28), incarnation: 0 })),
    ])
    const ask = solo.sentOf('ping').filter(({ to }) => to === moved)
    assert.equal(ask.length, 1)
    assert.equal(solo.sentOf('ping').filter(({ to }) => to === addressOf(28)).length, 0)
    const { sequence } = ask[0]?.message ?? assert.fail('it is asked')
    solo.hear(8, { type: 'ack', sequence, target: 'm8' })
    assert.equal(solo.machine.get('m8')?.address, moved)
  })

  it('is not crowded out by unverified peers that stay silent', () => {
    const solo = new SingleMachine(1, 7, { verifiesAll: true })
    const start = solo.sent.length
    for (let n = 100; n < 600; n++) solo.hear(n, { type: 'gossip' }, [update(member(n))])
    solo.hear(1, { type: 'gossip' }, [update(member(700))])
    solo.hear(8, { type: 'join', sequence: 5 }, [update(member(8))])
    solo.runAnswering(
      150,
      Array.from({ length: 800 }, (_, n) => n),
    )
    const pings = solo.sentOf('ping').slice(start)
    const ask = pings.find(({ to }) => to === addressOf(8))
    assert.ok(ask, 'it is pinged soon, although the table is full')
    assert.equal(
      pings.some(({ to }) => to === addressOf(700)),
      false,
      'a second-hand report waits',
    )
    solo.hear(8, { type: 'ack', sequence: ask.message.sequence, target: 'm8' })
    assert.deepEqual(solo.changes(), ['join m8'])
  })
})
