import assert from 'node:assert/strict'
import { problemsOf, progressOf, tableOf } from '../../../src/soak/sessions/tally.ts'

const healthy = {
  name: 'p1',
  role: 'follower',
  isWorker: false,
  newTerms: 0,
  expiries: 0,
  locks: 1,
  lostLocks: 0,
  suspensions: 3,
  heartbeatCopies: 0,
  writes: 100,
  failedWrites: 0,
  fastestWriteMs: 3,
  slowestWriteMs: 250,
  blocks: 0,
  longestStallMs: 20,
  leastSessionLeftMs: 600,
  leastLeaseLeftMs: Number.POSITIVE_INFINITY,
} as const

describe('soak of sessions: verdict', () => {
  it('passes a run in which sessions were only suspended', () => {
    assert.deepEqual(problemsOf([healthy, healthy]), [])
  })

  it('fails after an expiry, a lost lock or a failed write at any peer', () => {
    const hurt = { ...healthy, expiries: 1, lostLocks: 2, failedWrites: 3 }
    assert.deepEqual(problemsOf([healthy, hurt]), [
      'expired sessions: 1',
      'lost locks: 2',
      'failed writes: 3',
    ])
  })

  it('counts a new term once, although every peer sees it', () => {
    const later = { ...healthy, newTerms: 1 }
    assert.deepEqual(problemsOf([later, later]), ['new terms: 1'])
  })

  it('fails if a peer did no work', () => {
    const idle = { ...healthy, name: 'p2', locks: 0, writes: 0 }
    assert.deepEqual(problemsOf([healthy, idle]), ['p2 held no lock', 'p2 wrote nothing'])
  })

  it('shows the least time left at any peer, and a lease only for a peer that led', () => {
    const tallies = [healthy, { ...healthy, leastSessionLeftMs: 700, leastLeaseLeftMs: 90 }]
    assert.match(progressOf(tallies), /of a session 600 ms, of the lease 90 ms$/)
    assert.match(tableOf(tallies), /of the lease, ms +\| +– \| +90 \|/)
  })
})
