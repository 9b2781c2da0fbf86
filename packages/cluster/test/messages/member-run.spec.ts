import assert from 'node:assert/strict'
import { MemberRun } from '../../src/messages/member-run.ts'

describe('the run of a member whose earlier record has returned', () => {
  function lowered() {
    const run = new MemberRun(4, {})
    run.identify(2)
    return run
  }

  it('goes on when its own record is back, and ends with any other restart', () => {
    assert.deepEqual(
      [3, 4, 5].map((boot) => lowered().isEarlierThan(boot)),
      [true, false, true],
    )
  })

  it('gets repeats for its own boot from its first frame on', () => {
    const run = lowered()
    run.onFrameOf(4)
    assert.equal(run.boot, 4)
  })

  it('keeps the lower boot if the frames have it too, as after the record of a clone', () => {
    const run = lowered()
    run.onFrameOf(2)
    assert.equal(run.boot, 2)
  })
})
