/** What OpenTelemetry's own SDK exports after a series has ended. */
import assert from 'node:assert/strict'
import { MeterProvider, MetricReader } from '@opentelemetry/sdk-metrics'
import { openTelemetryMetrics } from 'quorate/metrics'
import { queue } from 'quorate/recipes'
import { createTestCluster, type TestCluster } from 'quorate/testing'

class Reader extends MetricReader {
  async onForceFlush() {}
  async onShutdown() {}

  async values(name: string) {
    const { scopeMetrics } = (await this.collect()).resourceMetrics
    const metric = scopeMetrics[0]?.metrics.find(({ descriptor }) => descriptor.name === name)
    return metric?.dataPoints.map(({ value }) => value)
  }
}

describe('OpenTelemetry', function () {
  this.timeout(60_000)
  let cluster: TestCluster

  async function start() {
    cluster = await createTestCluster({ size: 1 })
    const peer = cluster.peers[0] ?? assert.fail()
    const readers = [new Reader(), new Reader()] as const
    const meterProvider = new MeterProvider({ readers: [...readers] })
    return { peer, readers, registration: openTelemetryMetrics(peer, { meterProvider }) }
  }

  afterEach(() => cluster.dispose())

  for (const [end, isDisposed] of [
    ['stopped', false],
    ['disposed', true],
  ] as const) {
    it(`exports 0 for the gauges of a ${end} peer, to every reader`, async () => {
      const { peer, readers, registration } = await start()
      const names = ['quorate.up', 'quorate.is_leader', 'quorate.voters']
      for (const name of names) assert.deepEqual(await readers[0].values(name), [1])
      if (isDisposed) registration.dispose()
      else await peer.stop()
      for (const reader of readers) {
        for (const name of names) assert.deepEqual(await reader.values(name), [0], name)
      }
    })
  }

  it('exports 0 for a queue that has been cleared', async () => {
    const { peer, readers } = await start()
    const items = async () =>
      Math.max(...((await readers[0].values('quorate.queue.items')) ?? []).map(Number))
    await queue(peer, 'mail').json.put('a')
    assert.equal(await items(), 1)
    await queue(peer, 'mail').clear()
    assert.equal(await items(), 0)
  })
})
