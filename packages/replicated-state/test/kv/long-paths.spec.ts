/** The rules for paths in a cluster whose `pathBytes` is above 2,048. */
import assert from 'node:assert/strict'
import { maxLimits, maxLongPathBytes, operationProblem, pathProblem } from '../../src/index.ts'

describe('long paths', () => {
  it('may have 128 levels, and other clusters keep 32', () => {
    assert.equal(pathProblem('/d'.repeat(128), 2_049), undefined)
    assert.match(`${pathProblem('/d'.repeat(129), maxLongPathBytes)}`, /at most 128 levels/)
    assert.match(`${pathProblem('/d'.repeat(33), 2_048)}`, /at most 32 levels/)
  })

  it('cannot make a transaction too large for a frame', () => {
    const limits = { ...maxLimits, pathBytes: maxLongPathBytes }
    const step = { type: 'delete', path: `/${'\u20ac'.repeat(5_000)}` } as const
    const problemOf = (length: number) =>
      operationProblem({ type: 'transaction', steps: Array.from({ length }, () => step) }, limits)
    assert.equal(problemOf(69), undefined)
    assert.match(`${problemOf(70)}`, /paths of a transaction may total at most 1048576 bytes/)
  })
})
