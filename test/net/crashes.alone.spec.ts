import assert from 'node:assert/strict'
import { transport } from '@quorate/test-support/each-transport'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { bytes } from '@quorate/test-support/peers'
import { leaderAmong, type PeerProcess } from '@quorate/test-support/processes/peer-process'
import { until, within } from '@quorate/test-support/until'
import {
  cutDeathMs,
  deathKnown,
  Hosts,
  inspected,
  joinedMs,
  leaderKnown,
  leaderLost,
  longMs,
  members,
  minSuspicionMs,
  noneDead,
  replacedMs,
  report,
  silentDeathMs,
} from './hosts.ts'

describe('hosts that crash', function () {
  this.timeout(120_000)
  let hosts: Hosts | undefined

  afterEach(async () => await hosts?.remove())

  it('kill -9 of the leader: over TCP its lifelines show it by default, and writes continue', async () => {
    hosts = await Hosts.found(5)
    const { leader, term, others } = await leaderAmong(hosts.peers)
    const isWatched = async () => (await inspected(leader)).lifelines?.watchedBy.length === 4
    if (transport === 'tcp') await until('the other voters watch it', isWatched, longMs)
    const since = monotonicMs()
    leader.signal('SIGKILL')
    await takesOver(hosts, { leader, term, others, since })
    const known = await deathKnown(leader, others, since)
    report('known dead', known, silentDeathMs)
    for (const peer of others) {
      const { marks } = await inspected(peer)
      assert.equal(marks['lifeline-evidence'], transport === 'tcp' ? 1 : undefined)
      assert.equal(marks['crash-evidence'], undefined, "another machine's refusal proves nothing")
    }
    noneDead(others, since)
  })

  it("the leader's host vanishes: all declare it dead within the documented time", async () => {
    hosts = await Hosts.found(5)
    const { leader, term, others } = await leaderAmong(hosts.peers)
    const since = monotonicMs()
    hosts.lan.unplug(hosts.numberOf(leader))
    await takesOver(hosts, { leader, term, others, since })
    report('the unplugged peer has no leader', await leaderLost([leader], since), replacedMs)
    assert.equal(await leader.ask('isLeader'), false)
    const known = await deathKnown(leader, others, since)
    report('known dead', known, silentDeathMs)
    assert.ok((known[0] ?? 0) >= minSuspicionMs, 'silence is no evidence')
    noneDead(others, since)
    // The isolated peer declares all others dead, and still answers its application.
    const alone = await Promise.all(others.map((other) => deathKnown(other, [leader], since)))
    report('it declares the others dead', alone.flat(), cutDeathMs)
  })

  it('a peer restarted on the same address is a new member, and the old one does not stay alive', async () => {
    hosts = await Hosts.found(5)
    const victim = (await leaderAmong(hosts.peers)).others[0] as PeerProcess
    const others = hosts.peers.filter((peer) => peer !== victim)
    await victim.ask('state.create', '/held', bytes('x'), { ephemeral: true })
    const since = monotonicMs()
    await victim.kill()
    const again = await hosts.start(hosts.numberOf(victim))
    hosts.peers.splice(hosts.peers.indexOf(victim), 1, again)
    assert.equal(again.address, victim.address)
    assert.notEqual(again.id, victim.id)
    const started = monotonicMs()
    await within('it joins', again.ask('ready'), longMs)
    report('started again, and joined', [monotonicMs() - started], joinedMs)
    report('the former one known dead', await deathKnown(victim, others, since), silentDeathMs)
    await hosts.together()
    for (const peer of hosts.peers) {
      const there = (await members(peer)).filter(({ address }) => address === victim.address)
      const living = there.filter(({ status }) => status !== 'dead')
      assert.deepEqual(
        living.map(({ id }) => id),
        [again.id],
        `${peer.name} sees one member there`,
      )
      await until("the dead peer's ephemeral key is gone", async () => {
        return (await peer.ask('state.get', '/held')) === undefined
      })
    }
    noneDead(hosts.peers, since)
  })
})

interface Fall {
  readonly leader: PeerProcess
  readonly term: number
  readonly others: readonly PeerProcess[]
  readonly since: number
}

/**
 * Asserts that another peer leads in a later term, that all know it, and that all read new writes.
 */
async function takesOver(hosts: Hosts, { leader, term, others, since }: Fall): Promise<void> {
  const [writer] = others
  assert.ok(writer !== undefined)
  await within('the next write', writer.ask('state.set', '/next', bytes('x')), longMs)
  report('next write', [monotonicMs() - since], replacedMs)
  report('next leader known', await leaderKnown(others, term, since), replacedMs)
  const next = await leaderAmong(others)
  assert.ok(next.term > term)
  assert.notEqual(next.leader, leader)
  for (const other of others) await hosts.write(other, others)
  await hosts.equalReplicas(others)
}
