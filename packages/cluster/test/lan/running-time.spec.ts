import assert from 'node:assert/strict'
import { RunningTime } from '../../src/lan/running-time.ts'
import { partsWith } from '../builder.ts'

const minuteMs = 60_000
const hourMs = 60 * minuteMs
const dayMs = 24 * hourMs

/** The device `a`, whose stored values outlast `restart`. The voters in `missing` have no session. */
function device(voters: string, missing = '') {
  const values = new Map()
  const facts = { missing, hasSession: true, sessionNumber: 1, writes: 0, warnings: [] as string[] }
  const parts = {
    state: {
      configuration: { voters: [...voters] },
      session: { isAlive: () => facts.hasSession },
      sessions: {
        of: (peer) => (facts.missing.includes(peer) ? undefined : {}),
        openings: () =>
          [...voters].map((peer) => ({ peer, boot: { nonce: 'n' }, number: facts.sessionNumber })),
      },
    },
    context: {
      store: (name, bytes) => {
        facts.writes++
        values.set(name, bytes)
      },
      push: ({ text }) => facts.warnings.push(text),
    },
  }
  const hints = { of: (id) => ({ name: `till-${id}` }) }
  let now = 0
  const start = () => {
    const started = new RunningTime(partsWith(parts), hints, { values })
    now = 0
    started.onState({ type: 'session' }, now)
    return started
  }
  const self = Object.assign(facts, {
    time: start(),
    restart: () => {
      self.time = start()
    },
    run: (ms: number) => {
      const end = now + ms
      while (now < end) {
        now = self.time.deadline() as number
        self.time.work(now)
      }
    },
    stall: (ms: number) => {
      now += ms
      self.time.work(now)
    },
  })
  return self
}

describe('the running time', () => {
  it('is young for ten minutes, summed over short runs', () => {
    const one = device('a')
    for (let i = 0; i < 19; i++) {
      one.run(30_000)
      one.restart()
    }
    assert.equal(one.time.isYoung, true)
    one.run(30_000)
    one.restart()
    assert.equal(one.time.isYoung, false)
  })

  it('counts neither a stall nor the time without a session', () => {
    const one = device('a')
    one.stall(hourMs)
    one.hasSession = false
    one.run(hourMs)
    assert.equal(one.time.isYoung, true)
  })

  it('is stored 60 times in a complete cluster, and 4,032 times more for a voter that never returns', () => {
    const one = device('abc')
    one.run(2 * hourMs)
    assert.equal(one.writes, 60)
    one.missing = 'c'
    one.run(15 * dayMs)
    assert.equal(one.writes, 60 + 4_032)
  })

  it('finds a voter overdue after two weeks, unless it was back while this device was off', () => {
    const one = device('abcde', 'e')
    one.run(14 * dayMs - hourMs)
    one.restart()
    assert.equal(one.time.isOverdue('e'), false)
    one.run(hourMs + 6 * minuteMs)
    one.restart()
    assert.equal(one.time.isOverdue('e'), true)
    one.sessionNumber++
    assert.equal(one.time.isOverdue('e'), false)
    one.run(hourMs)
    assert.equal(one.time.isOverdue('e'), false)
  })

  it('warns once for each hour-long absence that leaves no failure to spare', () => {
    const one = device('abcde', 'e')
    one.run(2 * hourMs)
    for (const count of [1, 2]) {
      one.missing = 'de'
      one.run(59 * minuteMs)
      assert.equal(one.warnings.length, count - 1)
      one.run(2 * hourMs)
      assert.equal(one.warnings.length, count)
      one.missing = 'e'
      one.run(minuteMs)
    }
    assert.match(one.warnings[0] ?? '', /2 of its 5 voters for an hour: till-d, till-e;/)
  })
})
