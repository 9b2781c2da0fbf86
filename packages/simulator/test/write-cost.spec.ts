/** What a write costs in messages, steps and time, on a network with fixed delays. */
import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { decode } from '@quorate/replicated-state'
import type { SimulatedPeer } from '../src/peer.ts'
import { cutFrame, stateComponent } from '../src/scenarios/frame-reader.ts'
import { Script } from '../src/scenarios/script.ts'
import { calm } from '../src/world/topology.ts'

const delayMs = 3
const diskMs = 1
/** An iteration of the simulated event loop. */
const turnMs = 0.05

/** Returns a cluster whose last heartbeat was just answered, and counts what it does from then on. */
function quietCluster(voters: number) {
  const script = new Script({ expect: voters })
  const { leader, others } = script.bootstrap()
  script.simulation.topology.weather = { ...calm, delayMs, jitterMs: 0, tailChance: 0 }
  for (const peer of script.peers) script.slowDisk(peer, diskMs)
  script.run(1_000)
  const { election } = script.of(leader)
  const { leaseUntil } = election
  script.until('a heartbeat is answered', () => election.leaseUntil > leaseUntil, 100)
  script.run(2 * delayMs)

  const counts = { frames: 0, flushes: 0 }
  const messages: Record<string, number> = {}
  script.simulation.watch({
    onFrame: (_run, _to, frame) => {
      counts.frames++
      for (const { component, message: bytes } of cutFrame(frame)) {
        const message = component === stateComponent ? decode(bytes) : undefined
        if (message === undefined) continue
        const isCommit = message.type === 'append' && message.entries.length === 0
        const name = isCommit ? 'commit' : message.type
        messages[name] = (messages[name] ?? 0) + 1
      }
    },
  })
  for (const cluster of script.peers.map((peer) => script.of(peer))) {
    const step = cluster.step.bind(cluster)
    cluster.step = (input, now) => {
      if (input.type === 'flush') counts.flushes++
      return step(input, now)
    }
  }
  return { script, leader, others, counts, messages }
}

/** Writes at `caller`, and returns how long a watch at each peer waited for the change. */
function watchDelays(script: Script, caller: SimulatedPeer): Map<SimulatedPeer, number> {
  const delays = new Map<SimulatedPeer, number>()
  const startedAt = script.now
  for (const peer of script.peers) {
    const options = { path: '/a/1', recursive: false, from: 'now' } as const
    const queue = script.of(peer).watches.watch(options, () => [])
    queue.onReady = () => delays.set(peer, script.now - startedAt)
  }
  script.set(caller, '/a/1')
  script.until('every watch has the change', () => delays.size === script.peers.length, 1_000)
  return delays
}

/** Asserts that a wait took only one sync and this many messages in a row. */
function assertHops(waitedMs: number | undefined, hops: number): void {
  const limitMs = diskMs + hops * (delayMs + turnMs) + turnMs / 2
  assert.ok(waitedMs !== undefined && waitedMs < limitMs, `${waitedMs} ms for ${hops} hops`)
}

describe('the cost of a write', function () {
  this.timeout(60_000)

  for (const [order, callerDiskMs, commit] of [
    ['after its offer, and so reports the commit', 1.5 * diskMs, 1],
    ['before its offer, which may yet be lost', 0.5 * diskMs, 2],
  ] as const) {
    it(`is ${6 + commit} messages if the caller stores it ${order}`, () => {
      const { script, others, counts, messages } = quietCluster(3)
      script.slowDisk(others[0], callerDiskMs)
      script.slowDisk(others[1], 2 * diskMs)
      watchDelays(script, others[0])
      const expected = { operations: 1, append: 2, 'commit-offer': 1, 'append-ack': 2, commit }
      assert.deepEqual(messages, expected)
      // The offer needs no flush step, nor does the acknowledgement of an entry that is not applied.
      assert.deepEqual(counts, { frames: 6 + commit, flushes: 5 - commit })
    })
  }

  it('includes no later probe, and no frame of its own to report the commit', () => {
    const { script, leader, counts, messages } = quietCluster(3)
    watchDelays(script, leader)
    script.run(300)
    assert.equal(messages.commit, 2)
    assert.equal(script.marks('append-resent'), 0)
    const idle = quietCluster(3)
    idle.script.run(script.now - idle.script.now)
    assert.equal(counts.frames - idle.counts.frames, 6)
  })

  it('is shared by the writes of one event-loop iteration', () => {
    const { script, others, counts } = quietCluster(3)
    const writes = Array.from({ length: 50 }, () => script.set(others[0], '/a/1'))
    for (const write of writes) script.done(write)
    script.run(3 * delayMs)
    // The first write starts a sync at each voter, and the others share the next one.
    assert.ok(counts.frames <= 2 * 8, `${counts.frames} frames`)
  })

  for (const voters of [3, 5]) {
    describe(`among ${voters} voters`, () => {
      it("delays no watch of a follower's write", () => {
        const { script, leader, others } = quietCluster(voters)
        const [caller, ...rest] = others
        const delays = watchDelays(script, caller)
        assertHops(delays.get(caller), voters === 3 ? 2 : 3)
        assertHops(delays.get(leader), 3)
        for (const peer of rest) assertHops(delays.get(peer), 4)
      })

      it("delays no watch of the leader's write", () => {
        const { script, leader, others } = quietCluster(voters)
        const delays = watchDelays(script, leader)
        assertHops(delays.get(leader), 2)
        for (const peer of others) assertHops(delays.get(peer), 3)
      })

      it('includes a commit for a caller whose offer was lost', () => {
        const { script, others } = quietCluster(voters)
        const offers = script.hold({ when: 'commit-offer' })
        assertHops(watchDelays(script, others[0]).get(others[0]), 4)
        assert.equal(offers.count, 1)
      })

      it('includes a commit for a caller whose disk is slow', () => {
        const { script, others } = quietCluster(voters)
        script.slowDisk(others[0], 30)
        assertHops(watchDelays(script, others[0]).get(others[0]), 4)
      })
    })
  }
})

describe('an idle cluster', function () {
  this.timeout(60_000)

  for (const [heartbeatMs, marginMs] of [
    [50, 280],
    [100, 230],
  ] as const) {
    it(`keeps ${marginMs} ms of its lease with a heartbeat every ${heartbeatMs} ms`, () => {
      const script = new Script({ timing: { ...lanTiming, heartbeatMs } })
      const { host, process } = script.runOf(script.bootstrap().leader)
      let leastMs = Number.POSITIVE_INFINITY
      for (let ms = 0; ms < 3_000; ms++) {
        script.run(1)
        leastMs = Math.min(leastMs, host.holding.leaseUntil - process.clock.now())
      }
      assert.equal(Math.round(leastMs / 10) * 10, marginMs)
    })
  }

  it('sends heartbeats, keep-alives and their answers without a flush step', () => {
    const { script, counts, messages } = quietCluster(3)
    script.run(2_000)
    assert.ok(counts.frames >= 150 && 'keep-alive-ack' in messages)
    assert.equal(counts.flushes, 0)
  })
})
