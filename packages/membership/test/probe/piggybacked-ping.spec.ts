import assert from 'node:assert/strict'
import { Network, timing } from '../support/network.ts'
import { addressOf, member, SingleMachine, update } from '../support/single-machine.ts'

const { probeIntervalMs } = timing

const ping = { type: 'ping', sequence: 5, target: 'me', introduce: false } as const

/** Sends a ping from member n, and returns the sequence piggybacked on the ack. */
function asked(solo: SingleMachine, n: number): number | undefined {
  solo.hear(n, ping)
  return solo.sentOf('ack').at(-1)?.message.asks
}

/** Finds which of two members gets a piggybacked ping, and returns its sequence. */
function askedOne(solo: SingleMachine): { n: number; asks: number } {
  for (const n of [1, 2]) {
    const asks = asked(solo, n)
    if (asks !== undefined) return { n, asks }
  }
  throw new Error('no ack carried a ping')
}

describe('a ping piggybacked on an ack', () => {
  it('goes to a member not yet probed in this round, and its ack counts', () => {
    const solo = new SingleMachine(2)
    const { n, asks } = askedOne(solo)
    solo.hear(n, { type: 'ack', sequence: asks, target: `m${n}` })
    assert.equal(asked(solo, n), undefined, 'not twice in a round')
    solo.runAnswering(3 * probeIntervalMs)
    assert.deepEqual(solo.sentOf('ping-request'), [])
    assert.deepEqual(solo.changes(), [])
  })

  it('raises a suspicion if unanswered, like any other', () => {
    const solo = new SingleMachine(2)
    const { n } = askedOne(solo)
    solo.runAnswering(probeIntervalMs, [n])
    assert.deepEqual(solo.changes(), [`suspect m${n}`])
  })

  it('is answered without a further piggybacked ping', () => {
    const solo = new SingleMachine(1)
    solo.hear(1, { type: 'ack', sequence: 3, target: 'm1', asks: 9 })
    const answers = solo.sentOf('ack').map(({ message }) => message)
    assert.deepEqual(answers, [{ type: 'ack', sequence: 9, target: 'me' }])
  })

  it('takes the place of the next probe: each is probed once in a round', () => {
    const solo = new SingleMachine(4)
    const probed: string[] = []
    const end = solo.now + 40 * probeIntervalMs
    while (solo.now < end) {
      for (const n of [1, 2, 3, 4]) {
        solo.clear()
        const asks = asked(solo, n)
        if (asks !== undefined) {
          probed.push(`m${n}`)
          solo.hear(n, { type: 'ack', sequence: asks, target: `m${n}` })
        }
        solo.runAnswering(probeIntervalMs / 2)
        probed.push(...solo.sentOf('ping').map(({ message }) => message.target))
      }
    }
    assert.ok(Math.abs(probed.length - 40) <= 4, `${probed.length} probes in 40 intervals`)
    const times = (id: string) => probed.filter((it) => it === id).length
    for (const id of ['m1', 'm2', 'm3', 'm4']) {
      assert.ok(Math.abs(times(id) - probed.length / 4) <= 2, `${id} was probed ${times(id)} times`)
    }
  })

  it('does not starve the round when many members ping at once', () => {
    const solo = new SingleMachine(7)
    const asks = Array.from({ length: 7 }, (_, i) => asked(solo, i + 1))
    const probed = asks.filter((it) => it !== undefined).length
    assert.ok(probed >= 1 && probed <= 2, `${probed} piggybacked pings`)
    solo.clear()
    solo.run(3 * probeIntervalMs)
    assert.ok(solo.sentOf('ping').length > 0)
  })

  it('is not sent in a large group, whose rare probes must find the silent members', () => {
    assert.equal(asked(new SingleMachine(30), 1), undefined)
  })

  it('is not sent by an unhealthy peer, whose rare probes must not be postponed', () => {
    const solo = new SingleMachine(2)
    const self = solo.machine.get('me')
    assert.ok(self)
    solo.hear(1, { type: 'gossip' }, [update({ ...self, status: 'suspect' }, 'm1')])
    assert.ok(solo.machine.healthMultiplier > 1)
    assert.deepEqual([asked(solo, 1), asked(solo, 2)], [undefined, undefined])
  })

  it('does not go to former or unknown members, over a link, or to an unadvertised address', () => {
    const solo = new SingleMachine(3)
    solo.hear(3, { type: 'gossip' }, [update(member(2, { status: 'left' }))])
    for (const n of [2, 8]) {
      assert.equal(asked(solo, n), undefined, `m${n}`)
    }
    solo.hearStream(1, ping)
    assert.ok(solo.streamed.every(({ packet: { message } }) => !('asks' in message)))
    solo.hear(1, { type: 'gossip' }, [update(member(1, { address: addressOf(7), incarnation: 2 }))])
    assert.equal(asked(solo, 1), undefined)
  })

  it('saves datagrams: two that probe each other send three instead of four', () => {
    const network = Network.joined(10, { seed: 6 })
    network.run(30_000)
    const sent = () => network.up.reduce((sum, { packetsSent }) => sum + packetsSent, 0)
    const before = sent()
    network.run(20_000)
    // Each probes once in an interval: with a ping and an ack for each there would be 10 a second.
    const perSecond = (sent() - before) / 10 / 20
    assert.ok(perSecond < 8.5, `${perSecond} datagrams a second`)
  })
})
