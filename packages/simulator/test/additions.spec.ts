/** The seeds that draw additions pass every checker. */
import assert from 'node:assert/strict'
import { runSeed } from '../src/run-seed.ts'
import { firstSeedWithAdditions } from '../src/workload/workload.ts'

describe('additions in the simulator', function () {
  this.timeout(120_000)

  it('agree with the oracle and the model', () => {
    let additions = 0
    const write = (line: string) => {
      if (line.includes(' to /sums/')) additions++
    }
    for (const seed of [firstSeedWithAdditions, firstSeedWithAdditions + 1]) {
      assert.equal(runSeed(seed, { write }).broken, undefined, `seed ${seed}`)
    }
    assert.ok(additions > 10, `${additions} additions`)
  })
})
