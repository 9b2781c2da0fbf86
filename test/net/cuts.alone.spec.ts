import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { transport } from '@quorate/test-support/each-transport'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { bytes } from '@quorate/test-support/peers'
import { leaderAmong, type PeerProcess } from '@quorate/test-support/processes/peer-process'
import { until, within } from '@quorate/test-support/until'
import {
  cutDeathMs,
  deathKnown,
  eventOf,
  Hosts,
  healedMs,
  leaderKnown,
  leaderLost,
  longMs,
  noneDead,
  replacedMs,
  report,
} from './hosts.ts'

describe('hosts that are cut off', function () {
  this.timeout(240_000)
  let hosts: Hosts | undefined

  afterEach(async () => await hosts?.remove())

  it('2 | 3 with the leader among the two: the three elect, the two wait, and all converge after healing', async () => {
    hosts = await Hosts.found(5)
    const { leader, term, others } = await leaderAmong(hosts.peers)
    const minority = [leader, others[0] as PeerProcess]
    const majority = others.slice(1)
    const since = monotonicMs()
    hosts.lan.cut(hosts.numbersOf(minority), hosts.numbersOf(majority))
    const waiting = settled(leader.ask('state.set', '/waiting', bytes('of the minority')))

    report('three know a new leader', await leaderKnown(majority, term, since), replacedMs)
    report('two have no leader', await leaderLost(minority, since), replacedMs)
    const elected = await leaderAmong(majority)
    assert.ok(elected.term > term)
    // The new leader is already elected, so the old leader's lease must have ended.
    for (const peer of minority) assert.equal(await peer.ask('isLeader'), false)
    for (const peer of majority) await hosts.write(peer, majority)
    report('three declare two dead', await sidesDead(minority, majority, since), cutDeathMs)
    report('two declare three dead', await sidesDead(majority, minority, since), cutDeathMs)
    for (const peer of minority) assert.equal(await peer.leader(), undefined)
    assert.equal(waiting.outcome, undefined, 'a minority acknowledges nothing')
    noneDead(majority, since)
    noneDead(minority, since)

    const healed = monotonicMs()
    hosts.lan.heal()
    await hosts.together()
    report('healed: one view, one leader, equal replicas', [monotonicMs() - healed], healedMs)
    const after = await leaderAmong(hosts.peers)
    assert.ok(after.term >= elected.term)
    await within('the pending write is decided', waiting.end, healedMs)
    await hosts.equalReplicas(hosts.peers)
    noneDead(hosts.peers, healed)
  })

  // A worker thread cannot use QUIC.
  for (const hasWorkers of transport === 'tcp' ? [false, true] : [false]) {
    it(`all for 2 s${hasWorkers ? ', with worker threads' : ''}: each keeps its session, and writes again`, async () => {
      const [outageMs, sessionTimeoutMs] = [2_000, 5_000]
      hosts = await Hosts.found(3, { hasWorkers })
      const { lan, peers } = hosts
      const since = monotonicMs()
      lan.silence(lan.numbers, outageMs)
      await leaderLost(peers, since)
      for (const peer of peers) await hosts.write(peer, [])
      report('all have written after the outage', [monotonicMs() - since - outageMs], 3_000)
      // After this, only a renewal since the outage can have kept a session.
      await sleep(Math.max(0, since + outageMs + sessionTimeoutMs - monotonicMs()))
      await hosts.together()
      for (const peer of peers) {
        const expiry = eventOf(peer, since, ({ type }) => type === 'session:expire')
        assert.equal(expiry, undefined, peer.name)
      }
    })
  }

  it("the leader's outbound packets are dropped: it steps down and another peer leads", async () => {
    hosts = await Hosts.found(5)
    const { leader, term, others } = await leaderAmong(hosts.peers)
    const since = monotonicMs()
    hosts.lan.cutOneWay([hosts.numberOf(leader)], hosts.numbersOf(others))
    await replaced(hosts, { leader, term, others, since })
    await reunited(hosts)
  })

  it("the leader's inbound packets are dropped: it steps down and another peer leads", async () => {
    hosts = await Hosts.found(5)
    const { leader, term, others } = await leaderAmong(hosts.peers)
    const since = monotonicMs()
    hosts.lan.cutOneWay(hosts.numbersOf(others), [hosts.numberOf(leader)])
    await replaced(hosts, { leader, term, others, since })
    await reunited(hosts)
  })

  it('leader and follower are cut off from each other: they relay through the third until the cut heals', async () => {
    hosts = await Hosts.found(3)
    const { leader, term, others } = await leaderAmong(hosts.peers)
    const cutOff = others[0] as PeerProcess
    await cutOff.ask('state.create', '/lock', bytes(cutOff.name), { ephemeral: true })
    const since = monotonicMs()
    hosts.lan.cut([hosts.numberOf(leader)], [hosts.numberOf(cutOff)])
    const slowest: number[] = []
    // Longer than a session survives without its leader.
    while (monotonicMs() - since < 15_000) {
      const begun = monotonicMs()
      for (const peer of hosts.peers) await hosts.write(peer, hosts.peers)
      slowest.push(monotonicMs() - begun)
    }
    report('a write of each, read by all', slowest, replacedMs)
    noneDead(hosts.peers, since)

    const healed = monotonicMs()
    hosts.lan.heal()
    const areLeft = async (peer: PeerProcess) => {
      const { taken, left } = await detours(peer)
      return taken > 0 && taken === left
    }
    for (const peer of [leader, cutOff]) {
      await until(`${peer.name} uses the direct path`, () => areLeft(peer), longMs)
    }
    report('healed: the direct path', [monotonicMs() - healed], healedMs)
    const after = await leaderAmong(hosts.peers)
    assert.deepEqual(
      [after.leader.name, after.term],
      [leader.name, term],
      'the leader and term are unchanged',
    )
    assert.notEqual(await leader.ask('state.get', '/lock'), undefined, 'the session survives')
  })

  it('a follower that cannot send, then cannot receive, does not disturb the others', async () => {
    hosts = await Hosts.found(5)
    const { leader, term, others } = await leaderAmong(hosts.peers)
    const victim = others[0] as PeerProcess
    const rest = hosts.peers.filter((peer) => peer !== victim)
    const alone = [hosts.numberOf(victim)]
    const cuts = [
      [alone, hosts.numbersOf(rest)],
      [hosts.numbersOf(rest), alone],
    ] as const
    for (const [from, to] of cuts) {
      const since = monotonicMs()
      hosts.lan.cutOneWay(from, to)
      report('declared dead by the others', await deathKnown(victim, rest, since), cutDeathMs)
      for (const peer of rest) await hosts.write(peer, rest)
      noneDead(rest, since)
      const still = await leaderAmong(rest)
      assert.deepEqual(
        [still.leader.name, still.term],
        [leader.name, term],
        'the leader and term are unchanged',
      )
      await reunited(hosts)
    }
    const { term: last } = await leaderAmong(hosts.peers)
    assert.equal(last, term, 'its return causes no election')
  })
})

interface Cut {
  readonly leader: PeerProcess
  readonly term: number
  readonly others: readonly PeerProcess[]
  readonly since: number
}

async function replaced(hosts: Hosts, { leader, term, others, since }: Cut): Promise<void> {
  report('next leader known', await leaderKnown(others, term, since), replacedMs)
  const next = await leaderAmong(others)
  assert.ok(next.term > term)
  assert.equal(await leader.ask('isLeader'), false)
  for (const peer of others) await hosts.write(peer, others)
  report('declared dead by the others', await deathKnown(leader, others, since), cutDeathMs)
  noneDead(others, since)
}

async function reunited(hosts: Hosts): Promise<void> {
  const since = monotonicMs()
  hosts.lan.heal()
  await hosts.together()
  report('healed: one view, one leader, equal replicas', [monotonicMs() - since], healedMs)
  noneDead(hosts.peers, since)
}

/** For each dead peer, the time until the last of `by` declared it dead. */
async function sidesDead(
  dead: readonly PeerProcess[],
  by: readonly PeerProcess[],
  since: number,
): Promise<number[]> {
  const known = await Promise.all(dead.map((one) => deathKnown(one, by, since)))
  return known.map((ms) => ms.at(-1) ?? Infinity)
}

/** A promise that can be asked whether it is settled; `end` resolves when it is, either way. */
function settled(promise: Promise<unknown>) {
  const it: { outcome: string | undefined; end: Promise<void> } = {
    outcome: undefined,
    end: promise.then(
      () => {
        it.outcome = 'acknowledged'
      },
      () => {
        it.outcome = 'refused'
      },
    ),
  }
  return it
}

/** How often the peer started and stopped relaying through another peer. */
async function detours(peer: PeerProcess): Promise<{ taken: number; left: number }> {
  const { marks } = await peer.ask<{ marks: Readonly<Record<string, number>> }>('inspect')
  return { taken: marks['detour-taken'] ?? 0, left: marks['detour-left'] ?? 0 }
}
