/** Peers that disagree about the count never own shards at the same time. */
import assert from 'node:assert/strict'
import { shardStatus, shards } from '@quorate/recipes'
import { Fleet, untilAborted } from './fleet.ts'

describe('the count of shards', function () {
  this.timeout(60_000)

  it('is refused if other peers use another, and the refusal moves no shard', async () => {
    await using fleet = await Fleet.create(4)
    const [a, b] = fleet.peers
    fleet.start(a)
    await fleet.untilEven([a])
    const moves = await fleet.movesOf(() =>
      assert.rejects(shards(b, 'work', { count: 8, previousCount: 2 }).run(untilAborted), {
        code: 'ERR_QUORATE_COUNT',
        data: { name: 'work', count: 8, actual: 4 },
        message: /pass count: 4, or add previousCount: 4/,
      }),
    )
    assert.deepEqual([moves, fleet.active(a).length], [0, 4])
  })

  it('is that of one peer if several start at once with different counts', async () => {
    await using fleet = await Fleet.create(1)
    const runs = fleet.peers.map((peer, i) => fleet.start(peer, { count: i + 1 }))
    await fleet.cluster.until(() => runs.filter(({ error }) => error).length === 2)
    const winner = runs.findIndex(({ error }) => error === undefined)
    await fleet.untilEven(fleet.peers.slice(winner, winner + 1), winner + 1)
    assert.equal(fleet.calls.length, winner + 1)
  })

  it('changes in a rolling deploy, once the last old function has returned', async () => {
    await using fleet = await Fleet.create(2)
    const [a, b, c] = fleet.peers
    const slow = Promise.withResolvers<void>()
    const old = fleet.start(a, { work: (owned) => untilAborted(owned).then(() => slow.promise) })
    await fleet.untilEven([a])
    const next = { count: 6, previousCount: 2 }
    fleet.start(b, next)
    await fleet.cluster.advance(1_000)
    assert.equal(shards(b, 'work', next).ownerOf('abc')?.id, a.id)

    // A replica of the old version can still start, and is not kept out by the one that waits.
    const restarted = fleet.start(c)
    await fleet.cluster.until(() => shardStatus(c, 'work').members.length === 2)
    restarted.stop()
    old.stop()
    await fleet.cluster.advance(1_000)
    assert.equal(fleet.calls.length, 2)

    fleet.start(c, next)
    slow.resolve()
    await fleet.untilEven([b, c], 6)
    assert.deepEqual(fleet.warnings, [])
  })

  it('may change while a peer is cut off, which then warns and waits instead of failing', async () => {
    await using fleet = await Fleet.create(2)
    const [a, b] = fleet.peers
    const old = fleet.start(a)
    await fleet.untilEven([a])
    const next = fleet.start(b, { count: 3, previousCount: 2 })
    fleet.cluster.partition(a)
    await fleet.untilEven([b], 3)
    fleet.cluster.heal()
    await fleet.cluster.until(() => fleet.warnings.length > 0)
    assert.match(fleet.warnings[0]?.text ?? '', /takes no shard while others use another count/)
    assert.equal(old.error, undefined)
    next.stop()
    await fleet.untilEven([a])
  })

  it('does not change under a running function if an operator deletes its key', async () => {
    await using fleet = await Fleet.create(2)
    const [a, b] = fleet.peers
    const slow = Promise.withResolvers<void>()
    const old = fleet.start(a, { work: () => slow.promise })
    await fleet.untilEven([a])
    await b.state.delete('/recipes/shards/work')
    fleet.start(b, { count: 5 })
    await fleet.cluster.advance(1_000)
    const codes = fleet.calls.map(({ owned }) => owned.signal.reason?.code)
    assert.deepEqual(codes, Array(2).fill('ERR_QUORATE_FORCE_RELEASED'))
    old.stop()
    slow.resolve()
    await fleet.untilEven([b], 5)
  })
})
