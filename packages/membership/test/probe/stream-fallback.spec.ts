import assert from 'node:assert/strict'
import { encode } from '../../src/wire/wire.ts'
import { Network } from '../support/network.ts'
import { addressOf, member, SingleMachine, update } from '../support/single-machine.ts'

describe('streams', () => {
  /** Blocks all datagrams to and from p1. */
  function blocked(seed: number): Network {
    const network = Network.joined(5, { seed })
    const { address } = network.peer('p1')
    network.passes = (from, to) => from !== address && to !== address
    return network
  }

  it('a member whose datagrams are blocked is alive as long as its links answer', () => {
    const network = blocked(3)
    network.streamPasses = () => true
    network.run(60_000)
    assert.deepEqual(network.changes('suspect'), [])
    assert.ok(network.agrees())
    for (const { id, marks } of network.up) {
      assert.ok((marks.get('datagrams-blocked') ?? 0) > 0, `${id} noticed`)
    }
  })

  it('only the two ends of a blocked path count missed probes, until it works again', () => {
    const network = Network.joined(5, { seed: 5 })
    const ends = ['p1', 'p2'].map((id) => network.peer(id).address)
    const missed = () =>
      network.up.flatMap((from) =>
        network.up
          .filter(({ id }) => (from.machine.missedDatagramProbes(id) ?? 0) > 0)
          .map((to) => `${from.id} to ${to.id}`),
      )
    network.passes = (from, to) => !(ends.includes(from) && ends.includes(to))
    network.run(10_000)
    assert.deepEqual(missed(), ['p1 to p2', 'p2 to p1'])
    network.passes = () => true
    network.run(10_000)
    assert.deepEqual(missed(), [])
  })

  it('without links it is dead', () => {
    const network = blocked(3)
    network.run(10_000)
    assert.deepEqual(new Set(network.statuses('p1')), new Set(['dead']))
  })

  it('datagrams are not reported as blocked when they pass', () => {
    const network = Network.joined(5, { seed: 4 })
    network.streamPasses = () => true
    network.run(30_000)
    for (const { marks } of network.up) assert.equal(marks.get('datagrams-blocked'), undefined)
  })

  it('a ping over a link is answered over a link', () => {
    const solo = new SingleMachine(2)
    solo.hearStream(1, { type: 'ping', sequence: 5, target: 'me', introduce: false })
    assert.deepEqual(
      solo.streamed.map(({ to, packet }) => [to, packet.message]),
      [['m1', { type: 'ack', sequence: 5, target: 'me' }]],
    )
    assert.deepEqual(solo.sentOf('ack'), [])
  })

  it('full views are rate-limited, and a later request is answered', () => {
    const solo = new SingleMachine(2)
    const differs = { type: 'compare', digest: 1 } as const
    for (let n = 0; n < 100; n++) solo.hearStream(1, differs)
    const views = () => solo.streamed.filter(({ packet }) => packet.message.type === 'sync').length
    assert.equal(views(), 16)
    const isWithheld = ({ type, ...rest }: object & { type: string; mark?: string }) =>
      type === 'mark' && rest.mark === 'view-withheld'
    assert.equal(solo.effects.filter(isWithheld).length, 84)
    solo.now += 200
    solo.hearStream(1, differs)
    assert.equal(views(), 17)
  })

  it('a packet on a link is dropped unless it is valid and from the linked peer', () => {
    const solo = new SingleMachine(2)
    const dropped = { type: 'dropped', reason: 'stream' }
    const included = [update(member(1, { incarnation: 7 }))]
    const gossip = { type: 'gossip' } as const
    const bytes = encode({ cluster: 'test', from: 'm2', message: gossip, updates: included })
    solo.input({ type: 'stream', from: 'm1', bytes })
    solo.hearStream(1, gossip, included, 'other')
    solo.input({ type: 'stream', from: 'm1', bytes: new Uint8Array([8, 1, 255]) })
    solo.input({ type: 'stream', from: 'm1', bytes: new Uint8Array(65_537) })
    assert.deepEqual(solo.effects, [dropped, dropped, dropped, dropped])
    assert.equal(solo.machine.get('m1')?.incarnation, 1)
  })

  it('an unknown peer on a link is admitted when it reports itself, and is not pinged', () => {
    const solo = new SingleMachine(1)
    solo.hearStream(8, { type: 'gossip' })
    assert.deepEqual(solo.effects, [])
    solo.hearStream(8, { type: 'gossip' }, [update(member(8))])
    assert.deepEqual(solo.changes(), ['join m8'])
  })
})

describe('comparing views over a link', () => {
  const differs = { type: 'compare', digest: 1 } as const

  it('a view that fits no datagram goes over the link, in one piece', () => {
    const solo = new SingleMachine(60)
    solo.clear()
    solo.input({ type: 'link', peer: 'm1', isOpen: true })
    solo.hear(1, differs)
    assert.deepEqual(solo.sentOf('sync'), [])
    const [sync, ...more] = solo.streamed
    assert.deepEqual(more, [])
    assert.equal(sync?.packet.updates.length, 61)
    assert.deepEqual(sync?.packet.message, { type: 'sync', sequence: 0, wantsYours: true })
    solo.clear()
    solo.hearStream(1, { type: 'sync', sequence: 0, wantsYours: true })
    assert.equal(solo.streamed.length, 1, 'and the other one comes back over a link')
  })

  it('a small one, or one without a link, does not', () => {
    const small = new SingleMachine(3)
    small.clear()
    small.input({ type: 'link', peer: 'm1', isOpen: true })
    small.hear(1, differs)
    const unlinked = new SingleMachine(60)
    unlinked.clear()
    unlinked.input({ type: 'link', peer: 'm1', isOpen: true })
    unlinked.input({ type: 'link', peer: 'm1', isOpen: false })
    unlinked.hear(1, differs)
    for (const solo of [small, unlinked]) {
      assert.deepEqual(solo.streamed, [])
      assert.ok(solo.sentOf('sync').every(({ to }) => to === addressOf(1)))
      assert.ok(solo.sentOf('sync').length > 0)
    }
  })
})
