/** Schedules pass from the real code of 0.10.0 to this checkout, at the end of a rolling upgrade. */
import assert from 'node:assert/strict'
import { queue, scheduler, scheduleStatus, triggerSchedule } from '@quorate/recipes'
import { createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { secret, useRelease } from '@quorate/test-support/released'
import { until, within } from '@quorate/test-support/until'

describe('schedulers beside a peer of 0.10.0', function () {
  this.timeout(90_000)
  const release = useRelease('0.10.0')
  const peers = []
  after(() => stopAll(peers))

  it('wait for it, and then go on with each occurrence, retry and history', async () => {
    const [quorate, recipes] = await Promise.all([
      import(release.quorate()),
      import(release.recipes()),
    ])
    const timing = { sessionTimeoutMs: 15_000 }
    const options = { cluster: uniqueCluster('schedules'), secret, transport: 'tcp', timing }
    const old = await quorate.createPeer({ ...options, bootstrap: { expect: 1 } })
    peers.push(old)
    await within('the old peer bootstraps', old.ready(), 30_000)
    const fresh = await createPeer(options)
    peers.push(fresh, await createPeer(options))
    await until('all vote', () => fresh.quorum.voters.length === 3, 30_000)

    const runs = { all: [], none: [], retried: [] }
    const start = (create, peer, backoffMs) => {
      const note = (name) => (one) =>
        void runs[name].push({ at: +one.at, attempt: one.attempt, peer })
      const failing = (one) => note('retried')(one) ?? assert(peer === fresh, 'not yet')
      return [
        create(peer, 'all', { schedule: { every: 100 }, catchUp: 'all', run: note('all') }),
        create(peer, 'none', { schedule: { every: 100 }, catchUp: 'none', run: note('none') }),
        create(peer, 'retried', { schedule: '@yearly', attempts: 3, backoffMs, run: failing }),
      ]
    }
    const oldJobs = start(recipes.scheduler, old, 3_600_000)
    start(scheduler, fresh, 1)
    const outcomes = () => scheduleStatus(fresh, 'retried').history.map(({ outcome }) => outcome)
    await until('the old scheduler is known', () => scheduleStatus(fresh, 'retried').peers === 1)
    await triggerSchedule(fresh, 'retried')
    await until(
      'all have run',
      () => outcomes().length === 1 && runs.all.length > 3 && runs.none.length > 3,
    )
    const setting = queue(fresh, 'q').text.setSchedule('a', '', { schedule: '@daily' })
    await assert.rejects(setting, { code: 'ERR_QUORATE_FEATURE_UNSUPPORTED' })

    await Promise.all(oldJobs.map((job) => job.stop()))
    const isOverdue = () => scheduleStatus(fresh, 'none').next < Date.now() - 300
    await until('some are missed', isOverdue)
    assert(
      Object.values(runs)
        .flat()
        .every(({ peer }) => peer === old),
    )
    const leftAt = Date.now()
    await old.stop()
    const isCurrent = (name) => runs[name].at(-1).at > leftAt
    await until(
      'they go on',
      () => isCurrent('all') && isCurrent('none') && outcomes().length === 2,
      60_000,
    )

    const times = runs.all.map(({ at }) => at - runs.all[0].at)
    assert.deepEqual(
      times,
      [...times.keys()].map((i) => 100 * i),
    )
    assert(runs.none.every(({ peer, at }) => peer === old || at > leftAt))
    const [{ at }] = runs.retried
    assert.deepEqual(
      runs.retried.map((one) => [one.at, one.attempt]),
      [
        [at, 1],
        [at, 2],
      ],
    )
    assert.deepEqual(outcomes(), ['succeeded', 'failed'])
  })
})
