import assert from 'node:assert/strict'
import { mock } from 'node:test'
import { IdleGate } from '@quorate/tools/testing/idle-gate'

describe('the gate of the lanes', () => {
  let load: number
  let gate: IdleGate
  const isOpen = () =>
    Promise.race([gate.untilIdle().then(() => true), new Promise(setImmediate).then(() => false)])

  beforeEach(() => {
    mock.timers.enable({ apis: ['setInterval'] })
    load = 0.1
    gate = new IdleGate(() => load)
    gate.onStart()
  })

  afterEach(() => {
    gate.close()
    mock.timers.reset()
  })

  it('is open without a wait while the latest sample is low', async () => {
    mock.timers.tick(500)
    assert.equal(await isOpen(), true)
    load = 0.9
    mock.timers.tick(500)
    assert.equal(await isOpen(), false)
    load = 0.1
    mock.timers.tick(500)
    assert.equal(await isOpen(), true)
  })

  it('waits for a whole sample after each start', async () => {
    mock.timers.tick(900)
    gate.onStart()
    mock.timers.tick(499)
    assert.equal(await isOpen(), false)
    mock.timers.tick(1)
    assert.equal(await isOpen(), true)
  })
})
