import assert from 'node:assert/strict'
import { checkNames, diagnose } from '../src/doctor/diagnosis.ts'

const wanted = ['tolerance', 'clocks', 'udp', 'tcp', 'lifelines', 'versions']
const skipped = checkNames.filter((name) => !wanted.includes(name))

/** Each peer is a lifeline state, `dead`, or its own fields. The first `size` are voters, and p0 leads. */
function findingsOf(states, size = states.length) {
  const all = states.map((state, i) => ({
    peer: { id: `p${i}`, name: `p${i}`, address: `host${i}` },
    tags: { stalled: [], lifelines: state === 'off' ? undefined : (state.lifelines ?? state) },
    report: { release: '1', paths: [] },
    ...{ clockOffsetMs: 0, roundTripMs: 0, isDead: state === 'dead' },
    ...(typeof state === 'object' && state),
  }))
  const voters = all
    .slice(0, size)
    .map(({ peer, isDead, report }) => ({ ...peer, isMissing: isDead || !report }))
  const peers = all.filter(({ isDead }) => !isDead)
  const answered = peers.filter(({ report }) => report)
  const latest = { role: 'leader', voters }
  const { problems, unchecked } = diagnose({ peers, answered, latest, hasLeader: true }, skipped)
  const named = (peers) => peers.map(({ name }) => name).sort()
  return [
    ...problems.map(({ check, peers }) => `${check} ${named(peers)}`),
    ...unchecked.map(({ peers }) => `unchecked ${named(peers)}`),
  ]
}

const silent = { lifelines: 'working', report: undefined, reason: 'no-answer' }
const missesP2 = {
  lifelines: 'working',
  report: { release: '1', paths: [{ peer: 'p2', missedDatagramProbes: 0, missedLinkProbes: 9 }] },
}

describe('doctor after a machine has died', () => {
  it('blames no firewall for the lifelines that lack the missing voters', () => {
    assert.deepEqual(findingsOf(['unreachable', 'few-voters', 'dead']), ['tolerance p2'])
    const five = ['unreachable', 'unreachable', 'few-voters', 'dead', 'dead']
    assert.deepEqual(findingsOf(five), ['tolerance p3,p4'])
  })

  it('still reports lifelines that enough running voters refuse', () => {
    assert.deepEqual(findingsOf(['unreachable', 'working', 'working']), ['lifelines p0'])
    const five = ['unreachable', 'working', 'working', 'working', 'dead']
    assert.deepEqual(findingsOf(five), ['tolerance p4', 'lifelines p0'])
    const withLearner = ['few-voters', 'few-voters', 'dead', 'unreachable']
    assert.deepEqual(findingsOf(withLearner, 3), ['tolerance p2', 'lifelines p3'])
  })

  it('reports lifelines only if a peer asks for them', () => {
    const report = { release: '1', paths: [], areLifelinesOptional: true }
    const byDefault = { lifelines: 'translated', report }
    assert.deepEqual(findingsOf([byDefault, byDefault, 'off']), [])
    assert.deepEqual(findingsOf([byDefault, 'working', 'working']), ['lifelines p0'])
  })

  it('still reports the other faults of lifelines', () => {
    for (const state of ['translated', 'no-reset', 'off', 'busy'])
      assert.deepEqual(findingsOf(['unreachable', state, 'dead']), ['tolerance p2', 'lifelines p1'])
    assert.deepEqual(findingsOf(['few-voters', 'off', 'off']), ['lifelines p0', 'lifelines p1,p2'])
  })

  it('names a silent voter once while gossip only suspects it', () => {
    const suspect = { ...silent, isSuspect: true }
    assert.deepEqual(findingsOf([missesP2, 'working', suspect]), ['tolerance p2'])
  })

  it('still blames a firewall for a silent voter that answers gossip', () => {
    const found = findingsOf([missesP2, 'working', silent])
    assert.deepEqual(found, ['tolerance p2', 'tcp p0,p2', 'unchecked p2'])
  })

  it('still names a suspected learner, which no problem names', () => {
    const peers = ['working', 'working', 'working', { ...silent, isSuspect: true }]
    assert.deepEqual(findingsOf(peers, 3), ['unchecked p3'])
  })
})
