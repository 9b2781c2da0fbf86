import assert from 'node:assert/strict'
import { type ChildProcess, fork } from 'node:child_process'
import { randomFillSync } from 'node:crypto'
import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { parseAddress } from '@quorate/kernel'
import { onEachTransport } from '@quorate/test-support/each-transport'
import { trackProcess } from '@quorate/test-support/leftovers'
import {
  bootstrapPeers,
  bytes,
  createPeer,
  leaderOf,
  stopAll,
  text,
  uniqueCluster,
} from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import type { Attack, Learned } from './unauthenticated-program.ts'

const program = new URL('unauthenticated-program.ts', import.meta.url)
const secret = 'what no stranger knows'
const mib = 2 ** 20

onEachTransport('a process without the secret', function (transport) {
  this.timeout(120_000)
  const cluster = uniqueCluster('besieged')
  // The peers and the hostile process share few cores, and this test is not about speed.
  const timing = { electionTimeoutMs: 4_000, leaseMs: 3_000, sessionTimeoutMs: 20_000 }
  let peers: Peer[] = []
  let recorder: Socket
  let child: ChildProcess | undefined
  const recorded: Uint8Array[] = []

  before(async () => {
    // A seed that never answers, to record datagrams as an outsider could.
    recorder = createSocket('udp4').bind(0, '127.0.0.1')
    await once(recorder, 'listening')
    recorder.on('message', (packet) => recorded.push(Uint8Array.from(packet)))
    // It is listed afterwards, because `expect` waits for a majority of a list to answer.
    const seeds: string[] = []
    const discovery = { resolve: () => seeds, lan: true }
    peers = await bootstrapPeers(3, { cluster, transport, secret, timing, discovery })
    seeds.push(`127.0.0.1:${recorder.address().port}`)
    await until('datagrams of all are recorded', () => recorded.length >= 6, 30_000)
  })

  after(async () => {
    child?.kill('SIGKILL')
    recorder.close()
    await stopAll(peers)
  })

  async function attack(options: Pick<Attack, 'connections' | 'datagrams'>): Promise<Learned> {
    const attacker = fork(program, [], {
      serialization: 'advanced',
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    })
    child = trackProcess(attacker)
    const members = peers.map(({ id, address }) => ({ id, address }))
    attacker.send({ cluster, transport, members, recorded, ...options } satisfies Attack)
    const [learned] = await within('the attack is over', once(attacker, 'message'), 90_000)
    return learned as Learned
  }

  /** Sends a recorded datagram many times, each time with a new salt. */
  async function sendAsNewSenders(address: string, count: number): Promise<void> {
    const { host, port } = parseAddress(address) ?? assert.fail('an address')
    const socket = createSocket('udp4')
    const sent = Array.from({ length: count }, () => {
      const packet = randomFillSync(Uint8Array.from(recorded[0]), 1, 16)
      return new Promise((resolve) => socket.send(packet, port, host, resolve))
    })
    await Promise.all(sent)
    socket.close()
  }

  it('cannot join or harm the cluster with 1,000 connections and 100,000 datagrams', async () => {
    const { id, term } = await leaderOf(peers)
    const events: string[] = []
    for (const peer of peers) {
      peer.on('member:dead', ({ member }) =>
        events.push(`${peer.name} declared ${member.name} dead`),
      )
      peer.on('member:join', ({ member }) => events.push(`${peer.name} let ${member.name} in`))
      peer.on('leader:change', ({ leader }) => events.push(`${leader?.name} leads`))
    }
    const before = process.memoryUsage().rss
    const { answers, inputs } = await attack({ connections: 1_000, datagrams: 100_000 })
    const grown = process.memoryUsage().rss - before
    const areWell = answering(peers)
    await until('all answer each other', () => events.length > 0 || areWell(), 30_000)
    assert.deepEqual(events, [])
    assert.ok(grown < 250 * mib, `memory grew by ${Math.round(grown / mib)} MiB`)
    for (const peer of peers) {
      assert.deepEqual([peer.leader?.id, peer.term], [id, term])
      assert.equal(peer.members.list().length, 3)
      const counted = () => (peer.inspect() as { network: Record<string, number> }).network
      for (const counter of [
        'datagramsUnopened',
        'datagramsReplayed',
        'datagramsMismatched',
        'inboundRefused',
        // Raw connections do not get that far over QUIC; see the runtime's tests.
        ...(transport === 'tcp' ? ['inboundTurnedAway'] : []),
      ]) {
        // Received packets may still be queued behind a large backlog.
        await until(`${peer.name}: ${counter}`, () => (counted()[counter] ?? 0) > 0)
      }
      // A peer that is busy with the connections can read the flood more slowly than its rate
      // limit allows. Without the connections, a burst exceeds the limit on a slow machine too.
      const untried = counted().datagramsUntried
      await until(`${peer.name} limits the rate of new senders`, async () => {
        await sendAsNewSenders(peer.address, 2_000)
        return counted().datagramsUntried > untried
      })
    }
    // Its own ports found addresses, and were refused everywhere.
    assert.deepEqual(inputs, ['discovered', 'link-failed', 'not-admitted'])
    for (const answer of answers) {
      assert.equal(answer[0], 0x51, 'the replies are encrypted')
      const seen = Buffer.from(answer).toString('latin1')
      for (const known of [cluster, ...peers.map((peer) => peer.id)])
        assert.ok(!seen.includes(known))
    }
  })

  it('leaves the cluster working and accepting new peers', async () => {
    for (const [i, peer] of peers.entries()) {
      await peer.state.set(`/after/${i}`, bytes('yes'))
      assert.equal(text((await peer.state.get(`/after/${i}`))?.value), 'yes')
    }
    const joiner = await createPeer({ cluster, transport, secret, timing })
    peers.push(joiner)
    await within('it joins', joiner.ready())
  })
})

/**
 * Whether every peer has answered every other since this call, and none is suspect. An earlier
 * silence, which takes seconds to become a death, has then ended.
 */
function answering(peers: readonly Peer[]): () => boolean {
  const pairs = peers.flatMap(({ id: self, members }) => {
    const others = peers.filter(({ id }) => id !== self)
    return others.map(({ id }) => ({ members, id, before: members.roundTripMs(id) }))
  })
  return () =>
    pairs.every(
      ({ members, id, before }) =>
        members.get(id)?.status === 'alive' && members.roundTripMs(id) !== before,
    )
}
