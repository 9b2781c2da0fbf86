import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { Liveness } from '../../../src/checkers/raft/liveness.ts'

/** Whether V1 accepts a write that takes `ms`, behind an operation for which the peer `lacking` lacks a feature. */
function accepts(ms: number, lacking?: string): boolean {
  const cluster = { membership: new Map([['known', {}]]), settings: { timing: lanTiming } }
  const run = { name: 'p1', process: { isAlive: true }, host: { cluster } }
  const reports = []
  const world = { now: 0, after: () => {} }
  const write = {}
  const application = { write: () => write, read: () => ({ returnedAt: 1 }) }
  const simulation = { world, runs: () => [run], report: (_, text) => reports.push(text) }
  const liveness = new Liveness(simulation, { application: () => application })
  liveness.start()
  const result = { ok: false, reason: 'unsupported', lacking: [lacking] }
  if (lacking !== undefined) liveness.onNotice(run, { type: 'result', result })
  Object.assign(write, { result: { ok: true }, returnedAt: ms })
  liveness.onVerdict()
  return reports.length === 0
}

describe('the checker of V1', () => {
  it('allows for the wait of a feature only if a release was unknown', () => {
    assert.deepEqual(
      [accepts(10_000), accepts(10_700), accepts(10_700, 'known')],
      [true, false, false],
    )
    assert.deepEqual([accepts(20_000, 'unknown'), accepts(20_001, 'unknown')], [true, false])
  })
})
