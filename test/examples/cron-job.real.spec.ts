import assert from 'node:assert/strict'
import { uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { type ExampleProcess, exampleStarter } from './example-process.ts'

const reportsOf = ({ output }: ExampleProcess) => output.match(/^report for .+$/gm) ?? []

describe('examples/cron-job', function () {
  this.timeout(60_000)
  const start = exampleStarter()

  it('runs each occurrence on one replica, and on another after that one is killed', async () => {
    const env = { CLUSTER: uniqueCluster('cron') }
    const replicas = [1, 2].map(() => start({ program: 'examples/cron-job/src/main.ts', env }))
    for (const replica of replicas) await replica.prints('is ready')
    const first = await until('two reports', () => replicas.find((r) => reportsOf(r).length >= 2))
    const other = replicas.find((replica) => replica !== first)
    assert.ok(other)
    assert.deepEqual(reportsOf(other), [])
    first.signal('SIGKILL')
    await other.prints('report for')
    // The kill may have cut the last run off before it was recorded, and then it is repeated.
    const reports = [...reportsOf(first).slice(0, -1), ...reportsOf(other)]
    assert.deepEqual([...new Set(reports)], reports)
    other.signal('SIGINT')
    assert.deepEqual(await other.ends(), { code: null, signal: 'SIGINT' }, other.output)
  })
})
