import assert from 'node:assert/strict'
import { firstSeedOf } from './first-seed.ts'

describe('the first of the new seeds', () => {
  it('is the same for one commit, and far from that of another', () => {
    assert.equal(firstSeedOf('abc', 8), firstSeedOf('abc', 8))
    assert.ok(Math.abs(firstSeedOf('abc', 8) - firstSeedOf('abd', 8)) > 1_000)
  })

  it('keeps the last one within 32 bits', () => {
    assert.ok(firstSeedOf('abc', 2 ** 32 - 10) <= 10)
  })
})
