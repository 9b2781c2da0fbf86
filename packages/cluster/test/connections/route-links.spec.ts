import assert from 'node:assert/strict'
import { routeLinks } from '../../src/connections/route-links.ts'
import { StepContext } from '../../src/routing/step-context.ts'

describe('routeLinks', () => {
  it('keeps evidence of a thousand crashes, and withdraws older evidence', () => {
    const context = new StepContext()
    const boots = { crashed: new Map<string, boolean>(), bootOf: () => 1 }
    for (let i = 0; i < 1_100; i++) {
      routeLinks(context, [{ type: 'crashed', peer: `peer ${i}` }], boots)
    }
    assert.equal(boots.crashed.size, 1_024)
    const takenBack: string[] = []
    for (let next = context.next(); next !== undefined; next = context.next()) {
      if (next.machine === 'state' && next.input.type === 'not-crashed')
        takenBack.push(next.input.peer)
    }
    assert.deepEqual(
      takenBack,
      Array.from({ length: 76 }, (_, i) => `peer ${i}`),
    )
  })
})
