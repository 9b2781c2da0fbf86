import assert from 'node:assert/strict'
import { headlines } from '../../src/compare/report/headline.ts'
import { headlineRows, sharesCluster } from '../../src/release/rows.ts'

describe('release benchmark: rows', () => {
  it('has every headline figure', () => {
    const labels = headlineRows.flatMap(({ figures }) => figures.map(({ label }) => label))
    assert.deepEqual(
      headlines.filter(({ label }) => !labels.includes(label)),
      [],
    )
  })

  it('runs the rows that share a cluster before all others', () => {
    const shares = headlineRows.map(sharesCluster)
    assert.equal(shares.lastIndexOf(true) + 1, shares.indexOf(false))
  })
})
