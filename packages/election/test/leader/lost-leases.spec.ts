import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { LostLeases } from '../../src/leader/lost-leases.ts'
import { Stalls } from '../../src/leader/stalls.ts'
import { VoterSet } from '../../src/voting/voter-set.ts'

function leader() {
  const voterSet = new VoterSet('a')
  voterSet.voters = ['a', 'b', 'c']
  const stalls = new Stalls('a', lanTiming, voterSet)
  const leases = new LostLeases({ mark() {} }, stalls)
  const stallAlone = () => {
    for (let n = 0; n < 3; n++) stalls.onStall(600, undefined, 0)
    for (const voter of ['b', 'c']) stalls.onAck(voter, 0, 0)
  }
  return { leases, stallAlone }
}

describe('a leader whose host expects stalls', () => {
  it('keeps the longer timeout while they repeat, and does not show them as tolerated', () => {
    const { leases, stallAlone } = leader()
    leases.onOverload(1_500, true)
    stallAlone()
    assert.deepEqual([leases.electionTimeoutMs(1), leases.isPrecaution], [1_500, true])
  })

  it('returns to the usual timeout once it expects none, although it is still overloaded', () => {
    const { leases } = leader()
    leases.onOverload(1_500, true)
    assert.equal(leases.electionTimeoutMs(0), 1_500)
    leases.onOverload(1_500, false)
    assert.equal(leases.electionTimeoutMs(1), undefined)
  })

  it('shows its stalls after a loss, so that the voters keep reporting theirs', () => {
    const { leases, stallAlone } = leader()
    leases.onOverload(1_500, true)
    leases.onLost('a', 1, 0)
    stallAlone()
    assert.deepEqual([leases.electionTimeoutMs(1), leases.isPrecaution], [1_500, false])
  })

  it('still counts a lease that was lost', () => {
    const { leases } = leader()
    leases.onOverload(1_500, true)
    leases.onLost('b', 1, 0)
    assert.deepEqual([leases.electionTimeoutMs(1), leases.isPrecaution], [1_500, false])
    leases.onOverload(1_500, false)
    assert.equal(leases.electionTimeoutMs(2), 1_500)
  })
})
