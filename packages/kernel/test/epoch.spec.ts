import assert from 'node:assert/strict'
import { asClockEpoch, clockEpoch, maxCountedEpoch, nextEpoch, tokenOf } from '../src/epoch.ts'

describe('epochs and tokens', () => {
  const wallMs = Date.UTC(2030, 0)

  it('counted epochs keep the tokens of 0.1.0', () => {
    assert.deepEqual([tokenOf(1, 7), tokenOf(nextEpoch(1), 7)], [7n, 2n ** 48n + 7n])
  })

  it('a clock epoch exceeds the counted ones, and fits a signed BIGINT for two centuries', () => {
    assert.ok(tokenOf(clockEpoch(wallMs, 0), 1) > tokenOf(1_000, 2 ** 47))
    assert.ok(tokenOf(clockEpoch(Date.UTC(2240, 0), 0), 2 ** 48) < 2n ** 63n)
  })

  it('a clock epoch can follow the highest counted epoch', () => {
    const next = clockEpoch(wallMs, asClockEpoch(maxCountedEpoch))
    assert.ok(tokenOf(next, 7) > tokenOf(maxCountedEpoch, 7))
    assert.ok(tokenOf(maxCountedEpoch, 2 ** 48 - 1) < 2n ** 63n)
    assert.equal(asClockEpoch(wallMs), wallMs)
  })

  it('a recovery passes a billion lost revisions, even if its clock is behind', () => {
    for (const next of [nextEpoch(wallMs), clockEpoch(wallMs - 60_000, wallMs)]) {
      assert.ok(tokenOf(next, 1) > tokenOf(wallMs, 1e9))
    }
  })
})
