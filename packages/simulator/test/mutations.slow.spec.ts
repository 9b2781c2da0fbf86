/**
 * Proves that the checkers work. For each invariant, a mutation of the production code violates it
 * in some run. With that invariant's checker disabled, no other checker notices it until the run
 * ends, or until a scenario's own assertion fails. Without the mutation,
 * the run satisfies every invariant.
 */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { measures } from './mutations/measures.ts'
import { quickMutations, quickSeed } from './mutations/quick-runs.ts'
import { run, type Search } from './mutations/search.ts'
import { mutations } from './mutations/tables/all.ts'

describe('mutations: each invariant has a checker that alone detects its violation', () => {
  for (const row of mutations) {
    const { invariant, name, edits } = row
    it(`${invariant}: ${name}`, async () => {
      const program = new URL('./mutations/search-thread.ts', import.meta.url)
      const thread = new Worker(program, { workerData: { name, edits } })
      const [{ seed, misses }] = (await once(thread, 'message')) as [Search]
      await thread.terminate()
      assert.ok(seed !== undefined, `no run shows the bug; the reports were: ${misses.join(' ')}`)
      if (quickMutations.includes(row)) {
        const advice = 'auto-safety.spec.ts misses the bug; make its scenario show it on any seed'
        assert.notEqual(misses[quickSeed - 1], 'none', advice)
      }
      const failure = run(row, seed, [])
      assert.equal(failure, undefined, `seed ${seed} fails without the bug: ${failure?.text}`)
    }).timeout(0)
  }
})

describe('measures against overload: each has a scenario that fails without it', () => {
  for (const { name, edits } of measures) {
    it(name, async () => {
      const program = new URL('./mutations/search-thread.ts', import.meta.url)
      const thread = new Worker(program, { workerData: { name, edits } })
      const [failure] = await once(thread, 'message')
      await thread.terminate()
      assert.notEqual(failure, undefined, 'the scenario passes without the measure')
    }).timeout(0)
  }
})
