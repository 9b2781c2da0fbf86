/** Workers, delays and ids beside a real process of 0.10.0. */
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { queue, type WorkQueue } from '@quorate/recipes'
import { trackProcess } from '@quorate/test-support/leftovers'
import { createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { Forked } from '@quorate/test-support/processes/child'
import { secret, useRelease } from '@quorate/test-support/released'
import { until, within } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import type { Message, Request } from './mixed-queue-program.ts'

const program = fileURLToPath(new URL('mixed-queue-program.ts', import.meta.url))

describe('a queue beside a process of 0.10.0', function () {
  this.timeout(90_000)
  const release = useRelease('0.10.0')
  let old: Forked<Message, Request>
  let peer: Peer
  let jobs: WorkQueue<string>
  const oldPut = (...values: string[]) => old.ask({ type: 'put', values }, 'put')
  const oldTakeAll = async () => (await old.ask({ type: 'take-all' }, 'taken')).values

  before(async () => {
    const cluster = uniqueCluster('mixed-queue')
    const options = {
      cluster,
      secret,
      transport: 'tcp',
      timing: { sessionTimeoutMs: 15_000 },
    } as const
    const first = JSON.stringify({ ...options, bootstrap: { expect: 1 } })
    old = new Forked(program, [release.quorate(), release.recipes(), first], { limitMs: 60_000 })
    trackProcess(old.process)
    await old.next('ready')
    const ignore = () => {}
    const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore }
    peer = await createPeer({ ...options, logger })
    await within('the new peer joins', peer.ready(), 30_000)
    jobs = queue(peer, 'jobs').text
  })

  after(async () => {
    await stopAll(peer === undefined ? [] : [peer])
    await old?.kill()
  })

  it('the old take gets no active, delayed or failed item, and gets a retried one', async () => {
    await oldPut('fails', 'active')
    await jobs.put('delayed', { id: 'delayed', delayMs: 3_600_000 })
    const finish = Promise.withResolvers<void>()
    const worker = jobs.process(
      ({ value }) => (value === 'active' ? finish.promise : Promise.reject(new Error('boom'))),
      { attempts: 1 },
    )
    const counts = { waiting: 0, delayed: 1, active: 1, failed: 1 }
    await until(
      'each is in its state',
      async () => JSON.stringify(await jobs.counts()) === JSON.stringify(counts),
    )
    assert.deepEqual(await oldTakeAll(), [])
    finish.resolve()
    await worker.stop()
    const [failed] = await jobs.failed()
    assert.deepEqual(
      [await jobs.retry(failed?.id ?? ''), await jobs.remove('delayed')],
      [true, true],
    )
    assert.deepEqual(await oldTakeAll(), ['fails'])
  })

  it('items with ids keep their order, and the old done frees their ids', async () => {
    await Promise.all(['a', 'b', 'c'].map((id) => jobs.put(id, { id })))
    await oldPut('d')
    await jobs.put('e', { id: 'e' })
    assert.deepEqual(await oldTakeAll(), ['a', 'b', 'c', 'd', 'e'])
    await Promise.all(['a', 'x', 'y', 'z'].map((id) => jobs.put(id, { id })))
    await jobs.put('w', { id: 'w' })
    assert.deepEqual(await oldTakeAll(), ['a', 'x', 'y', 'z', 'w'])
  })

  it("the old take gets the value that 'replace' has put", async () => {
    await jobs.put('first', { id: 'a' })
    await jobs.put('second', { id: 'a', ifExists: 'replace' })
    assert.deepEqual(await oldTakeAll(), ['second'])
  })

  it('lists, trims and retries items that the old process has put', async () => {
    await oldPut('dropped', 'kept')
    await peer.state.sync()
    const worker = jobs.process(() => assert.fail('boom'), {
      attempts: 1,
      keepFailed: { count: 1 },
    })
    const listed = async () => (await jobs.list()).map(({ state, value }) => `${state} ${value}`)
    await until('one is kept', async () => (await listed()).join() === 'failed kept')
    await worker.stop()
    assert.equal(await jobs.retry((await jobs.list())[0]?.id ?? ''), true)
    assert.deepEqual(await oldTakeAll(), ['kept'])
  })

  it("an old worker leaves a new worker's item alone, and counts its attempts", async () => {
    await jobs.put('a')
    const { promise: started, resolve: start } = Promise.withResolvers<void>()
    const finish = Promise.withResolvers<void>()
    const handler = () => {
      start()
      return finish.promise
    }
    const worker = jobs.process(handler, { backoffMs: () => 1, timeoutMs: 60_000 })
    await started
    const stopped = worker.stop()
    const working = old.ask({ type: 'work', count: 2 }, 'taken')
    await jobs.put('b')
    await until('the old worker is done with b', async () => (await jobs.list()).length === 1)
    finish.reject(new Error('boom'))
    await stopped
    assert.deepEqual((await working).values, ['b 1', 'a 2'])
  })

  it('a worker and the old take handle each item once', async () => {
    const values = Array.from({ length: 60 }, (_, i) => `${i}`)
    await Promise.all([
      oldPut(...values.slice(0, 20)),
      ...values.slice(20).map((one) => jobs.put(one)),
    ])
    const seen: string[] = []
    await using _worker = jobs.process(({ value }) => seen.push(value), { concurrency: 2 })
    const taken = await oldTakeAll()
    await until('all are handled', () => seen.length + taken.length >= values.length)
    assert.deepEqual([...seen, ...taken].sort(), values.sort())
  })
})
