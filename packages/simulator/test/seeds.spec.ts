/** Runs a fixed range of seeds: every invariant must hold, and every important fault must occur. */
import assert from 'node:assert/strict'
import { Coverage, requiredMarks } from '../src/observe/coverage.ts'
import { runSeeds } from '../src/program/many-seeds.ts'
import type { Report } from '../src/program/report.ts'
import { runSeed } from '../src/run-seed.ts'

const first = 1
const seeds = 30

/** Events that these seeds must reach in addition to `requiredMarks`. */
const alsoSeen = [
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
  this.timeout(600_000)
  const reports: Report[] = []

  before(() => runSeeds({ start: first, seeds, jobs: 2 }, (report) => reports.push(report)))

  it('every invariant holds', () => {
    const broken = reports.filter(({ law: invariant }) => invariant !== undefined)
    assert.deepEqual(
      broken.map(
        ({ seed, law: invariant, text }) => `npm run sim -- --seed ${seed}: ${invariant} ${text}`,
      ),
      [],
    )
    assert.equal(reports.length, seeds)
  })

  it('each seed simulates a minute and at least 200 operations', () => {
    for (const { seed, operations, simulatedMs } of reports) {
      assert.ok(operations >= 200, `seed ${seed}: ${operations} operations`)
      assert.ok(simulatedMs >= 60_000, `seed ${seed}: ${simulatedMs} ms`)
    }
  })

  it('every kind of fault occurs, and the protocols reach their rare states', () => {
    const counts = new Map<string, number>()
    const coverage = new Coverage()
    for (const { marks } of reports) {
      coverage.add(marks)
      for (const [mark, times] of marks) counts.set(mark, (counts.get(mark) ?? 0) + times)
    }
    assert.deepEqual(coverage.missing(), [])
    assert.deepEqual(
      [...requiredMarks, ...alsoSeen].filter((mark) => !counts.has(mark)),
      [],
    )
  })
})

describe('the bound of M1', function () {
  this.timeout(60_000)

  it('gives extra time to a peer that probes slowly because of its own poor health', () => {
    // The run ends after the bound for a healthy peer, so only the health multiplier extends it.
    const { broken, plan, simulatedMs } = runSeed(39, {
      kind: 'classic',
      plan: {
        safetyMs: 9_000,
        livenessMs: 7_000,
        operationEveryMs: 2_000,
        scalesUpDuringStall: false,
        slowSyncMs: undefined,
        faultEveryMs: new Map([
          ['isolate', 600],
          ['power-off', 1_200],
        ]),
      },
    })
    assert.equal(broken, undefined)
    assert.ok(simulatedMs > plan.safetyMs + plan.livenessMs, 'this seed needs no extra time')
  })
})
