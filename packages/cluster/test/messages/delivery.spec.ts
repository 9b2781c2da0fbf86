import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { Delivery } from '../../src/messages/delivery.ts'
import { Inflow } from '../../src/messages/inflow.ts'

/** The second run of a peer with both kinds of handler. `receive` returns the notices of a broadcast at 10 s. */
function receiver(inflow = new Inflow()) {
  const context = []
  const delivery = new Delivery({ context, timing: lanTiming }, 2)
  delivery.setHandlers(0, 0)
  const receive = (fields) => {
    const arrival = { hasGap: false, batch: new Uint8Array(1) }
    delivery.onPiece({ peer: 'a', inflow }, { serial: 0, ...fields }, arrival, 10_000)
    return context.splice(0).map(({ type, only = 'all' }) => `${type} for ${only}`)
  }
  return { delivery, inflow, receive }
}

describe('the delivery of a broadcast', () => {
  it('drops a repeat for an earlier run', () => {
    const { receive } = receiver()
    assert.deepEqual(receive({ serial: 1, repeatFor: 1 }), [])
    assert.deepEqual(receive({ serial: 1, repeatFor: 2 }), ['messages for catch-up'])
  })

  it('drops a repeat of what arrived before its sender was forgotten', () => {
    const before = receiver()
    assert.deepEqual(before.receive({ serial: 1 }), ['messages for all'])
    const { receive } = receiver(new Inflow(before.inflow.position))
    assert.deepEqual(receive({ serial: 1, repeatFor: 2 }), [])
    assert.deepEqual(receive({ serial: 3 }), ['messages for plain'])
  })

  it('reports a kept one as lost if the former identity may have got it', () => {
    const { delivery, receive } = receiver()
    delivery.onRejoined(9_000)
    assert.deepEqual(receive({ keptMs: 900 }), ['messages-lost for all'])
    assert.deepEqual(receive({ keptMs: 400 }), ['messages for all'])
  })
})
