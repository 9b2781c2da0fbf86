import assert from 'node:assert/strict'
import { setImmediate } from 'node:timers/promises'
import { integerBelow, seededRandom } from '@quorate/kernel'
import { openPorts } from '@quorate/runtime'
import {
  bootstrapPeers,
  bytes,
  createPeer,
  leaderOf,
  stopAll,
  text,
  uniqueCluster,
} from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import { hostileLinks } from './hostile-links.ts'
import { randomBytes, variants } from './hostile-packets.ts'

const seed = Number(process.env.QUORATE_FUZZ_SEED ?? 20_261_123)

describe(`hostile bytes at a running cluster, seed ${seed}`, function () {
  this.timeout(60_000)
  let peers: Peer[] = []
  let recorder: Awaited<ReturnType<typeof openPorts>>
  const recorded: Uint8Array[] = []
  const deaths: string[] = []

  before(async () => {
    // A seed that never answers. It has the key, so that its datagrams reach the decoders.
    const cluster = uniqueCluster('hostile')
    const listen = { host: '127.0.0.1', port: 0 }
    recorder = await openPorts({ cluster, listen, discovery: { lan: false, seeds: [] } })
    recorder.open((input) => void (input.type === 'datagram' && recorded.push(input.bytes)))
    const discovery = { seeds: [recorder.address], lan: true }
    peers = await bootstrapPeers(2, { cluster })
    peers.push(await createPeer({ cluster, discovery }))
    await leaderOf(peers)
    for (const peer of peers) {
      peer.on('member:dead', ({ member }) => {
        if (peers.some(({ id }) => id === member.id)) deaths.push(`${peer.name}: ${member.name}`)
      })
    }
    await until('real datagrams are recorded', () => recorded.length > 0)
  })

  after(async () => {
    await recorder.close()
    await stopAll(peers)
  })

  async function send(address: string, message: Uint8Array) {
    recorder.datagrams.send(address, message.subarray(0, 1_350))
    await setImmediate()
  }

  /** Runs `hit` against each peer, then asserts that the cluster still works. */
  async function unharmed(hit: (peer: Peer) => Promise<void>) {
    for (const peer of peers) await hit(peer)
    // The leader may change: three peers in one busy process can miss their heartbeats.
    await leaderOf(peers)
    for (const [i, peer] of peers.entries()) {
      await peer.state.set(`/healthy/${i}`, bytes('yes'))
      assert.equal(text((await peer.state.get(`/healthy/${i}`))?.value), 'yes')
    }
    // A forged datagram can make a member suspect for a while.
    await until('all members are alive in every view', () =>
      peers.every((peer) => peers.every(({ id }) => peer.members.get(id)?.status === 'alive')),
    )
    assert.deepEqual(deaths, [], 'no member was declared dead')
  }

  it('random datagrams of every length are dropped and counted', async () => {
    const random = seededRandom(seed)
    const before = dropped(peers)
    await unharmed(async ({ address }) => {
      for (let i = 0; i < 300; i++) {
        await send(address, randomBytes(random, integerBelow(random, 1_350)))
      }
    })
    assert.ok(dropped(peers) > before, 'dropped datagrams are counted')
  })

  it('real datagrams, truncated, repeated, mixed and with flipped bits, do no harm', async () => {
    const random = seededRandom(seed + 1)
    await unharmed(async ({ address }) => {
      for (let i = 0; i < 300; i++) {
        const packet = recorded[integerBelow(random, recorded.length)] ?? new Uint8Array()
        for (const variant of variants(random, packet)) await send(address, variant)
      }
    })
  })

  it('random bytes and broken handshakes on the connection port do no harm', async () => {
    const random = seededRandom(seed + 2)
    await unharmed((peer) => hostileLinks.knock(peer, random))
  })

  it('connections that stay silent, or stop during the handshake, do no harm', async () => {
    const end = await hostileLinks.hang(peers)
    await unharmed(async () => {})
    end()
  })
})

/** How many datagrams these peers have dropped, for any reason. */
function dropped(peers: readonly Peer[]): number {
  let sum = 0
  for (const peer of peers) {
    const { marks } = peer.inspect() as { marks: Record<string, number> }
    for (const [mark, count] of Object.entries(marks)) {
      if (mark.startsWith('datagram-dropped')) sum += count
    }
  }
  return sum
}
