import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import {
  type Contender,
  exclusive,
  type GrantRule,
  sharedWith,
  upTo,
} from '../../src/locks/rules.ts'

const rules: Record<string, GrantRule> = { read: sharedWith('read'), write: exclusive }
const isWoken = (blockers: readonly Contender[], gone: Contender) => blockers.includes(gone)

function queueOf(modes: readonly string[]): Contender[] {
  return modes.map((mode, i) => ({ path: `/q/${i}`, mode }))
}

/** Returns the holders, applying the rule for each contender's mode. */
function holders(queue: readonly Contender[], of: (mode: string) => GrantRule): Contender[] {
  return queue.filter(({ mode }, i) => of(mode)(queue.slice(0, i)).length === 0)
}

describe('rules of a queue', () => {
  it('exclusive: the first one holds, each other one waits for the one before it', () => {
    const queue = queueOf(['a', 'a', 'a'])
    assert.deepEqual(
      holders(queue, () => exclusive),
      [queue[0]],
    )
    assert.deepEqual(exclusive(queue.slice(0, 2)), [queue[1]])
  })

  it('shared: readers hold together, and wait for the last writer before them', () => {
    const queue = queueOf(['read', 'read', 'write', 'read', 'write', 'read'])
    const of = (mode: string) => rules[mode] ?? exclusive
    assert.deepEqual(holders(queue, of), queue.slice(0, 2))
    assert.deepEqual(of('read')(queue.slice(0, 5)), [queue[4]])
    assert.deepEqual(of('read')(queue.slice(0, 3)), [queue[2]])
    assert.deepEqual(of('write')(queue.slice(0, 2)), [queue[1]])
  })

  it('upTo: the first n hold, and a waiter watches the n before it', () => {
    const queue = queueOf(['permit', 'permit', 'permit', 'permit'])
    assert.deepEqual(
      holders(queue, () => upTo(2)),
      queue.slice(0, 2),
    )
    assert.deepEqual(upTo(2)(queue.slice(0, 3)), queue.slice(1, 3))
  })

  const anyModes = fc.array(fc.constantFrom('read', 'write'), { minLength: 1, maxLength: 12 })
  const anyRules = fc.oneof(
    fc.constant((mode: string): GrantRule => rules[mode] ?? exclusive),
    fc.integer({ min: 1, max: 4 }).map((permits) => () => upTo(permits)),
  )

  it('a removal never revokes another hold, and wakes every new holder', async () => {
    const property = fc.property(anyModes, anyRules, fc.nat(), (modes, of, at) => {
      const queue = queueOf(modes)
      const gone = queue[at % queue.length] as Contender
      const left = queue.filter((place) => place !== gone)
      const before = holders(queue, of)
      const after = holders(left, of)
      assert.ok(before.every((place) => place === gone || after.includes(place)))
      for (const place of after.filter((one) => !before.includes(one))) {
        const blockers = of(place.mode)(queue.slice(0, queue.indexOf(place)))
        assert.ok(isWoken(blockers, gone), `${place.path} is not woken by ${gone.path}`)
      }
      assert.ok(after.length > 0 || left.length === 0, 'a non-empty queue has a holder')
    })
    await fc.assert(property, { numRuns: 2_000 })
  })

  it('a writer holds alone', async () => {
    const property = fc.property(anyModes, (modes) => {
      const held = holders(queueOf(modes), (mode) => rules[mode] ?? exclusive)
      assert.ok(held.length === 1 || held.every(({ mode }) => mode === 'read'))
    })
    await fc.assert(property)
  })
})
