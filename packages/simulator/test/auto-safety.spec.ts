/** `mutations.slow.spec.ts` proves that each of these runs fails if the code has the named bug. */
import assert from 'node:assert/strict'
import { quickMutations, quickSeed } from './mutations/quick-runs.ts'
import { run } from './mutations/search.ts'

describe('automatic replicas have one holder at a time, and growing tokens', () => {
  for (const row of quickMutations) {
    it(`it never happens that ${row.name}`, () => {
      assert.deepEqual(run(row, quickSeed, []), undefined)
    })
  }
})
