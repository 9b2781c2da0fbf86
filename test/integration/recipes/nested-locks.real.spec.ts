/** A function that waits for the resource that it holds. */
import assert from 'node:assert/strict'
import { type Acquirable, lock, readWriteLock, semaphore } from '@quorate/recipes'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import { createTestCluster } from 'quorate/testing'

describe('a nested wait', function () {
  this.timeout(60_000)

  it('warns the logger if the enclosing function holds the resource, and only then', async () => {
    const warnings: string[] = []
    const ignore = () => {}
    const warn = (_: object, text: string) => /holds/.test(text) && warnings.push(text)
    const logger = { debug: ignore, info: ignore, warn, error: ignore }
    await using cluster = await createTestCluster({ size: 3, logger })
    const [peer, other] = cluster.peers as [Peer, Peer]
    const stop = new AbortController()
    const { signal } = stop
    const nest = (outer: Acquirable, inner = outer) =>
      outer.run(() => inner.run(() => assert.fail(), { signal }))

    // These waits begin first, so a wrong warning would precede the right ones.
    await using _held = await lock(other, 'busy').acquire()
    const { behind } = await lock(peer, 'left').run(() => ({
      behind: lock(peer, ['left', 'busy']).run(() => assert.fail(), { signal }),
    }))
    const harmless = [behind, nest(lock(peer, 'free'), lock(peer, 'busy'))]
    await until('both wait', async () => (await lock(peer, 'busy').queue()).length === 3)

    const { read, write } = readWriteLock(peer, 'e')
    const stuck = [
      nest(lock(peer, 'a')),
      nest(lock(peer, ['b', 'c']), lock(other, 'c')),
      nest(semaphore(peer, 'd', { permits: 1 })),
      nest(read, write),
      lock(peer, 'f').run(() => lock(peer, 'g').run(() => lock(peer, 'f').acquire({ signal }))),
    ]
    await until('each has warned', () => warnings.length >= stuck.length)
    stop.abort()
    await Promise.allSettled([...harmless, ...stuck])
    assert.deepEqual(
      warnings.map((text) => /holds (.*) waits for it again/.exec(text)?.[1]).sort(),
      ['lock "a"', 'lock "c"', 'lock "f"', 'read-write lock "e"', 'semaphore "d"'],
    )
  })
})
