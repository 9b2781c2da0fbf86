import assert from 'node:assert/strict'
import { DialPacer } from '../../src/connections/dial-pacer.ts'

describe('DialPacer', () => {
  it('holds back a fifth needed dial and any spare one, but no urgent one', () => {
    const pacer = new DialPacer()
    for (const [at, peer] of ['a', 'b', 'c', 'd'].entries()) {
      assert.ok(pacer.freeAt('needed') <= at)
      pacer.onDial(peer, 'needed', at)
    }
    assert.deepEqual([pacer.freeAt('needed'), pacer.freeAt('spare')], [1_000, 1_003])
    assert.ok(pacer.freeAt('urgent') < 0)
    pacer.onEnd('b', true, 10)
    assert.ok(pacer.freeAt('needed') < 10)
  })

  it('rests longer after a slower handshake, for at most 5 s, and not after a failure', () => {
    const restMs = (tookMs: number, hasOpened = true) => {
      const pacer = new DialPacer()
      pacer.onDial('a', 'spare', 0)
      pacer.onEnd('a', hasOpened, tookMs)
      return Math.max(0, pacer.freeAt('spare') - tookMs)
    }
    assert.deepEqual(
      [restMs(10), restMs(500), restMs(9_000), restMs(500, false)],
      [20, 1_000, 5_000, 0],
    )
  })
})
