import assert from 'node:assert/strict'
import { seededRandom } from '@quorate/kernel'
import { outranks } from '../../src/view/member.ts'
import { MemberTable } from '../../src/view/member-table.ts'
import { member, update } from '../support/single-machine.ts'

function table(): MemberTable {
  return new MemberTable('me', seededRandom(1))
}

function put(to: MemberTable, n: number, status: 'alive' | 'dead' | 'left', now = 0): void {
  const about = member(n, { status })
  to.put({ member: about, update: update(about), suspicion: undefined }, now)
}

describe('outranks', () => {
  it('orders by incarnation, then by how final the status is, and nothing outranks itself', () => {
    const statuses = ['alive', 'suspect', 'dead', 'left'] as const
    const all = [1, 2].flatMap((incarnation) =>
      statuses.map((status) => member(1, { incarnation, status })),
    )
    for (const [a, one] of all.entries()) {
      for (const [b, other] of all.entries()) assert.equal(outranks(one, other), a > b)
    }
  })
})

describe('MemberTable', () => {
  it('probes and samples only live members, never itself', () => {
    const view = table()
    const self = member(0, { id: 'me' })
    view.put({ member: self, update: update(self), suspicion: undefined }, 0)
    for (let n = 1; n <= 6; n++) put(view, n, 'alive')
    put(view, 3, 'dead')
    put(view, 4, 'left')
    const probed = Array.from({ length: 8 }, () => view.nextToProbe()?.member.id)
    assert.deepEqual([...new Set(probed)].sort(), ['m1', 'm2', 'm5', 'm6'])
    assert.deepEqual(
      view
        .sample(9)
        .map((entry) => entry.member.id)
        .sort(),
      ['m1', 'm2', 'm5', 'm6'],
    )
    assert.ok(!view.sample(9, 'm1').some((entry) => entry.member.id === 'm1'))
    assert.equal(view.sample(2).length, 2)
    assert.equal(view.liveOthers, 4)
    assert.equal(view.members().length, 7)
  })

  it('skips no member after a death or a join in the middle of a round', () => {
    for (let seed = 0; seed < 20; seed++) {
      const view = new MemberTable('me', seededRandom(seed))
      for (let n = 1; n <= 6; n++) put(view, n, 'alive')
      const next = () => view.nextToProbe()?.member.id ?? ''
      const done = [next(), next(), next()]
      const dead = done[1] ?? ''
      put(view, Number(dead.slice(1)), 'dead')
      const rest = [next(), next(), next()]
      assert.equal(new Set([...done, ...rest]).size, 6, `death, seed ${seed}`)

      const early = [next(), next()]
      put(view, 7, 'alive')
      const late = [next(), next(), next()]
      // The new member may come in this round or the next. No member is probed twice.
      for (const id of early) assert.ok(!late.includes(id), `join, seed ${seed}: ${id} again`)
      assert.equal(new Set(late).size, 3)
    }
  })

  it('delays no other member when one is probed out of turn', () => {
    const inTurn = () => {
      const view = table()
      for (let n = 1; n <= 6; n++) put(view, n, 'alive')
      return view
    }
    const next = (view: MemberTable) => view.nextToProbe()?.member.id ?? ''
    const undisturbed = inTurn()
    const order = Array.from({ length: 6 }, () => next(undisturbed))
    const view = inTurn()
    const [, , third = '', , fifth = ''] = order
    assert.ok(view.takeFromRound(fifth) && view.takeFromRound(third))
    assert.ok(!view.takeFromRound(fifth), 'once in a round')
    const rest = Array.from({ length: 4 }, () => next(view))
    assert.deepEqual(
      rest,
      order.filter((id) => id !== third && id !== fifth),
    )
  })

  it('only the dead are probed again, not those that left', () => {
    const view = table()
    put(view, 1, 'left')
    assert.equal(view.randomDead(), undefined)
    put(view, 2, 'dead')
    assert.equal(view.randomDead()?.member.id, 'm2')
  })

  it('reaps tombstones by age, and exactly at the time that it names', () => {
    const view = table()
    put(view, 1, 'alive')
    put(view, 1, 'dead', 0.1)
    put(view, 2, 'dead', 7)
    assert.equal(view.oldestTombstone, 0.1)
    assert.deepEqual(
      view.reap(60_000.2, 0.1 + 60_000.2).map(({ id }) => id),
      ['m1'],
    )
    assert.equal(view.get('m1'), undefined)
    assert.equal(view.oldestTombstone, 7)
  })

  it('a tombstone is gone when its owner is back', () => {
    const view = table()
    put(view, 1, 'dead', 0)
    put(view, 1, 'alive', 1)
    assert.deepEqual(view.reap(10, 1_000), [])
    assert.equal(view.get('m1')?.member.status, 'alive')
  })

  it('bounds tombstones: the oldest goes', () => {
    const view = table()
    for (let n = 0; n < 1_025; n++) put(view, n, 'dead', n)
    assert.equal(view.tombstones, 1_024)
    assert.equal(view.get('m0'), undefined)
  })

  it('equal views have equal digests, whatever the order; any difference shows', () => {
    const one = table()
    const other = table()
    for (const n of [1, 2, 3]) put(one, n, 'alive')
    for (const n of [3, 1, 2]) put(other, n, 'alive')
    assert.equal(one.digest(), other.digest())
    put(other, 4, 'dead')
    assert.equal(one.digest(), other.digest(), 'tombstones do not count')
    const raised = member(2, { incarnation: 2 })
    other.put({ member: raised, update: update(raised), suspicion: undefined }, 0)
    assert.notEqual(one.digest(), other.digest())
  })
})
