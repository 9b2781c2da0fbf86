/** What becomes of a failed attempt: its backoff, its error, and how long a failed item is kept. */
import assert from 'node:assert/strict'
import { type FailedAttempt, queue } from '@quorate/recipes'
import { retryFailedItems } from '@quorate/recipes/internal'
import { fails, none, Queues } from '../support/queues.ts'

const numbers = (count: number) => Array.from({ length: count }, (_, i) => `${i}`)
const putAll = (q: Queues, ids: string[]) => Promise.all(ids.map((id) => q.at(0).put(id, { id })))
const failedIds = async (q: Queues) => (await q.at(0).failed()).map(({ id }) => id)

describe('a backoffMs function', function () {
  this.timeout(60_000)

  it('sets each delay, and ends the attempts with false', async () => {
    await using q = await Queues.start({ size: 1 })
    const seen: [number, unknown][] = []
    const backoffMs = ({ attempt, error }: FailedAttempt) => {
      seen.push([attempt, error])
      return attempt === 1 && 100_000.5
    }
    await putAll(q, ['a'])
    q.at(0).process(({ attempt }) => Promise.reject(`error ${attempt}`), { attempts: 9, backoffMs })
    await q.cluster.advance(90_000)
    assert.deepEqual(await q.at(0).counts(), { ...none, delayed: 1 })
    await q.untilCounts({ failed: 1 })
    assert.deepEqual(seen, [
      [1, 'error 1'],
      [2, 'error 2'],
    ])
    assert.equal((await q.at(0).get('a'))?.attempts, 2)
  })

  it('gives way to the default if it throws or returns something else', async () => {
    await using q = await Queues.start({ size: 1 })
    const mistakes = [fails, () => undefined, () => -1, () => '5', async () => fails()]
    await putAll(q, ['a'])
    const backoffMs = ({ attempt }: FailedAttempt) => mistakes[attempt - 1]?.() as never
    q.at(0).process(fails, { attempts: 6, backoffMs })
    await q.untilCounts({ failed: 1 })
    assert.equal(q.warnings.filter((text) => text.includes('default backoff')).length, 5)
    assert.match(q.warnings.join('\n'), /attempt 5 of 6, and is tried again in 16000 ms/)
  })
})

describe('failed items', function () {
  this.timeout(60_000)

  it('keep the causes of their error', async () => {
    await using q = await Queues.start({ size: 1 })
    const refused = new AggregateError([new Error('refused ::1'), new Error('refused 127.0.0.1')])
    const circular = new Error('again')
    circular.cause = circular
    const errors = [
      new TypeError('fetch failed', { cause: refused }),
      new Error('no mail: busy', { cause: new Error('busy', { cause: 421 }) }),
      circular,
      Object.defineProperty(new Error('odd'), 'cause', { get: fails }),
    ]
    await putAll(q, numbers(4))
    q.at(0).process(({ value }) => Promise.reject(errors[Number(value)]), { attempts: 1 })
    await q.untilCounts({ failed: 4 })
    assert.deepEqual((await q.at(0).failed()).map(({ error }) => error).reverse(), [
      'fetch failed: AggregateError: refused ::1: refused 127.0.0.1',
      'no mail: busy: 421',
      'again',
      'odd',
    ])
  })

  it('beyond keepFailed.count are deleted, oldest first, which frees their ids', async () => {
    await using q = await Queues.start()
    await putAll(q, numbers(100))
    const worker = q.at(0).process(fails, { attempts: 1, concurrency: 100 })
    await q.untilCounts({ failed: 100 })
    await worker.stop()
    for (const i of [1, 2]) q.at(i).process(fails, { attempts: 1, keepFailed: { count: 2 } })
    await q.untilCounts({ failed: 2 })
    await q.at(0).put('again', { id: '0', ifExists: 'fail' })
    await q.cluster.advance(500)
    assert.deepEqual(await failedIds(q), ['0', '99'])
  })

  for (const total of [30, 300]) {
    it(`beyond keepFailed.count are summed up in one warning a minute, of ${total} items`, async () => {
      await using q = await Queues.start({ size: 1 })
      const counts = () =>
        q.warnings.flatMap((text) => /deleted (\d+) failed .*count \(5\)/.exec(text)?.[1] ?? [])
      const worker = q.at(0).process(fails, { attempts: 1, keepFailed: { count: 5 } })
      await putAll(q, numbers(total))
      await q.untilCounts({ failed: 5 })
      const [first, ...early] = counts()
      assert.deepEqual(early, [])
      await q.cluster.advance(61_000)
      assert.deepEqual(counts(), [first, `${total - 5 - first}`])
      await q.at(0).put('last')
      await q.cluster.advance(1_000)
      assert.equal(counts().length, 2)
      await worker.stop()
      assert.deepEqual(counts().slice(2), ['1'])
    })
  }

  it('beyond keepFailed.ms are deleted without a further failure', async () => {
    await using q = await Queues.start({ size: 1 })
    const hourMs = 3_600_000
    q.at(0).process(fails, { attempts: 1, keepFailed: { ms: 3 * hourMs, count: 10 } })
    for (const id of ['old', 'new']) {
      await putAll(q, [id])
      await q.cluster.advance(2 * hourMs)
    }
    assert.deepEqual(await failedIds(q), ['new'])
    await q.cluster.advance(2 * hourMs)
    assert.deepEqual(await failedIds(q), [])
    assert.doesNotMatch(q.warnings.join(), /keepFailed/)
  })

  it('do not fill the store with keepFailed', async () => {
    const limits = { storeBytes: 128 * 1_024 }
    await using q = await Queues.start({ size: 1, limits })
    const jobs = queue(q.peer(0), 'jobs', { capacity: 20 }).text
    jobs.process(fails, { attempts: 1, concurrency: 20, keepFailed: { count: 5 } })
    await Promise.all(numbers(300).map((value) => jobs.put(value)))
    await q.untilCounts({ failed: 5 })
  })

  it('are all retried at once, oldest first, even if they fail again', async () => {
    await using q = await Queues.start({ size: 1 })
    const seen: string[] = []
    await putAll(q, numbers(50))
    q.at(0).process(({ value }) => seen.push(value) && fails(), { attempts: 1 })
    await q.untilCounts({ failed: 50 })
    assert.deepEqual(await retryFailedItems(q.peer(0), 'jobs'), numbers(50))
    await q.untilCounts({ failed: 50 })
    assert.deepEqual(seen, [...numbers(50), ...numbers(50)])
  })

  it('are all listed, and retried in batches, each with a signal of its own', async () => {
    await using q = await Queues.start({ size: 1 })
    await putAll(q, numbers(1_050))
    const worker = q.at(0).process(fails, { attempts: 1, concurrency: 1_000 })
    await q.untilCounts({ failed: 1_050 })
    await worker.stop()
    assert.deepEqual(
      [(await q.at(0).failed()).length, (await q.at(0).list()).length],
      [1_050, 1_050],
    )
    // The first request is a read.
    const signals = [undefined, undefined, AbortSignal.abort(new Error('too late'))]
    const retrying = retryFailedItems(q.peer(0), 'jobs', {}, (request) =>
      request({ signal: signals.shift() }),
    )
    await assert.rejects(retrying, /too late/)
    await q.untilCounts({ waiting: 1_000, failed: 50 })
  })

  it('share the writes of concurrent retries, takes and completions', async () => {
    await using q = await Queues.start({ size: 1 })
    await putAll(q, numbers(100))
    const worker = q.at(0).process(fails, { attempts: 1, concurrency: 100 })
    await q.untilCounts({ failed: 100 })
    await worker.stop()
    const { state } = q.peer(0)
    const before = state.cursor.revision
    const retried = await Promise.all([...numbers(100), '0'].map((id) => q.at(0).retry(id)))
    assert.deepEqual(retried, [...Array(100).fill(true), false])
    const items = await Promise.all(numbers(100).map(() => q.at(0).take()))
    assert.deepEqual(
      items.map(({ value }) => value),
      numbers(100),
    )
    await Promise.all(items.map((item) => item.done()))
    assert.equal(state.cursor.revision - before, 3)
  })

  it('end a claim in one write, even if starting its handlers takes a while', async () => {
    await using q = await Queues.start({ size: 1 })
    await putAll(q, numbers(20))
    const { state } = q.peer(0)
    const before = state.cursor.revision
    const blockFor = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
    const worker = q.at(0).process(() => blockFor(3), { concurrency: 20 })
    await q.untilCounts({ waiting: 0, active: 0 })
    assert.equal(state.cursor.revision - before, 2)
    await worker.stop()
  })

  it('keepFailed needs a valid limit', async () => {
    await using q = await Queues.start({ size: 1 })
    for (const keepFailed of [100, true, null, {}, { age: 5 }, { count: -1 }, { ms: '5' }]) {
      const start = () => q.at(0).process(fails, { keepFailed } as never)
      assert.throws(start, { code: 'ERR_QUORATE_OPTION', message: /^keepFailed/ })
    }
  })
})
