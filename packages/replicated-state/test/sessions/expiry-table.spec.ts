import assert from 'node:assert/strict'
import { ExpiryTable } from '../../src/sessions/expiry-table.ts'

describe('the table of deadlines', () => {
  it('applies a changed session timeout to running sessions', () => {
    let timeoutMs = 100
    const table = new ExpiryTable(() => timeoutMs)
    table.extend(7, 10)
    assert.deepEqual([table.due(109), table.due(110)], [undefined, 7])
    timeoutMs = 500
    assert.deepEqual([table.due(110), table.deadline()], [undefined, 510])
  })

  it('orders leases by their own timeouts, from their last renewal', () => {
    const table = new ExpiryTable()
    table.extend(1, 0, 300)
    table.extend(2, 50, 100)
    assert.deepEqual([table.deadline(), table.due(400)], [150, 2])
    table.extend(2, 250, 100)
    assert.deepEqual([table.deadline(), table.due(400)], [300, 1])
  })

  it('does not extend a handle whose end is in the log', () => {
    const table = new ExpiryTable()
    table.extend(1, 0, 100)
    table.onEnding(1)
    table.extend(1, 50, 100)
    assert.deepEqual([table.isEnding(1), table.deadline()], [true, undefined])
    table.onEnded(1)
    assert.equal(table.isEnding(1), false)
  })
})
