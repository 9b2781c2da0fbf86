import assert from 'node:assert/strict'
import { fleetRules } from '../../src/lan/fleet.ts'
import { digestOfId } from '../../src/wire/tags.ts'
import { memberWith, partsWith } from '../builder.ts'

/** Whether a new device on the host `pi` counts as the substitute of the voter `c`, also on `pi`. */
function isSubstituteBeside(leaderHost: string): boolean {
  const hostDigest = digestOfId('pi')
  const membership = new Map([
    ['a', memberWith('a', { hostDigest: digestOfId(leaderHost) })],
    ['x', memberWith('x', { hostDigest, unmetVoters: [digestOfId('c')] })],
  ])
  const parts = partsWith({ membership })
  parts.hints.all = [{ id: 'c', name: 'c', address: '10.0.0.3:7400', hostDigest }]
  const rules = fleetRules(parts, { isOverdue: () => false }, parts.hints)
  return rules.isRemoved('c', { ids: ['a', 'b', 'c'], electable: [{ id: 'x' }] })
}

describe('the rules for a fleet', () => {
  it('count the leader among the voters that share a host name', () => {
    assert.deepEqual(['office', 'pi'].map(isSubstituteBeside), [true, false])
  })
})
