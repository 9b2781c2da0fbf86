import assert from 'node:assert/strict'
import { datacenterTiming, lanTiming } from '@quorate/kernel'
import { StallWarning } from '../../src/status/stall-warning.ts'

function bench(timing = datacenterTiming, isInWorker = false, leaseMs?: () => number) {
  let now = 0
  const texts: string[] = []
  let limit: string | undefined
  const warning = new StallWarning({
    clock: { now: () => now },
    timing: () => timing,
    leaseMs,
    isInWorker,
    warn: (fields, text) => {
      limit = fields.limit
      texts.push(text)
    },
  })
  /** Returns the limit that the stall's warning names. */
  const stall = (ms: number, role: 'leader' | 'voter' | 'learner', afterMs = 1_000) => {
    now += afterMs
    limit = undefined
    warning.onStall({ ms, role })
    return limit
  }
  return { stall, texts }
}

describe('the stall warning', () => {
  it('gives the stall, the limit, the loss and the remedies', () => {
    const { stall, texts } = bench()
    stall(180.4, 'voter')
    stall(600, 'learner')
    const remedy =
      'if the application blocks the loop, set worker: true; otherwise give the process more CPU and memory, or use a slower timing preset'
    assert.deepEqual(texts, [
      `the event loop stalled for at least 180 ms; a leader that stalls for 207 ms loses its lease, and writes wait for an election; ${remedy}`,
      `the event loop stalled for at least 600 ms; a peer that stalls for about 1000 ms loses its session and its locks; ${remedy}`,
    ])
  })

  it('gives the longer lease while the election timeout has grown', () => {
    const { stall, texts } = bench(datacenterTiming, false, () => 313)
    stall(400, 'leader')
    assert.match(texts.join(), /a leader that stalls for 313 ms loses its lease/)
  })

  it('does not advise a worker thread to a peer that has one', () => {
    const { stall, texts } = bench(datacenterTiming, true)
    stall(600, 'voter')
    assert.match(texts.join(), /^the peer's worker thread stalled .* a slower timing preset$/)
    assert.doesNotMatch(texts.join(), /worker: true/)
  })

  it('is silent far from the limits, and about the lease of a peer that cannot lead', () => {
    const { stall, texts } = bench()
    stall(135, 'leader')
    stall(499, 'learner')
    assert.deepEqual(texts, [])
  })

  it('repeats after ten minutes, or at once for a worse loss', () => {
    const { stall } = bench()
    assert.equal(stall(200, 'leader'), 'lease')
    assert.equal(stall(200, 'leader'), undefined)
    assert.equal(stall(500, 'leader'), 'session')
    assert.equal(stall(900, 'leader'), undefined)
    assert.equal(stall(200, 'leader', 598_000), undefined)
    assert.equal(stall(200, 'leader'), 'lease')
    assert.equal(stall(500, 'leader'), 'session')
  })

  it('with the default timing, names the lease only when a leader has lost it three times in a minute', () => {
    const { stall, texts } = bench(lanTiming)
    for (let i = 0; i < 5; i++) {
      stall(2_000, 'voter')
      stall(320, 'leader')
      stall(400, 'leader', 30_000)
    }
    assert.deepEqual(texts, [])
    assert.equal(stall(400, 'leader'), 'lease')
  })
})
