import assert from 'node:assert/strict'
import { refusalsOf } from '../../src/outage/refusals.ts'

const working = { leader: 'a', hasSession: true }
const reporter = (name, report, refused?, reason = 'other-history') => ({
  peer: { id: name, name },
  report: { ...report, refusals: refused && [{ peer: refused, name: refused, reason }] },
})

describe('the findings about refused peers', () => {
  it('name a peer once, and ignore that it refuses the leader in turn', () => {
    const found = refusalsOf([
      reporter('a', working, 'c'),
      reporter('b', working, 'c'),
      reporter('c', {}, 'a'),
    ])
    assert.equal(found.length, 1)
    assert.match(found[0].problem, /^the log of c contradicts that of a, b,/)
  })

  for (const reason of ['other-history', 'earlier-start']) {
    it(`never empty the directory of a peer with a live session: ${reason}`, () => {
      const [{ remedy }] = refusalsOf([reporter('b', working, 'c', reason), reporter('c', working)])
      assert.doesNotMatch(remedy, /rename|empty/)
    })

    it(`never empty a directory while no peer leads: ${reason}`, () => {
      assert.doesNotMatch(refusalsOf([reporter('b', {}, 'c', reason)])[0].remedy, /rename|empty/)
    })
  }
})
