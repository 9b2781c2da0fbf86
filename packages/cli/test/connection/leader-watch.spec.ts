import assert from 'node:assert/strict'
import type { Report } from '@quorate/cluster'
import { type Answer, confirmedReport, nextAnswer } from '../../src/connection/leader-watch.ts'

const votersWithout = (...missing: string[]) =>
  ['a', 'b', 'c'].map((id) => ({ id, isMissing: missing.includes(id) }))

function reportOf(changes: object): Report {
  const log = { appliedIndex: 9, last: { term: 2, index: 9 }, voters: votersWithout() }
  return {
    clusterId: '01',
    role: 'follower',
    term: 2,
    hasSession: true,
    ...log,
    ...changes,
  } as never
}

/** Whether `a` is confirmed after these reports have arrived, in this order. */
function isConfirmed(...reports: [id: string, changes: object][]): boolean {
  const answers = new Map<string, Answer>()
  for (const [id, changes] of reports) {
    answers.set(id, nextAnswer(answers.get(id), reportOf(changes)))
  }
  return confirmedReport('a', answers) !== undefined
}

describe("a leader's report", () => {
  const leads = { role: 'leader' }

  it('counts once a majority of the voters has answered in its term and cluster', () => {
    assert.ok(isConfirmed(['a', leads], ['b', {}]))
    assert.ok(!isConfirmed(['a', leads]))
    assert.ok(!isConfirmed(['a', leads], ['b', { term: 3 }], ['c', { term: 1 }]))
    assert.ok(!isConfirmed(['a', leads], ['b', { clusterId: '02' }]))
    assert.ok(!isConfirmed(['a', leads], ['learner', {}]))
    assert.ok(!isConfirmed(['a', {}], ['b', {}]))
  })

  it('does not count if the cluster cannot write', () => {
    assert.ok(!isConfirmed(['a', { ...leads, voters: votersWithout('b', 'c') }], ['b', {}]))
    assert.ok(!isConfirmed(['a', { ...leads, hasSession: false }], ['b', {}]))
    assert.ok(!isConfirmed(['a', { ...leads, hasSession: undefined }], ['b', {}]))
  })

  it('counts once the leader has applied the log of its first answer, even if writes go on', () => {
    const at = (appliedIndex: number, index: number) => ({ appliedIndex, last: { term: 2, index } })
    const first: [string, object] = ['a', { ...leads, ...at(7, 9) }]
    assert.ok(!isConfirmed(['b', {}], first))
    assert.ok(!isConfirmed(['b', {}], first, ['a', { ...leads, ...at(8, 20) }]))
    assert.ok(isConfirmed(['b', {}], first, ['a', { ...leads, ...at(9, 20) }]))
    assert.ok(!isConfirmed(['b', {}], ['a', at(7, 7)], first), 'it was not the leader before')
  })
})
