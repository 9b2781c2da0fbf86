import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { ExpiryCauses } from '../../src/status/expiry-causes.ts'

describe('the likely cause of an expired session', () => {
  let now: number
  let causes: ExpiryCauses

  beforeEach(() => {
    now = 0
    causes = new ExpiryCauses({ now: () => now }, () => lanTiming)
  })

  it('is a changed address for the session that the change ended, and for no later one', () => {
    causes.onMark('own-address-changed')
    assert.equal(causes.explain(4_000, true).cause, 'moved')
    assert.equal(causes.explain(4_000, true).cause, 'ended')
  })

  it('is neither a short stall nor an old one', () => {
    causes.onStall(3_000)
    now = 6_000
    causes.onStall(200)
    assert.equal(causes.explain(now, true).cause, 'unanswered')
  })
})
