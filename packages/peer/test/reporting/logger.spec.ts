import assert from 'node:assert/strict'
import { QuorateError } from '@quorate/kernel'
import {
  processWarningLogger,
  runtimeWarner,
  silentLogger,
  storageWarning,
} from '../../src/reporting/logger.ts'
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

describe('a runtime warning with a logger', () => {
  function logged(source: string, err: unknown) {
    const entries = []
    runtimeWarner('orders', { ...silentLogger, warn: (...entry) => entries.push(entry) })(
      source,
      err,
    )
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

describe('runtime warnings without a logger', () => {
  it('become process warnings only for discovery and storage, once per peer', async () => {
    const reported: string[] = []
    const note = ({ message }: Error) => reported.push(message)
    process.on('warning', note)
    for (const cluster of ['orders', 'bills']) {
      const logger = processWarningLogger(cluster)
      for (const source of ['lan-discovery', 'storage', 'admission', 'discovery', 'discovery']) {
        logger.warn({ source, err: new Error(`of ${source}`) }, 'problem')
      }
    }
    await new Promise(setImmediate)
    process.off('warning', note)
    assert.deepEqual(reported, [
      'a peer of cluster orders: of storage',
      'a peer of cluster orders: of discovery',
      'a peer of cluster bills: of storage',
      'a peer of cluster bills: of discovery',
    ])
  })

  it('include an outdated QUIC library', async () => {
    const warned = new Promise((resolve) => process.once('warning', resolve))
    processWarningLogger('orders').warn({ source: 'transport', err: new Error('old') }, 'problem')
    assert.equal((await warned).message, 'a peer of cluster orders: old')
  })

  it('say where data was set aside, also after an earlier warning about storage', async () => {
    const reported: string[] = []
    const note = ({ message }: Error) => reported.push(message)
    process.on('warning', note)
    const logger = processWarningLogger('orders')
    for (const text of ['cut off', 'set aside']) {
      logger.warn({ source: 'storage', err: new Error(text) }, 'problem')
    }
    await new Promise(setImmediate)
    process.off('warning', note)
    assert.deepEqual(reported, [
      'a peer of cluster orders: cut off',
      'a peer of cluster orders: set aside',
    ])
  })
})
