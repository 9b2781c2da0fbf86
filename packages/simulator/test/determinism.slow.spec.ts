/** A run depends only on its seed, not on anything else such as the thread that runs it. */
import assert from 'node:assert/strict'
import { invariants } from '../src/checkers/invariants.ts'
import { kindOf } from '../src/faults/plan.ts'
import { runSeeds } from '../src/program/many-seeds.ts'
import { runSeed } from '../src/run-seed.ts'

describe('determinism', function () {
  this.timeout(0)
  const start = 6
  const seeds = 3
  const runs = new Map<number, ReturnType<typeof runSeed>>()
  const silentRunOf = (seed: number) => runs.get(seed) ?? runs.set(seed, runSeed(seed)).get(seed)

  for (let seed = start; seed < start + seeds; seed++) {
    it(`the same seed gives the same ${kindOf(seed)} run, also with a written trace and no checkers`, () => {
      const lines: string[] = []
      const silent = silentRunOf(seed)
      const written = runSeed(seed, { write: (line) => lines.push(line), without: invariants })
      assert.equal(written.digest, silent.digest)
      assert.deepEqual([...written.marks], [...silent.marks])
      assert.ok(lines.length > 1_000, `${lines.length} lines`)
    })
  }

  it('each seed gives a different run, and the same one on any thread', async () => {
    const numbers = Array.from({ length: seeds }, (_, i) => start + i)
    const here = new Map(numbers.map((seed) => [seed, silentRunOf(seed).digest]))
    assert.equal(new Set(here.values()).size, seeds)
    assert.deepEqual(await digests(2), here)
  })

  async function digests(jobs: number): Promise<Map<number, string>> {
    const found = new Map<number, string>()
    await runSeeds({ start, seeds, jobs }, (report) => {
      assert.ok('digest' in report, JSON.stringify(report))
      found.set(report.seed, report.digest)
    })
    return new Map([...found].sort(([a], [b]) => a - b))
  }
})
