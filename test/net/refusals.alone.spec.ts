/** A firewall refuses connections to a running peer, which looks like a crash. No peer takes it for one. */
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
  leaderLost,
  longMs,
  noneDead,
  replacedMs,
  report,
} from './hosts.ts'

onTcpAlone('hosts and a firewall that rejects', 'over QUIC nothing proves a crash', function () {
  this.timeout(240_000)
  let hosts: Hosts | undefined

  afterEach(async () => await hosts?.remove())

  it('from one host to the leader: no peer sees a crash, and the leader stays', async () => {
    hosts = await Hosts.found(5)
    const { leader, term, others } = await leaderAmong(hosts.peers)
    const [rejected] = others as [PeerProcess]
    const since = monotonicMs()
    hosts.lan.reject([hosts.numberOf(rejected)], hosts.numberOf(leader))
    await until('its link is reset', () => hasChecked(rejected), longMs)
    // That peer asks for a relay.
    for (const peer of hosts.peers) await hosts.write(peer, hosts.peers)

    const healed = monotonicMs()
    hosts.lan.accept(hosts.numberOf(leader))
    await hosts.together()
    report('healed: one view, one leader, equal replicas', [monotonicMs() - healed], healedMs)
    for (const peer of hosts.peers) assert.equal(await evidence(peer), 0, `${peer.name} saw none`)
    noneDead(hosts.peers, since)
    const after = await leaderAmong(hosts.peers)
    assert.deepEqual([after.leader.name, after.term], [leader.name, term])
  })

  it('between the peers of one machine: only the one that is killed counts as crashed', async () => {
    const one = new Hosts(1)
    hosts = one
    await one.gather([7_400, 7_401, 7_402].map((port) => one.start(1, 3, port)))
    const since = monotonicMs()
    one.lan.reject([1], 1)
    await until(
      'a link is reset',
      async () => (await Promise.all(one.peers.map(hasChecked))).includes(true),
      longMs,
    )
    await leaderLost(one.peers, since)
    one.lan.accept(1)
    await one.together()
    for (const peer of one.peers) assert.equal(await evidence(peer), 0, `${peer.name} saw none`)

    const { leader, others } = await leaderAmong(one.peers)
    await leader.kill()
    for (const peer of others)
      await until('the system confirms it', async () => (await evidence(peer)) > 0, longMs)
  })

  it('only a peer on the same machine gives evidence, and not one whose address that machine gets', async () => {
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
      await until('its link is reset', () => hasChecked(peer), longMs)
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

async function hasChecked(peer: PeerProcess): Promise<boolean> {
  return ((await inspected(peer)).network.verifications ?? 0) > 0
}

/** How often this peer saw evidence of a crash. */
async function evidence(peer: PeerProcess): Promise<number> {
  return (await inspected(peer)).marks['crash-evidence'] ?? 0
}
