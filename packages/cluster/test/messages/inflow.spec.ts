import assert from 'node:assert/strict'
import { costOf, maxBatchBytes } from '../../src/contract/messages.ts'
import { Inflow } from '../../src/messages/inflow.ts'

/** A piece of `bytes` bytes that is a whole batch, unless `fields` say otherwise. */
function piece(offset, bytes, fields = {}) {
  const flags = { isBroadcast: true, wantsAck: false, skippedMs: 0 }
  const data = new Uint8Array(bytes)
  return { run: 'a', stream: 1, offset, data, batchBytes: bytes, ...flags, ...fields }
}

describe('the receiving half of a stream of messages', () => {
  it('acknowledges the pieces of a batch at once, and the rest only as it is taken', () => {
    const inflow = new Inflow()
    inflow.onPiece(piece(0, 600, { batchBytes: 1_000, wantsAck: true }))
    assert.ok(inflow.isAckDue)
    assert.equal(inflow.takeAck().offset, costOf(600))
    const { batch } = inflow.onPiece(piece(costOf(600), 400, { batchBytes: 0, wantsAck: true }))
    assert.ok(batch.length === 1_000 && !inflow.isAckDue)
    inflow.onTaken(1_000)
    assert.ok(inflow.isAckDue)
    assert.equal(inflow.takeAck().offset, costOf(600) + costOf(400))
    assert.ok(!inflow.owesAck)
  })

  it('drops a batch with a missing piece, and continues with the next', () => {
    const inflow = new Inflow()
    inflow.onPiece(piece(0, 100, { batchBytes: 200 }))
    const rest = inflow.onPiece(piece(1_000, 100, { batchBytes: 0 }))
    assert.deepEqual(rest, { hasGap: true, batch: undefined })
    assert.equal(inflow.onPiece(piece(1_000 + costOf(100), 5)).batch.length, 5)
    assert.equal(inflow.takeAck().lostUpTo, 1_000)
  })

  it('starts again with a new stream or run, and ignores an earlier stream', () => {
    const inflow = new Inflow()
    for (const fields of [{}, { stream: 2 }, { run: 'b', stream: 2 }])
      assert.equal(inflow.onPiece(piece(0, 5, fields)).hasGap, false)
    assert.equal(inflow.onPiece(piece(costOf(5), 5, { run: 'b' })), undefined)
  })

  it('holds a bounded amount for a sender that ignores its window or the size limit', () => {
    const inflow = new Inflow()
    assert.equal(inflow.onPiece(piece(0, 5, { batchBytes: 2 ** 32 - 1 })).batch, undefined)
    const arrivals = Array.from({ length: 80 }, (_, i) =>
      inflow.onPiece(piece(costOf(5) + i * costOf(maxBatchBytes), maxBatchBytes)),
    )
    assert.equal(arrivals.filter(({ batch }) => batch).length, 8)
    assert.ok(arrivals.at(-1).hasGap)
  })
})
