import assert from 'node:assert/strict'
import { uniqueCluster } from '@quorate/test-support/peers'
import { exampleStarter } from './example-process.ts'

describe('examples/live-config', function () {
  this.timeout(60_000)
  const start = exampleStarter()

  it('shows a change in a running process, and refuses an invalid one', async () => {
    const env = { CLUSTER: uniqueCluster('config') }
    const launch = { program: 'examples/live-config/src/main.ts', env }
    const follower = start(launch)
    await follower.prints('rate limit: 100')
    await start(launch, '0').prints('rateLimit must be a whole number')
    start(launch, '250')
    await follower.prints('rate limit: 250')
    assert.deepEqual(follower.output.match(/(?<=rate limit: ).+/g), ['100', '250'])
  })
})
