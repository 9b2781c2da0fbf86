/**
 * Every libp2p layer passes each message through a read or write queue, which is almost always
 * empty. That builds several byte lists per layer. These patches skip a queue while it is empty,
 * and leave every other case to libp2p.
 *
 * They save about 6% of a cluster's CPU time per pipelined write, and 4% per sequential write. Both
 * figures are within the noise of the measurement (docs/explanation/performance.md).
 */
import { type MessageStream, StreamMessageEvent } from '@libp2p/interface'
import { required } from './required.ts'

type Bytes = Parameters<MessageStream['send']>[0]

/** The private members of a stream or connection built on @libp2p/utils. */
interface Queues {
  readonly readBuffer?: { readonly byteLength: number }
  readonly writeBuffer?: { readonly byteLength: number }
  readonly readStatus?: string
  readonly writeStatus?: string
  readonly remoteWriteStatus?: string
  readonly maxMessageSize?: number
  sendingData?: boolean
  writableNeedsDrain?: boolean
  onData?: (data: Bytes) => void
  dispatchReadBuffer?: () => void
  processSendQueue?: () => boolean
  sendData?: (data: Bytes) => { readonly canSendMore: boolean }
}

/** Emits received bytes at once if nothing is queued before them. */
export function withDirectReads<T extends MessageStream>(stream: T): T {
  const queues = stream as Queues
  const queue = required(queues.readBuffer, "a stream's readBuffer")
  const enqueue = required(queues.onData, "a stream's onData").bind(stream)
  const finish = required(queues.dispatchReadBuffer, "a stream's dispatchReadBuffer").bind(stream)
  required(queues.readStatus, "a stream's readStatus")
  required(queues.remoteWriteStatus, "a stream's remoteWriteStatus")
  queues.onData = (data) => {
    const isIdle = queues.readStatus === 'readable' && queue.byteLength === 0
    if (!isIdle || data.byteLength === 0 || stream.listenerCount('message') === 0) {
      return enqueue(data)
    }
    stream.dispatchEvent(new StreamMessageEvent(data))
    // libp2p closes the readable end after the last dispatch.
    if (queues.remoteWriteStatus === 'closed') finish()
  }
  return stream
}

/** Writes at once if nothing is queued. The stream's `sendData` must always take all its bytes. */
export function withDirectWrites<T extends MessageStream>(stream: T): T {
  const queues = stream as Queues
  const queue = required(queues.writeBuffer, "a stream's writeBuffer")
  const write = required(queues.sendData, "a stream's sendData").bind(stream)
  const resume = required(queues.processSendQueue, "a stream's processSendQueue").bind(stream)
  required(queues.writeStatus, "a stream's writeStatus")
  required(queues.sendingData, "a stream's sendingData")
  const enqueue = stream.send.bind(stream)
  stream.send = (data) => {
    const isBusy = queues.sendingData === true || stream.writableNeedsDrain || queue.byteLength > 0
    const fits = data.byteLength > 0 && queues.maxMessageSize === undefined
    if (isBusy || !fits || queues.writeStatus !== 'writable') return enqueue(data)
    queues.sendingData = true
    try {
      if (!write(data).canSendMore) queues.writableNeedsDrain = true
    } catch (error) {
      stream.abort(error as Error)
      throw error
    } finally {
      queues.sendingData = false
    }
    // A listener may have queued more during the write.
    if (queue.byteLength > 0) return resume()
    stream.safeDispatchEvent('idle')
    return !stream.writableNeedsDrain
  }
  return stream
}
