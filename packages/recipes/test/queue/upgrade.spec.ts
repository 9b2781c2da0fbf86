/** The conversion of a queue's keys, and puts around the moment at which it begins. */
import assert from 'node:assert/strict'
import { queue, queueNames } from '@quorate/recipes'
import { queueStatus } from '@quorate/recipes/internal'
import { whenNative } from '../../src/queue/upgrade/gate.ts'
import { overlaid, withState } from '../support/overridden-peer.ts'
import { none, Queues } from '../support/queues.ts'

const path = '/recipes/queues/jobs'
const digits = (number) => String(number).padStart(16, '0')
const label = (number, attempts, id) =>
  `${digits(number)}-000${attempts}-00000000000a${id ? `-${id}` : ''}`
const nameOf = (number, attempts, id) => `item-${label(number, attempts, id)}-${digits(number)}`
const numbers = (count) => Array.from({ length: count }, (_, i) => `${i}`)
const valuesOf = async (jobs) => (await jobs.list()).map(({ value }) => value)

function withPort(peer, over) {
  return overlaid(peer, { jobs: overlaid(peer.jobs, { queues: overlaid(peer.jobs.queues, over) }) })
}

/** The peer as it is beside one of an earlier release, for as long as `isMixed` holds. */
function mixed(peer, isMixed = () => true) {
  const { queues } = peer.jobs
  return withPort(peer, {
    isEnabled: () => !isMixed() && queues.isEnabled(),
    enable: async (options) => (isMixed() ? ['old-1'] : await queues.enable(options)),
  })
}

async function putKeys(peer, values) {
  const jobs = queue(mixed(peer), 'jobs').text
  await Promise.all(values.map((value) => jobs.put(value)))
}

function assertNoKeys(peer) {
  assert.deepEqual(peer.state.local.children('/recipes/queues').names, [])
}

describe("the conversion of a queue's keys", function () {
  this.timeout(60_000)

  it('keeps order, ids, attempts, errors, delays, successors and the pause', async () => {
    await using q = await Queues.start()
    const later = q.cluster.dateNow() + 3_600_000
    for (const [key, value] of [
      [`items/${nameOf(1, 1, 'crashed')}`, 'a'],
      [`taken/${nameOf(1, 1, 'crashed')}`, '3'],
      [`items/${nameOf(2, 1, 'replaced')}`, 'old'],
      [`taken/${nameOf(2, 1, 'replaced')}/at-${digits(0)}`, 'b'],
      [`items/item-${digits(3)}`, 'c'],
      [`taken/item-${digits(3)}`, ''],
      [`taken/item-${digits(3)}`, ''],
      [`items/${nameOf(4, 0, 'a%2Fb')}`, 'd'],
      [`items/${nameOf(5, 0, 'a%2Fb')}`, 'e'],
      [`delayed/${label(later, 2, 'backoff')}`, 'f'],
      [`failed/${label(7, 3, 'first')}`, 'g'],
      [`failed/${label(7, 3, 'first')}/error`, 'boom'],
      [`failed/${label(8, 1)}`, 'h'],
      ['paused', ''],
    ])
      await q.peer(0).state.text.set(`${path}/${key}`, value)
    const counts = { waiting: 5, delayed: 1, active: 0, failed: 2 }
    assert.deepEqual(await q.at(1).counts(), counts)
    const items = await q.at(1).list()
    assert.equal((await q.at(1).get(label(8, 1))).value, 'h')
    assert.equal(await q.at(1).tryTake(), undefined)
    assertNoKeys(q.peer(1))
    assert.deepEqual(await q.at(1).counts(), counts)
    assert.deepEqual(await q.at(1).list(), items.with(4, { ...items[4], id: undefined }))
    assert.deepEqual(
      items.map(({ value, id, state, attempts }) => [value, id, state, attempts]),
      [
        ['a', 'crashed', 'waiting', 3],
        ['b', 'replaced', 'waiting', 0],
        ['c', undefined, 'waiting', 1],
        ['d', 'a/b', 'waiting', 0],
        ['e', 'a/b', 'waiting', 0],
        ['f', 'backoff', 'delayed', 2],
        ['h', label(8, 1), 'failed', 1],
        ['g', 'first', 'failed', 3],
      ],
    )
    assert.equal(items.at(-1).error, 'boom')
    const { ids } = q.peer(1).jobs.queues.get(path)
    assert.deepEqual([ids.get('crashed').crashes, ids.get('backoff').time], [2, later])
  })

  for (const count of [50, 500]) {
    it(`moves ${count} items once with three converters, and no put overtakes them`, async () => {
      await using q = await Queues.start()
      await putKeys(q.peer(0), numbers(count))
      const before = q.peer(0).state.cursor.revision
      let left = 3
      for (const i of [0, 1, 2])
        void q
          .at(i)
          .put('new')
          .then(() => left--)
      await q.cluster.until(() => left === 0)
      assert.deepEqual(await valuesOf(q.at(0)), [...numbers(count), 'new', 'new', 'new'])
      assert.ok(q.peer(0).state.cursor.revision - before < 10 + count / 100)
      assertNoKeys(q.peer(0))
    })
  }

  it('loses and doubles nothing if its peer crashes before or after any entry', async () => {
    for (let [at, hasCrashed] = [0, true]; hasCrashed; at++) {
      await using q = await Queues.start()
      await putKeys(q.peer(0), numbers(200))
      await q.peer(0).state.text.set(`${path}/paused`, '')
      const [stalled, peer] = [Promise.withResolvers(), q.peer(0)]
      let entries = 0
      const submit = (...words) => {
        const submitted = peer.jobs.queues.submit(...words)
        if (entries++ < at) return submitted
        submitted.catch(() => {})
        stalled.resolve(true)
        return new Promise(() => {})
      }
      hasCrashed = await Promise.race([
        stalled.promise,
        whenNative(withPort(peer, { submit }), path),
      ])
      await q.cluster.crash(peer)
      await q.peer(1).state.sync()
      assert.deepEqual(await q.at(1).counts(), { ...none, waiting: 200 })
      assert.deepEqual(await valuesOf(q.at(1)), numbers(200))
      assert.equal(await q.at(1).tryTake(), undefined)
      assertNoKeys(q.peer(1))
      assert.deepEqual(await valuesOf(q.at(1)), numbers(200))
    }
  })

  it('works in a store that is above its limit, and with lowered limits', async () => {
    await using q = await Queues.start()
    const values = numbers(20).map((value) => value.padEnd(5_000))
    await putKeys(q.peer(0), values)
    await q.peer(0).state.text.set(`${path}/paused`, '')
    const limits = { storeBytes: 50_000, valueBytes: 1_000, transactionBytes: 1_000 }
    await q.peer(0).reconfigure({ limits: { ...limits, transactionSteps: 4 } })
    await assert.rejects(q.peer(0).state.text.set('/a', ''), { code: 'ERR_QUORATE_STORE_FULL' })
    await whenNative(q.peer(0), path)
    assert.deepEqual(await valuesOf(q.at(0)), values)
    assertNoKeys(q.peer(0))
  })

  it('waits while an item has a holder', async () => {
    await using q = await Queues.start()
    await putKeys(q.peer(0), ['a'])
    const [name] = q.peer(0).state.local.children(`${path}/items`).names
    const holder = `${path}/taken/${name}/by-w1`
    await q.peer(0).state.text.create(holder, '', { ephemeral: true })
    await q.peer(1).state.sync()
    const seen = []
    q.at(1).process(({ value }) => seen.push(value))
    await q.cluster.advance(5_000)
    assert.deepEqual(seen, [])
    await q.peer(0).state.delete(holder)
    await q.cluster.until(() => seen.length > 0)
  })
})

describe('a queue beside a peer of an earlier release', function () {
  this.timeout(60_000)

  it('has no worker, warns with the name of that peer, and starts once it is gone', async () => {
    await using q = await Queues.start()
    let isMixed = true
    const peer = mixed(q.peer(0), () => isMixed)
    const jobs = queue(peer, 'jobs').text
    const seen = []
    jobs.process(({ value }) => seen.push(value))
    await jobs.put('a')
    await q.cluster.advance(5_000)
    const { waiting, workers, lacksWorker, isUpgrading } = queueStatus(peer, 'jobs')
    assert.deepEqual([waiting, workers, lacksWorker, isUpgrading], [1, [], true, true])
    assert.deepEqual([queueNames(peer), seen], [['jobs'], []])
    assert.equal(q.warnings.filter((text) => /jobs.*old-1/.test(text)).length, 1)
    isMixed = false
    await q.cluster.until(() => seen.length > 0)
  })

  for (const isEmpty of [true, false]) {
    it(`judges a put again that arrives after the conversion of ${isEmpty ? 'no' : 'an'} item`, async () => {
      await using q = await Queues.start()
      if (!isEmpty) await putKeys(q.peer(0), ['stored'])
      let isMixed = true
      const late = withState(
        mixed(q.peer(0), () => isMixed),
        (state) => ({
          transaction() {
            const real = state.transaction()
            const commit = async (options) => {
              await q.peer(1).state.sync()
              await q.at(1).put('first', { id: 'a' })
              isMixed = false
              return await real.commit(options)
            }
            return overlaid(real, { commit })
          },
        }),
      )
      const putting = queue(late, 'jobs').text.put('second', { id: 'a', ifExists: 'fail' })
      await assert.rejects(putting, { code: 'ERR_QUORATE_ITEM_EXISTS' })
      assert.deepEqual(await valuesOf(q.at(0)), isEmpty ? ['first'] : ['stored', 'first'])
      assertNoKeys(q.peer(0))
    })
  }

  it('keeps a put that commits after the feature is enabled, before the conversion', async () => {
    await using q = await Queues.start()
    await q.peer(0).jobs.queues.enable()
    await putKeys(q.peer(0), ['late'])
    await q.peer(1).state.sync()
    await q.at(1).put('new')
    assert.deepEqual(await valuesOf(q.at(1)), ['late', 'new'])
  })

  it('goes on with a put that waits for capacity when the upgrade ends', async () => {
    await using q = await Queues.start()
    let isMixed = true
    const jobs = queue(
      mixed(q.peer(0), () => isMixed),
      'jobs',
      { capacity: 1 },
    ).text
    const putting = Promise.all(['a', 'b'].map((value) => jobs.put(value)))
    await q.cluster.advance(2_000)
    assert.equal(await jobs.tryPut('c'), false)
    isMixed = false
    const seen = []
    jobs.process(({ value }) => seen.push(value))
    await q.cluster.until(() => seen.length === 2)
    await putting
    assert.deepEqual(seen, ['a', 'b'])
  })
})
