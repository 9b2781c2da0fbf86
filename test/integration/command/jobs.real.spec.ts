import assert from 'node:assert/strict'
import { queue, scheduleStatus } from '@quorate/recipes'
import { bootstrapPeers, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import { failItems, failOnce, shareShards } from '../dashboard/jobs-fixture.ts'
import { run } from './run.ts'

const logger = { debug() {}, info() {}, warn() {}, error() {} }

describe('The commands for jobs', function () {
  this.timeout(90_000)
  let peers: Peer[]
  let peer: Peer
  const json = async (...args: string[]) => JSON.parse((await run(peer, ...args, '--json')).stdout)

  before(async () => {
    const timing = { sessionTimeoutMs: 20_000 }
    peers = await bootstrapPeers(1, { cluster: uniqueCluster('jobs'), logger, timing })
    peer = peers[0] as Peer
  })
  after(() => stopAll(peers))

  it('list queues, show errors as text, and retry and remove failed items', async () => {
    await failItems(peer, 'mail', ['a', 'b', 'c'], 'refused\n\x1b[2J')
    const counts = { waiting: 0, delayed: 0, active: 0, failed: 3 }
    assert.deepEqual(await json('queues'), [{ name: 'mail', ...counts }])
    const { stdout } = await run(peer, 'queues', 'mail', '--limit', '2')
    assert.match(stdout, /^mail +0 +0 +0 +3$/m)
    assert.match(stdout, /^([abc]) +1 +\1 +.*refused\\n\\u001b\[2J\nand 1 more/m)
    assert.equal((await run(peer, 'queues', 'mail', '--retry', 'a')).code, 0)
    assert.equal((await run(peer, 'queues', 'mail', '--remove', 'b')).code, 0)
    assert.equal((await run(peer, 'queues', 'mail', '--retry', 'b')).code, 4)
    assert.deepEqual(await json('queues', 'mail', '--retry-all'), { name: 'mail', retried: ['c'] })
    assert.deepEqual(await queue(peer, 'mail').counts(), { ...counts, waiting: 2, failed: 0 })
  })

  it('say whether a schedule ran, and run it now', async () => {
    await failOnce(peer, 'report', 'CRM answered 500')
    const { stdout } = await run(peer, 'schedules')
    assert.match(stdout, /^report +0 0 1 \d+ \*.* failed +\d{4}-\S+ +.*CRM answered 500$/m)
    assert.equal((await run(peer, 'schedules', 'report', '--run-now')).code, 0)
    await until('it has run', () => scheduleStatus(peer, 'report').history.length === 2)
    const { lastRun, history, running } = await json('schedules', 'report')
    assert.deepEqual([lastRun.outcome, history[1].outcome, running], ['succeeded', 'failed', null])
  })

  it('show the owners of shards', async () => {
    await shareShards(peers, 'tenants', 16)
    assert.match((await run(peer, 'shards')).stdout, /^tenants +16 +1 +0$/m)
    assert.match((await run(peer, 'shards', 'tenants')).stdout, /^p1 +16 +0-15$/m)
  })

  it('tell an unknown name from an action without a name', async () => {
    assert.equal((await run(peer, 'schedules', 'typo', '--run-now')).code, 4)
    assert.equal((await run(peer, 'schedules', '--run-now')).code, 2)
    assert.equal((await run(peer, 'queues', '--retry-all')).code, 2)
  })
})
