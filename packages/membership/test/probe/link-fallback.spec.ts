import assert from 'node:assert/strict'
import { timing } from '../support/network.ts'
import { member, SingleMachine, update } from '../support/single-machine.ts'

const { probeIntervalMs, probeTimeoutMs } = timing

/** Runs until a probe is late, and returns its target and sequence. */
function lateProbe(solo: SingleMachine): { target: string; sequence: number } {
  solo.clear()
  for (let ms = 0; ms < 5_000 && !solo.marks().includes('probe-indirect'); ms += 5) solo.run(5)
  const { target, sequence } = solo.sentOf('ping').at(-1)?.message ?? assert.fail()
  return { target, sequence }
}

function answer(solo: SingleMachine, probe: { target: string; sequence: number }, times: number) {
  for (let n = 0; n < times; n++)
    solo.hear(Number(probe.target.slice(1)), { type: 'ack', ...probe })
}

describe('the link of a late probe', () => {
  it('is not opened for 25 intervals after a member has answered both pings', () => {
    const solo = new SingleMachine(9)
    answer(solo, lateProbe(solo), 2)
    assert.equal(solo.streamed.length, 1)
    answer(solo, lateProbe(solo), 1)
    assert.deepEqual(solo.streamed, [])
    solo.runAnswering(25 * probeIntervalMs)
    lateProbe(solo)
    assert.equal(solo.streamed.length, 1)
  })

  it('is still opened after a ping was only lost', () => {
    const solo = new SingleMachine(9)
    answer(solo, lateProbe(solo), 1)
    lateProbe(solo)
    assert.equal(solo.streamed.length, 1)
  })

  it('is not opened after this peer has stalled, but is used if it is open', () => {
    const solo = new SingleMachine(1)
    solo.now += 1_000
    solo.input({ type: 'tick' })
    answer(solo, lateProbe(solo), 1)
    assert.deepEqual(solo.streamed, [])
    solo.input({ type: 'link', peer: 'm1', isOpen: true })
    lateProbe(solo)
    assert.equal(solo.streamed.length, 1)
  })

  it('is opened in spite of a stall for a member that has answered only over a link', () => {
    const solo = new SingleMachine(1)
    solo.hearStream(1, { type: 'ack', ...lateProbe(solo) })
    solo.now += 1_000
    solo.input({ type: 'tick' })
    lateProbe(solo)
    assert.equal(solo.streamed.length, 1)
  })

  it('is opened before a member is declared dead', () => {
    const solo = new SingleMachine(1)
    solo.now += 1_000
    solo.input({ type: 'tick' })
    while (solo.streamed.length === 0 && solo.status(1) !== 'dead') solo.run(10)
    assert.equal(solo.status(1), 'suspect')
  })
})

describe('a suspicion that another member has passed on', () => {
  it('causes no packet to the suspect, until it has lasted a second without confirmation', () => {
    const solo = new SingleMachine(200)
    const pings = () => solo.sentOf('ping').filter(({ message }) => message.target === 'm1')
    solo.hear(2, { type: 'gossip' }, [update(member(1, { status: 'suspect' }), 'm3')])
    solo.runAnswering(990, [1])
    assert.deepEqual(pings(), [])
    solo.runAnswering(1_100 + 2 * probeTimeoutMs, [1])
    assert.equal(pings().length, 2)
    assert.deepEqual(solo.streamed, [])
  })
})

describe('a peer that keeps stalling', () => {
  /** Returns how long a confirmed suspicion lasts, and the gossip packets of its first 150 ms. */
  function suspicion(others: number, stalls: number) {
    const solo = new SingleMachine(others)
    solo.runAnswering(10_000)
    for (let n = 0; n < stalls; n++) {
      solo.now += 2_000
      solo.input({ type: 'tick' })
    }
    solo.clear()
    const start = solo.now
    for (const by of ['m2', 'm3', 'm4']) {
      solo.hear(2, { type: 'gossip' }, [update(member(1, { status: 'suspect' }), by)])
      solo.run(50)
    }
    const packets = solo.sentOf('gossip').length
    while (solo.status(1) === 'suspect' && solo.now < start + 60_000) solo.runAnswering(50)
    return { seconds: Math.round((solo.now - start) / 1_000), packets }
  }

  it('gossips less in a large group, and gives a suspect more time', () => {
    const [calm, stalling] = [suspicion(20, 0), suspicion(20, 5)]
    assert.deepEqual([calm.seconds, stalling.seconds], [2, 8])
    assert.ok(stalling.packets < calm.packets / 2)
  })

  it('does not lengthen a suspicion in a small group', () => {
    assert.equal(suspicion(5, 5).seconds, 2)
  })
})
