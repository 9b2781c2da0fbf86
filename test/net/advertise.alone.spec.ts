/**
 * Peers that are reached through ports that a gateway publishes, as for containers. The gateway
 * refuses connections when they are gone, and may do so while they run. No peer may take that for a
 * crash (docs/explanation/crash-evidence.md), although the gateway is in the same subnet as the others.
 */
import assert from 'node:assert/strict'
import { transport } from '@quorate/test-support/each-transport'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { bytes } from '@quorate/test-support/peers'
import { leaderAmong, type PeerProcess } from '@quorate/test-support/processes/peer-process'
import { until } from '@quorate/test-support/until'
import { Gateway } from './gateway.ts'
import {
  deathKnown,
  Hosts,
  healedMs,
  inspected,
  leaderKnown,
  longMs,
  minSuspicionMs,
  noneDead,
  replacedMs,
  report,
  silentDeathMs,
} from './hosts.ts'

describe('hosts behind a gateway that translates addresses', function () {
  this.timeout(240_000)
  let lan: Awaited<ReturnType<typeof found>> | undefined

  afterEach(async () => await lan?.hosts.remove())

  it('one of five works with the others, survives a leader crash, and is declared dead when killed', async () => {
    lan = await found({ behind: 1, beside: 4, priority: -1 })
    const { hosts, inner, outer } = lan
    const { leader, term } = await leadAmong(outer, hosts)
    const others = outer.filter((peer) => peer !== leader)
    const left = [...inner, ...others]
    const since = monotonicMs()
    await leader.kill()
    report('next leader known', await leaderKnown(left, term, since), replacedMs)
    for (const peer of left) await hosts.write(peer, left)

    const [behind] = inner as [PeerProcess]
    await behind.ask('state.create', '/held', bytes('x'), { ephemeral: true })
    await killWithoutEvidence(behind, others)
    for (const peer of others) await hosts.write(peer, others)
    const isGone = async () => (await others[0]?.ask('state.get', '/held')) === undefined
    await until('its ephemeral key is gone', isGone, longMs)
    noneDead(others, since)
  })

  it('two reach each other through the gateway; one leads, is killed, and is replaced', async () => {
    lan = await found({ behind: 2, beside: 3, priority: 1 })
    const { hosts, inner } = lan
    const { leader, term } = await leadAmong(inner, hosts)
    const left = hosts.peers.filter((peer) => peer !== leader)
    const since = monotonicMs()
    await killWithoutEvidence(leader, left)
    report('next leader known', await leaderKnown(left, term, since), replacedMs)
    for (const peer of left) await hosts.write(peer, left)
    noneDead(left, since)
  })

  it('the gateway refuses connections to a running leader: the timeouts decide', async () => {
    lan = await found({ behind: 1, beside: 4, priority: 1 })
    const { hosts, gateway, inner, outer } = lan
    const { leader, term } = await leadAmong(inner, hosts)
    const since = monotonicMs()
    gateway.refuse()
    report('next leader known', await leaderKnown(outer, term, since), replacedMs)
    assert.equal(await leader.ask('isLeader'), false)
    for (const peer of outer) await hosts.write(peer, outer)
    const ended = await Promise.all(
      outer.map(async (peer) => (await inspected(peer)).network.linksClosedByRemote ?? 0),
    )
    // Over TCP some links closed as they would after a crash. Over QUIC none did.
    assert.equal(Math.max(...ended) > 0, transport === 'tcp')

    const healed = monotonicMs()
    gateway.accept()
    await hosts.together()
    report('healed: one view, one leader, equal replicas', [monotonicMs() - healed], healedMs)
    assert.deepEqual(await evidence(outer), [0, 0, 0, 0], 'no peer saw a crash')
    noneDead(outer, since)
  })
})

interface Setting {
  /** The number of peers behind the gateway, which is not a member itself. */
  readonly behind: number
  /** The number of peers directly on the LAN. */
  readonly beside: number
  /** The priority of the peers behind the gateway. The others have 0. */
  readonly priority: number
}

async function found({ behind, beside, priority }: Setting) {
  const hosts = new Hosts(beside + 1)
  const gateway = new Gateway(hosts.lan, beside + 1)
  const expect = behind + beside
  const inner = Array.from({ length: behind }, (_, i) =>
    hosts.startBehind(gateway.addHost(7_500 + 100 * i), { expect, priority }),
  )
  const outer = hosts.lan.numbers.slice(0, beside).map((number) => hosts.start(number, expect))
  await hosts.gather([...inner, ...outer])
  return { hosts, gateway, inner: await Promise.all(inner), outer: await Promise.all(outer) }
}

/** Waits until one of these peers, which have the highest priority, is the leader. */
async function leadAmong(some: readonly PeerProcess[], { peers }: Hosts) {
  const look = async () => {
    const it = await leaderAmong(peers)
    return some.includes(it.leader) && it
  }
  return await until('one of them leads', look, longMs)
}

/**
 * Kills the victim, and asserts that it is declared dead by suspicion and not by crash evidence.
 */
async function killWithoutEvidence(victim: PeerProcess, by: readonly PeerProcess[]): Promise<void> {
  const before = await evidence(by)
  const since = monotonicMs()
  await victim.kill()
  const known = await deathKnown(victim, by, since)
  report('known dead', known, silentDeathMs)
  assert.ok((known[0] ?? 0) >= minSuspicionMs, 'not before a suspicion could end')
  assert.deepEqual(await evidence(by), before, 'no peer saw a crash')
}

/** How often each peer saw evidence of a crash. */
function evidence(peers: readonly PeerProcess[]): Promise<number[]> {
  return Promise.all(
    peers.map(async (peer) => (await inspected(peer)).marks['crash-evidence'] ?? 0),
  )
}
