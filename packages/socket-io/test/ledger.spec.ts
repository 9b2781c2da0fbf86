import assert from 'node:assert/strict'
import { Ledger } from '../src/ledger.ts'

/** A replica that started an hour into the clock. All members have left, except `worker`. */
function replica(clock = { now: 3_600_000 }) {
  const members = { get: (id) => ({ status: id === 'worker' ? 'alive' : 'left' }) }
  const peer = { id: 'own', members, jobs: { time: { dateNow: () => clock.now } } }
  const ledger = new Ledger({ peer, run: -1, others: () => [], runOf() {} })
  const final = (run, n) => ({ run, member: `script ${run}`, n, idleMs: 0, isFinal: true })
  /** A script whose event and farewell arrive. */
  const script = (run) => {
    clock.now += 1_000
    ledger.onArrived(`script ${run}`, run, 1, 0)
    ledger.merge({ reports: [final(run, 1)] }, false)
  }
  const lost = () => Array.from({ length: 300 }, () => [...ledger.check(true)]).flat()
  return { ledger, clock, final, script, lost }
}

describe("the Socket.IO adapter's ledger", () => {
  it('reports a final count that it lacks once, and none from before its start', () => {
    const { ledger, final, lost } = replica()
    const reports = [final(-2, 1), { ...final(-3, 1), idleMs: 1 }]
    ledger.merge({ reports }, true)
    assert.deepEqual(lost(), ['script -2'])
    ledger.merge({ reports }, true)
    assert.deepEqual(lost(), [])
  })

  it('reports nothing that an earlier report has covered', () => {
    const { ledger, clock, final, lost } = replica()
    const missed = (run, idleMs) => {
      clock.now += 10_000
      ledger.merge({ reports: [{ ...final(run, 1), idleMs }] }, true)
      return lost().length
    }
    assert.deepEqual([missed(-2, 5_000), missed(-3, 15_000), missed(-4, 15_000)], [1, 0, 1])
  })

  it("takes a crashed sender's higher count for a loss only after its own absence", () => {
    const losses = [false, true].map((wasAway) => {
      const { ledger, lost } = replica()
      ledger.onArrived('crashed', -2, 5, 0)
      if (wasAway) ledger.onAway(8_000)
      ledger.merge({ reports: [{ run: -2, member: 'crashed', n: 6, idleMs: 0 }] }, true)
      return lost()
    })
    assert.deepEqual(losses, [[], ['crashed']])
  })

  it('assumes the worst of a sender that left too early', () => {
    const { ledger, lost } = replica()
    ledger.onArrived('current', -2, 1, 0)
    ledger.onLeftEarly('current')
    assert.deepEqual(lost(), ['current'])
  })

  describe('after a late event, the fifth', () => {
    function late(...reports) {
      const { ledger, clock, lost } = replica()
      ledger.onArrived('crashed', -2, 5, 0, true)
      clock.now += 5_000
      ledger.onSilent('crashed')
      const fill = (report) => ({ run: -2, member: 'crashed', idleMs: 9_000, ...report })
      ledger.merge({ reports: reports.map(fill) }, true)
      return lost().length
    }

    it('trusts only a replica that had just as many in time', () => {
      const answers = [{ n: 5 }, { n: 4 }, { n: 6 }, { n: 5, isUnsure: true }]
      assert.deepEqual([late(), ...answers.map((one) => late(one))], [1, 0, 1, 1, 1])
    })

    it('reports a count that it lacks again, but not after a late marker', () => {
      const losses = [true, false].map((isEvent) => {
        const { ledger, clock, final, lost } = replica()
        ledger.merge({ reports: [final(-2, 9)] }, true)
        clock.now += 5_000
        lost()
        clock.now += 5_000
        ledger.onArrived('script -2', -2, 5, 0, isEvent)
        ledger.onSilent('script -2')
        clock.now += 5_000
        return lost().length
      })
      assert.deepEqual(losses, [1, 0])
    })

    it('takes no event for late if its sender has returned under another id', () => {
      const { ledger, clock, lost } = replica()
      ledger.onArrived('former id', -2, 4, 0, true)
      clock.now += 10_000
      ledger.onArrived('worker', -2, 5, 0, true)
      clock.now += 60_000
      ledger.onEnded('worker')
      ledger.onSilent('worker')
      assert.deepEqual(lost(), [])
    })

    it('reports an earlier run of a member that has restarted', () => {
      const { ledger, clock, lost } = replica()
      ledger.onArrived('worker', -2, 3, 0, true)
      ledger.onEnded('worker')
      clock.now += 5_000
      for (const count of [4, 5]) ledger.onArrived('worker', -2, count, 0, true)
      ledger.onMember('worker')
      clock.now += 5_000
      ledger.onEnded('worker')
      ledger.onSilent('worker')
      assert.deepEqual(lost(), ['worker'])
    })
  })

  it('keeps its size, and an idle worker, at ten times the scripts', () => {
    const { ledger, script, lost } = replica()
    ledger.onArrived('worker', -2, 7, 0)
    for (let i = 0; i < 10_240; i++) script(-10 - i)
    assert.deepEqual([ledger.account([]).reports.length, ledger.gotOf(-2), lost()], [1_024, 7, []])
  })

  it('takes no script that it has forgotten for a loss', () => {
    const { ledger, clock, final, script, lost } = replica()
    for (let i = 0; i < 1_030; i++) script(-10 - i)
    assert.equal(ledger.gotOf(-10), undefined)
    ledger.merge({ reports: [{ ...final(-10, 1), idleMs: clock.now - 3_630_000 }] }, true)
    assert.deepEqual(lost(), [])
  })

  it('assumes the worst if the others have forgotten a part of its absence', () => {
    const losses = [9_000, 11_000].map((forgottenMs) => {
      const { ledger, lost } = replica()
      ledger.onAway(10_000)
      ledger.merge({ reports: [], forgottenMs }, true)
      return lost()
    })
    assert.deepEqual(losses, [['own'], []])
  })
})
