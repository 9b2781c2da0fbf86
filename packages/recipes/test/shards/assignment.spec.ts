/** Properties of the pure assignment, over seeded histories of joins and departures. */
import assert from 'node:assert/strict'
import { seededRandom } from '@quorate/kernel'
import { shardsToClaim, shareOf } from '../../src/shards/assignment.ts'

interface Model {
  readonly count: number
  readonly members: string[]
  readonly owners: Map<number, string>
}

function shardsOf({ owners }: Model, member: string): number[] {
  const shards: number[] = []
  for (const [shard, owner] of owners) if (owner === member) shards.push(shard)
  return shards
}

/** Lets random members release or claim a few shards at a time, until none has anything to do. */
function settle(model: Model, below: (n: number) => number): void {
  for (let busy = [...model.members]; busy.length > 0;) {
    const member = busy[below(busy.length)] as string
    const surplus = shardsOf(model, member).slice(shareOf(model, member))
    const claims = shardsToClaim(model, member)
    for (const shard of surplus.slice(0, 1 + below(40))) model.owners.delete(shard)
    for (const shard of claims.slice(0, 1 + below(40))) {
      assert.equal(model.owners.has(shard), false)
      model.owners.set(shard, member)
    }
    const isIdle = surplus.length + claims.length === 0
    busy = isIdle ? busy.filter((other) => other !== member) : [...model.members]
  }
}

/** No even assignment keeps more shards than one that gives the larger shares to the largest owners. */
function fewestMoves(model: Model): number {
  const { count, members } = model
  const sizes = members.map((member) => shardsOf(model, member).length).sort((a, b) => b - a)
  const share = (i: number) => Math.floor(count / sizes.length) + Number(i < count % sizes.length)
  return count - sizes.reduce((kept, size, i) => kept + Math.min(size, share(i)), 0)
}

describe('the assignment of shards', function () {
  this.timeout(60_000)

  it('is even and moves the fewest shards, whichever members join and leave', () => {
    for (let seed = 1; seed <= 120; seed++) {
      const random = seededRandom(seed)
      const below = (n: number) => Math.floor(random.next() * n)
      const count = seed % 40 === 0 ? 1_024 : 1 + below(70)
      const model: Model = { count, members: [], owners: new Map() }
      for (let step = 0; step < 25; step++) {
        for (let left = below(3); left > 0 && model.members.length > 0; left--) {
          const [gone = ''] = model.members.splice(below(model.members.length), 1)
          for (const shard of shardsOf(model, gone)) model.owners.delete(shard)
        }
        for (let joined = below(4); joined > 0; joined--) model.members.push(`${step}.${joined}`)
        if (model.members.length === 0) continue
        const before = new Map(model.owners)
        const fewest = fewestMoves(model)
        settle(model, below)
        const sizes = model.members.map((member) => shardsOf(model, member).length)
        const moved = [...model.owners].filter(([shard, owner]) => before.get(shard) !== owner)
        const where = `seed ${seed}, step ${step}`
        assert.equal(model.owners.size, count, where)
        assert.ok(Math.max(...sizes) - Math.min(...sizes) <= 1, where)
        assert.equal(moved.length, fewest, where)
      }
    }
  })

  it("gives members different shards to claim, and one member's claim changes no other's", () => {
    const model: Model = { count: 11, members: ['a', 'b', 'c'], owners: new Map([[1, 'b']]) }
    const claims = () => model.members.map((member) => shardsToClaim(model, member))
    assert.deepEqual(claims(), [
      [0, 2, 3, 4],
      [5, 6, 7],
      [8, 9, 10],
    ])
    model.owners.set(5, 'b').set(6, 'b')
    assert.deepEqual(claims(), [[0, 2, 3, 4], [7], [8, 9, 10]])
  })

  it('leaves a departing member the shards that it still has, and gives it no other', () => {
    const model: Model = { count: 3, members: ['b'], owners: new Map([[1, 'a']]) }
    assert.deepEqual(shardsToClaim(model, 'b'), [0, 2])
    assert.deepEqual(shardsToClaim(model, 'a'), [])
    assert.equal(shareOf(model, 'a'), 0)
  })
})
