import assert from 'node:assert/strict'
import { isAnyValue, MessageTable, optionalField } from '../../src/index.ts'

type Message =
  | { readonly type: 'beat-ack'; readonly round: number; readonly lag?: number }
  | { readonly type: 'vote'; readonly granted: boolean }

const isPositive = (value: number) => value > 0
const table = new MessageTable<Message>({
  'beat-ack': { round: isPositive, lag: optionalField(isPositive, 0) },
  vote: { granted: isAnyValue },
})

describe('a message table', () => {
  it("puts a message under its type's name in camel case, and reads it back", () => {
    const message = { type: 'beat-ack', round: 3, lag: 2 } as const
    assert.deepEqual(table.toFrame(message), { beatAck: message })
    assert.deepEqual(table.fromFrame(table.toFrame(message)), message)
  })

  it('leaves out absent fields and fields that it does not list', () => {
    const frame = { beatAck: { round: 3, lag: 0, other: 1 } }
    assert.deepEqual(table.fromFrame(frame), { type: 'beat-ack', round: 3 })
  })

  it('refuses a field that fails its check, and a frame without a known message', () => {
    assert.equal(table.fromFrame({ beatAck: { round: 0, lag: 0 } }), undefined)
    assert.equal(table.fromFrame({ beatAck: { round: 1, lag: -1 } }), undefined)
    assert.equal(table.fromFrame({ other: {} }), undefined)
  })
})
