import assert from 'node:assert/strict'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { prometheusMetrics } from 'quorate/metrics'
import { run } from './run.ts'

describe('an election timeout that overload has lengthened', function () {
  this.timeout(120_000)

  it('shows in the log, inspect(), the metrics and doctor, until the overload ends', async () => {
    const lines = []
    const note = (level) => (_, text) =>
      text.includes('election timeout') && lines.push(`${level}: ${text}`)
    const logger = { debug() {}, info: note('info'), warn: note('warn'), error() {} }
    const options = {
      cluster: uniqueCluster('grown'),
      bootstrap: { expect: 3 },
      logger,
      worker: false,
    }
    await using a = await createPeer(options)
    await using b = await createPeer(options)
    await using c = await createPeer(options)
    await Promise.all([a, b, c].map((one) => one.ready()))
    const timeouts = () => [a, b, c].map((one) => one.inspect().electionTimeoutMs).join()

    // The peers share this event loop, so all stall together, as under one CPU quota.
    const block = () => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 450)
      timer = setTimeout(block, 600)
    }
    let timer = setTimeout(block)
    try {
      await until('it has grown', () => timeouts() === '1667,1667,1667', 40_000)
      assert.match(
        await prometheusMetrics(a).text(),
        /^quorate_election_timeout_seconds\{.*\} 1\.667$/m,
      )
      const { stdout } = await run(a, 'doctor', '--timeout', '30s')
      assert.match(stdout, /raise\s+the\s+election\s+timeout\s+from\s+400\s+to\s+1667\s+ms/)
      assert.match(stdout, /loses\s+its\s+lease\s+after\s+1382\s+ms/)
    } finally {
      clearTimeout(timer)
    }
    assert.match(lines.join('\n'), /^warn: .* from 400 to 1667 ms.*overload/m)
    await until('it has returned', () => timeouts() === '400,400,400', 60_000)
    assert.equal(lines.at(-1), 'info: the election timeout is back at 400 ms')
  })
})
