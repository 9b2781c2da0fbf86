import assert from 'node:assert/strict'
import { availableParallelism } from 'node:os'
import { readArguments } from '../../../src/soak/sessions/arguments.ts'

describe('soak of sessions: arguments', () => {
  it('runs for 20 minutes at 1% loss, with a busy process for each core', () => {
    const busy = availableParallelism()
    const expected = { minutes: 20, lossPercent: 1, timing: 'datacenter', busy, voters: 3 }
    assert.deepEqual(readArguments([]), expected)
  })

  it('accepts no load, no loss and part of a minute', () => {
    const { busy, lossPercent, minutes } = readArguments(['--busy=0', '--loss=0', '--minutes=0.5'])
    assert.deepEqual([busy, lossPercent, minutes], [0, 0, 0.5])
  })

  it('names an invalid value', () => {
    for (const wrong of ['minutes=0', 'loss=5%', 'loss=', 'busy=1.5', 'timing=dc', 'voters=4']) {
      const start = new RegExp(`^Error: --${wrong.replace('=', ' ')}: expected`)
      assert.throws(() => readArguments([`--${wrong}`]), start)
    }
  })
})
