import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { Shutdown } from '../../src/shutdown/shutdown.ts'

const voters = ['a', 'b', 'c', 'd', 'e']
const configuration = { voters }
const around = (open: string, id = 'a', transferee?: string) => ({
  id,
  voters,
  hasSession: (peer: string) => open.includes(peer),
  hasRetired: () => false,
  leader: 'e',
  configuration,
  transferee: () => transferee,
  isAlone: () => true,
})

/** A shutdown that has no transfer target and is closing its session. */
function closing(): Shutdown {
  const shutdown = new Shutdown(0, { timing: lanTiming, retires: false })
  assert.deepEqual(shutdown.tick(0, around('bcd')), { type: 'close-session' })
  return shutdown
}

describe('graceful shutdown', () => {
  it('leaves as soon as its session is closed, when a majority stays', () => {
    const shutdown = closing()
    assert.equal(shutdown.tick(5, around('bcd')), undefined)
    shutdown.closed(10)
    assert.equal(shutdown.tick(10, around('bcd')), undefined)
    assert.equal(shutdown.deadline(), 60)
    assert.equal(shutdown.tick(59, around('bcd')), undefined, 'the latest commit is sent first')
    assert.deepEqual(shutdown.tick(60, around('bcd')), { type: 'leave-membership' })
    assert.equal(shutdown.left(), true)
  })

  it('stays while leaving would break the majority for other stopping voters', () => {
    const shutdown = closing()
    shutdown.closed(10)
    assert.equal(shutdown.tick(60, around('bc')), undefined)
    assert.equal(shutdown.tick(150, around('b')), undefined)
    assert.equal(shutdown.tick(160, around('')), undefined)
    assert.deepEqual(shutdown.tick(210, around('')), { type: 'leave-membership' })
  })

  it('leaves anyway after a timeout', () => {
    const shutdown = closing()
    shutdown.closed(10)
    assert.equal(shutdown.tick(60, around('b')), undefined)
    assert.equal(shutdown.deadline(), 1_010)
    assert.equal(shutdown.tick(1_010, around('b')), undefined)
    assert.deepEqual(shutdown.tick(1_060, around('b')), { type: 'leave-membership' })
    assert.deepEqual(shutdown.tick(1_360, around('b')), { type: 'gone' })
    assert.equal(shutdown.deadline(), undefined)
  })

  it('leaves without closing its session when there is no majority', () => {
    const shutdown = closing()
    assert.equal(shutdown.tick(2_000, around('')), undefined)
    assert.deepEqual(shutdown.tick(2_050, around('')), { type: 'leave-membership' })
  })

  it('does not delay a learner', () => {
    const shutdown = closing()
    shutdown.closed(0)
    shutdown.tick(0, around('b', 'x'))
    assert.deepEqual(shutdown.tick(50, around('b', 'x')), { type: 'leave-membership' })
  })

  it('transfers leadership first, and closes its session once another voter leads', () => {
    const shutdown = new Shutdown(0, { timing: lanTiming, retires: false })
    assert.deepEqual(shutdown.tick(0, around('bcd', 'a', 'b')), { type: 'hand-over', to: 'b' })
    shutdown.onElection([{ type: 'transfer', target: 'b', outcome: 'handed-over' }], 5)
    shutdown.onElection([{ type: 'leader', leader: undefined, term: 1 }], 5)
    assert.equal(shutdown.tick(5, around('bcd', 'a', 'b')), undefined)
    shutdown.onElection([{ type: 'leader', leader: 'b', term: 2 }], 9)
    assert.deepEqual(shutdown.tick(9, around('bcd')), { type: 'close-session' })
  })

  it('continues the transfer after a late notice of its own leadership', () => {
    const shutdown = new Shutdown(0, { timing: lanTiming, retires: false })
    shutdown.tick(0, around('bcd', 'a', 'b'))
    shutdown.onElection([{ type: 'leader', leader: 'a', term: 1 }], 2)
    assert.equal(shutdown.tick(2, around('bcd', 'a', 'b')), undefined)
  })

  it('continues the shutdown when the transfer fails or times out', () => {
    const failed = new Shutdown(0, { timing: lanTiming, retires: false })
    failed.tick(0, around('bcd', 'a', 'b'))
    failed.onElection([{ type: 'transfer', target: 'b', outcome: 'behind' }], 7)
    assert.deepEqual(failed.tick(7, around('bcd', 'a', 'b')), { type: 'close-session' })
    const slow = new Shutdown(0, { timing: lanTiming, retires: false })
    slow.tick(0, around('bcd', 'a', 'b'))
    assert.equal(slow.deadline(), 360)
    assert.equal(slow.tick(359, around('bcd', 'a', 'b')), undefined)
    assert.deepEqual(slow.tick(360, around('bcd', 'a', 'b')), { type: 'close-session' })
  })

  /** A retiring peer that has closed its session. */
  function retiring(): Shutdown {
    const shutdown = new Shutdown(0, { timing: lanTiming, retires: true })
    shutdown.tick(0, around('bcde'))
    shutdown.closed(10)
    return shutdown
  }

  it('a retiring voter waits until it is removed', () => {
    const shutdown = retiring()
    assert.equal(shutdown.tick(10, around('bcde')), undefined, 'that others stay is not enough')
    const others = { voters: ['b', 'c', 'd', 'e'] }
    const removed = { ...around('bcde'), ...others, configuration: others }
    assert.equal(shutdown.tick(500, removed), undefined)
    assert.equal(shutdown.deadline(), 550)
    assert.deepEqual(shutdown.tick(550, removed), { type: 'leave-membership' })
    assert.equal(shutdown.deadline(), 850)
  })

  it('a retiring learner waits while a pending change makes it a voter', () => {
    const shutdown = retiring()
    const added = { ...around('bcde'), voters: ['b', 'c', 'd', 'e'] }
    assert.equal(shutdown.tick(10, added), undefined)
    assert.equal(shutdown.tick(500, added), undefined)
    const given = { ...added, configuration: added }
    assert.equal(shutdown.tick(510, given), undefined)
    assert.deepEqual(shutdown.tick(560, given), { type: 'leave-membership' })
  })

  it('a retiring learner that is promoted just before leaving waits until it is removed', () => {
    const shutdown = retiring()
    const others = { voters: ['b', 'c', 'd', 'e'] }
    const follows = { ...around('bcde'), ...others, configuration: others }
    assert.equal(shutdown.tick(10, follows), undefined)
    assert.equal(shutdown.deadline(), 60)
    assert.equal(shutdown.tick(59, around('bcde')), undefined)
    assert.equal(shutdown.tick(60, around('bcde')), undefined)
    assert.equal(shutdown.tick(500, follows), undefined)
    assert.deepEqual(shutdown.tick(550, follows), { type: 'leave-membership' })
  })

  it('a retiring leader keeps looking for a transfer target, because only a successor can remove it', () => {
    const shutdown = retiring()
    assert.equal(shutdown.tick(109, around('bcde', 'a', 'c')), undefined)
    assert.equal(shutdown.deadline(), 110)
    assert.equal(shutdown.tick(110, around('bcde')), undefined, 'there is no target')
    assert.deepEqual(shutdown.tick(210, around('bcde', 'a', 'c')), { type: 'hand-over', to: 'c' })
  })

  it('a retiring voter waits two session timeouts, restarting on a new leader or voter set', () => {
    const shutdown = retiring()
    shutdown.tick(10, around('bcde'))
    assert.equal(shutdown.tick(9_000, { ...around('bcde'), configuration: { voters } }), undefined)
    assert.equal(shutdown.tick(18_000, { ...around('bcde'), leader: 'b' }), undefined)
    assert.equal(shutdown.tick(27_999, { ...around('bcde'), leader: 'b' }), undefined)
    const last = { ...around('bcde'), leader: 'b' }
    assert.equal(shutdown.tick(28_000, last), undefined, 'no leader removes it')
    assert.deepEqual(shutdown.tick(28_050, last), { type: 'leave-membership' })
  })

  it('a retiring voter does not wait when all other voters have left', () => {
    const shutdown = retiring()
    const without = (left: string) => ({
      ...around(''),
      leader: undefined,
      hasRetired: (peer: string) => left.includes(peer),
    })
    assert.equal(shutdown.tick(10, without('cde')), undefined)
    assert.equal(shutdown.tick(100, without('cde')), undefined)
    assert.equal(shutdown.tick(100, without('bcde')), undefined)
    assert.deepEqual(shutdown.tick(150, without('bcde')), { type: 'leave-membership' })
  })

  it('a retiring voter leaves sooner when there is no leader', () => {
    const shutdown = retiring()
    const alone = { ...around('bcde'), leader: undefined }
    assert.equal(shutdown.tick(10, alone), undefined)
    assert.equal(shutdown.tick(3_010, alone), undefined)
    assert.deepEqual(shutdown.tick(3_060, alone), { type: 'leave-membership' })
  })

  it('a retiring voter waits at most six session timeouts, however often the leader changes', () => {
    const shutdown = retiring()
    const max = 10 + 6 * lanTiming.sessionTimeoutMs
    for (let now = 10; now < max; now += 1_000) {
      const leader = now % 2_000 === 10 ? 'b' : undefined
      assert.equal(shutdown.tick(now, { ...around('bcde'), leader }), undefined)
    }
    assert.equal(shutdown.tick(max, around('bcde')), undefined)
    assert.deepEqual(shutdown.tick(max + 50, around('bcde')), { type: 'leave-membership' })
  })

  it('the last retiring voter waits while another peer could become a voter', () => {
    const shutdown = retiring()
    const last = { ...around('bcde'), voters: ['a'], leader: 'a' }
    assert.equal(shutdown.tick(10, { ...last, isAlone: () => false }), undefined)
    assert.equal(shutdown.tick(20, last), undefined)
    assert.deepEqual(shutdown.tick(70, last), { type: 'leave-membership' })
  })

  it('the last retiring voter stays for a peer that joins just before it leaves', () => {
    const shutdown = retiring()
    const last = { ...around(''), voters: ['a'], leader: 'a' }
    assert.equal(shutdown.tick(10, last), undefined)
    assert.equal(shutdown.deadline(), 60)
    assert.equal(shutdown.tick(60, { ...last, isAlone: () => false }), undefined)
    assert.equal(shutdown.tick(70, last), undefined)
    assert.deepEqual(shutdown.tick(120, last), { type: 'leave-membership' })
  })

  it('the last retiring voter leaves without waiting when it is alone', () => {
    const shutdown = retiring()
    const last = { ...around(''), voters: ['a'] }
    assert.equal(shutdown.tick(10, last), undefined)
    assert.deepEqual(shutdown.tick(60, last), { type: 'leave-membership' })
  })
})
