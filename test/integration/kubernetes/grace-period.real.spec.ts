import assert from 'node:assert/strict'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { mockApiForEach, pod } from './mock-api.ts'

describe("a pod's grace period", () => {
  const api = mockApiForEach()

  it('is a risk only if it leaves less than drainMs after the preStop hook', async () => {
    const own = pod('a', '127.0.0.1')
    const lifecycle = { preStop: { sleep: { seconds: 20 } } }
    const containers = own.spec.containers.map((one) => ({ ...one, lifecycle }))
    api().put({ ...own, spec: { ...own.spec, containers, terminationGracePeriodSeconds: 30 } })
    const told = []
    const start = (name, stopOnSignal) => {
      const ignore = () => {}
      const warn = ({ risk }, text) =>
        risk === 'short-grace-period' && told.push(`${name}: ${text}`)
      const kubernetes = {
        selector: 'app=orders',
        port: 9,
        serviceAccountDirectory: api().directory,
      }
      const logger = { debug: ignore, info: ignore, warn, error: ignore }
      const discovery = { lan: false, kubernetes }
      // A peer reads `NODE_ENV` when it is created, and looks for risks only if it is deployed.
      const before = process.env
      process.env = { ...before, NODE_ENV: 'production' }
      const starting = createPeer({
        cluster: uniqueCluster('grace'),
        discovery,
        stopOnSignal,
        logger,
      })
      process.env = before
      return starting
    }
    // The controls start first, so they have looked by the time that the last one tells.
    await using _fitting = await start('fitting', { drainMs: 10_000 })
    await using _undrained = await start('undrained', false)
    await using _short = await start('short', true)
    await until('it is told', () => told.length > 0, 15_000)
    assert.equal(told.length, 1)
    assert.match(told[0], /^short: the pod's grace period leaves 10 s .* below drainMs \(20000\)/)
  })
})
