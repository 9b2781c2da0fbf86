import assert from 'node:assert/strict'
import { Judge } from '../../../src/soak/operations/judge.ts'

describe('the judge of the soak of operations', () => {
  let judge: Judge
  let replica: object

  /** Lets the cluster write every second until this time. */
  function writeUntil(ms) {
    for (let at = 0; at <= ms; at += 1_000) {
      judge.onMessage({}, { type: 'wrote', key: `k${at}`, beganAt: at }, at)
    }
  }

  beforeEach(() => {
    judge = new Judge()
    judge.watch(0)
    replica = { name: 'm1', startedAt: 0 }
  })

  it('fails after two safety periods without a write, even if writes resume', () => {
    judge.check([], 10_000)
    judge.onMessage(replica, { type: 'wrote', key: 'late', beganAt: 0 }, 10_001)
    assert.throws(() => judge.check([], 10_002), /the majority is lost/)
  })

  it('fails if ready() takes more than three safety periods after catching up', () => {
    judge.onMessage(replica, { type: 'caught-up' }, 2_000)
    writeUntil(17_000)
    judge.check([replica], 17_000)
    judge.onMessage(replica, { type: 'ready' }, 17_001)
    assert.throws(() => judge.check([replica], 17_002), /m1 was not ready 15 s after catching up/)
  })

  it('fails if a replica never catches up', () => {
    writeUntil(61_000)
    assert.throws(() => judge.check([replica], 61_000), /m1 has not caught up/)
  })

  it('fails for a second cluster', () => {
    for (const clusterId of 'ab')
      judge.onMessage(replica, { type: 'leads', clusterId, voters: [] }, 0)
    assert.throws(() => judge.check([], 0), /m1 leads a second cluster/)
  })

  it('fails for a lost write, and accepts one that was never acknowledged', () => {
    judge.checkKeys(replica, ['a'], ['a', 'b'])
    assert.throws(() => judge.checkKeys(replica, ['a', 'b'], ['a']), /lacks 1 .* first b/)
  })
})
