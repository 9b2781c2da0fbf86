import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { maxLearners } from '../../src/index.ts'
import { Learners, registrationMs } from '../../src/learners/learners.ts'

describe('Learners', () => {
  it('refuses new learners while the table is full', () => {
    const learners = new Learners(lanTiming, true)
    const last = { term: 1, index: 1 }
    const follow = (i: number, now: number) => learners.onFollow(`l${i}`, last, true, now)
    for (let i = 0; i < maxLearners; i++) assert.ok(follow(i, i === 0 ? 0 : 1_000))
    assert.ok(!follow(maxLearners, 1_000))
    assert.ok(follow(1, 1_000), 'a registered learner can renew')
    learners.prune(registrationMs(lanTiming), [])
    assert.ok(follow(maxLearners, registrationMs(lanTiming)))
  })
})
