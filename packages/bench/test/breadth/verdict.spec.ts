import assert from 'node:assert/strict'
import { flagsOf } from '../../src/breadth/verdict.ts'

const flags = (growth, [cpuMs, stallMs], [largeMs, largeStallMs], maxStallMs?) =>
  flagsOf({
    growth,
    maxStallMs,
    usual: { cpuMs, stallMs },
    large: { cpuMs: largeMs, stallMs: largeStallMs },
  })

describe('a step of the breadth benchmark', () => {
  it('is flagged if its cost grows faster than its work', () => {
    assert.deepEqual(flags(10, [130, 5], [1_400, 20]), [])
    assert.deepEqual(flags(10, [130, 5], [4_900, 20]), ['grows'])
    assert.deepEqual(flags(1, [600, 5], [2_300, 20]), ['grows'])
  })

  it('is not flagged for a cost that one garbage collection explains', () => {
    assert.deepEqual(flags(1, [5, 2], [190, 150]), [])
  })

  it('is flagged for a stall that grows, or that exceeds its own limit', () => {
    assert.deepEqual(flags(10, [300, 90], [900, 800]), ['stalls'])
    assert.deepEqual(flags(10, [300, 90], [900, 110], 100), ['stalls'])
  })
})
