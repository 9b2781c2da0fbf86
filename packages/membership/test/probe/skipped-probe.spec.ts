import assert from 'node:assert/strict'
import { timing } from '../support/network.ts'
import { member, SingleMachine, update } from '../support/single-machine.ts'

const { probeIntervalMs } = timing
const heartbeatMs = probeIntervalMs / 4

/** Returns a machine that has probed each other member often. */
function settled(others: number, seed?: number): SingleMachine {
  const solo = new SingleMachine(others, seed)
  solo.runAnswering(30 * others * probeIntervalMs)
  solo.clear()
  return solo
}

/** Runs for some intervals, in which the host vouches for the `heard` members at each heartbeat. */
function beat(
  solo: SingleMachine,
  intervals: number,
  heard: readonly number[],
  run = () => solo.runAnswering(heartbeatMs),
): void {
  for (let i = 0; i < 4 * intervals; i++) {
    run()
    for (const n of heard) solo.input({ type: 'vouched', peer: `m${n}` })
  }
}

function pingsTo(solo: SingleMachine, n: number): number[] {
  const pings = solo.sentOf('ping').filter(({ message }) => message.target === `m${n}`)
  return pings.map(({ at }) => at)
}

function assertNear(actual: number, expected: number): void {
  assert.ok(Math.abs(actual - expected) <= 1, `${actual} pings instead of about ${expected}`)
}

describe('a member for which the host vouches', () => {
  it('is pinged only once in about ten intervals', () => {
    const solo = settled(1)
    beat(solo, 110, [1])
    assertNear(pingsTo(solo, 1).length, 10)
    assert.deepEqual(solo.changes(), [])
  })

  it('uses up its turn, so that the others are pinged as often as before', () => {
    const solo = settled(3)
    beat(solo, 90, [1])
    assert.ok(pingsTo(solo, 1).length <= 9)
    for (const n of [2, 3]) assertNear(pingsTo(solo, n).length, 30)
  })

  it('is pinged within an interval and a third of the last evidence, and then suspected', () => {
    for (let intervals = 1; intervals <= 12; intervals++) {
      const solo = settled(1, intervals)
      beat(solo, intervals, [1])
      const lastAt = solo.now
      solo.clear()
      solo.run(3 * probeIntervalMs)
      const [pingedAt = Infinity] = pingsTo(solo, 1)
      assert.ok(pingedAt - lastAt <= (4 / 3) * probeIntervalMs, `after ${pingedAt - lastAt} ms`)
      assert.equal(solo.status(1), 'suspect')
    }
  })

  it('is pinged in every turn until its round-trip time has settled', () => {
    const solo = new SingleMachine(1)
    beat(solo, 15, [1])
    assertNear(pingsTo(solo, 1).length, 15)
  })

  it('is pinged in every turn once its datagrams are blocked, and the misses are counted', () => {
    const solo = settled(1)
    const answerOverLink = () => {
      solo.run(heartbeatMs)
      for (const { packet } of solo.streamed.splice(0)) {
        if (packet.message.type !== 'ping') continue
        solo.hearStream(1, { type: 'ack', sequence: packet.message.sequence, target: 'm1' })
      }
    }
    beat(solo, 20, [1], answerOverLink)
    assert.ok((solo.machine.missedDatagramProbes('m1') ?? 0) >= 9)
    assert.equal(solo.status(1), 'alive')
  })

  it('is pinged while there is gossip to carry', () => {
    const solo = settled(1)
    let version = 0
    beat(solo, 8, [1], () => {
      solo.runAnswering(heartbeatMs)
      solo.input({ type: 'metadata', metadata: Uint8Array.of(++version) })
    })
    assertNear(pingsTo(solo, 1).length, 8)
  })

  it('is pinged while it is suspect, because only its own refutation ends that', () => {
    const solo = settled(1)
    solo.hear(9, { type: 'gossip' }, [update(member(1, { status: 'suspect' }))])
    beat(solo, 2, [1])
    solo.clear()
    beat(solo, 5, [1])
    assert.equal(solo.status(1), 'suspect')
    assertNear(pingsTo(solo, 1).length, 5)
  })

  it('is pinged by an unhealthy peer, which only answered probes can heal', () => {
    const solo = settled(1)
    solo.now += 2 * probeIntervalMs
    solo.input({ type: 'vouched', peer: 'm1' })
    assert.equal(solo.machine.healthMultiplier, 2)
    beat(solo, 1, [1])
    assert.equal(solo.machine.healthMultiplier, 1)
  })

  it('is spared only a probe that is due soon', () => {
    const solo = settled(1)
    let askable = 0
    for (let ms = 0; ms < probeIntervalMs; ms++) {
      solo.runAnswering(1)
      if (solo.machine.skippableProbe(solo.now) === 'm1') askable++
    }
    assert.ok(Math.abs(askable - probeIntervalMs / 3) <= 1, `for ${askable} ms of an interval`)
  })
})

describe('a member that the host finds silent', () => {
  it('is pinged at once, and suspected if it does not answer', () => {
    const solo = settled(20)
    solo.input({ type: 'silent', peer: 'm7' })
    solo.input({ type: 'silent', peer: 'm7' })
    assert.deepEqual(pingsTo(solo, 7), [solo.now])
    solo.runAnswering(probeIntervalMs, [7])
    assert.deepEqual(solo.changes(), ['suspect m7'])
  })

  it('is not pinged if it is suspect, gone, unknown or this peer', () => {
    const solo = settled(3)
    solo.input({ type: 'crashed', peer: 'm1' })
    solo.hear(3, { type: 'gossip' }, [update(member(2, { status: 'left' }))])
    solo.clear()
    for (const peer of ['m1', 'm2', 'm8', 'me']) solo.input({ type: 'silent', peer })
    assert.deepEqual(solo.sentOf('ping'), [])
  })
})
