import assert from 'node:assert/strict'
import { ProbeSavings } from '../../src/connections/probe-savings.ts'
import { partsWith } from '../builder.ts'

const configuration = { voters: ['a', 'b', 'c'] }

/** The component at peer `a`, and the inputs that it gives to membership. */
function savingsOf(parts: object) {
  const inputs: unknown[] = []
  const context = { to: (_: string, input: unknown) => inputs.push(input) }
  const all = { state: { configuration }, context, ...parts }
  return { savings: new ProbeSavings(partsWith(all)), inputs }
}

/** Whether a frame replaces the probe of `next`, at a follower of `b`. */
function vouches(from: string, next: string, { missed = 0 } = {}): boolean {
  const membership = {
    skippableProbe: () => next,
    missedDatagramProbes: () => missed,
  }
  const { savings, inputs } = savingsOf({ membership, election: { leader: 'b' } })
  savings.onFrame(from, 0)
  if (inputs.length > 0) assert.deepEqual(inputs, [{ type: 'vouched', peer: next }])
  return inputs.length > 0
}

describe('a frame', () => {
  it('replaces the probe of its sender, whatever its role', () => {
    assert.ok(vouches('learner', 'learner'))
  })

  it('from the leader replaces the probe of another voter, but not of a learner', () => {
    assert.ok(vouches('b', 'c'))
    assert.ok(!vouches('b', 'learner'))
  })

  it('from a follower replaces no probe of another member', () => {
    assert.ok(!vouches('c', 'b'))
  })

  it('stands for no other voter if the leader would not report its silence', () => {
    assert.ok(!vouches('b', 'c', { missed: 1 }))
  })
})
