import assert from 'node:assert/strict'
import { MemberRun } from '../../src/messages/member-run.ts'

describe('the run of a member whose boot counter has fallen', () => {
  function lowered() {
    const run = new MemberRun(4, { isEmpty: true })
    run.identify(2)
    return run
  }

  it('may have ended at any rise, as when the original of a clone restarts', () => {
    assert.ok([3, 4, 5].every((boot) => lowered().isEarlierThan(boot)))
  })

  it('can go on up to its highest counter, also through the records of two earlier runs', () => {
    const run = lowered()
    run.identify(3)
    assert.deepEqual([run.mayReturnTo(4), run.mayReturnTo(5)], [true, false])
  })

  it('forgets the higher counter once a packet confirms the lower one', () => {
    const run = lowered()
    const catchUp = run.beginCatchUp(0)
    run.endCatchUp(2)
    assert.ok(catchUp.isHolding(0))
    run.onPacketOf(2)
    run.endCatchUp(2)
    assert.deepEqual([run.mayReturnTo(4), catchUp.isHolding(0)], [false, false])
  })
})
