import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { delayRows } from '../../../src/compare/delay/rows.ts'
import { labelOf, leaderKilled } from '../../../src/compare/failover/cases.ts'
import { failoverRows } from '../../../src/compare/failover/rows.ts'
import { lockRows } from '../../../src/compare/lock-rows.ts'
import { chartOf } from '../../../src/compare/report/chart.ts'
import {
  failoverCells,
  headlines,
  isHeadline,
  ratioCells,
  readmeHeadlines,
  resultsOf,
} from '../../../src/compare/report/headline.ts'
import { pagesOf, withTables } from '../../../src/compare/report/pages.ts'
import { rows } from '../../../src/compare/rows.ts'

const figures = [...rows, ...lockRows, ...delayRows, ...failoverRows].flatMap((row) => row.figures)
const measured = figures.map((figure) => ({
  figure,
  samples: { quorate: [2], ZooKeeper: [3], etcd: [8] },
}))

describe('comparison benchmark: headline figures', () => {
  it('names only figures that are measured', () => {
    assert.equal(resultsOf(measured).length, headlines.length)
    assert.ok(readmeHeadlines.every(isHeadline))
  })

  it('shows the ratio to the better system', () => {
    assert.deepEqual(resultsOf(measured).map(ratioCells)[0], [
      'One write at a follower, p50',
      '2.00 ms',
      '3.00 ms',
      '8.00 ms',
      '1.50',
    ])
  })

  it('shows no ratio for the starts, whose samples vary too much', () => {
    const without = resultsOf(measured).filter(({ ratio }) => ratio === undefined)
    assert.deepEqual(
      without.map(({ title }) => title),
      ['Cold start → first write', 'Warm start → first write'],
    )
  })

  it('draws a bar for each ratio, and none for a figure without samples', () => {
    const bars = (svg: string) => svg.match(/height="14"/g)?.length ?? 0
    const stable = headlines.filter(({ isUnstable }) => !isUnstable)
    assert.equal(bars(chartOf(resultsOf(measured))), stable.length)
    const failed = measured.map(({ figure }) => ({ figure, samples: { etcd: [1] } }))
    assert.equal(bars(chartOf(resultsOf(failed))), 0)
  })

  it("replaces only the body of the section's table", () => {
    const page = (row: string) => `| a |\n\n## B\n\nText\n\n| b |\n| - |\n${row}\n\n| c |\n`
    assert.equal(withTables(page('| 1 |\n| 2 |'), '## B', [[['3']]]), page('| 3 |'))
    assert.throws(() => withTables('## B\n\n## C\n| c |', '## B', [[]]), /table is missing/)
  })

  it('replaces several tables of one section', () => {
    const page = (first: string, second: string) =>
      `## B\n\n| a |\n| - |\n${first}\n\nText\n\n| b |\n| - |\n${second}\n`
    const tables = [[['3'], ['4']], [['5']]]
    assert.equal(withTables(page('| 1 |', '| 2 |'), '## B', tables), page('| 3 |\n| 4 |', '| 5 |'))
  })

  it("puts each of Quorate's setups in its own column of the failover table", () => {
    const times = { evidence: 40, datacenter: 300, lan: 450 }
    const some = (['lan', 'evidence', 'datacenter'] as const).map((setup) => ({
      figure: { label: labelOf(leaderKilled, setup), unit: 'ms', better: 'less' } as const,
      samples: { quorate: [times[setup]], ZooKeeper: [580], etcd: [1_000] },
    }))
    assert.deepEqual(failoverCells(some)[0], [
      'Leader killed → next write',
      '40.0 ms',
      '300 ms',
      '450 ms',
      '580 ms',
      '1,000 ms',
    ])
  })

  it('leaves only the crash evidence of a frozen holder without a figure', () => {
    const gaps = failoverCells(measured).filter((cells) => cells.includes('–'))
    assert.deepEqual(
      gaps.map((cells) => [cells[0], cells.lastIndexOf('–')]),
      [
        ['Lock holder frozen → next holder', 1],
        ['Leader with the lock frozen → next holder', 1],
      ],
    )
  })

  it('has the rows in the documentation that a run would write', () => {
    const shapeOf = (page: string) =>
      page
        .split('\n')
        .filter((line) => line.startsWith('|'))
        .map((line) => [line.split('|')[1], line.split('|').length])
    for (const [path, text] of pagesOf(measured)) {
      const saved = readFileSync(new URL(`../../../../../${path}`, import.meta.url), 'utf8')
      assert.deepEqual(shapeOf(saved), shapeOf(text), path)
    }
  })

  it('finds its tables in the documentation', () => {
    for (const text of pagesOf(measured).values()) assert.match(text, /Lock and unlock, p50/)
  })
})
