import assert from 'node:assert/strict'
import { QuorateError } from '@quorate/kernel'
import { runtimeWarner, silentLogger, storageWarning } from '../../src/reporting/logger.ts'
import { deserializeError, serializeError } from '../../src/worker/error-transfer.ts'

describe('the warning about blocked storage', () => {
  it('distinguishes a stalled write from a full disk, also from a worker thread', () => {
    const stalled = new QuorateError('ERR_QUORATE_STORAGE', 'stalled', { problem: 'no-answer' })
    assert.equal(storageWarning(stalled), 'a storage write has stalled')
    assert.equal(
      storageWarning(deserializeError(serializeError(stalled))),
      'a storage write has stalled',
    )
    assert.equal(storageWarning(new Error('No space left on device')), 'storage is full')
  })
})

describe('a runtime warning', () => {
  function logged(source: string, err: unknown) {
    const entries = []
    runtimeWarner({ ...silentLogger, warn: (...entry) => entries.push(entry) })(source, err)
    const [[fields, message]] = entries
    assert.deepEqual(fields, { source, err })
    return message
  }

  it('says in its message what is wrong, and keeps its fields', () => {
    assert.equal(logged('discovery', new Error('found no other peer')), 'found no other peer')
  })

  it("names what failed before a socket's own error", () => {
    const message = logged('datagrams', new Error('send EPERM'))
    assert.equal(message, 'the UDP socket has a problem: send EPERM')
  })

  it('has a text for an error without a message, and for any thrown value', () => {
    const refused = Object.assign(new AggregateError([]), { code: 'ECONNREFUSED' })
    assert.match(logged('streams', refused), /: ECONNREFUSED$/)
    assert.match(logged('gossip', undefined), /: undefined$/)
    assert.match(logged('gossip', Object.create(null)), /: a value without a text$/)
  })
})
