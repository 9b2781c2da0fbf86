/** The occurrences that a worker computes for a queue's schedules. */
import assert from 'node:assert/strict'
import { dueOccurrences } from '../../../src/queue/schedules/due.ts'

const hourMs = 3_600_000
const noon = Date.UTC(2027, 2, 1, 12)

function due(now: number, ...schedules: [rule: object, next: number][]) {
  const upcoming = schedules.map(([rule, next], id) => ({ id, rule: JSON.stringify(rule), next }))
  return dueOccurrences({ upcoming }, now).map(({ at, next }) => [at, next])
}

describe("the due occurrences of a queue's schedules", () => {
  const hourly = { schedule: '@hourly', timeZone: 'UTC' }

  it('are the latest of each, and none that is still ahead', () => {
    const found = due(
      noon + 1,
      [hourly, noon - 99 * hourMs],
      [{ once: noon }, noon],
      [hourly, noon + hourMs],
    )
    assert.deepEqual(found, [
      [noon, noon + hourMs],
      [noon, undefined],
    ])
  })

  it('include none from before the clock was set', () => {
    assert.deepEqual(due(noon + 1, [hourly, hourMs]), [[undefined, noon + hourMs]])
  })

  it('leave a schedule whose zone this peer does not know to a later worker', () => {
    const foreign = { ...hourly, timeZone: 'Mars/Olympus' }
    assert.deepEqual(due(noon, [foreign, noon]), [[undefined, noon + 60_000]])
    assert.deepEqual(due(noon + 60_000, [hourly, noon + 60_000]), [[noon + 60_000, noon + hourMs]])
  })

  it('take bounded work for one action, however many are due', () => {
    const many = (rule) => Array.from({ length: 10_000 }, (_, i) => [rule(i), noon])
    assert.equal(due(noon, ...many(() => hourly)).length, 1_000)
    assert.equal(due(noon, ...many((i) => ({ schedule: { every: 10 + i } }))).length, 20)
  })
})
