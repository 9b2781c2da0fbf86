/**
 * The network drops datagrams but passes streams, as a firewall may. A member that does not answer
 * is also probed over a link before it is suspected (docs/explanation/membership.md).
 */
import assert from 'node:assert/strict'
import { onTcpAlone } from '@quorate/test-support/each-transport'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { leaderAmong, type PeerProcess } from '@quorate/test-support/processes/peer-process'
import { until } from '@quorate/test-support/until'
import { cutDeathMs, Hosts, inspected, longMs, noneDead, report } from './hosts.ts'

/**
 * A host receives at most eight in a round of probes, which takes over 2 s while heartbeats replace
 * most probes. After this many, each host has had an answer from every other.
 */
const roundOfDatagrams = 20

onTcpAlone('hosts whose datagrams are dropped', 'QUIC itself uses datagrams', function () {
  this.timeout(240_000)
  let hosts: Hosts

  before(async () => {
    hosts = await Hosts.found(5)
  })

  afterEach(() => hosts.lan.passDatagrams())

  after(async () => await hosts?.remove())

  for (const { what, some, others } of [
    { what: 'between two', some: [1], others: [2] },
    { what: 'to one and from it', some: [1], others: [2, 3, 4, 5] },
    { what: 'between all', some: [1, 2, 3, 4, 5], others: [1, 2, 3, 4, 5] },
  ]) {
    it(`${what}: no peer is declared dead, the leader stays, and the counter rises and then stops`, async () => {
      const { peers, lan } = hosts
      const { leader, term } = await leaderAmong(peers)
      const since = monotonicMs()
      const before = await blocked(peers)
      lan.blockDatagrams(some, others)
      // Long enough for all peers to declare a silent member dead.
      while (monotonicMs() - since < cutDeathMs) {
        for (const peer of peers) await hosts.write(peer, peers)
      }
      noneDead(peers, since)
      // Between two peers, a relayed probe may always answer first for one of them.
      const rising = (now: readonly number[]) => now.filter((times, i) => times > (before[i] ?? 0))
      const least = what === 'between two' ? 1 : peers.length
      const isNoticed = async () => rising(await blocked(peers)).length >= least
      await until('it is noticed', isNoticed, longMs)

      const lifted = monotonicMs()
      lan.passDatagrams()
      await until('the counter stops rising', () => isQuiet(peers), longMs)
      report('unblocked, and the counter has stopped', [monotonicMs() - lifted])
      noneDead(peers, since)
      await hosts.together()
      const still = await leaderAmong(peers)
      assert.deepEqual(
        [still.leader.name, still.term],
        [leader.name, term],
        'the leader and term are unchanged',
      )
    })
  }
})

/** How often each peer noticed a member that answers only over a link. */
function blocked(peers: readonly PeerProcess[]): Promise<number[]> {
  return Promise.all(
    peers.map(async (peer) => (await inspected(peer)).marks['datagrams-blocked'] ?? 0),
  )
}

/** Whether a full round of datagrams arrives without any member answering only over a link. */
async function isQuiet(peers: readonly PeerProcess[]): Promise<boolean> {
  const heard = () =>
    Promise.all(peers.map(async (peer) => (await inspected(peer)).network.datagramsIn ?? 0))
  const [before, start] = [await blocked(peers), await heard()]
  const isRound = async () =>
    (await heard()).every((count, i) => count - (start[i] ?? 0) >= roundOfDatagrams)
  await until('datagrams arrive', isRound, longMs)
  return String(await blocked(peers)) === String(before)
}
