import assert from 'node:assert/strict'
import { SyncTime } from '../../src/status/sync-time.ts'

describe('sync time', () => {
  it('ignores writes below the threshold', () => {
    const time = new SyncTime(200)
    assert.equal(time.record(199, 0), false)
    assert.equal(time.slowMs, 0)
  })

  it('reports a slow write at once, and changes only when the time doubles or halves', () => {
    const time = new SyncTime(200)
    const changes = [500, 900, 300, 1_200].map((ms, i) => time.record(ms, 10_000 * i))
    assert.deepEqual(changes, [true, false, false, true])
    assert.equal(time.slowMs, 1_200)
  })

  it('withdraws the report at the first fast write after five seconds', () => {
    const time = new SyncTime(200)
    time.record(500, 0)
    assert.equal(time.record(1, 4_999), false)
    assert.equal(time.record(1, 5_000), true)
    assert.equal(time.slowMs, 0)
  })

  it('withdraws the report after five seconds if the last write before then was fast', () => {
    const time = new SyncTime(200)
    time.record(500, 0)
    assert.equal(time.deadline, undefined)
    time.record(1, 100)
    assert.equal(time.deadline, 5_000)
    assert.equal(time.update(5_000), true)
    assert.deepEqual([time.slowMs, time.deadline], [0, undefined])
  })
})
