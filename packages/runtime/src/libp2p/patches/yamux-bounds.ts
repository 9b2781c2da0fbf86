/**
 * yamux answers every ping, stream opening and data frame, and libp2p answers every protocol
 * proposal, with no rate limit. An answer costs far more than the request, and unread answers pile
 * up locally. Quorate peers send few requests, so this patch disconnects a peer that sends many.
 */

import type { Stream, StreamMuxer, StreamMuxerFactory } from '@libp2p/interface'
import { realClock } from '../../clock.ts'
import { TokenBucket } from '../../net/token-bucket.ts'
import { required } from './required.ts'

/**
 * A link pings every two seconds and opens two streams, plus a replacement for each that fails.
 * Opening a stream costs the most, and all unauthenticated connections can do it at once.
 */
const maxRequestsPerSecond = 8

/** Maximum writes on an inbound stream. Protocol negotiation and authentication take five. */
export const maxAnswers = 16

/** The flag that marks a request: a ping or a new stream. */
const syn = 1

/** yamux's private read handlers. */
interface Reader {
  handleFrame?: (frame: { readonly header: { readonly flag: number } }) => void
  onRemoteStream?: (stream: Stream) => void
}

/** Patches a muxer to end the connection on too many requests. */
export function withBounds<Components>(
  create: (components: Components) => StreamMuxerFactory,
): (components: Components) => StreamMuxerFactory {
  return (components) => {
    const factory = create(components)
    const createStreamMuxer = factory.createStreamMuxer.bind(factory)
    factory.createStreamMuxer = (connection) => bound(createStreamMuxer(connection))
    return factory
  }
}

function bound(muxer: StreamMuxer): StreamMuxer {
  const reader = muxer as Reader
  const handleFrame = required(reader.handleFrame, "yamux's handleFrame").bind(muxer)
  const onRemoteStream = required(reader.onRemoteStream, "yamux's onRemoteStream").bind(muxer)
  const questions = new TokenBucket(realClock, maxRequestsPerSecond)
  reader.handleFrame = (frame) => {
    const isQuestion = (frame.header.flag & syn) !== 0
    // The muxer ends its connection on any error thrown while it reads.
    if (isQuestion && !questions.take())
      throw new Error('the other side exceeded the request rate limit')
    handleFrame(frame)
  }
  reader.onRemoteStream = (stream) => {
    limitAnswers(stream, () => true)
    onRemoteStream(stream)
  }
  const abort = muxer.abort.bind(muxer)
  muxer.abort = (error) => {
    try {
      abort(error)
    } catch {
      // The streams are closed already. It threw only because it could not notify the other side.
    }
  }
  return muxer
}

/** Limits the number of writes while `isLimited` returns true. A write over the limit throws. */
export function limitAnswers(writer: { send?: Stream['send'] }, isLimited: () => boolean): void {
  const send = required(writer.send, "a stream's send").bind(writer)
  let answers = 0
  writer.send = (data) => {
    if (isLimited() && ++answers > maxAnswers)
      throw new Error('the other side sent too many requests')
    return send(data)
  }
}
