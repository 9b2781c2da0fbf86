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
    // The schedule may move to the replica that arrives second.
    const before = replicas.map((replica) => reportsOf(replica).length)
    const first = await until('three more reports', () =>
      replicas.find((replica, i) => reportsOf(replica).length >= before[i] + 3),
    )
    const other = replicas.find((replica) => replica !== first)
    assert.ok(other)
    const earlier = reportsOf(other)
    const since = reportsOf(first).at(-2)
    assert.deepEqual(
      earlier.filter((report) => report >= since),
      [],
    )
    first.signal('SIGKILL')
    await until('the other reports', () => reportsOf(other).length > earlier.length)
    // The kill may have cut the last run off before it was recorded, and then it is repeated.
    const reports = [...reportsOf(first).slice(0, -1), ...reportsOf(other)]
    assert.deepEqual([...new Set(reports)], reports)
    other.signal('SIGINT')
    assert.deepEqual(await other.ends(), { code: null, signal: 'SIGINT' }, other.output)
  })
})
