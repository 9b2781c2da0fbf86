/** `maxCrashes` of a worker. */
import assert from 'node:assert/strict'
import { sized } from '@quorate/kernel/test-size'
import { queue } from '@quorate/recipes'
import { World } from '@quorate/simulator/world'
import { SimulatedCluster } from '../support/cluster.ts'
import { fails, manual, none, Queues, storedOf } from '../support/queues.ts'
import { withSimulatedJobs } from '../support/simulated-jobs.ts'

const options = { attempts: 20, maxCrashes: 2, backoffMs: 0 }

/** Starts the next attempt in a new process that has no vote. */
async function nextAttempt(q: Queues, more = {}) {
  const peer = await q.cluster.addPeer({ voter: false })
  const { calls, handler } = manual()
  const worker = queue(peer, 'jobs').text.process(handler, { ...options, ...more })
  return { peer, worker, calls, ...(await q.cluster.until(() => calls[0])) }
}

async function crashAttempt(q: Queues, more = {}) {
  const { peer, job } = await nextAttempt(q, more)
  await q.cluster.crash(peer)
  return job.attempt
}

describe("a worker's maxCrashes", function () {
  this.timeout(120_000)

  it('fails an item that has attempts left, and a retry starts the count again', async () => {
    await using q = await Queues.start({ size: 1 })
    await q.at(0).put('a', { id: 'a' })
    for (let round = 0; round < 2; round++) {
      assert.deepEqual([await crashAttempt(q), await crashAttempt(q)], [1, 2])
      const worker = q.at(0).process(fails, options)
      await q.untilCounts({ failed: 1 })
      await worker.stop()
      const [{ attempts, error }] = await q.at(0).failed()
      assert.equal(attempts, 2)
      assert.match(error, /crashed.* during attempt 2; the item has reached maxCrashes: 2$/)
      await q.at(0).retry('a')
    }
  })

  it('is 3 by default', async () => {
    await using q = await Queues.start({ size: 1 })
    await q.at(0).put('a')
    for (let attempt = 1; attempt <= 3; attempt++)
      assert.equal(await crashAttempt(q, { maxCrashes: undefined }), attempt)
    q.at(0).process(() => {})
    await q.untilCounts({ failed: 1 })
  })

  it('counts no attempt that is refunded, and forgets no crash for it', async () => {
    await using q = await Queues.start({ size: 1 })
    await q.at(0).put('a')
    await crashAttempt(q)
    const { peer, worker, resolve } = await nextAttempt(q)
    void worker.stop()
    const other = q.at(0).process(fails, options)
    q.cluster.partition(peer)
    await q.untilCounts({ failed: 1 })
    await other.stop()
    resolve()
    q.cluster.heal()
    await q.untilCounts({ waiting: 1 })
    assert.equal(await crashAttempt(q), 2)
    const { calls, handler } = manual()
    q.at(0).process(handler, options)
    await q.cluster.advance(10_000)
    assert.deepEqual([calls.length, await q.at(0).counts()], [0, { ...none, failed: 1 }])
  })

  it('counts a stall, and the error says so', async () => {
    await using q = await Queues.start({ size: 1 })
    await q.at(0).put('a')
    const { peer, resolve } = await nextAttempt(q, { maxCrashes: 1 })
    q.cluster.pause(peer)
    await q.cluster.advance(9_000)
    q.cluster.resume(peer)
    resolve()
    await q.cluster.advance(3_000)
    assert.match((await q.at(0).failed())[0]?.error ?? '', /stalled for 9\d{3} ms/)
  })

  it('must be a whole number from 1', async () => {
    await using q = await Queues.start({ size: 1 })
    for (const maxCrashes of [0, -1, 1.5, '3', null, 1_001, Number.NaN]) {
      const start = () => q.at(0).process(fails, { maxCrashes })
      assert.throws(start, { code: 'ERR_QUORATE_OPTION', message: /^maxCrashes/ })
    }
  })

  // One item crashes its process, and the others throw or return. An erratic one also throws between
  // its crashes, so its count can fall behind that of an item beside it.
  for (const isErratic of [false, true]) {
    const title = isErratic
      ? 'fails an item if and only if it reaches that many crashes in a row'
      : 'fails only the item that causes the crashes'
    it(`${title}, in random histories`, async () => {
      for (let seed = 1; seed <= sized({ quick: 3, full: 20 }); seed++) {
        const { maxCrashes, attempts, failed } = await randomHistory(seed, isErratic)
        for (const [id, ends] of attempts) {
          const history = `seed ${seed}, ${id}: ${ends.join(' ')}`
          const crashes = ends.map((end) => (end === 'crashed' ? 'x' : '.')).join('')
          const hasFailed = failed.has(id)
          if (!isErratic) assert.equal(hasFailed, id === 'poison', history)
          if (hasFailed) {
            // The completion of its last attempt may have been lost in the crash.
            const all = crashes.slice(0, failed.get(id) - 1).padEnd(failed.get(id), 'x')
            assert.equal(all.indexOf('x'.repeat(maxCrashes)), all.length - maxCrashes, history)
            assert.ok(ends.length <= all.length && ends[all.length - 1] !== 'threw', history)
          } else {
            assert.ok(!crashes.includes('x'.repeat(maxCrashes)), history)
            assert.equal(ends.at(-1), 'returned', history)
          }
        }
      }
    })
  }
})

/** Returns how each attempt ended, as the queue must count it. Members 1 and 2 run the workers. */
async function randomHistory(seed: number, isErratic: boolean) {
  const random = new World(seed)
  const upTo = (count) => Math.floor(random.between(0, count))
  const settings = { attempts: 100, maxCrashes: 2 + upTo(3), concurrency: 2 + upTo(6) }
  const cluster = new SimulatedCluster(seed, 2 + upTo(2), 1)
  const ids = Array.from({ length: 3 + upTo(6) }, (_, i) => `innocent-${i}`)
  ids.splice(upTo(ids.length), 0, 'poison')
  const attempts = new Map(ids.map((id) => [id, []]))
  const dying = new Set()
  const start = (member) => {
    const run = member.start()
    const peer = withSimulatedJobs(run.peer, run, cluster)
    const handler = async ({ id, attempt }) => {
      const ends = attempts.get(id)
      // A process can die before the handler starts, and before its completion is stored.
      while (ends.length < attempt) ends.push('crashed')
      if (ends[attempt - 2] === 'returned') ends[attempt - 2] = 'crashed'
      const isPoison = id === 'poison'
      const mayThrow = !isPoison || isErratic || attempt === 1 || ends[attempt - 2] === 'threw'
      const throws = mayThrow && attempt < 8 && upTo(3) === 0
      const ms = upTo(2) * upTo(isPoison ? 20 : 100)
      if (ms > 0) await new Promise((resolve) => peer.jobs.time.setTimeout(resolve, ms))
      if (isPoison && !throws) return await new Promise(() => dying.add(member))
      if (throws) throw new Error('boom')
      ends[attempt - 1] = 'returned'
    }
    const backoffMs = () => upTo(30)
    const jobs = queue(peer, 'jobs').text
    if (member !== cluster.members[0])
      run.process.arrive('stream', () => jobs.process(handler, { ...settings, backoffMs }))
    return { run, jobs }
  }
  const [{ run, jobs }] = cluster.members.map(start)
  const { session } = run.peer.state
  await cluster.until('it is ready', () => session.isHeld)
  run.process.arrive('stream', () => ids.map((id) => jobs.put(id, { id })))
  const isOver = () => {
    const { failed, items } = storedOf(run.peer) ?? {}
    return failed?.size > 0 && failed.size === items.size
  }
  const observe = () => {
    // An attempt has a result only if that has reached the store before the crash.
    for (const item of storedOf(run.peer)?.items.values() ?? []) {
      const last = item.attempts - item.crashes - Number(item.state === 'active')
      if (last > 0) attempts.get(item.id)[last - 1] = 'threw'
    }
    return dying.size > 0 || isOver()
  }
  while (!isOver()) {
    await cluster.until('an item crashes, or all have ended', observe, 60_000)
    for (const member of dying) {
      member.crash()
      start(member)
    }
    dying.clear()
  }
  const failed = await jobs.failed({ local: true })
  return { ...settings, attempts, failed: new Map(failed.map((item) => [item.id, item.attempts])) }
}
