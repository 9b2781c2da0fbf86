import assert from 'node:assert/strict'
import { onEachTransport } from '@quorate/test-support/each-transport'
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

const writes = 200

interface Shown {
  readonly marks: Readonly<Record<string, number>>
  readonly network: { readonly gossipIn: number; readonly gossipOut: number }
}

function shown(peer: Peer): Shown {
  return peer.inspect() as unknown as Shown
}

onEachTransport('learners', function (transport) {
  this.timeout(90_000)
  let peers: Peer[] = []

  afterEach(() => stopAll(peers))

  /** Starts three voters and some learners, with a `gossip` option for each group. */
  async function start(
    voters: boolean,
    learners: boolean,
    names = ['l1', 'l2'],
  ): Promise<[Peer[], Peer[]]> {
    const cluster = uniqueCluster('gossip')
    const initialVoters = await bootstrapPeers(3, { cluster, transport, gossip: voters, voters: 3 })
    peers = [...initialVoters]
    for (const name of names) {
      const learner = await createPeer({ cluster, transport, name, gossip: learners, voter: false })
      peers.push(learner)
      await within('it joins', learner.ready())
    }
    return [initialVoters, peers.slice(3)]
  }

  /** Writes from every peer in turn, then asserts that all replicas have every write. */
  async function share(): Promise<void> {
    for (let i = 0; i < writes; i++) {
      const peer = peers[i % peers.length] as Peer
      await within('it is acknowledged', peer.state.set(`/shared/${i}`, bytes(`value ${i}`)))
    }
    // A write may resolve at its caller before the leader has applied it.
    const revision = Math.max(...peers.map(({ state }) => state.cursor.revision))
    for (const peer of peers) {
      await until('it has caught up', () => peer.state.cursor.revision >= revision)
      for (let i = 0; i < writes; i++) {
        const entry = peer.state.local.get(`/shared/${i}`)
        assert.equal(text(entry?.value), `value ${i}`, `${peer.name} has ${i}`)
        assert.equal(entry?.version, 1)
      }
    }
  }

  it('receive committed entries over pubsub, and end with the same state', async () => {
    const [voters, learners] = await start(true, true)
    await share()
    const taken = (learner: Peer) => shown(learner).marks['gossip-taken'] ?? 0
    // A learner that missed a published entry, for example just after joining, is served by stream
    // for a second.
    await until('they receive nearly everything over pubsub', async () => {
      const before = learners.map(taken)
      for (let i = 0; i < 50; i++) await voters[0]?.state.set('/more', bytes(`${i}`))
      return learners.every((learner, i) => taken(learner) > (before[i] ?? 0) + 40)
    })
    for (const learner of learners) {
      const { network } = shown(learner)
      assert.ok(network.gossipIn > writes / 2)
      assert.equal(network.gossipOut, 0)
    }
    for (const voter of voters) assert.equal(shown(voter).network.gossipIn, 0)
    assert.ok(voters.some((voter) => shown(voter).network.gossipOut > writes / 2))
  })

  it('receive entries from a follower instead of the leader, once they are four', async () => {
    const [voters, learners] = await start(true, true, ['l1', 'l2', 'l3', 'l4'])
    const taken = (learner: Peer) => shown(learner).marks['gossip-taken'] ?? 0
    await until('they take what the leader has not published', async () => {
      const leader = await leaderOf(voters)
      const published = shown(leader).network.gossipOut
      const before = learners.map(taken)
      for (let i = 0; i < 20; i++) await leader.state.set('/more', bytes(`${i}`))
      const haveTaken = learners.every((learner, i) => taken(learner) > (before[i] ?? 0) + 10)
      return haveTaken && shown(leader).network.gossipOut === published
    })
  })

  for (const [name, voters, learners] of [
    ['nobody', false, false],
    ['no voter', false, true],
    ['no learner', true, false],
  ] as const) {
    it(`end with the same state when ${name} uses pubsub`, async () => {
      await start(voters, learners)
      await share()
      for (const peer of peers) {
        const { marks, network } = shown(peer)
        assert.deepEqual([network.gossipIn, network.gossipOut], [0, 0])
        assert.equal(marks['gossip-published'], undefined)
        assert.equal(marks['learner-asked'], undefined)
      }
    })
  }
})
