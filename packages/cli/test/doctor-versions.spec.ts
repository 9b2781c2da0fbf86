import assert from 'node:assert/strict'
import { checkVersions } from '../src/doctor/checks/deployment.ts'

const peerOf = (name) => ({ id: name, name })
const reporting = (name, release) => ({ peer: peerOf(name), report: { release }, tags: {} })
const silent = (name, tags) => ({ peer: peerOf(name), reason: 'no-answer', tags })
const problemsOf = (...peers) => checkVersions({ peers }).filter((one) => 'problem' in one)

describe("the doctor's check of versions", () => {
  it('names the peers before 0.10.0, even if all run the same release', () => {
    const [only, ...more] = problemsOf(reporting('a', '0.9.0'), reporting('b', '0.9.0'))
    assert.match(only.problem, /before 0\.10\.0.*: a \(0\.9\.0\), b \(0\.9\.0\)/)
    assert.match(only.remedy, /upgrade a, b to 0\.10\.0 first/)
    assert.deepEqual(more, [])
  })

  it('names a peer that is too old to report, but no supported one that is silent', () => {
    const [only, ...more] = problemsOf(
      reporting('new', '0.11.0'),
      silent('old', { boot: 1 }),
      silent('stalled', { boot: 1, leaderWork: 'none' }),
      silent('unmet', { boot: 0 }),
    )
    assert.deepEqual([only.peers, more], [[peerOf('old')], []])
  })

  it('reads the release of a silent peer from its tags', () => {
    const [only] = problemsOf(reporting('a', '0.10.0'), silent('b', { release: '0.11.0' }))
    assert.match(only.problem, /different releases.*0\.10\.0 \(a\), 0\.11\.0 \(b\)/)
    assert.deepEqual(only.peers, [peerOf('a')])
  })
})
