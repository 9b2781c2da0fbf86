/** Hundreds of jobs become due at one instant. One iteration that ran them all would stop the heartbeats. */
import assert from 'node:assert/strict'
import { queue, readWriteLock, scheduler } from '@quorate/recipes'
import { bootstrapPeers, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'

const jobs = 300
const names = Array.from({ length: jobs }, (_, i) => `job-${i}`)

/** A job that takes a millisecond. A slower machine runs fewer of them in an iteration, never more. */
function countedJob() {
  const runs = { all: 0, inIteration: 0, most: 0 }
  const run = () => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1)
    if (runs.inIteration === 0) setImmediate(() => Object.assign(runs, { inIteration: 0 }))
    runs.all++
    runs.most = Math.max(runs.most, ++runs.inIteration)
  }
  const areSpread = async () => {
    await until('every job has run', () => runs.all >= jobs, 20_000)
    assert.equal(runs.all, jobs)
    assert.ok(runs.most <= 45, `${runs.most} ran in one iteration`)
  }
  return { run, areSpread }
}

describe('jobs that become due together', () => {
  let peer: Peer

  beforeEach(async () => {
    peer = (await bootstrapPeers(1, { cluster: uniqueCluster('bursts') }))[0] as Peer
  })
  afterEach(() => stopAll([peer]))

  it('are spread over iterations if they are schedules', async () => {
    const { run, areSpread } = countedJob()
    const schedule = new Date(Date.now() + 1_000)
    for (const name of names) scheduler(peer, name, { schedule, run, catchUp: 'last' })
    await areSpread()
  })

  it('are spread over iterations if they are the readers of a lock', async () => {
    const { run, areSpread } = countedJob()
    const { read, write } = readWriteLock(peer, 'l')
    const held = await write.acquire()
    const reads = names.map(() => read.run(run))
    await Promise.all([held.release(), areSpread(), ...reads])
  })

  it('are spread over iterations if they are the delayed items of many queues', async () => {
    const { run, areSpread } = countedJob()
    const dueAt = Date.now() + 1_000
    const queues = names.map((name) => queue(peer, name))
    const workers = queues.map((one) => one.process(run))
    const delayMs = () => Math.max(0, dueAt - Date.now())
    await Promise.all(queues.map((one) => one.put(new Uint8Array(1), { delayMs: delayMs() })))
    await areSpread()
    await Promise.all(workers.map((worker) => worker.stop()))
  })

  it('are spread over iterations if one worker claims them all', async () => {
    const { run, areSpread } = countedJob()
    const items = queue(peer, 'q')
    await Promise.all(names.map(() => items.put(new Uint8Array(1))))
    await using _ = items.process(run, { concurrency: jobs })
    await areSpread()
  })
})
