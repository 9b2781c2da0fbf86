import assert from 'node:assert/strict'
import { join } from 'node:path'
import { uniqueCluster } from '@quorate/test-support/peers'
import { exampleStarter } from '../examples/example-process.ts'
import { buildExample } from './project.ts'
import { stopDuringReport } from './replicas.ts'

describe('the NestJS example', function () {
  this.timeout(600_000)
  const start = exampleStarter()

  it('builds, finishes its report after SIGTERM, and leaves the cluster', async () => {
    const program = join(await buildExample('nest'), 'dist/main.js')
    const env = { CLUSTER: uniqueCluster('nest'), PORT: '0' }
    const replicas = [1, 2].map(() => start({ program, env }))
    const exit = await stopDuringReport(env.CLUSTER, replicas)
    assert.deepEqual(exit, { code: null, signal: 'SIGTERM' })
  })
})
