import assert from 'node:assert/strict'
import { mock } from 'node:test'
import type { WatchBatch } from '@quorate/replicated-state'
import type { HostNotice } from '../../src/contract/peer-host.ts'
import { plainViewOf } from '../../src/contract/view.ts'
import { Pair } from './support/pair.ts'

const bounds = { windowBytes: 8_192, notices: 8, entryBytes: 16_384 }

function resultsIn(notices: readonly HostNotice[]): number[] {
  return notices.flatMap((notice) => (notice.type === 'result' ? [notice.id] : []))
}

/** Collects everything that a watch from the beginning receives. */
function watched(pair: Pair): WatchBatch[] {
  const { watches, state } = pair.receiver.cluster
  const batches: WatchBatch[] = []
  const queue = watches.watch({ path: '/', recursive: true, from: 'now' }, () =>
    state.tree.entries('/', true),
  )
  queue.onReady = () => {
    for (let batch = queue.take(); batch !== undefined; batch = queue.take()) batches.push(batch)
  }
  return batches
}

describe('a reporter and its receiver', () => {
  it('exchange only statistics while the peer is idle, and compare no view for writes', () => {
    const pair = Pair.begun()
    pair.pass(30_000)
    pair.deliver()
    const flushes = mock.method(pair.reporter, 'flush').mock
    const views = mock.getter(pair.host.cluster, 'missingVoters').mock
    pair.pass(3_500)
    assert.ok(pair.sent.length >= 3)
    assert.ok(pair.sent.every((sent) => sent.type === 'update' && sent.stats !== undefined))
    assert.equal(flushes.callCount(), pair.sent.length)
    const id = pair.set('/a')
    pair.deliver()
    assert.deepEqual(resultsIn(pair.delivered), [id])
    assert.equal(views.callCount(), 0)
  })

  it('give the main thread the same state, views and watches', () => {
    const pair = Pair.begun()
    const batches = watched(pair)
    for (let n = 0; n < 100; n++) pair.set(`/a/${n % 10}`, n)
    pair.deliver()
    const { worker, main } = pair.keys()
    assert.equal(main.length, 10)
    assert.deepEqual(main, worker)
    assert.equal(batches.length, 100)
    assert.ok(batches.every(({ type }) => type === 'changes'))
    const { cluster } = pair.host
    const there = pair.receiver.cluster
    assert.deepEqual(there.membership.members(), cluster.membership.members())
    assert.deepEqual(there.state.configuration, cluster.state.configuration)
    assert.deepEqual(there.watches.cursor, cluster.watches.cursor)
    const { watches: _, state: __, membership: ___, ...plain } = there
    assert.deepEqual(plain, plainViewOf(cluster))
    assert.equal(plain.clusterId, cluster.clusterId)
    for (const name of ['commitIndex', 'appliedIndex', 'limits'] as const) {
      assert.deepEqual(there.state[name], cluster.state[name], name)
    }
    for (const name of ['term', 'role', 'leader'] as const) {
      assert.deepEqual(there.election[name], cluster.election[name], name)
    }
    assert.deepEqual(pair.receiver.counters, { framesIn: 3 })
  })

  it("deliver a result only once the main thread's state reflects it", () => {
    const pair = Pair.begun()
    let results = 0
    pair.onDeliver = (notice) => {
      if (notice.type !== 'result' || !notice.result.ok) return
      const { path } = notice.result.keys[0] ?? { path: '' }
      const key = pair.receiver.cluster.state.tree.get(path)
      assert.ok(key !== undefined && key.revision >= notice.result.revision)
      results++
    }
    for (let n = 0; n < 20; n++) {
      pair.set(`/b/${n}`)
      if (n % 3 === 0) pair.deliver()
    }
    // More than fits in one message.
    for (let n = 20; n < 24; n++) pair.ask(`/b/${n}`, 600_000)
    pair.deliver()
    assert.equal(results, 24)
  })

  it('bound the backlog of a blocked main thread, which then sees one resync', () => {
    const pair = Pair.begun(bounds)
    const batches = watched(pair)
    const asked: number[] = []
    for (let n = 0; n < 500; n++) asked.push(pair.set(`/c/${n % 50}`, 200))
    // Each in its own iteration, while the main thread processes nothing.
    pair.pass(10_000)
    const weight = pair.sent.reduce((sum, { size }) => sum + size, 0)
    assert.ok(weight <= bounds.windowBytes + bounds.entryBytes, `${weight} bytes were sent`)
    const before = pair.delivered.length
    pair.deliver()
    const { worker, main } = pair.keys()
    assert.equal(main.length, 50)
    assert.deepEqual(main, worker)
    const resyncs = batches.filter(({ type }) => type === 'resync')
    assert.equal(resyncs.length, 1)
    assert.ok(batches.length < 500, `${batches.length} batches`)
    assert.deepEqual(resultsIn(pair.delivered.slice(before)), asked, 'no answer is lost')
    // After the resync it misses nothing.
    const reported = batches.length
    pair.set('/c/after')
    pair.deliver()
    assert.equal(batches.length, reported + 1)
    assert.deepEqual(pair.keys().main, pair.keys().worker)
  })

  it('report to a blocked main thread what has ended, however much was dropped', () => {
    const pair = Pair.begun(bounds)
    const first = pair.receiver.reported.session?.id.number
    const before = pair.delivered.length
    for (let n = 0; n < 20; n++) {
      // As after a suspension: the lease and the session are lost, and new ones follow.
      pair.reporter.notice({ type: 'storage', lack: n % 2 === 0 ? new Error(`${n}`) : undefined })
      pair.suspend(6_000)
      pair.pass(1_000)
    }
    assert.notEqual(pair.host.holding.session, first)
    pair.deliver()
    const delivered = pair.delivered.slice(before)
    const sessions = delivered.flatMap((notice) => {
      return notice.type === 'session' ? [`${notice.id.number} ${notice.status}`] : []
    })
    const last = pair.host.holding.session
    assert.deepEqual([sessions[0], sessions.at(-1)], [`${first} expired`, `${last} opened`])
    assert.ok(sessions.length < 8, `${sessions}`)
    assert.equal(pair.receiver.reported.ledTerm, pair.host.holding.term)
    const storage = delivered.filter(({ type }) => type === 'storage')
    assert.deepEqual(
      storage.at(-1),
      { type: 'storage', lack: undefined },
      'the latest storage notice is kept',
    )
    assert.ok(storage.length < 8)
    assert.ok(pair.noticed.some(({ type }) => type === 'role'))
    assert.deepEqual(pair.hasty, [], 'the lease state is updated before any notice')
  })

  it('start from a state whose log was compacted', () => {
    const pair = new Pair()
    pair.pass(2_000)
    for (let n = 0; n < 300; n++) pair.set(`/d/${n}`, 100)
    assert.ok(pair.host.cluster.state.log.first > 1)
    const again = pair.newlyReceived()
    assert.deepEqual(again.state.tree.entries('/', true).entries, pair.keys().worker)
    assert.equal(again.state.appliedIndex, pair.host.cluster.state.appliedIndex)
  })
})
