/** A `run` whose lock is lost before its function begins, or before it returns. */

import assert from 'node:assert/strict'
import { inspect } from 'node:util'
import { lock, readWriteLock, semaphore } from '@quorate/recipes'
import { overlaid } from '../support/overridden-peer.ts'
import { createTestCluster } from '../support/test-cluster.ts'

const lost = { code: 'ERR_QUORATE_LOCK_LOST', outcome: 'unknown' }

const kinds = {
  'a lock': (peer, fn) => lock(peer, 'a').run(fn),
  'a tried lock': (peer, fn) => lock(peer, 'a').tryRun(fn),
  'a joint lock': (peer, fn) => lock(peer, ['a', 'b']).run(fn),
  'a semaphore': (peer, fn) => semaphore(peer, 'a', { permits: 1 }).run(fn),
  'a reader': (peer, fn) => readWriteLock(peer, 'a').read.run(fn),
}

describe('the loss of a lock in run', function () {
  this.timeout(60_000)

  for (const [kind, run] of Object.entries(kinds)) {
    it(`rejects for ${kind}, with a result that a logger does not print`, async () => {
      await using cluster = await createTestCluster()
      const [peer] = cluster.peers
      const error = await run(peer, async () => {
        await cluster.expireSession(peer)
        return 'tulip'
      }).then(assert.fail, (thrown) => thrown)
      assert.throws(() => assert.fail(error), lost)
      assert.deepEqual([error.result, error.cause.code], ['tulip', 'ERR_QUORATE_SESSION_OVER'])
      assert.doesNotMatch(inspect(error, { depth: 8 }) + JSON.stringify(error), /tulip/)
    })
  }

  it('rejects after a forced release', async () => {
    await using cluster = await createTestCluster({ size: 1 })
    const a = lock(cluster.peers[0], 'a')
    await assert.rejects(
      a.run(() => a.forceRelease()),
      lost,
    )
  })

  for (const releases of [false, true]) {
    it(`finds a loss during a pause, if the function then ${releases ? 'releases' : 'returns'}`, async () => {
      await using cluster = await createTestCluster()
      const [peer] = cluster.peers
      const run = lock(peer, 'a').run(async (held) => {
        cluster.pause(peer)
        await cluster.advance(10_000)
        assert.equal(held.signal.aborted, false)
        if (releases) void held.release()
        setImmediate(() => cluster.resume(peer))
      })
      await assert.rejects(run, lost)
    })
  }

  it('keeps the result of a function that released the lock before the loss', async () => {
    await using cluster = await createTestCluster()
    const [peer] = cluster.peers
    const early = async (held) => {
      await held.release()
      await cluster.expireSession(peer)
      return 'sent'
    }
    assert.equal(await lock(peer, 'a').run(early), 'sent')
  })

  for (const call of ['run', 'tryRun']) {
    it(`never starts the function of ${call} under a lock that was lost right after its grant`, async () => {
      await using cluster = await createTestCluster({ size: 1 })
      const [peer] = cluster.peers
      const { session } = peer.state
      // The first holder's handle watches its key. The process then pauses until the session lapses.
      let grants = 0
      let isPaused = false
      const pause = () => {
        isPaused = true
      }
      const state = new Proxy(peer.state, {
        get(target, name) {
          if (name === 'session' && isPaused) {
            isPaused = false
            return { id: session.id, signal: session.signal, status: 'expired', isHeld: false }
          }
          const value = target[name]
          if (name !== 'watch') return typeof value === 'function' ? value.bind(target) : value
          return (...args) => {
            if (++grants === 1) queueMicrotask(pause)
            return target.watch(...args)
          }
        },
      })
      const calls = []
      const paused = overlaid(peer, { state })
      await lock(paused, 'a')[call](({ isHeld }) => calls.push({ isHeld, grants }))
      assert.deepEqual(calls, [{ isHeld: true, grants: 2 }])
    })
  }
})
