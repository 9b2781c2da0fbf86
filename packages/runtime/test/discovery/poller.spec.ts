import assert from 'node:assert/strict'
import { FirstLookups } from '../../src/discovery/poller.ts'

describe('first lookups', () => {
  it('renew the wait whenever one ends, until the last has ended', () => {
    const reports: boolean[] = []
    const { track } = new FirstLookups((isOver) => reports.push(isOver))
    for (const isOver of [false, false, false, true, true, true]) track(isOver)
    assert.deepEqual(reports, [false, false, false, true])
  })
})
