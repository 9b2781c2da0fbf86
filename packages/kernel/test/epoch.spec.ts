import assert from 'node:assert/strict'
import {
  asClockEpoch,
  clockEpoch,
  clockRevision,
  maxCountedEpoch,
  nextEpoch,
  revisionIn,
  tokenOf,
} from '../src/epoch.ts'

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
    const next = clockEpoch(wallMs, asClockEpoch(maxCountedEpoch(0)))
    assert.ok(tokenOf(next, 7) > tokenOf(maxCountedEpoch(0), 7))
    assert.equal(asClockEpoch(wallMs), wallMs)
  })

  it('the highest counted epoch fits a signed BIGINT at any revision', () => {
    assert.equal(maxCountedEpoch(0), 32_768)
    for (const revision of [2 ** 47 - 1, 2 ** 48 - 1, clockRevision(wallMs), 2 ** 52])
      assert.ok(tokenOf(maxCountedEpoch(revision), revision + 2 ** 47) < 2n ** 63n)
  })

  it('a revision from the clock does not put the tokens of a clock epoch ahead', () => {
    assert.equal(tokenOf(wallMs, revisionIn(wallMs, clockRevision(wallMs))), tokenOf(wallMs, 0))
    assert.equal(revisionIn(wallMs, 2 ** 48 + 1e12), 2 ** 48 + 1e12)
    assert.equal(revisionIn(2, clockRevision(wallMs)), clockRevision(wallMs))
  })

  it('tokens rise through that jump, also for a key from before it', () => {
    const revision = clockRevision(wallMs)
    for (const counted of [1, 7_100, maxCountedEpoch(2 ** 52)]) {
      const epoch = clockEpoch(wallMs, asClockEpoch(counted, revision))
      assert.ok(tokenOf(epoch, revision + 1) > tokenOf(counted, revision))
      assert.ok(tokenOf(epoch, revisionIn(epoch, revision + 2)) > tokenOf(epoch, revision + 1))
    }
  })

  it('a recovery passes a billion lost revisions, even if its clock is behind', () => {
    for (const next of [nextEpoch(wallMs), clockEpoch(wallMs - 60_000, wallMs)]) {
      assert.ok(tokenOf(next, 1) > tokenOf(wallMs, 1e9))
    }
  })
})
