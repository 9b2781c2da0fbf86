import assert from 'node:assert/strict'
import { Script } from '../../src/scenarios/script.ts'

/** Returns the share of an idle follower's steps in which a component's `work` is called. */
function workedShare(everyStep: string): number {
  const before = process.env.QUORATE_CHECK_EVERY_STEP
  process.env.QUORATE_CHECK_EVERY_STEP = everyStep
  try {
    const script = new Script()
    const { agenda } = script.of(script.bootstrap().others[0])
    let [steps, calls] = [0, 0]
    agenda.all.begin.push({ begin: () => steps++ })
    const component = { work: () => calls++ }
    agenda.entries.push({ component, newsCount: agenda.context.newsCount })
    // Only the checker calls a component that has already heard all news.
    Object.defineProperty(agenda.entries.at(-1), 'newsCount', {
      get: () => agenda.context.newsCount,
    })
    script.run(10_000)
    return calls / steps
  } finally {
    process.env.QUORATE_CHECK_EVERY_STEP = before ?? ''
  }
}

describe('the checker of P1', () => {
  it('makes the skipped calls in one step of 17, or in every step on request', () => {
    const [usual, every] = [workedShare(''), workedShare('1')]
    assert.ok(every >= 1, `${every} calls a step`)
    assert.ok(Math.abs(every / usual - 17) < 4, `${usual} calls a step`)
  })
})

describe('a peer that is cut off', () => {
  it('calls its components in the step that finds this', () => {
    const script = new Script()
    const [peer] = script.bootstrap().others
    const { agenda, membership } = script.of(peer)
    let newsCount = 0
    agenda.all.begin.push({
      begin() {
        if (!membership.isolation.isCutOff) newsCount = agenda.context.newsCount
      },
    })
    script.run(2_000)
    script.isolate(peer)
    script.until('it is cut off', () => membership.isolation.isCutOff, 5_000)
    assert.ok(agenda.context.newsCount > newsCount)
  })
})
