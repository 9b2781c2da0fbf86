/** Recovery from partitions, restarts, address changes and duplicate ids. */
import assert from 'node:assert/strict'
import { seededRandom } from '@quorate/kernel'
import { sized } from '@quorate/kernel/test-size'
import { type IdClaim, IdConflictResolver } from '../src/view/id-conflict.ts'
import { decode, encode } from '../src/wire/wire.ts'
import { Network, type Peer } from './support/network.ts'
import { addressOf, member, SingleMachine, update } from './support/single-machine.ts'

/** Even the quick size outlasts the tombstones, and lets the backoff reach its maximum. */
const longMs = sized({ quick: 15, full: 60 }) * 60_000

function oddAndEvenApart(from: string, to: string): boolean {
  return Number(from.split(':')[1]) % 2 === Number(to.split(':')[1]) % 2
}

describe('healing', function () {
  this.timeout(120_000)

  it('two halves merge on their own after a long partition', () => {
    for (let seed = 1; seed <= sized({ quick: 1, full: 3 }); seed++) {
      const network = Network.joined(6, { seed, loss: 0.05 })
      network.passes = oddAndEvenApart
      network.run(longMs)
      assert.equal(network.peer('p0').machine.get('p1'), undefined, 'reaped')
      network.passes = () => true
      const tookMs = network.runUntil(() => network.agrees(), 300_000)
      assert.ok(tookMs !== undefined, `seed ${seed}`)
    }
  })

  it('two single members merge within the maximum backoff', () => {
    const network = Network.joined(2, { seed: 5 })
    network.passes = () => false
    network.run(longMs)
    network.passes = () => true
    assert.ok(network.runUntil(() => network.agrees(), 300_000) !== undefined)
  })

  it('the address of a member that left is not contacted again', () => {
    const network = Network.joined(4, { seed: 6 })
    const leaver = network.peer('p3')
    leaver.input({ type: 'leave' })
    network.run(120_000)
    assert.equal(network.peer('p0').machine.get('p3'), undefined, 'reaped')
    let asked = 0
    network.intercept = (_from, to) => {
      if (to === leaver.address) asked++
      return false
    }
    network.run(longMs)
    assert.equal(asked, 0)
  })

  it('an incarnation too high to refute is ignored', () => {
    const solo = new SingleMachine(4)
    const incarnation = 2 ** 52 - 1
    const lie = (n: number) => update(member(n, { status: 'suspect', incarnation }), 'm2')
    const me = { id: 'me', name: 'me', address: '127.0.0.1:8000' }
    const lies = [lie(1), update(member(0, { ...me, status: 'suspect', incarnation }), 'm2')]
    solo.hear(2, { type: 'gossip' }, lies)
    assert.equal(solo.status(1), 'alive')
    assert.equal(solo.machine.get('me')?.incarnation, 1)
    solo.hear(2, { type: 'gossip' }, [
      update(member(1, { status: 'suspect', incarnation: 9 }), 'm2'),
    ])
    assert.equal(solo.status(1), 'suspect')
  })

  it('a dead member receives gossip about its death for a while', () => {
    const toDead = (afterMs: number) => {
      const solo = new SingleMachine(4)
      solo.input({ type: 'crashed', peer: 'm1' })
      for (const by of ['m2', 'm3']) {
        solo.hear(2, { type: 'gossip' }, [update(member(1, { status: 'suspect' }), by, true)])
      }
      assert.equal(solo.status(1), 'dead')
      solo.runAnswering(afterMs, [1])
      solo.clear()
      solo.hear(2, { type: 'gossip' }, [update(member(2, { incarnation: 2 }))])
      solo.runAnswering(100, [1])
      return solo.sentOf('gossip').filter(({ to }) => to === addressOf(1))
    }
    const [first] = toDead(1_000)
    assert.equal(first?.packet.updates[0]?.member.status, 'dead')
    assert.deepEqual(toDead(31_000), [])
  })

  it('a member wrongly declared dead refutes that before it would be probed', () => {
    const network = Network.joined(6, { seed: 7 })
    const falselySuspected = network.peer('p1')
    falselySuspected.pause(50)
    for (const peer of network.up) {
      if (peer !== falselySuspected) peer.input({ type: 'crashed', peer: 'p1' })
    }
    assert.ok(network.runUntil(() => network.statuses('p1').includes('dead'), 50) !== undefined)
    const tookMs = network.runUntil(() => network.agrees(), 1_000)
    assert.ok(tookMs !== undefined && tookMs < 150, `took ${tookMs} ms`)
  })
})

describe('identities and addresses', function () {
  this.timeout(60_000)

  it('a member that restarts at another address replaces its previous run', () => {
    const network = Network.joined(4, { seed: 9 })
    network.peer('p2').crash()
    network.run(300)
    const next = network.add('p2', { address: '127.0.0.1:9999' })
    next.input({ type: 'discovered', address: network.peer('p0').address })
    const hasMoved = () =>
      network.up.every(({ machine }) => machine.get('p2')?.address === '127.0.0.1:9999')
    assert.ok(network.runUntil(() => network.agrees() && hasMoved(), 2_000) !== undefined)
    network.run(30_000)
    assert.equal(next.isCloned, false, 'its previous run did not answer')
    assert.ok(network.agrees())
  })

  it('another identity on an old address does not keep the former one alive', () => {
    const network = Network.joined(4, { seed: 10 })
    const { address } = network.peer('p2')
    network.peer('p2').crash()
    const next = network.add('new', { address })
    next.input({ type: 'discovered', address: network.peer('p0').address })
    const isDead = () =>
      ['p0', 'p1', 'p3'].every((id) => network.peer(id).machine.get('p2')?.status === 'dead')
    assert.ok(network.runUntil(isDead, 10_000) !== undefined)
    assert.ok(network.up.every(({ machine }) => machine.get('new')?.status === 'alive'))
    const asked = new Set<string | undefined>()
    network.intercept = (_from, to, bytes) => {
      if (to === address) asked.add(decode(bytes)?.message.type)
      return false
    }
    network.run(300_000)
    assert.equal(network.peer('p0').machine.get('p2'), undefined, 'reaped')
    assert.ok(asked.has('ping') && !asked.has('join'), 'no joins are sent for the former member')
    assert.ok(network.agrees())
  })

  /** Starts a second process with p1's id, using `at` as its seed. */
  function clone(network: Network, at: Peer): { first: Peer; second: Peer } {
    const first = network.peer('p1')
    const second = network.addClone('p1', '127.0.0.1:9998')
    second.input({ type: 'discovered', address: at.address })
    return { first, second }
  }

  it('of two processes with one identity the second to start stops, the first goes on', () => {
    for (let seed = 0; seed < 20; seed++) {
      const network = Network.joined(4, { seed, loss: 0.05 })
      network.run(3_000)
      const { first, second } = clone(network, network.peer('p0'))
      // A lost claim is repeated at the next view comparison.
      assert.ok(network.runUntil(() => second.isCloned, 10_000) !== undefined, `seed ${seed}`)
      assert.equal(first.isCloned, false)
      network.faults = { ...network.faults, loss: 0 }
      const isBack = () =>
        network.up.every(({ machine }) => machine.get('p1')?.address === first.address)
      assert.ok(network.runUntil(() => isBack() && network.agrees(), 15_000) !== undefined)
    }
  })

  it('the duplicate also stops when it knows only the original', () => {
    const network = Network.joined(2, { seed: 2 })
    const { first, second } = clone(network, network.peer('p1'))
    assert.ok(network.runUntil(() => second.isCloned, 1_000) !== undefined)
    assert.equal(first.isCloned, false)
  })

  it('a claim that does not echo the run id is ignored, whatever its age', () => {
    const solo = new SingleMachine(2)
    for (const echo of [0, 1, 12_345]) {
      const message = { type: 'claim', runId: 77, ageMs: 1e12, echo } as const
      const bytes = encode({ cluster: 'test', from: 'me', message, updates: [] })
      solo.input({ type: 'datagram', from: addressOf(9), bytes })
    }
    assert.ok(solo.effects.every(({ type }) => type !== 'cloned'))
    const answers = solo.sentOf('claim').map(({ message }) => message)
    assert.deepEqual(
      answers.map(({ echo }) => echo),
      [77, 77, 77],
    )
    // A claim that echoes the run id stops the peer only if the claimant is older.
    const echo = answers[0]?.runId ?? 0
    for (const [ageMs, isCloned] of [
      [1, false],
      [1e12, true],
    ] as const) {
      const message = { type: 'claim', runId: 77, ageMs, echo } as const
      const bytes = encode({ cluster: 'test', from: 'me', message, updates: [] })
      solo.input({ type: 'datagram', from: addressOf(9), bytes })
      assert.equal(
        solo.effects.some(({ type }) => type === 'cloned'),
        isCloned,
      )
    }
    assert.equal(solo.machine.deadline(), undefined, 'the machine has stopped')
  })

  it('of two runs that started together, the same one stops whatever ages they report', () => {
    for (const [ageOfFirst, ageOfSecond] of [
      [5, 15],
      [15, 5],
    ] as const) {
      const sent: IdClaim[] = []
      const options = {
        now: 0,
        toleranceMs: 1_000,
        send: (_: string, it: IdClaim) => sent.push(it),
      }
      const first = new IdConflictResolver({ ...options, random: seededRandom(1) })
      const second = new IdConflictResolver({ ...options, random: seededRandom(2) })
      for (const identity of [first, second]) identity.clash('h:1', 10)
      const [a, b] = sent
      assert.ok(a !== undefined && b !== undefined)
      const firstStops = first.answer({ ...b, ageMs: ageOfSecond, echo: a.runId }, 'h:1', 10)
      const secondStops = second.answer({ ...a, ageMs: ageOfFirst, echo: b.runId }, 'h:1', 10)
      assert.deepEqual([firstStops, secondStops], [b.runId < a.runId, a.runId < b.runId])
    }
  })

  it('replies to claims are rate-limited', () => {
    const solo = new SingleMachine(2)
    const message = { type: 'claim', runId: 77, ageMs: 5, echo: 0 } as const
    const bytes = encode({ cluster: 'test', from: 'me', message, updates: [] })
    for (let n = 0; n < 1_000; n++) {
      solo.input({ type: 'datagram', from: addressOf(9), bytes })
    }
    assert.equal(solo.sentOf('claim').length, 8)
  })

  it('two members may have the same name', () => {
    const network = new Network({ seed: 4 })
    const [a, b] = [network.add('a', { name: 'same' }), network.add('b', { name: 'same' })]
    a.input({ type: 'discovered', address: b.address })
    network.run(5_000)
    assert.ok(network.agrees())
  })
})
