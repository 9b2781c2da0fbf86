import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type MessageStream, TypedEventEmitter } from '@libp2p/interface'
import { withDirectReads, withDirectWrites } from '../../../src/libp2p/patches/direct-messages.ts'

/** Records which of libp2p's paths each message takes. */
class Layer extends TypedEventEmitter<{ message: Event }> {
  readonly calls: string[] = []
  readStatus = 'readable'
  writeStatus = 'writable'
  remoteWriteStatus = 'writable'
  readBuffer = { byteLength: 0 }
  writeBuffer = { byteLength: 0 }
  sendingData = false
  writableNeedsDrain = false
  maxMessageSize: number | undefined
  write = () => true

  onData = (_: Uint8Array) => void this.calls.push('queued')
  send = (_: Uint8Array) => this.calls.push('queued') > 0
  dispatchReadBuffer = () => void this.calls.push('finished')
  processSendQueue = () => this.calls.push('resumed') > 0
  abort = () => void this.calls.push('aborted')
  sendData = () => {
    this.calls.push('written')
    return { canSendMore: this.write() }
  }
}

const bytes = Uint8Array.of(1)

function patched(changes: Partial<Layer> = {}): Layer {
  const layer = Object.assign(new Layer(), changes)
  withDirectReads(withDirectWrites(layer as unknown as MessageStream))
  return layer
}

describe('direct messages', () => {
  it('emits bytes at once only if a listener can take them in order', () => {
    for (const [changes, expected] of [
      [{}, ['emitted']],
      [{ remoteWriteStatus: 'closed' }, ['emitted', 'finished']],
      [{ readStatus: 'paused' }, ['queued']],
      [{ readBuffer: { byteLength: 1 } }, ['queued']],
    ] as const) {
      const layer = patched(changes)
      layer.addEventListener('message', () => layer.calls.push('emitted'))
      layer.onData(bytes)
      assert.deepEqual(layer.calls, expected)
    }
    const unheard = patched()
    unheard.onData(bytes)
    assert.deepEqual(unheard.calls, ['queued'])
  })

  it('queues writes behind earlier ones, and once the layer below is full', () => {
    for (const changes of [
      { writeBuffer: { byteLength: 1 } },
      { sendingData: true },
      { writeStatus: 'closing' },
      { maxMessageSize: 10 },
    ]) {
      const layer = patched(changes)
      layer.send(bytes)
      assert.deepEqual(layer.calls, ['queued'])
    }
    const layer = patched({ write: () => false })
    assert.equal(layer.send(bytes), false)
    layer.send(bytes)
    assert.deepEqual(layer.calls, ['written', 'queued'])
  })

  it('sends what was queued during a write', () => {
    const layer = patched()
    layer.write = () => ++layer.writeBuffer.byteLength > 0
    layer.send(bytes)
    assert.deepEqual(layer.calls, ['written', 'resumed'])
  })

  it('aborts the stream if a write throws', () => {
    const layer = patched({ write: () => assert.fail('closed') })
    assert.throws(() => layer.send(bytes), /closed/)
    assert.deepEqual([layer.calls, layer.sendingData], [['written', 'aborted'], false])
  })

  it('cannot be patched silently if libp2p no longer has the members', async () => {
    const warned = once(process, 'warning')
    assert.throws(() => withDirectReads({} as MessageStream), /readBuffer is missing/)
    assert.match((await warned)[0].message, /readBuffer is missing/)
  })
})
