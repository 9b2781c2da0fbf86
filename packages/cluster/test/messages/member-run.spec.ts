import assert from 'node:assert/strict'
import { lanTiming, SendWindow } from '@quorate/kernel'
import { Inflow } from '../../src/messages/inflow.ts'
import { MemberRun } from '../../src/messages/member-run.ts'
import { Outflow } from '../../src/messages/outflow.ts'
import { StreamWindow } from '../../src/messages/stream-window.ts'

describe('the run of a member whose boot counter has fallen', () => {
  function lowered() {
    const window = new StreamWindow(lanTiming, new SendWindow(lanTiming))
    const run = new MemberRun(4, new Outflow('sender', 1, window))
    run.identify(2)
    return run
  }

  it('may have ended at any rise, as when the original of a clone restarts', () => {
    assert.ok([3, 4, 5].every((boot) => lowered().isEarlierThan(boot)))
  })

  it('can go on up to its highest counter, also through the records of two earlier runs', () => {
    const run = lowered()
    run.returnTo(3)
    assert.deepEqual([run.mayReturnTo(4), run.mayReturnTo(5)], [true, false])
  })

  it('forgets the higher counter once a packet confirms the lower one', () => {
    const run = lowered()
    const catchUp = run.beginCatchUp(0)
    run.endCatchUp(2, 0)
    assert.ok(catchUp.isHolding(0))
    run.onPacketOf(2)
    run.endCatchUp(2, 0)
    assert.deepEqual([run.mayReturnTo(4), catchUp.isHolding(0)], [false, false])
  })

  it('keeps broadcasts only for a limited time if nothing refutes the lower counter', () => {
    const run = lowered()
    const catchUp = run.beginCatchUp(0)
    run.endCatchUp(2, 0)
    assert.deepEqual([catchUp.isHolding(60_000), catchUp.isHolding(120_000)], [true, false])
  })

  it('counts no earlier broadcast as one of the run that returns', () => {
    const run = lowered()
    run.onBroadcastHeard()
    run.returnTo(4)
    assert.equal(run.hasHeardBroadcast, false)
  })

  it('leaves the stream settled for a member that does not catch up, which may have no link', () => {
    const run = lowered()
    run.returnTo(4)
    assert.ok(run.outflow.isSettled)
  })

  it('shows a new gap to a restarted member, even if the stream has ended with a gap', () => {
    const run = lowered()
    const newProcessReportsGap = () => {
      const inflow = new Inflow()
      inflow.onPiece({ ...run.outflow.probe(), data: new Uint8Array() })
      return run.onPacket({ ack: inflow.takeAck(), lagMs: 0 }, 0, 0)
    }
    run.beginCatchUp(0)
    run.outflow.leaveGap()
    assert.deepEqual([newProcessReportsGap(), newProcessReportsGap()], [true, false])
    run.returnTo(4)
    assert.ok(newProcessReportsGap())
  })
})
