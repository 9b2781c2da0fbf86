/**
 * A firewall refuses connections to a running peer, which looks like a crash. A refusal from
 * outside `trustedSubnets` is never taken for a crash. Within them, the affected peer believes it
 * until it is refuted, and no other peer accepts its report (docs/reference/guarantees.md).
 */
import assert from 'node:assert/strict'
import { onTcpAlone } from '@quorate/test-support/each-transport'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { ip } from '@quorate/test-support/net/lan'
import { leaderAmong, type PeerProcess } from '@quorate/test-support/processes/peer-process'
import { until } from '@quorate/test-support/until'
import {
  Hosts,
  healedMs,
  inspected,
  leaderKnown,
  longMs,
  noneDead,
  replacedMs,
  report,
} from './hosts.ts'

onTcpAlone('hosts and a firewall that rejects', 'over QUIC nothing proves a crash', function () {
  this.timeout(240_000)
  let hosts: Hosts | undefined

  afterEach(async () => await hosts?.remove())

  it('from one host to the leader: the others see no crash, and the leader stays', async () => {
    hosts = await Hosts.found(5, { isTrusted: true })
    const { leader, term, others } = await leaderAmong(hosts.peers)
    await deceiveAndHeal(hosts, byRank(others).at(-1) as PeerProcess, leader)
    const after = await leaderAmong(hosts.peers)
    assert.deepEqual(
      [after.leader.name, after.term],
      [leader.name, term],
      'the leader and term are unchanged',
    )
  })

  it('from the follower that ranks first to the leader: it loses its campaign, and costs one election', async () => {
    hosts = await Hosts.found(5, { isTrusted: true })
    const { leader, term, others } = await leaderAmong(hosts.peers)
    const deceived = byRank(others)[0] as PeerProcess
    await deceiveAndHeal(hosts, deceived, leader)
    // It skips the pre-vote and raises its term. The leader learns that term through the relay.
    const after = await leaderAmong(hosts.peers)
    assert.ok(after.term > term + 1, 'its campaign elected no leader')
    // A ballot that takes over 60 ms is repeated in a new term, so count only terms with a leader.
    const events = hosts.peers.flatMap((peer) => peer.events)
    const terms = events.map(({ payload }) => payload.leader?.term ?? 0).filter((one) => one > term)
    assert.deepEqual([...new Set(terms)], [after.term], 'one election when that peer returns')
  })

  it('by default, only a peer on the same machine gives evidence, and not one whose address that machine gets', async () => {
    hosts = await Hosts.found(3)
    const { lan } = hosts
    const { leader, others } = await leaderAmong(hosts.peers)
    const [second, third] = others as [PeerProcess, PeerProcess]
    const address = `${lan.addressOf(hosts.numberOf(leader))}/32`
    // The leader loses its address to the third voter's machine, which refuses for it.
    ip('-n', lan.namespaceOf(hosts.numberOf(third)), 'address', 'add', address, 'dev', 'eth0')
    const via = lan.addressOf(hosts.numberOf(third))
    ip('-n', lan.namespaceOf(hosts.numberOf(second)), 'route', 'add', address, 'via', via)
    for (const peer of others) {
      const hasChecked = async () => ((await inspected(peer)).network.verifications ?? 0) > 0
      await until('its link is reset', hasChecked, longMs)
      assert.equal(await evidence(peer), 0, `${peer.name} saw no crash`)
    }

    await leader.kill()
    const beside = await hosts.start(hosts.numberOf(second), undefined, 7_500)
    hosts.peers.push(beside)
    await hosts.together([...others, beside])
    await beside.kill()
    await until('its machine has evidence', async () => (await evidence(second)) > 0, longMs)
    assert.equal(await evidence(third), 0)
  })

  it('from all hosts to the leader, across a router: no peer sees a crash, and the timeouts decide', async () => {
    hosts = await Hosts.found(5, { isOneNetwork: false })
    const { leader, term, others } = await leaderAmong(hosts.peers)
    const since = monotonicMs()
    hosts.lan.reject(hosts.numbersOf(others), hosts.numberOf(leader))
    report('next leader known', await leaderKnown(others, term, since), replacedMs)
    const next = await leaderAmong(others)
    assert.ok(next.term > term)
    assert.equal(await leader.ask('isLeader'), false)
    for (const peer of others) await hosts.write(peer, others)
    // Their links appeared to be closed by the other side, which triggers a verification.
    const asked = await Promise.all(
      others.map(async (peer) => (await inspected(peer)).network.verifications ?? 0),
    )
    assert.ok(Math.max(...asked) > 0, 'some links closed as they would after a crash')

    const healed = monotonicMs()
    hosts.lan.accept(hosts.numberOf(leader))
    await hosts.together()
    report('healed: one view, one leader, equal replicas', [monotonicMs() - healed], healedMs)
    for (const peer of hosts.peers) assert.equal(await evidence(peer), 0, `${peer.name} saw none`)
    noneDead(others, since)
  })
})

/** Highest rank first. With equal logs and priorities, the greater id ranks higher. */
function byRank(peers: readonly PeerProcess[]): PeerProcess[] {
  return peers.toSorted((a, b) => (a.id > b.id ? -1 : 1))
}

/** Gives one peer false evidence. Asserts that all peers still write, and no other believes it. */
async function deceiveAndHeal(hosts: Hosts, deceived: PeerProcess, leader: PeerProcess) {
  const rest = hosts.peers.filter((peer) => peer !== deceived)
  const since = monotonicMs()
  hosts.lan.reject([hosts.numberOf(deceived)], hosts.numberOf(leader))
  await until('that host sees crash evidence', async () => (await evidence(deceived)) > 0, longMs)
  for (const peer of rest) await hosts.write(peer, rest)
  // That peer learns that the leader is alive, and asks for a relay.
  await hosts.write(deceived, hosts.peers)

  const healed = monotonicMs()
  hosts.lan.accept(hosts.numberOf(leader))
  await hosts.together()
  report('healed: one view, one leader, equal replicas', [monotonicMs() - healed], healedMs)
  for (const peer of rest) assert.equal(await evidence(peer), 0, `${peer.name} saw no crash`)
  noneDead(rest, since)
}

/** How often this peer saw evidence of a crash. */
async function evidence(peer: PeerProcess): Promise<number> {
  return (await inspected(peer)).marks['crash-evidence'] ?? 0
}
