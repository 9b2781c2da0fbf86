import assert from 'node:assert/strict'
import { Script } from '../src/scenarios/script.ts'

describe("a script's wait", () => {
  it('ends within a step of the event that fulfils it', () => {
    const script = new Script()
    let hasHappened = false
    script.world.after(10.32, () => {
      hasHappened = true
    })
    const tookMs = script.until('it has happened', () => hasHappened, 100)
    assert.ok(tookMs >= 10.32 && tookMs < 10.38, `${tookMs} ms`)
  })

  it('asks once a millisecond while only time passes', () => {
    const script = new Script()
    let asked = 0
    const tookMs = script.until('time has passed', () => ++asked > 0 && script.now >= 100, 200)
    assert.ok(tookMs < 101.1 && asked < 110, `${asked} times in ${tookMs} ms`)
  })
})
