/** Leadership transfer between real peers: on request, by priority, and on stop. */
import assert from 'node:assert/strict'
import {
  bootstrapPeers,
  bytes,
  createPeer,
  leaderOf,
  stopAll,
  uniqueCluster,
} from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import { type Peer, QuorateError } from 'quorate'

/**
 * Writes sequentially at this peer. The returned function stops it and returns the number of
 * successful writes.
 */
function writing(peer: Peer): () => Promise<number> {
  let isOver = false
  const run = async () => {
    let count = 0
    while (!isOver) {
      await peer.state.set(`/load/${peer.name}`, bytes(String(count)))
      count++
    }
    return count
  }
  const done = run()
  // A failed write is reported when the caller stops the load.
  done.catch(() => {})
  return () => {
    isOver = true
    return done
  }
}

for (const algorithm of ['bully', 'ring'] as const) {
  describe(`transfer of leadership (${algorithm})`, function () {
    this.timeout(60_000)
    let peers: Peer[] = []

    beforeEach(async () => {
      peers = await bootstrapPeers(3, {
        cluster: uniqueCluster('transfer'),
        election: { algorithm },
        // A step of a transfer fails after four rounds, which a busy machine can exceed by default.
        timing: { roundMs: 100 },
      })
    })

    afterEach(() => stopAll(peers))

    it('moves leadership to the named peer and back, and no write fails', async () => {
      const first = await leaderOf(peers)
      const target = peers.find((peer) => peer !== first) ?? assert.fail()
      const loads = peers.map(writing)
      const tokens = [first.leadership?.fencingToken]
      await within('the first transfer', first.transferLeadership(target.id))
      assert.equal(first.isLeader, false)
      assert.equal(first.leader?.id, target.id)
      assert.equal(await leaderOf(peers), target)
      tokens.push(target.leadership?.fencingToken)
      await within('the second transfer', target.transferLeadership(first.id))
      assert.equal(await leaderOf(peers), first)
      tokens.push(first.leadership?.fencingToken)
      const [before = 0n, then = 0n, now = 0n] = tokens
      assert.ok(before > 0n && then > before && now > then, 'each leader has a higher token')
      const counts = await within('the writes', Promise.all(loads.map((stop) => stop())))
      assert.ok(Math.min(...counts) > 0)
    })

    it('rejects on a follower, for an unknown target, and on an aborted signal', async () => {
      const leader = await leaderOf(peers)
      const follower = peers.find((peer) => peer !== leader) ?? assert.fail()
      await assert.rejects(follower.transferLeadership(leader.id), (error: unknown) => {
        assert.ok(error instanceof QuorateError)
        assert.equal(error.code, 'ERR_QUORATE_NOT_LEADER')
        assert.ok(error.message.includes(leader.name) && error.message.includes(leader.id))
        return true
      })
      await assert.rejects(leader.transferLeadership('nobody'), /is not another voter/)
      await assert.rejects(leader.transferLeadership(7 as unknown as string), /id must be/)
      const signal = AbortSignal.abort(new Error('not now'))
      await assert.rejects(leader.transferLeadership(follower.id, { signal }), /not now/)
      await leader.transferLeadership(leader.id)
      assert.equal(await leaderOf(peers), leader)
    })

    it('happens before the leader stops, so the others do not wait for the election timeout', async () => {
      const leader = await leaderOf(peers)
      const rest = peers.filter((peer) => peer !== leader)
      const loads = rest.map(writing)
      await leader.stop()
      const next = await leaderOf(rest)
      await within('the writes', Promise.all(loads.map((stop) => stop())))
      const marks = (peer: Peer) => (peer.inspect() as { marks: Record<string, number> }).marks
      assert.equal(marks(next)['hand-over-taken'], 1)
    })
  })
}

describe('priority and algorithm', function () {
  this.timeout(60_000)
  const peers: Peer[] = []
  afterEach(() => stopAll(peers.splice(0)))

  it('the voter of the highest priority leads', async () => {
    const cluster = uniqueCluster('priority')
    for (const priority of [-1, 0, 3]) {
      peers.push(await createPeer({ cluster, priority, bootstrap: { expect: 3 } }))
    }
    const [, , best] = peers
    await until('the voter with the highest priority leads', () =>
      peers.every(({ leader }) => leader?.id === best?.id),
    )
  })

  it('a peer with a different algorithm adopts that of the cluster, and its warning names both', async () => {
    const cluster = uniqueCluster('algorithm')
    const first = await createPeer({ cluster, bootstrap: { expect: 1 } })
    peers.push(first)
    await within('the first is ready', first.ready())
    const warnings: string[] = []
    const logger = {
      ...console,
      debug() {},
      info() {},
      warn: (one) => warnings.push(one.difference),
    }
    const other = await createPeer({ cluster, election: { algorithm: 'ring' }, logger })
    peers.push(other)
    await within('the other one is ready', other.ready())
    assert.deepEqual(warnings.filter(Boolean), ['algorithm is ring here and bully in the cluster'])
  })
})
