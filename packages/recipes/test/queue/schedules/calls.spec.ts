/** The schedules of a queue. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { sized } from '@quorate/kernel/test-size'
import { queue, queueNames } from '../../../src/index.ts'
import { loggedCluster, toStartOfHour } from '../../support/logged-cluster.ts'

const hourMs = 3_600_000
const hourly = { schedule: '@hourly' }
const fail = () => Promise.reject(new Error('down'))

/** `runs` has the id, the value, the hour and the attempt of each start. */
async function platform(size = 1, queueOptions = {}) {
  const logged = await loggedCluster({ size })
  const { cluster, peers } = logged
  const hour = await toStartOfHour(cluster)
  const [runs, runners] = [[], []]
  const on = (peer) => queue(peer, 'syncs', queueOptions).json
  const work = (handler = (_job) => {}, options = {}) =>
    peers.map((peer) =>
      on(peer).process((job) => {
        runs.push(`${job.id} ${job.value} ${job.at && (+job.at - hour) / hourMs}/${job.attempt}`)
        runners.push(peer)
        return handler(job)
      }, options),
    )
  const advanceTo = (hours) => cluster.advance(hour + hours * hourMs - cluster.dateNow())
  return { ...logged, hour, runs, runners, on, syncs: on(peers[0]), work, advanceTo }
}

describe("a queue's schedules", function () {
  this.timeout(60_000)

  it('run each occurrence once beyond the capacity, and a put of the id is an extra run', async () => {
    await using t = await platform(3, { capacity: 1 })
    t.work()
    await Promise.all(['a', 'b'].map((id) => t.syncs.setSchedule(id, 1, hourly)))
    await t.syncs.put(2, { id: 'a' })
    await t.advanceTo(2.5)
    assert.deepEqual(t.runs.sort(), ['a 1 1/1', 'a 1 2/1', 'a 2 undefined/1', 'b 1 1/1', 'b 1 2/1'])
  })

  it('are listed on any peer as they were set', async () => {
    await using t = await platform(3)
    const date = new Date(t.hour + 5 * hourMs)
    const timings = [
      { schedule: '0 22-2 * * Monday', timeZone: 'Asia/Tokyo' },
      { schedule: { minutes: [0] }, timeZone: 'UTC' },
      { schedule: { every: hourMs }, timeZone: undefined },
      { schedule: date, timeZone: undefined },
    ]
    await Promise.all(timings.map((timing, i) => t.syncs.setSchedule(`${9 - i}`, i, timing)))
    const all = (await t.on(t.peers[1]).listSchedules()).reverse()
    assert.deepEqual(
      all.map(({ next, ...others }) => others),
      timings.map((timing, i) => ({ id: `${9 - i}`, value: i, ...timing })),
    )
    const next = new Date(t.hour + hourMs)
    assert.deepEqual(all.map((one) => one.next).slice(1), [next, next, date])
  })

  it('refuse bad input before they write', async () => {
    await using t = await platform()
    const wrongs = [
      undefined,
      {},
      { schedule: '61 * * * *' },
      { schedule: '0 0 31 2 *' },
      { schedule: `${'0,'.repeat(1_000)}0 * * * *` },
      { ...hourly, timeZone: 'Mars/Olympus' },
      { ...hourly, group: '' },
      { ...hourly, priority: 101 },
      { ...hourly, attempts: 1 },
    ]
    for (const wrong of wrongs)
      await assert.rejects(t.syncs.setSchedule('a', 1, wrong), { code: 'ERR_QUORATE_OPTION' })
    await assert.rejects(t.syncs.setSchedule('', 1, hourly), { code: 'ERR_QUORATE_OPTION' })
    await assert.rejects(t.syncs.setSchedule('a', 1n, hourly), { code: 'ERR_QUORATE_VALUE' })
    assert.deepEqual(queueNames(t.peers[0]), [])
  })

  it('catch up on the latest occurrence only, which setting them again keeps without a write', async () => {
    await using t = await platform()
    await t.syncs.setSchedule('a', 1, hourly)
    await t.advanceTo(3.5)
    const { revision } = t.peers[0].state.cursor
    await t.syncs.setSchedule('a', 1, hourly)
    assert.equal(t.peers[0].state.cursor.revision, revision)
    await t.syncs.setSchedule('new', 1, hourly)
    await t.syncs.setSchedule('past', 1, { schedule: new Date(t.hour) })
    t.work()
    await t.advanceTo(3.9)
    assert.deepEqual(t.runs, ['a 1 3/1'])
  })

  it('keep the last of several calls that are not awaited', async () => {
    await using t = await platform()
    await t.syncs.setSchedule('a', 1, hourly)
    for (const values of [
      [2, 1],
      [1, 2],
    ]) {
      await Promise.all(values.map((value) => t.syncs.setSchedule('a', value, hourly)))
      assert.equal((await t.syncs.listSchedules())[0].value, values[1])
    }
  })

  it('replace an occurrence that waits or has failed, and pass on the group and priority', async () => {
    await using t = await platform()
    t.work(fail, { attempts: 2 })
    await t.syncs.setSchedule('a', 1, { ...hourly, group: 'g', priority: 5 })
    await t.advanceTo(1.5)
    await t.syncs.pause()
    await t.advanceTo(3.5)
    const items = (await t.syncs.list()).map(({ state, group, priority }) => [
      state,
      group,
      priority,
    ])
    assert.deepEqual(items, [['waiting', 'g', 5]])
    await t.syncs.resume()
    await t.advanceTo(3.9)
    assert.deepEqual(t.runs, ['a 1 1/1', 'a 1 1/2', 'a 1 3/1', 'a 1 3/2'])
  })

  it('skip an occurrence beside an active one, and let it finish through a change', async () => {
    await using t = await platform()
    const finish = Promise.withResolvers<void>()
    const signals = []
    t.work(({ signal }) => signals.push(signal) && finish.promise)
    await t.syncs.setSchedule('a', 1, hourly)
    await t.advanceTo(2.5)
    await t.syncs.setSchedule('a', 2, { schedule: { every: hourMs } })
    assert.equal(signals[0].aborted, false)
    finish.resolve()
    await t.advanceTo(3.5)
    assert.deepEqual(t.runs, ['a 1 1/1', 'a 2 3/1'])
  })

  it('leave only a failed item when they are deleted, and start again when they are set again', async () => {
    await using t = await platform()
    const finish = Promise.withResolvers<void>()
    const jobs = {
      running: () => finish.promise,
      failing: () => finish.promise.then(fail),
      retrying: fail,
    }
    t.work(({ id }) => jobs[id](), { concurrency: 3, backoffMs: hourMs })
    for (const id in jobs) await t.syncs.setSchedule(id, 1, hourly)
    await t.advanceTo(1.1)
    for (const id in jobs) assert.equal(await t.syncs.deleteSchedule(id), true)
    assert.equal(await t.syncs.deleteSchedule('running'), false)
    finish.resolve()
    await t.advanceTo(5.5)
    const items = (await t.syncs.list()).map(({ id, state }) => `${id} ${state}`)
    assert.deepEqual([items, await t.syncs.listSchedules()], [['failing failed'], []])
    await t.syncs.setSchedule('running', 1, hourly)
    await t.advanceTo(6.5)
    assert.deepEqual(t.runs.slice(3), ['running 1 6/1'])
  })

  for (const attempts of [1, undefined]) {
    it(`${attempts ? 'with attempts: 1 never repeat' : 'repeat'} a run that a drain cut off`, async () => {
      await using t = await platform(3)
      t.work(({ signal }) => t.runs.length === 1 && once(signal, 'abort'), { attempts })
      await t.syncs.setSchedule('a', 1, hourly)
      await t.advanceTo(1.1)
      await t.runners[0].drain({ timeoutMs: 1 })
      await t.advanceTo(2.1)
      assert.deepEqual(t.runs, ['a 1 1/1', ...(attempts ? [] : ['a 1 1/1']), 'a 1 2/1'])
    })
  }

  it('cost no entry while idle, and all run if they are due at once and a worker dies', async () => {
    await using t = await platform(3)
    const count = sized({ quick: 1_500, full: 10_000 })
    const ids = Array.from({ length: count }, (_, i) => `tenant-${i}`)
    await Promise.all(ids.map((id) => t.syncs.setSchedule(id, 1, hourly)))
    let crashed: unknown
    t.work(
      () => {
        if (t.runs.length !== count / 2) return
        crashed = t.runners.at(-1)
        return t.cluster.crash(crashed)
      },
      { concurrency: 20 },
    )
    await t.advanceTo(0.1)
    const { revision } = t.peers[0].state.cursor
    await t.advanceTo(0.9)
    assert.equal(t.peers[0].state.cursor.revision, revision)
    await t.advanceTo(0.9995)
    const left = () =>
      t.peers.find((peer) => peer !== crashed).jobs.queues.get('/recipes/queues/syncs').items.size
    await t.cluster.until(() => crashed && left() === 0)
    assert.equal(new Set(t.runs.map((run) => run.split('/')[0])).size, count)
    // Only the items that the dead worker held can have started twice.
    assert(t.runs.length <= count + 20, `${t.runs.length} runs`)
  })
})
