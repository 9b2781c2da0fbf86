/** Runs a fixed range of seeds: every invariant must hold, and every important fault must occur. */
import assert from 'node:assert/strict'
import { kindOf, runKinds } from '../src/faults/plan.ts'
import { Coverage } from '../src/observe/coverage.ts'
import { runSeeds } from '../src/program/many-seeds.ts'
import type { Outcome } from '../src/run-seed.ts'

const first = 1
const seeds = 72

/** Events that these seeds must reach in addition to `requiredMarks`. */
const alsoSeen = [
  'auto-recovered',
  'conflict-truncated',
  'log-compacted',
  'operation-doubled',
  'persisted-void',
  'read-retried',
  'step-down-links',
  'suspicion-refuted',
  'vote-split',
  'watch-resumed',
  'watch-resync',
]

describe(`seeds ${first} to ${first + seeds - 1}`, function () {
  this.timeout(0)
  const outcomes: Outcome[] = []
  const failures: string[] = []

  before(() =>
    runSeeds({ start: first, seeds, jobs: 2 }, (report) => {
      const failure = 'thrown' in report ? report.thrown : JSON.stringify(report.broken)
      if (failure !== undefined) failures.push(`npm run sim -- --seed ${report.seed}: ${failure}`)
      if (!('thrown' in report)) outcomes.push(report)
    }),
  )

  it('every invariant holds', () => {
    assert.deepEqual(failures, [])
    assert.equal(outcomes.length, seeds)
  })

  it("at least five runs each are classic, use 'auto', and serve ZooKeeper's clients", () => {
    const count = (is: (outcome: Outcome) => boolean) => outcomes.filter(is).length
    assert.ok(count(({ marks }) => marks.has('app-applied')) >= 5)
    assert.ok(count(({ marks }) => marks.has('auto-bootstrapped')) >= 5)
    assert.ok(count(({ plan, operations }) => plan.zookeeper !== undefined && operations > 0) >= 5)
  })

  it('each seed simulates a minute and at least 200 operations', () => {
    for (const { seed, operations, simulatedMs } of outcomes) {
      assert.ok(operations >= 200, `seed ${seed}: ${operations} operations`)
      assert.ok(simulatedMs >= 60_000, `seed ${seed}: ${simulatedMs} ms`)
    }
  })

  it('every kind of fault occurs, and the protocols reach their rare states', () => {
    const coverage = new Coverage()
    for (const { marks } of outcomes) coverage.add(marks)
    assert.deepEqual(coverage.missing(), [])
    assert.deepEqual(coverage.missing(alsoSeen), [])
  })
})

describe('any eight consecutive seeds', () => {
  it('have every kind of run', () => {
    for (const start of [0, 1, 2, 3, 4, 5, 6, 7, 100_000, 2 ** 32 - 8]) {
      const kinds = Array.from({ length: 8 }, (_, i) => kindOf(start + i))
      assert.deepEqual(new Set(kinds), new Set(runKinds), `from ${start}`)
    }
  })
})
