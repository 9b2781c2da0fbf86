import assert from 'node:assert/strict'
import { parseCrashEvidence, parseTiming } from '../src/arguments.ts'

describe('the value of --timing', () => {
  it('is a preset or single times', () => {
    for (const preset of ['local', 'datacenter', 'lan', 'economy', 'wan']) {
      assert.equal(parseTiming(` ${preset} `), preset)
    }
    assert.deepEqual(parseTiming('safetyPeriodMs=9000'), { safetyPeriodMs: 9_000 })
    assert.throws(() => parseTiming('datacentre'), /Use datacenter, local, lan, wan/)
  })
})

describe('the value of --crash-evidence', () => {
  it('is lifelines, auto or off', () => {
    assert.equal(parseCrashEvidence('lifelines'), 'lifelines')
    assert.equal(parseCrashEvidence('auto'), 'auto')
    assert.equal(parseCrashEvidence(' off '), 'off')
    assert.throws(() => parseCrashEvidence('10.0.0.0/8'), /the default needs no trusted subnets/)
  })

  it('is refused if it is anything else', () => {
    for (const wrong of ['', 'on', 'off,10.0.0.0/8']) {
      assert.throws(() => parseCrashEvidence(wrong), /Use lifelines, auto or off/)
    }
  })
})
