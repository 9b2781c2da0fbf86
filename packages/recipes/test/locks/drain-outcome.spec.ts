import assert from 'node:assert/strict'
import { once } from 'node:events'
import { leaderElection, lock, semaphore } from '@quorate/recipes'
import { Queues } from '../support/queues.ts'

const error = (outcome) => ({ code: 'ERR_QUORATE_DRAINING', outcome, data: { outcome } })

describe("the outcome of a drain's error", function () {
  this.timeout(60_000)

  it('is not-applied for a run that was refused, and unknown for one that was aborted', async () => {
    await using q = await Queues.start({ size: 1 })
    const peer = q.peer(0)
    let begun = 0
    const work = async ({ signal }) => {
      begun++
      await once(signal, 'abort')
      signal.throwIfAborted()
    }
    const aborted = [lock(peer, 'a').run(work), semaphore(peer, 'b', { permits: 1 }).run(work)]
    await q.cluster.until(() => begun === 2)
    const waiting = lock(peer, 'a').run(work)
    const drained = peer.drain({ timeoutMs: 50 })
    await assert.rejects(waiting, error('not-applied'))
    await assert.rejects(lock(peer, 'c').tryRun(work), error('not-applied'))
    for (const run of aborted) await assert.rejects(run, error('unknown'))
    await drained
  })

  it('is unknown if the function passes on a refusal', async () => {
    await using q = await Queues.start({ size: 1 })
    const peer = q.peer(0)
    const run = lock(peer, 'a').run(() => {
      void peer.drain()
      peer.jobs.draining.throwIfAborted()
    })
    await assert.rejects(run, error('unknown'))
  })

  it("is the deadline's own error for a run that waits inside a job", async () => {
    await using q = await Queues.start({ size: 1 })
    const peer = q.peer(0)
    const { jobs } = peer
    await using _held = await lock(peer, 'a').acquire()
    const signal = jobs.drainDeadline
    const run = jobs.call(() => lock(peer, 'a').run(() => {}, { signal }))
    void peer.drain({ timeoutMs: 50 })
    await assert.rejects(run, error('unknown'))
    await assert.rejects(run, (thrown) => thrown === signal.reason)
  })

  it('is unknown for an election inside a job, whose function has run', async () => {
    await using q = await Queues.start({ size: 1 })
    const peer = q.peer(0)
    const lead = async ({ signal }) => {
      const aborted = once(signal, 'abort')
      void peer.drain()
      await aborted
    }
    const run = peer.jobs.call(() => leaderElection(peer, 'a').run(lead))
    await assert.rejects(run, error('unknown'))
  })
})
