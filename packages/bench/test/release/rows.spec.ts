import assert from 'node:assert/strict'
import { headlines } from '../../src/compare/report/headline.ts'
import { canRun, headlineRows, sharesCluster } from '../../src/release/rows.ts'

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

  it('leaves out only the rows whose options a release lacks', () => {
    const leftOut = (version: string) =>
      headlineRows.filter(({ variant }) => !canRun(version, variant)).map(({ group }) => group)
    assert.deepEqual(leftOut('0.4.0'), ['throws', 'throws', ...leftOut('0.7.0')])
    assert.deepEqual(leftOut('0.7.0'), Array(5).fill('lifelines'))
    assert.deepEqual(leftOut('0.10.0'), [])
  })
})
