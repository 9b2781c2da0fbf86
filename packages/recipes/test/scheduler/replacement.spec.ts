/** Schedulers that replace each other on a shared peer, as they do when a module is reloaded. */
import assert from 'node:assert/strict'
import { scheduleStatus } from '../../src/index.ts'
import { scheduler } from '../../src/scheduler/scheduler.ts'
import { collectWarnings, settled, startCluster } from '../support/calls.ts'
import type { PeerRun, SimulatedCluster } from '../support/cluster.ts'
import { onClock } from '../support/on-clock.ts'
import { pauseIn } from '../support/pause.ts'

const every = 2_000

describe('a scheduler that replaces another', function () {
  this.timeout(60_000)
  const warnings = collectWarnings()
  let cluster: SimulatedCluster
  let replicas: PeerRun[]
  let runs: { at: number; version: number }[]
  let versions: number
  /** Sets the wall clock ahead of simulated time. */
  let offsetMs: number
  const now = () => cluster.world.now + offsetMs

  beforeEach(async () => {
    ;[cluster] = await startCluster(3)
    replicas = cluster.members.map(({ run }) => run ?? assert.fail())
    runs = []
    versions = 0
    offsetMs = 0
  })

  /** Starts the next version of the job. */
  function load({ index = 0, schedule = { every }, durationMs = 0 } = {}) {
    const replica = replicas[index] ?? assert.fail()
    const peer = onClock(replica, now, { isShared: true })
    const version = ++versions
    const wait = pauseIn(replica)
    return scheduler(peer, 'report', {
      schedule,
      catchUp: 'none',
      async run({ at }) {
        runs.push({ at: +at, version })
        if (durationMs > 0) await wait(durationMs)
      },
    })
  }

  /** Returns the time of the occurrence after the next run. */
  async function afterNextRun(): Promise<number> {
    const { length } = runs
    await cluster.until('it has run', () => runs.length > length)
    await cluster.run(every / 2)
    return (runs.at(-1)?.at ?? assert.fail()) + every
  }

  async function expectNextRun(expected: (typeof runs)[number]): Promise<void> {
    const { length } = runs
    await afterNextRun()
    assert.deepEqual(runs.slice(length), [expected])
    assert.deepEqual(warnings, [])
  }

  function outcomesOf(at: number): string[] {
    const { history } = scheduleStatus(replicas[0]?.peer ?? assert.fail(), 'report')
    return history.filter((entry) => +entry.at === at).map(({ outcome }) => outcome)
  }

  it('runs an occurrence that falls due during the replacement', async () => {
    load()
    let at = await afterNextRun()
    for (const earlyMs of [0.1, 1, 2, 4, 8, 16, 32]) {
      await cluster.run(at - earlyMs - now())
      load()
      await expectNextRun({ at, version: versions })
      at += every
    }
  })

  it('runs an occurrence that fell due while the reload blocked the event loop', async () => {
    load()
    const at = await afterNextRun()
    offsetMs += at + 300 - now()
    load()
    await expectNextRun({ at, version: 2 })
  })

  for (const gapMs of [0, 1, 2, 4, 8, 16]) {
    it(`runs that occurrence once after several reloads, ${gapMs} ms apart`, async () => {
      load()
      const at = await afterNextRun()
      offsetMs += at + 300 - now()
      for (let i = 0; i < 4; i++) {
        load()
        if (gapMs > 0) await cluster.run(gapMs)
      }
      await cluster.run(every / 2)
      assert.equal(runs.filter((run) => run.at === at).length, 1)
      await expectNextRun({ at: at + every, version: 5 })
    })
  }

  it('takes over from a peer that hands the schedule to the replaced one', async () => {
    const leader = load({ index: 1 })
    await afterNextRun()
    load()
    const at = await afterNextRun()
    offsetMs += at + 300 - now()
    void leader.stop()
    load()
    await expectNextRun({ at, version: 3 })
  })

  it('applies a changed schedule only from its own start', async () => {
    load()
    const at = await afterNextRun()
    offsetMs += at + 900 - now()
    const reloadedAt = now()
    load({ schedule: { every: 300 } })
    await afterNextRun()
    assert.deepEqual(runs[1], { at: Math.ceil(reloadedAt / 300) * 300, version: 2 })
  })

  it('does not run an occurrence that it skipped during the late run before it', async () => {
    load({ durationMs: 500 })
    const at = await afterNextRun()
    offsetMs += at + every - 300 - now()
    load({ durationMs: 500 })
    await cluster.run(every)
    assert.deepEqual([outcomesOf(at), outcomesOf(at + every)], [['succeeded'], ['skipped']])
  })

  it('does not run what fell due after the last scheduler had stopped', async () => {
    load()
    await afterNextRun()
    const last = load()
    await cluster.run(100)
    await settled(cluster, last.stop())
    const missed = (runs.at(-1)?.at ?? assert.fail()) + every
    await cluster.run(missed + 300 - now())
    load()
    load()
    await afterNextRun()
    assert.deepEqual(runs.slice(1), [{ at: missed + every, version: 4 }])
    assert.match(warnings.join(), /skipped the occurrence/)
  })
})
