import assert from 'node:assert/strict'
import { longestPercent } from '../../src/survival/search.ts'

describe('the search for the longest fault', () => {
  const options = { trials: 3, fromPercent: 90 }

  it('drops a length at its first loss, and needs all trials at the next', async () => {
    const tried: number[] = []
    const passes = async (percent: number, trial: number) => {
      tried.push(percent)
      return percent <= 80 || (percent === 85 && trial < 2)
    }
    assert.equal(await longestPercent(passes, options), 80)
    assert.deepEqual(tried, [90, 85, 85, 85, 80, 80, 80])
  })

  it('returns 0 if every length costs a lock', async () => {
    assert.equal(await longestPercent(async () => false, options), 0)
  })
})
