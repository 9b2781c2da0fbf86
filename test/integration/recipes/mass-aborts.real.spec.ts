/** One signal aborts thousands of waiting calls. */
import assert from 'node:assert/strict'
import { setImmediate } from 'node:timers/promises'
import { lock, semaphore } from '@quorate/recipes'
import { bootstrapPeers, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'

const waiters = 1_500

describe('aborting many waiting calls', function () {
  this.timeout(90_000)
  let peer: Peer

  before(async () => {
    peer = (await bootstrapPeers(1, { cluster: uniqueCluster('aborts') }))[0] as Peer
  })
  after(() => stopAll([peer]))

  for (const [what, folder, open] of [
    ['a lock', 'locks/l', () => lock(peer, 'l')],
    ['several locks', 'locks/a', () => lock(peer, ['a', 'b'])],
    ['a semaphore', 'semaphores/s', () => semaphore(peer, 's', { permits: 1 })],
  ] as const) {
    it(`for ${what} is spread over turns, keeps the holder, and leaves no key`, async () => {
      const keys = () => peer.state.local.children(`/recipes/${folder}`, { limit: 0 }).count
      await using held = await open().acquire()
      const stop = new AbortController()
      const outcomes: unknown[] = []
      const note = (outcome: unknown) => outcomes.push(outcome)
      for (let i = 0; i < waiters; i++) open().acquire({ signal: stop.signal }).then(note, note)
      await until('all wait', () => keys() === waiters + 1, 60_000)
      await peer.state.sync()

      stop.abort()
      await setImmediate()
      assert.ok(outcomes.length < waiters / 2, `${outcomes.length} ended in one turn`)
      await until('all have left', () => outcomes.length === waiters && keys() === 1, 60_000)
      assert.deepEqual(new Set(outcomes), new Set([stop.signal.reason]))
      assert.equal(held.isHeld, true)
    })
  }
})
