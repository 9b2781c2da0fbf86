import assert from 'node:assert/strict'
import { leaderElection, services } from '@quorate/recipes'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import { createTestCluster } from 'quorate/testing'

describe("the recipes' warnings", function () {
  this.timeout(60_000)

  it('go to the logger, with their error', async () => {
    const err = new Error('of the application')
    const logged = new Map<string, unknown>()
    const ignore = () => {}
    const warn = (fields: { err?: unknown }, text: string) => logged.set(text, fields.err)
    const logger = { debug: ignore, info: ignore, warn, error: ignore }
    await using cluster = await createTestCluster({ size: 1, logger })
    const [peer] = cluster.peers as [Peer]
    const errorOf = async (pattern: RegExp) => {
      const find = () => [...logged].find(([text]) => pattern.test(text))
      return (await until(`the logger has ${pattern}`, find))[1]
    }
    const stop = new AbortController()
    const { signal } = stop

    const health = { check: () => Promise.reject(err) }
    const announcing = services(peer, 'api').announce({}, { health, signal })
    assert.equal(await errorOf(/service api is not listed/), err)

    const failLate = () => {
      stop.abort()
      throw err
    }
    await Promise.allSettled([announcing, leaderElection(peer, 'e').run(failLate, { signal })])
    assert.equal(await errorOf(/election e, the function failed/), err)
  })
})
