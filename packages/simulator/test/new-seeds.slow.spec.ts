/**
 * Runs seeds that follow from the commit, so that each commit tries executions that none before it has.
 *
 * QUORATE_SEEDS is their number, and any text in QUORATE_SEED_SALT chooses other ones.
 */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { availableParallelism } from 'node:os'
import { keepIfFailed } from '../src/program/failed-seeds.ts'
import { runSeeds } from '../src/program/many-seeds.ts'
import { firstSeedOf } from './new-seeds/first-seed.ts'

// Eight consecutive seeds have every kind of run.
const { QUORATE_SEEDS: count = '8', QUORATE_SEED_SALT: salt = '' } = process.env

describe('the seeds of this commit', () => {
  it('keep every invariant', async function () {
    assert.match(count, /^[1-9]\d*$/, `QUORATE_SEEDS is "${count}"; use a positive whole number`)
    const git = spawnSync('git', ['rev-parse', 'HEAD'], { encoding: 'utf8' })
    if (git.status !== 0) this.skip()
    const [commit, seeds] = [git.stdout.trim(), Number(count)]
    const start = firstSeedOf(commit + salt, seeds)
    console.log(`note: seeds ${start} to ${start + seeds - 1} on commit ${commit}`)

    // Each thread compiles the simulator again, which a few seeds do not repay.
    const jobs = Math.min(availableParallelism(), Math.ceil(seeds / 8))
    const advice: string[] = []
    let passed = 0
    await runSeeds({ start, seeds, jobs }, (report) => {
      const onFailure = keepIfFailed(report)
      if (onFailure === undefined) passed++
      else advice.push(onFailure)
    })
    assert.equal(passed, seeds, advice.join('\n'))
  }).timeout(0)
})
