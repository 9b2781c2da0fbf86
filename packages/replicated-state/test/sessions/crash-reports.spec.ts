import assert from 'node:assert/strict'
import { lanTiming, type PeerId } from '@quorate/kernel'
import { LeaderRoute } from '../../src/client/leader-route.ts'
import type { Entry } from '../../src/index.ts'
import { Outbox } from '../../src/outbox.ts'
import { CrashEvidence, CrashReports } from '../../src/sessions/crash-reports.ts'
import { type Session, Sessions } from '../../src/sessions/sessions.ts'
import { Bench, sent } from '../support/harness.ts'

class CountingSessions extends Sessions {
  asked = 0

  override of(peer: PeerId): Session | undefined {
    this.asked++
    return super.of(peer)
  }
}

describe('CrashEvidence', () => {
  it('of peers whose sessions are gone costs nothing in the steps that follow', () => {
    const outbox = new Outbox()
    const route = new LeaderRoute({ id: 'a', outbox, links: new Set(), deliver: () => {} })
    route.onRole(true)
    const evidence = new CrashEvidence(route, outbox, lanTiming)
    const sessions = new CountingSessions()
    for (let i = 0; i < 100; i++) evidence.onCrashed(`p${i}`, 1)
    for (let now = 0; now < 2 * lanTiming.heartbeatMs; now++) evidence.flush(now, sessions)
    assert.equal(sessions.asked, 100)
    assert.equal(evidence.deadline(), undefined)
    evidence.flush(2 * lanTiming.heartbeatMs, sessions)
    assert.equal(sessions.asked, 200, 'a session may reach the local copy late')
  })

  describe('of a peer whose session reaches the copy after the crash', () => {
    const opening: Entry = {
      type: 'open-session',
      term: 1,
      session: { peer: 'x', boot: { counter: 1, nonce: 'n' }, number: 1 },
    }

    function witness(): Bench {
      const bench = new Bench('b')
      bench.follow('a', 1)
      const effects = bench.step({ type: 'crashed', peer: 'x', bootCounter: 1 })
      assert.equal(sent(effects, 'crash').length, 0)
      return bench
    }

    it('is reported as soon as the entry is applied', () => {
      assert.equal(sent(witness().append('a', 1, 0, [opening], 2), 'crash').length, 1)
    })

    it('is reported as soon as a snapshot with the session is installed', () => {
      const source = new Bench('c')
      source.follow('a', 1)
      source.append('a', 1, 0, [opening], 2)
      const chunk = source.state.digest()
      const body = { type: 'snapshot-chunk', lastTerm: 1, lastIndex: 2, offset: 0, chunk } as const
      const effects = witness().receive<'snapshot-chunk'>('a', { ...body, total: chunk.length })
      assert.equal(sent(effects, 'crash').length, 1)
    })
  })
})

describe('CrashReports', () => {
  it('of peers that never come back are not kept for the leader’s whole term', () => {
    const reports = new CrashReports(lanTiming)
    for (let i = 0; i < 1_000; i++) {
      const at = i * 20 * lanTiming.heartbeatMs
      for (const voter of ['a', 'b']) reports.onReport(voter, `p${i}`, { bootCounter: 1, at })
    }
    assert.equal(reports.size, 1)
  })
})
