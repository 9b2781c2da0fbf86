import assert from 'node:assert/strict'
import { medianWallMs } from '../../src/auto/median-clock.ts'

const [right, hour] = [1_800_000_000_000, 3_600_000]

/** The answers were asked for 100 ms ago. */
const median = (own, ...others) =>
  medianWallMs(
    own,
    others.map((wallMs) => ({ askedAt: 0, status: wallMs === undefined ? wallMs : { wallMs } })),
    100,
  )

describe('the median clock', () => {
  it('ignores one wrong clock of three, also if it is its own', () => {
    assert.equal(median(right + hour, right, right), right + 100)
    assert.equal(median(right - hour, right, right), right)
    assert.equal(median(right, right + hour, right), right)
  })

  it('is its own if the answers are only old', () => {
    assert.equal(median(right, right - 90, right - 40), right)
  })

  it('is the later of two', () => {
    assert.equal(median(1_000, right), right)
  })

  it('counts no peer that reports no clock, and no refusal', () => {
    assert.equal(median(right, 0, 0, undefined), right)
  })
})
