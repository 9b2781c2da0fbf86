import assert from 'node:assert/strict'
import { mock } from 'node:test'
import { StateCopy } from '@quorate/replicated-state'
import { OwnHash } from '../../src/reports/own-hash.ts'

function setUp() {
  const state = { replica: new StateCopy({ term: 1, index: 5 }), appliedIndex: 5, commitIndex: 5 }
  return { state, own: new OwnHash(state) }
}

describe("a peer's own hash", () => {
  it('scans once and one slice per tick, however many other inputs arrive', () => {
    const { state, own } = setUp()
    const at = mock.fn(() => ({ path: '/a', value: new Uint8Array(2 ** 20) }))
    Object.assign(state.replica.tree, { list: () => ({ length: 3, at }) })
    for (let now = 1; now <= 10; now++) {
      own.onInput({ type: 'tick' }, 100 * now)
      for (let i = 0; i < 100; i++) {
        own.answer(i, 100 * now + i)
        own.onInput({ type: 'flush' }, 100 * now + i)
      }
      assert.equal(at.mock.callCount(), Math.min(now, 3))
    }
    assert.ok(own.answer(5, 2_000).hash)
  })

  it('follows no write and sets no timer unless it was asked lately', () => {
    const { state, own } = setUp()
    const activity = () => [own.deadline(), state.replica.onEntry].filter(Boolean).length
    assert.equal(activity(), 0)
    own.answer(5, 0)
    assert.equal(activity(), 2)
    own.onInput({ type: 'tick' }, 12_000)
    assert.equal(activity(), 0)
  })

  it('starts again after a snapshot, and never answers for the former replica', () => {
    const { state, own } = setUp()
    own.answer(5, 0)
    state.replica = new StateCopy({ term: 1, index: 9 })
    assert.equal(own.answer(5, 1).hash, undefined)
    assert.deepEqual(own.answer(9, 20), { index: 9, firstIndex: 9, isScanning: false, hash: 0 })
  })

  it('does not start while an entry may be half applied', () => {
    const { state, own } = setUp()
    state.commitIndex = 6
    assert.equal(own.answer(5, 0).hash, undefined)
  })
})
