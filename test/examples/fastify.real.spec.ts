import assert from 'node:assert/strict'
import { uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { itStartsAndStopsSafely } from './database-example.ts'
import { ExampleProcess } from './example-process.ts'

describe('the Fastify example', function () {
  this.timeout(60_000)
  let replicas: ExampleProcess[] = []

  afterEach(() => {
    for (const replica of replicas) replica.kill()
  })

  it('becomes ready, shares a write, reports it, and stops on SIGTERM', async () => {
    const environment = { CLUSTER: uniqueCluster('fastify'), PORT: '0' }
    const code = `Object.assign(process.env, ${JSON.stringify(environment)})`
    const preload = `--import=data:text/javascript,${encodeURIComponent(code)}`
    replicas = [1, 2].map(() => new ExampleProcess(preload, 'examples/fastify/src/main.ts'))
    const [first, second] = await Promise.all(
      replicas.map(async (replica) => {
        await replica.prints(/Listening on \S+\n/)
        return /Listening on (\S+)/.exec(replica.output)?.[1]
      }),
    )
    const textAt = async (url: string) => await (await fetch(url)).text()
    for (const url of [first, second]) {
      assert.equal((await fetch(`${url}/livez`)).status, 200)
      await until('the replica is ready', async () => (await fetch(`${url}/readyz`)).ok, 30_000)
    }

    assert.equal((await fetch(`${first}/greeting`, { method: 'PUT', body: 'Hi' })).status, 204)
    await until('the other has it', async () => (await textAt(`${second}/greeting`)) === 'Hi')
    assert.match(await textAt(`${first}/metrics`), /^quorate_write_duration_seconds_count.* 1$/m)

    for (const replica of replicas) {
      replica.signal('SIGTERM')
      assert.deepEqual(await replica.ends(), { code: null, signal: 'SIGTERM' })
    }
  })

  itStartsAndStopsSafely({
    program: () => 'examples/fastify/src/main.ts',
    order: (url) => fetch(`${url}/reports`, { method: 'POST' }),
  })
})
