import assert from 'node:assert/strict'
import { type Faults, type OrderedLink, TestNetwork, TestProcess } from '../../testing/index.ts'

const noFaults: Faults = { loss: 0, doubled: 0, delayMs: [1, 20] }
const numbers = Array.from({ length: 1_000 }, (_, n) => n)

/** Sends all numbers at once, and returns them in the order of their arrival. */
function arrivals(faults: Partial<Faults>, link?: OrderedLink, seed = 1): number[] {
  const network = new TestNetwork(seed, { ...noFaults, ...faults })
  const arrived: number[] = []
  for (const n of numbers) network.transmit(() => arrived.push(n), link)
  network.run(20)
  return arrived
}

/** Records its inputs, and stores each input that is a number. */
class Recorder extends TestProcess<string | number, number> {
  readonly seen: string[] = []
  readonly stored: number[] = []
  deadline: number | undefined
  isSpinning = false

  start(): void {
    this.boot({
      deadline: () => this.deadline,
      step: (input, now) => {
        this.seen.push(`${input} at ${now}`)
        if (input === 'tick' && !this.isSpinning) this.deadline = undefined
        return typeof input === 'number' ? [input] : []
      },
    })
  }

  protected perform(effects: readonly number[]): void {
    for (const n of effects) this.write(() => this.stored.push(n), `stored ${n}`)
  }
}

function started(own: Partial<Recorder> = {}, seed = 1): [TestNetwork<Recorder>, Recorder] {
  const network = new TestNetwork<Recorder>(seed, { ...noFaults, diskMs: [5, 5] })
  const peer = Object.assign(new Recorder(network, 'a', 'tick'), own)
  peer.start()
  return [network, peer]
}

describe('the test network', () => {
  it('loses and duplicates messages at the given rates', () => {
    assert.equal(arrivals({}).length, 1_000)
    assert.ok(Math.abs(arrivals({ loss: 0.3 }).length - 700) < 50)
    assert.ok(Math.abs(arrivals({ doubled: 0.3 }).length - 1_300) < 50)
  })

  it('keeps the order only on an ordered link that does not reorder', () => {
    assert.deepEqual(arrivals({}, { lastArrivalAt: 0 }), numbers)
    assert.notDeepEqual(arrivals({ reordered: 0.1 }, { lastArrivalAt: 0 }), numbers)
    assert.notDeepEqual(arrivals({}), numbers)
  })

  it('repeats a run from its seed', () => {
    assert.deepEqual(arrivals({ loss: 0.1 }), arrivals({ loss: 0.1 }))
    assert.notDeepEqual(arrivals({ loss: 0.1 }), arrivals({ loss: 0.1 }, undefined, 2))
  })
})

describe('a test process', () => {
  it('ticks when its own clock shows the deadline', () => {
    const [network, peer] = started({ offset: 100, rate: 2, deadline: 120 })
    assert.ok(network.run(50, () => peer.seen.length > 0))
    assert.deepEqual([network.now, peer.seen], [10, ['tick at 120']])
  })

  it('handles what arrived during a pause before its timer fires', () => {
    const [network, peer] = started({ deadline: 5 })
    peer.pause(30)
    network.after(10, () => peer.deliver('message'))
    network.run(50)
    assert.deepEqual(peer.seen, ['message at 30', 'tick at 30'])
  })

  it('keeps any prefix of its unfinished writes in a crash, and reports none to the next run', () => {
    const kept = numbers.slice(0, 30).map((seed) => {
      const [network, peer] = started({}, seed)
      for (const n of [1, 2, 3]) peer.input(n)
      network.run(7)
      peer.crash()
      peer.start()
      network.run(50)
      assert.deepEqual(peer.seen.slice(3), ['stored 1 at 5'])
      return peer.stored.join()
    })
    assert.deepEqual(new Set(kept), new Set(['1', '1,2', '1,2,3']))
  })

  it('fails if its deadline stays in the past', () => {
    const [network] = started({ deadline: 5, isSpinning: true })
    assert.throws(() => network.run(50), /a spins/)
  })
})
