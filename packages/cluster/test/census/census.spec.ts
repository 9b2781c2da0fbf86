import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { Census } from '../../src/census/census.ts'
import type { ReplicaStatus } from '../../src/wire/replica-status.ts'

const address = '10.0.0.2:7400'
const refused = { type: 'probed', address, result: 'absent', isRefused: true } as const
const { probeTimeoutMs } = lanTiming

/** `step` examines the addresses, and returns the result with what the census sent. */
function newCensus(addresses = [address]) {
  const sent: string[] = []
  const poll = () => sent.push('poll')
  const census = new Census({ timing: lanTiming, poll, probe: ({ type }) => sent.push(type) })
  const step = (now: number, wanted = addresses) => {
    const result = census.examine(new Set(wanted), now)
    census.work(now)
    return { ...result, sent: sent.splice(0) }
  }
  return { census, step }
}

/** A census whose probe of `address` began at `probeTimeoutMs`. */
function probing() {
  const { census, step } = newCensus()
  step(0)
  assert.deepEqual(step(probeTimeoutMs).sent, ['poll', 'probe'])
  return { census, step }
}

const many = Array.from({ length: 30 }, (_, i) => `10.0.0.${i + 2}:7400`)

describe('Census', () => {
  it('renews a slow answer before it lapses, among many addresses', () => {
    const { census, step } = newCensus(many)
    step(0)
    const status = { id: 'a' } as ReplicaStatus
    census.onAnswer({ address, askedAt: 0, status, hasPromised: false }, 2_000)
    assert.ok(step(2_000, [address]).sent.includes('poll'))
  })

  it('polls many silent addresses less and less often', () => {
    const { census, step } = newCensus(many)
    let polls = 0
    for (let now = 0; now < 5_000; now = census.deadline() ?? assert.fail()) {
      polls += step(now).sent.filter((one) => one === 'poll').length
    }
    assert.equal(polls / many.length, 7)
  })

  it('only polls an address that answers', () => {
    const { census, step } = newCensus()
    for (let now = 0; now < 10_000; now = census.deadline() ?? assert.fail()) {
      assert.deepEqual(step(now).sent, ['poll'])
      census.onAnswer({
        address,
        askedAt: now,
        status: { id: 'a' } as ReplicaStatus,
        hasPromised: false,
      })
      assert.deepEqual(step(now + 1).silent, [])
    }
  })

  for (const result of ['silent', 'absent', 'foreign'] as const) {
    it(`does not take the result ${result} for a refusal`, () => {
      const { census, step } = probing()
      census.onInput({ type: 'probed', address, result }, 200)
      assert.deepEqual(step(200).silent, [address])
    })
  }

  it('dates a refusal from the start of its probe, however late the result arrives', () => {
    const { census, step } = probing()
    census.onInput(refused, 2_000)
    const askedAt = probeTimeoutMs
    assert.equal(step(2_000).findings[0]?.askedAt, askedAt)
    assert.deepEqual(step(askedAt + census.validMs + 1).silent, [address])
  })

  it('ignores a probe that began before a restart', () => {
    const { census, step } = probing()
    census.restart(500)
    census.onInput(refused, 1_000)
    assert.deepEqual(step(1_000).silent, [address])
  })

  it('probes again at once when a refusal did not arrive in time', () => {
    const { census, step } = probing()
    census.onInput({ type: 'probed', address, result: 'absent' }, 1_600)
    assert.ok(step(1_600).sent.includes('probe'))
  })

  it('ends the probe of an address that no rule names any more', () => {
    const { census, step } = probing()
    assert.deepEqual(step(200, []).sent, ['end-probe'])
    assert.equal(census.deadline(), undefined)
  })

  it('runs at most 256 probes at a time', () => {
    const { step } = newCensus(Array.from({ length: 300 }, (_, i) => `10.0.1.1:${i + 1}`))
    step(0)
    assert.equal(step(probeTimeoutMs).sent.filter((type) => type === 'probe').length, 256)
  })
})
