import assert from 'node:assert/strict'
import { planMoves, type ScheduleElection } from '../../../src/scheduler/spread/plan.ts'

/** Each text is one election, with a letter for each candidate. */
function electionsOf(...queues: string[]): ScheduleElection[] {
  return queues.map((queue, i) => ({
    name: `job-${i}`,
    candidates: [...queue].map((peer) => ({ peer, path: peer })),
  }))
}

const targets = (elections: ScheduleElection[]) =>
  [...planMoves(elections).values()].sort().join('')

describe('the plan that spreads schedules', () => {
  it('makes the fewest moves that even out the peers', () => {
    assert.equal(targets(electionsOf(...Array(6).fill('abc'))), 'bbcc')
    assert.equal(targets(electionsOf(...Array(6).fill('abc'), ...Array(6).fill('bac'))), 'cccc')
  })

  it('leaves a difference of one alone', () => {
    assert.equal(targets(electionsOf('abc', 'abc', 'bac', 'cab')), '')
  })

  it('moves a schedule only to a peer that has it', () => {
    assert.equal(targets(electionsOf('a', 'a', 'a', 'ab', 'c')), 'b')
  })

  it('counts a schedule that is moving for its target', () => {
    const [first = assert.fail(), ...others] = electionsOf('ab', 'ab')
    assert.equal(targets([{ ...first, movingTo: first.candidates[1] }, ...others]), '')
  })
})
