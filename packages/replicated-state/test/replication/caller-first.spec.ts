import assert from 'node:assert/strict'
import { Bench, sent } from '../support/harness.ts'

describe('the order in which a leader serves its followers', () => {
  it('starts with the follower whose write it is, for the entry and for its commit', () => {
    const leader = new Bench('a')
    const commit = () => [...leader.commitAll('b'), ...leader.commitAll('c')]
    leader.lead(1)
    commit()
    const boot = { bootCounter: 1, bootNonce: 'n' }
    leader.receive<'open-session'>('c', { type: 'open-session', ...boot, number: 1 })
    commit()
    const appended = leader.receive<'operations'>('c', {
      type: 'operations',
      session: leader.state.log.last.index,
      first: 1,
      acknowledged: 0,
      operations: [{ type: 'set', path: '/key', value: new Uint8Array(1) }],
    })
    for (const effects of [appended, commit()]) {
      assert.deepEqual(
        sent(effects, 'append').map(({ to }) => to),
        ['c', 'b'],
      )
    }
  })
})
