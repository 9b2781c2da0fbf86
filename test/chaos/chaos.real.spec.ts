/**
 * Runs the recipes on real processes that are stopped, killed, blocked and cut off. The lock runs
 * for two minutes. That is mostly waiting, so the other recipes and the sabotage runs, which the
 * checkers must detect, run at the same time. `npm run soak` runs for an hour.
 */
import assert from 'node:assert/strict'
import { problemsOf as problemsOfLock } from './lock/checker.ts'
import { runLockChaos } from './lock/run.ts'
import type { Log } from './lock/section.ts'
import { listed, problemsAtRest, problemsOf } from './recipes/checker.ts'
import { recipes } from './recipes/fact.ts'
import { runRecipeChaos } from './recipes/run.ts'

/** A stop this long is enough for a process to lose what it held. */
const maxStopMs = 9_000

describe('chaos on five real processes', function () {
  this.timeout(300_000)
  let lock: Promise<Log> | undefined

  before(() => {
    lock = runLockChaos({ seconds: 120 })
    // The test that awaits this run reports its failure.
    lock.catch(() => undefined)
  })

  describe('all recipes but the lock', () => {
    it('each recipe keeps its guarantees', async () => {
      const first = ['kill', 'cut', 'block'] as const
      const log = await runRecipeChaos({ seconds: 0, first, maxStopMs })
      assert.equal(listed(log), '')
      assert.deepEqual(problemsAtRest(log.facts), [])
    })

    it('the checker detects the sabotage of every recipe', async () => {
      const log = await runRecipeChaos({ seconds: 0, first: ['kill'], isSabotaged: true })
      const problems = problemsOf(log.facts)
      for (const recipe of recipes) assert.notDeepEqual(problems[recipe], [], recipe)
    })
  })

  describe('one lock', () => {
    it('a deadline that is ignored is noticed', async () => {
      const words = /was told that it holds [\d.]+ ms after/
      const options = {
        seconds: 0,
        first: ['long-stop'] as const,
        maxStopMs,
        stays: true,
        until: words,
      }
      const log = await runLockChaos({ ...options, sabotage: 'deadline' })
      assert.match(problemsOfLock(log).join('\n'), words)
    })

    it('a token that does not grow is noticed', async () => {
      const words = /no higher token/
      const log = await runLockChaos({ seconds: 0, first: [], until: words, sabotage: 'token' })
      assert.match(problemsOfLock(log).join('\n'), words)
    })

    it('has one holder at a time and growing tokens for two minutes', async () => {
      assert.deepEqual(problemsOfLock((await lock) as Log), [])
    })
  })
})
