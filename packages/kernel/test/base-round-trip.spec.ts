import assert from 'node:assert/strict'
import { BaseRoundTrip } from '../src/base-round-trip.ts'

/** The estimate of a path that took 10 ms, after these answers. */
function estimateAfter(answers, everyMs = 100) {
  const base = new BaseRoundTrip()
  base.add(10, 100, true, 0)
  for (const [i, { ms = 100, bytes, isAlone = true }] of answers.entries())
    base.add(ms, bytes, isAlone, (i + 1) * everyMs)
  return base.ms
}

const light = { bytes: 100 }
const one = { bytes: 65_536 }
const two = { bytes: 131_072, isAlone: false }

describe('the round trip of an empty path', () => {
  it('falls with any faster answer', () => {
    assert.equal(estimateAfter([{ ...two, ms: 5 }]), 5)
  })

  it('rises after three like answers to small messages, unless one stall delayed them all', () => {
    assert.equal(estimateAfter([light, { ...light, ms: 95 }, light]), 100)
    assert.equal(estimateAfter([light, light], 1_000), 10)
    assert.equal(estimateAfter([light, light, light], 1), 10)
  })

  it('rises under load only if twice the load takes no longer, for five round trips', () => {
    assert.equal(estimateAfter([one, one, one, one, two]), 100)
    assert.equal(estimateAfter([one, one, two]), 10)
    assert.equal(estimateAfter([one, one, one, one, one]), 10)
    assert.equal(estimateAfter([one, one, one, one, { ...two, ms: 200 }]), 10)
    assert.equal(estimateAfter([{ ...one, isAlone: false }, two, two, two, two]), 10)
  })
})
