import assert from 'node:assert/strict'
import { SeriesRunner } from '../../../src/compare/failover/measure.ts'
import { failoverRows } from '../../../src/compare/failover/rows.ts'
import type { Sampler, Series } from '../../../src/compare/failover/series.ts'
import { isHeadline } from '../../../src/compare/report/headline.ts'
import { etcd } from '../../../src/compare/systems/etcd.ts'
import { gateway } from '../../../src/compare/systems/gateway.ts'
import { quorate } from '../../../src/compare/systems/quorate.ts'
import type { System } from '../../../src/compare/systems/system.ts'

const headlineSeries = failoverRows.filter(
  (row): row is Series => 'sample' in row && row.figures.some(isHeadline),
)

/** Runs the headline rows with a stand-in for each measurement, which returns its own number. */
async function run(systems: readonly System[]) {
  const used: System[] = []
  const runner = new SeriesRunner(systems, (_, system) => {
    used.push(system)
    return {} as Sampler
  })
  const measured = []
  for (const series of headlineSeries) {
    measured.push(await runner.measure({ ...series, sample: async () => [used.length] }))
  }
  return { used, measured }
}

describe('comparison benchmark: failover rows', () => {
  it('measures Quorate again for each row, in the setup of that row', async () => {
    const { used } = await run([quorate])
    const { datacenter, lan, throws, lifelines, short } = quorate.variants ?? {}
    const times = (system?: System) => used.filter((it) => it === system).length
    assert.deepEqual(
      [quorate, datacenter, lan, throws, lifelines, short].map(times),
      [3, 5, 5, 2, 3, 2],
    )
  })

  it('measures another system once each for a killed leader, a killed holder and a frozen one', async () => {
    const { measured } = await run([etcd])
    const numbers = measured.flatMap(({ samples }) => samples.etcd)
    assert.deepEqual(numbers, [1, 2, 2, 1, 2, 2, 3, 3, 1, 2, 2, 3, 3, 2, 2, 1, 2, 2, 2, 2, 3, 3])
  })

  it('leaves the gateway out of the rows without crash evidence', async () => {
    const { measured } = await run([gateway])
    for (const { figure, samples } of measured) {
      assert.equal(samples.gateway === undefined, /(no evidence|lifelines)$/.test(figure.label))
    }
  })
})
