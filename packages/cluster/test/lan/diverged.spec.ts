import assert from 'node:assert/strict'
import { Diverged } from '../../src/lan/diverged.ts'
import { Inbox } from '../../src/routing/inbox.ts'
import { memberWith, partsWith } from '../builder.ts'

/** Why `a` would join the leader `b`. Each letter is a peer. */
function causeOf(voters: string, followers: string) {
  const parts = partsWith({
    state: { configuration: { voters: [...voters] } },
    membership: { get: (id) => memberWith(id) },
    localStatus: { clusterId: 'ours' },
  })
  const rule = new Diverged(parts, new Inbox())
  rule.onContradiction({ peer: 'b', prevails: true, followers: [...followers] }, 0)
  return rule.causeToJoin({ id: 'b', cluster: 'ours' })
}

describe('a device whose log contradicts that of a leader', () => {
  for (const [voters, followers, joins] of [
    ['abc', 'bc', true],
    ['abcde', 'bcd', true],
    ['bc', 'bc', true],
    ['abc', 'b', false],
    ['abc', 'bxy', false],
    ['abcd', 'bc', false],
    ['abcde', 'bc', false],
    ['b', 'b', false],
  ]) {
    it(`${joins ? 'sets its data aside' : 'keeps its data'} if its voters are ${voters}, and ${followers} follow`, () => {
      assert.equal(causeOf(voters, followers), joins ? 'diverged' : undefined)
    })
  }
})
