import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { delayRows } from '../../../src/compare/delay/rows.ts'
import { labelOf, leaderKilled } from '../../../src/compare/failover/cases.ts'
import { failoverRows } from '../../../src/compare/failover/rows.ts'
import { lockRows } from '../../../src/compare/lock-rows.ts'
import { chartOf } from '../../../src/compare/report/chart.ts'
import {
  deathCells,
  failoverCells,
  headlines,
  isHeadline,
  ratioCells,
  readmeHeadlines,
  resultsOf,
} from '../../../src/compare/report/headline.ts'
import { pagesOf, withHardware, withTables } from '../../../src/compare/report/pages.ts'
import { rows } from '../../../src/compare/rows.ts'

const figures = [...rows, ...lockRows, ...delayRows, ...failoverRows].flatMap((row) => row.figures)
const measured = figures.map((figure) => ({
  figure,
  samples: { quorate: [2], ZooKeeper: [3], etcd: [8] },
}))
const machine = { cpu: 'Intel(R) Xeon(R) Processor @ 2.00GHz', cores: 2, node: '24.21.0' }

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
      '–',
      '40.0 ms',
      '300 ms',
      '450 ms',
      '580 ms',
      '1,000 ms',
    ])
  })

  it('shows each of the failover samples once, and leaves the other cells empty', () => {
    const filled = failoverCells(measured).map(([title, ...cells]) => [
      title,
      cells.map((cell) => cell[0]).join(''),
    ])
    assert.deepEqual(filled, [
      ['Leader killed → next write', '222238'],
      ['Lock holder killed → next holder', '222238'],
      ['Leader with the lock killed → next holder', '2222––'],
      ['Lock holder frozen → next holder', '––2238'],
      ['Leader with the lock frozen → next holder', '––22––'],
      ['Lock holder frozen → next holder, session of 2 s', '–––2––'],
      ['Leader with the lock frozen → next holder, session of 2 s', '–––2––'],
      ['Lock holder throws → next holder', '2––2––'],
      ['Leader with the lock throws → next holder', '2––2––'],
    ])
  })

  it("takes the README's failover from the rows with the options that it names", () => {
    const numbered = figures.map((figure, i) => ({ figure, samples: { quorate: [i] } }))
    const labels = deathCells(numbered)
      .flatMap((cells) => cells.slice(1, 3))
      .map((cell) => figures[Number.parseFloat(cell)]?.label.replace(/ →[^,]*/, ''))
    assert.deepEqual(labels, [
      'the holder of a lock throws, lifelines',
      'a holder that leads throws, lifelines',
      'kill -9 of the holder of a lock, lifelines',
      'kill -9 of a holder that leads, lifelines',
      'SIGSTOP of the holder of a lock, lan, no evidence',
      'SIGSTOP of a holder that leads, lan, no evidence',
      'SIGSTOP of the holder of a lock, session of 2 s, no evidence',
      'SIGSTOP of a holder that leads, session of 2 s, no evidence',
    ])
  })

  it('names the hardware only in the section that was measured', () => {
    const page = (line: string) => `## A\nMeasured on a.\n## B\n${line}\n## C\nMeasured on c.`
    assert.equal(
      withHardware(page('Measured on b.'), '## B', machine),
      page('Measured on one machine with 2 cores (Intel Xeon @ 2.00GHz) and Node 24.21.0.'),
    )
    assert.throws(() => withHardware(page('Text'), '## B', machine), /no line under "## B"/)
  })

  it('has the rows in the documentation that a run would write', () => {
    const shapeOf = (page: string) =>
      page
        .split('\n')
        .filter((line) => line.startsWith('|'))
        .map((line) => [line.split('|')[1], line.split('|').length])
    for (const [path, text] of pagesOf({ machine, measured })) {
      const saved = readFileSync(new URL(`../../../../../${path}`, import.meta.url), 'utf8')
      assert.deepEqual(shapeOf(saved), shapeOf(text), path)
    }
  })

  it('finds its tables in the documentation', () => {
    for (const text of pagesOf({ machine, measured }).values())
      assert.match(text, /Lock and unlock/)
  })
})
