import assert from 'node:assert/strict'
import { queue, scheduleStatus } from '@quorate/recipes'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import { type DashboardServer, serveDashboard } from 'quorate/dashboard'
import { createTestCluster, type TestCluster } from 'quorate/testing'
import { act, token, view } from './client.ts'
import { blockGroup, failItems, failOnce, shareShards } from './jobs-fixture.ts'

const logger = { debug() {}, info() {}, warn() {}, error() {} }

describe('Dashboard: queues, schedules and shards', function () {
  this.timeout(30_000)
  let cluster: TestCluster
  let worker: Peer
  let other: Peer
  /** It serves the dashboard, and has no worker, scheduler or shards. */
  let viewer: Peer
  let server: DashboardServer

  async function read(query: Record<string, string>) {
    await viewer.state.sync()
    return await view(server.url, query)
  }
  const names = ({ rows }: { rows: { name: string }[] }) => rows.map(({ name }) => name)

  beforeEach(async () => {
    cluster = await createTestCluster({ logger })
    ;[worker, other, viewer] = cluster.peers as [Peer, Peer, Peer]
    server = await serveDashboard(viewer, { token })
  })
  afterEach(async () => {
    await server.close()
    await cluster.dispose()
  })

  it('counts the items of a queue, and retries and removes a failed item once', async () => {
    await failItems(worker, 'a/mail', ['one', 'two'], 'no such mailbox')
    await queue(worker, 'a/mail').text.put('later', { delayMs: 3_600_000 })
    const {
      failedItems,
      page: _,
      pages: __,
      ...counts
    } = await read({ view: 'queue', name: 'a/mail' })
    assert.deepEqual((await read({ view: 'queues' })).rows, [counts])
    assert.deepEqual([counts.waiting, counts.delayed, counts.active, counts.failed], [0, 1, 0, 2])
    const item = failedItems.find(({ id }: { id: string }) => id === 'one')
    assert.deepEqual([item.value.content, item.attempts], ['one', 1])
    assert.match(item.error, /no such mailbox/)

    for (const [type, id] of [
      ['retry-item', 'one'],
      ['remove-item', 'two'],
    ]) {
      assert.equal((await act(server.url, { type, queue: 'a/mail', id })).status, 200)
      assert.equal((await act(server.url, { type, queue: 'a/mail', id })).status, 409)
    }
    const left = { waiting: 1, delayed: 1, active: 0, failed: 0 }
    assert.deepEqual(await queue(viewer, 'a/mail').counts(), left)
  })

  it('lists the first 20 items of a state, and counts all', async () => {
    const items = queue(worker, 'bulk').text
    await Promise.all(Array.from({ length: 30 }, (_, i) => items.put(`${i}`)))
    const { waiting } = await read({ view: 'queue-items', name: 'bulk' })
    assert.deepEqual([waiting.length, waiting[0].value.content], [20, '0'])
    assert.equal((await read({ view: 'queue', name: 'bulk' })).waiting, 30)
  })

  it('points at a failed schedule until a run that it requested succeeds', async () => {
    await failOnce(worker, 'report', 'CRM answered 500')
    const [{ lastRun, peers, next }] = (await read({ view: 'schedules' })).rows
    assert.deepEqual([lastRun.outcome, lastRun.peer, peers], ['failed', worker.name, 1])
    assert.match(lastRun.error, /CRM answered 500/)
    assert(next > Date.now())
    assert.deepEqual((await read({ view: 'jobs' })).problems, [
      { tab: 'schedules', name: 'report', problem: { tone: 'bad', text: 'last run failed' } },
    ])
    assert.equal((await act(server.url, { type: 'run-now', schedule: 'report' })).status, 200)
    await until('it has run', () => scheduleStatus(viewer, 'report').history.length === 2)
    const { history } = await read({ view: 'schedule', name: 'report' })
    assert.deepEqual([history[0].outcome, history[1].outcome], ['succeeded', 'failed'])
    assert.equal((await read({ view: 'jobs' })).problemCount, 0)
  })

  it('points at a schedule that no peer has, and refuses to run it', async () => {
    const job = await failOnce(worker, 'report', 'broken')
    await job.trigger()
    await until('it has run', () => scheduleStatus(viewer, 'report').history.length === 2)
    await job.stop()
    assert.equal((await read({ view: 'jobs' })).problems[0].problem.text, 'no peer has it')
    for (const schedule of ['report', 'unknown']) {
      assert.equal((await act(server.url, { type: 'run-now', schedule })).status, 409)
    }
    await viewer.state.delete('/recipes/schedules/report')
    assert.deepEqual(names(await read({ view: 'schedules' })), [])
  })

  it('shows a backoff, the group that it holds up and the schedules, until the queue changes', async () => {
    await blockGroup(worker, 'hooks', 'acme', 'answered 503')
    const contents = () => read({ view: 'queue-items', name: 'hooks' })
    const { delayed, groups, schedules } = await contents()
    const [{ id, group, priority, error, dueAt }] = delayed
    assert.deepEqual([delayed.length, id, group, priority], [2, 'first', 'acme', 7])
    assert.match(error, /answered 503/)
    assert(dueAt > Date.now() + 1_800_000)
    assert.deepEqual([groups[0].name, groups[0].waiting, groups[0].reason], ['acme', 1, 'backoff'])
    assert.deepEqual([schedules[0].id, schedules[0].dueAt], ['nightly', Date.UTC(2100, 0)])
    await queue(other, 'hooks').clear()
    assert.deepEqual((await contents()).groups, [])
  })

  it('points at a queue whose schedule is late, because it has no worker', async () => {
    await queue(worker, 'syncs').text.setSchedule('acme', '', { schedule: '@hourly' })
    await cluster.advance(3_700_000)
    assert.equal((await read({ view: 'jobs' })).problems[0].problem.text, '1 late schedule')
  })

  it('names the owners of shards', async () => {
    await shareShards([worker, other], 'tenants', 8)
    const [{ count, unowned, owners }] = (await read({ view: 'shards' })).rows
    assert.deepEqual([count, unowned, owners[0].count, owners[1].count], [8, 0, 4, 4])
    assert.deepEqual([owners[0].peer, owners[1].peer].sort(), [worker.name, other.name])
  })

  it('lists 100 of many queues, the failing one among them, and 50 of its items', async () => {
    await Promise.all(Array.from({ length: 120 }, (_, i) => queue(worker, `q${i}`).text.put('')))
    await failItems(
      worker,
      'zebra',
      Array.from({ length: 55 }, (_, i) => `${i}`),
      'broken',
    )
    const listing = await read({ view: 'queues' })
    assert.deepEqual([listing.rows.length, listing.hasMore], [100, true])
    assert.equal(names(listing).at(-1), 'zebra')
    assert.deepEqual(names(await read({ view: 'queues', filter: 'Q119' })), ['q119'])
    const { failed, failedItems } = await read({ view: 'queue', name: 'zebra' })
    assert.deepEqual([failed, failedItems.length], [55, 50])
    for (const [page, length] of Object.entries({ 1: 5, 99: 5, '-1': 50, nonsense: 50 }))
      assert.equal((await read({ view: 'queue', name: 'zebra', page })).failedItems.length, length)
  })

  it('shows jobs without a quorum', async () => {
    await failItems(worker, 'mail', ['one'], 'broken')
    await failOnce(worker, 'report', 'broken')
    await viewer.state.sync()
    for (const peer of [worker, other]) await cluster.crash(peer)
    assert.equal((await view(server.url, { view: 'jobs' })).problemCount, 2)
    assert.equal((await view(server.url, { view: 'queue', name: 'mail' })).failedItems.length, 1)
  })

  it('refuses the actions without the token, or with a missing field', async () => {
    await failItems(worker, 'mail', ['one'], 'broken')
    await using readOnly = await serveDashboard(viewer)
    for (const type of ['retry-item', 'remove-item', 'retry-all', 'run-now']) {
      const action = { type, queue: 'mail', id: 'one', schedule: 'report' }
      assert.equal((await act(server.url, action, {})).status, 401)
      assert.equal((await act(readOnly.url, action)).status, 403)
      assert.equal((await act(server.url, { type })).status, 400)
    }
    assert.equal((await read({ view: 'queue', name: 'mail' })).failed, 1)
  })
})
