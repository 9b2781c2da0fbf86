import assert from 'node:assert/strict'
import { sized } from '@quorate/kernel/test-size'
import { Network, noFaults, type Peer } from './support/network.ts'

const three = ['a', 'b', 'c']
const five = ['a', 'b', 'c', 'd', 'e']

/** A network in which all peers have followed one leader for a while. */
function leadership(options: ConstructorParameters<typeof Network>[0]): [Network, Peer] {
  const network = new Network(options)
  assert.ok(network.run(3_000, () => network.leaders().length === 1))
  network.run(500)
  const [leader] = network.leaders()
  assert.ok(leader !== undefined)
  return [network, leader]
}

function another(network: Network, than: Peer): () => boolean {
  return () => network.leaders().some((leader) => leader !== than)
}

/** Cuts all outbound or all inbound links of `id`. */
function isolate(network: Network, id: string, direction: 'in' | 'out'): void {
  for (const other of network.peers.keys()) {
    if (other === id) continue
    if (direction === 'out') network.cut(id, other)
    else network.cut(other, id)
  }
}

/** The value below which the fraction `share` of the values lies. */
function quantile(values: readonly number[], share: number): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length * share)] ?? Number.NaN
}

for (const algorithm of ['bully', 'ring'] as const) {
  describe(`scenarios (${algorithm})`, function () {
    this.timeout(20_000)

    it('a cold start takes milliseconds, and one term in most cases', () => {
      const times: number[] = []
      for (let seed = 1; seed <= 100; seed++) {
        const network = new Network({ seed, voters: three, algorithm })
        assert.ok(
          network.run(1_000, () => network.leaders().length === 1),
          `seed ${seed}`,
        )
        times.push(network.now)
      }
      assert.ok(quantile(times, 0.5) < 10, `median ${quantile(times, 0.5)} ms`)
      assert.ok(quantile(times, 0.99) < 150, `worst ${quantile(times, 0.99)} ms`)
    })

    it('kill -9: evidence, two rounds and a new lease take milliseconds, even with slow disks', () => {
      for (const disk of [0, 2]) {
        const times: number[] = []
        for (let seed = 1; seed <= 200; seed++) {
          const [network, leader] = leadership({
            seed,
            voters: seed % 2 === 0 ? three : five,
            algorithm,
          })
          network.faults = { ...noFaults, diskMs: [disk, disk] }
          const start = network.now
          leader.crash()
          assert.ok(network.run(1_000, another(network, leader)), `seed ${seed}`)
          times.push(network.now - start)
        }
        // Evidence takes 1 to 3 ms here, each of three rounds at most 0.8 ms, and each of two
        // writes `disk`.
        const [median, worst] = [quantile(times, 0.5), quantile(times, 0.99)]
        assert.ok(median < 6 + 2 * disk, `disk ${disk}: median ${median} ms`)
        assert.ok(worst < 40 + 2 * disk, `disk ${disk}: worst ${worst} ms`)
      }
    })

    it('a paused leader is replaced after the election timeout, and is not the leader when it resumes', () => {
      const times: number[] = []
      for (let seed = 1; seed <= 100; seed++) {
        const [network, leader] = leadership({ seed, voters: three, drift: true, algorithm })
        const start = network.now
        leader.pause(3_000)
        assert.ok(network.run(2_000, another(network, leader)), `seed ${seed}`)
        times.push(network.now - start)
        network.run(3_000)
        assert.equal(network.isLeader(leader), false)
        assert.notEqual(leader.election.leader, leader.id)
        assert.ok(leader.election.leader !== undefined)
      }
      assert.ok(quantile(times, 0.5) < 450, `median ${quantile(times, 0.5)} ms`)
      assert.ok(quantile(times, 0.99) < 700, `worst ${quantile(times, 0.99)} ms`)
    })

    it('two remaining voters with equal ranks always elect a leader, however unlucky their links', () => {
      for (let seed = 1; seed <= sized({ quick: 40, full: 200 }); seed++) {
        const [network, leader] = leadership({ seed, voters: three, algorithm })
        network.faults = { ...noFaults, loss: 0.3, delayMs: [0.1, 40] }
        leader.crash(seed % 2 === 0)
        assert.ok(network.run(5_000, another(network, leader)), `seed ${seed}`)
      }
    })

    it('a leader that can send but not receive is replaced', () => {
      for (let seed = 1; seed <= sized({ quick: 10, full: 50 }); seed++) {
        const [network, leader] = leadership({ seed, voters: three, algorithm })
        isolate(network, leader.id, 'in')
        assert.ok(network.run(2_000, another(network, leader)), `seed ${seed}`)
        const [next] = network.leaders()
        network.run(2_000)
        assert.deepEqual(network.leaders(), [next], 'it does not disturb the next leader')
      }
    })

    it('a highest-ranked voter that can receive but not send does not block the election', () => {
      for (let seed = 1; seed <= sized({ quick: 10, full: 50 }); seed++) {
        const network = new Network({ seed, voters: five, algorithm })
        isolate(network, 'e', 'out')
        assert.ok(
          network.run(2_000, () => network.leaders().length === 1),
          `seed ${seed}`,
        )
      }
    })

    it('a voter stuck in a higher term gets a leader again, in a still higher term', () => {
      for (let seed = 1; seed <= sized({ quick: 10, full: 50 }); seed++) {
        const [network, leader] = leadership({ seed, voters: three, algorithm })
        const stuck = network.peer(three.find((id) => id !== leader.id) ?? 'a')
        network.run(2_000)
        // This is the state left by a vote request from a candidate that dies immediately.
        network.input(stuck.id, { type: 'crashed', peer: leader.id })
        const request = { type: 'vote-request', term: 50, last: stuck.last } as const
        const other = three.find((id) => id !== leader.id && id !== stuck.id) ?? 'a'
        network.input(stuck.id, { type: 'message', from: other, message: request })
        assert.equal(stuck.election.term, 50)
        network.input(stuck.id, { type: 'connected', peer: leader.id })
        const isLed = () => network.leaders().some(({ id }) => id === stuck.election.leader)
        assert.ok(network.run(2_000, isLed), `seed ${seed}`)
        assert.ok(stuck.election.term > 50)
      }
    })

    it('a follower restarted during its leader’s lease does not help to grant a second lease', () => {
      for (let seed = 1; seed <= sized({ quick: 20, full: 100 }); seed++) {
        const [network, leader] = leadership({ seed, voters: three, drift: true, algorithm })
        const [one, other] = three.filter((id) => id !== leader.id)
        assert.ok(one !== undefined && other !== undefined)
        network.run(300 * network.random.next())
        // The leader is cut off from both followers. One has forgotten it; the other believes it
        // crashed.
        isolate(network, leader.id, 'in')
        isolate(network, leader.id, 'out')
        network.peer(one).crash()
        network.peer(one).start()
        network.input(other, { type: 'not-alive', peer: leader.id })
        // E3 is checked at every event.
        assert.ok(network.run(3_000, another(network, leader)), `seed ${seed}`)
      }
    })

    it('voters that all restart at once agree again after one election timeout', () => {
      const [network] = leadership({ seed: 1, voters: three, algorithm })
      for (const id of three) network.peer(id).crash(false)
      network.run(10)
      for (const id of three) network.peer(id).start()
      const start = network.now
      assert.equal(
        network.run(399, () => network.leaders().length > 0),
        false,
      )
      assert.ok(network.run(200, () => network.leaders().length === 1))
      assert.ok(network.now - start < 450)
    })

    it('learners follow the leader, also after it changes', () => {
      const [network, leader] = leadership({
        seed: 3,
        voters: three,
        learners: ['y', 'z'],
        algorithm,
      })
      leader.crash()
      network.run(100)
      const [next] = network.leaders()
      assert.equal(network.peer('z').election.leader, next?.id)
      network.peer(next?.id ?? 'a').pause(2_000)
      network.run(500)
      assert.equal(network.leaders().length, 0, 'learners do not count')
      assert.equal(network.peer('z').election.leader, undefined)
    })

    it('a stable leader costs only one heartbeat and one acknowledgement per voter and interval', () => {
      const [network] = leadership({ seed: 1, voters: three, algorithm })
      network.sent.clear()
      network.run(5_000)
      assert.deepEqual([...network.sent.keys()].sort(), ['beat', 'beat-ack'])
      const expected = (2 * 5_000) / network.timing.heartbeatMs
      assert.ok(Math.abs((network.sent.get('beat') ?? 0) - expected) <= 4)
    })
  })
}
