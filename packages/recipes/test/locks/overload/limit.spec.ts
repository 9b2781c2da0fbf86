/** How many lock calls a peer accepts, in front of a model of the log with a fixed rate. */
import assert from 'node:assert/strict'
import { World } from '@quorate/simulator/world'
import { Admission } from '../../../src/locks/overload/admission.ts'
import { useWorldTime } from '../../support/world-time.ts'

/** Tickets a second. */
const capacity = 1_000
const patienceMs = 2_000
const sentAheadMs = 250

describe('the limit on pending lock calls', function () {
  this.timeout(60_000)
  let world: World
  let time: Disposable
  let admission: Admission
  let logFreeAt: number
  let calls: { askedAt: number; endedAt?: number; end?: string; hasWritten?: boolean }[]
  const delay = (ms) => new Promise((resolve) => world.after(ms, resolve))

  async function call({ waitMs, abortMs = waitMs, caller = new AbortController() }) {
    const record = { askedAt: world.now }
    calls.push(record)
    const options = { waitMs, signal: abortMs && caller.signal }
    const attempt = async () => {
      if (abortMs) world.after(abortMs, () => caller.abort({ code: 'gave up' }))
      const leave = await admission.enter({ ...options, mayGiveUp: !!abortMs, askedAt: world.now })
      const leftMs = record.askedAt + (abortMs ?? Number.POSITIVE_INFINITY) - world.now
      const appliedAt = Math.max(logFreeAt, world.now) + 1_000 / capacity
      // The client withdraws a ticket that it has not sent yet.
      record.hasWritten = appliedAt - sentAheadMs < world.now + leftMs
      if (record.hasWritten) logFreeAt = appliedAt
      await delay(Math.min(appliedAt + 10 - world.now, leftMs + 0.01))
      leave()
      caller.signal.throwIfAborted()
    }
    const ended = admission.refusal(options) ?? attempt()
    record.end = await ended.then(() => 'served').catch(({ code }) => code)
    record.endedAt = world.now
    return record.end
  }

  async function run(forMs, eachMs = () => {}) {
    for (let ms = 0; ms < forMs; ms++) {
      eachMs()
      const until = world.now + 1
      while (world.step(until));
      await new Promise(process.nextTick)
    }
  }

  const burst = (count, options) => Promise.all(Array.from({ length: count }, () => call(options)))

  beforeEach(() => {
    world = new World(1)
    time = useWorldTime(world)
    const jobs = { time: { performanceNow: () => world.now } }
    admission = new Admission({ quorum: { isAvailable: true }, jobs })
    logFreeAt = 0
    calls = []
  })
  afterEach(() => time[Symbol.dispose]())

  for (const options of [{ waitMs: patienceMs }, { abortMs: patienceMs }]) {
    for (const factor of [2, 8]) {
      const kind = options.waitMs ? 'waitMs' : 'a signal'
      it(`keeps the log useful at ${factor} times its rate with ${kind}, and refuses the rest at once`, async () => {
        await run(10_000, () => burst(factor, options))
        // A signal does not tell when it will abort, so the first calls of the overload waste tickets.
        const fromMs = options.waitMs ? 0 : 7_000
        const served = calls.filter(({ end, endedAt }) => end === 'served' && endedAt > fromMs)
        const share = served.length / (((10_000 - fromMs) * capacity) / 1_000)
        assert.ok(share >= 0.85, `${share} of the capacity`)
        const late = calls.filter(({ askedAt, end }) => askedAt > 7_000 && end && end !== 'served')
        const inVain = late.filter(({ askedAt, endedAt }) => endedAt - askedAt > 20)
        assert.ok(inVain.length < late.length / 5, `${inVain.length} of ${late.length} waited`)
        assert.equal(late.filter(({ hasWritten }) => hasWritten).length, 0)
      })
    }
  }

  it('does not take the idle time before a burst for a slow pace', async () => {
    const lone = call({})
    await run(800)
    const calls = burst(700, {})
    await run(50)
    const late = call({ waitMs: patienceMs })
    await run(patienceMs)
    assert.deepEqual(new Set([await lone, ...(await calls), await late]), new Set(['served']))
  })

  it('refuses a flood before its first calls give up, but not a call that can wait', async () => {
    await run(patienceMs / 2, () => void burst(8, { waitMs: patienceMs }))
    const refused = calls.filter(({ end }) => end === 'ERR_QUORATE_OVERLOADED')
    assert.ok(refused.length > 2_000, `${refused.length} calls are refused`)
    assert.ok(refused[0].askedAt - calls[0].askedAt > patienceMs / 4)
    const patient = [call({ waitMs: 10 * patienceMs }), call({})]
    await run(3 * patienceMs)
    assert.deepEqual(await Promise.all(patient), ['served', 'served'])
  })

  it('spares calls that can wait longer, and accepts a burst again after the overload', async () => {
    const flood = () => burst(4, { waitMs: 500 })
    await run(2_000, flood)
    const patient = Promise.all([burst(100, {}), burst(100, { waitMs: 10_000 })])
    await run(1_000, flood)
    assert.deepEqual(new Set((await patient).flat()), new Set(['served']))
    await run(2_000)
    const later = burst(900, { waitMs: 1_000 })
    await run(1_100)
    assert.deepEqual(new Set(await later), new Set(['served']))
  })

  for (const [what, options] of [
    ['time out', () => ({ waitMs: 20 })],
    ['are cancelled by one signal', () => ({ abortMs: 20, caller: new AbortController() })],
    ['are cancelled early in their waitMs', () => ({ abortMs: 20, waitMs: 60_000 })],
  ]) {
    it(`serves two bursts with signals, between which other calls ${what}`, async () => {
      const before = burst(1_000, { abortMs: 60_000 })
      void burst(500, options())
      await run(50)
      const after = burst(1_000, { abortMs: 60_000 })
      await run(2_500)
      assert.deepEqual(new Set([...(await before), ...(await after)]), new Set(['served']))
    })
  }

  it('stays high while one call in fifty gives up', async () => {
    const long = { abortMs: 60_000 }
    await run(5_000, () => call(calls.length % 50 === 0 ? { abortMs: 2 } : long))
    const later = burst(2_000, long)
    await run(2_200)
    assert.deepEqual(new Set(await later), new Set(['served']))
  })
})
