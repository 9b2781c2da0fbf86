/**
 * libp2p passes each write and each read through three layers: the yamux stream, Noise and the TCP
 * connection. Each has its own queue, byte lists and events. Once a link is authenticated, this
 * patch moves its frames straight between the socket and Noise's session ciphers.
 *
 * The bytes on the wire are those that libp2p would write, so the other side needs no such patch.
 * Both paths use the same cipher states and the same yamux window, so nonces and flow control
 * continue. libp2p keeps everything else: other streams, pings, window updates, writes that are
 * long or must wait, and the end of the connection. The direct path is taken only while libp2p has
 * nothing queued, so the two paths never reorder bytes.
 */
import type { Socket } from 'node:net'
import type { Connection, MessageStream, MultiaddrConnection, Stream } from '@libp2p/interface'
import { maxPlaintextBytes, NoiseMessageReader, tagBytes, withLength } from '../noise-messages.ts'
import { streamWindowBytes } from '../transport.ts'
import { decodeData, encodeData, headerBytes } from '../yamux-data.ts'
import { required } from './required.ts'
import { socketOf } from './tcp-socket.ts'

interface ByteList {
  readonly byteLength: number
  subarray: () => Uint8Array
  consume: (bytes: number) => void
}

/** The private members of every layer that is built on @libp2p/utils. */
interface Layer extends MessageStream {
  readonly readStatus?: string
  readonly writeStatus?: string
  readonly readBuffer?: ByteList
  onData?: (bytes: Uint8Array) => void
}

interface NoiseLayer extends Layer {
  /** Buffers an incomplete message. */
  readonly decoder?: { readonly buffer?: ByteList }
  /** The session's cipher states. Each call uses the next nonce of its direction. */
  readonly handshake?: {
    readonly encrypt?: (plaintext: Uint8Array) => Uint8Array
    readonly decrypt?: (message: Uint8Array, output: Uint8Array) => Uint8Array
  }
}

interface Muxer {
  readonly maConn?: NoiseLayer
  /** Buffers an incomplete frame. */
  readonly decoder?: { readonly buffer?: ByteList }
}

interface YamuxStream extends Stream {
  readonly streamId?: number
  sendWindowCapacity: number
  recvWindowCapacity: number
  readonly sendWindowUpdate?: () => void
}

interface Layers {
  readonly socket: Socket
  readonly tcp: Layer
  readonly noise: NoiseLayer
  readonly muxer: Muxer
}

/**
 * Returns the function that writes on a stream, straight to the socket where it can. Like
 * `stream.send`, it throws if the stream is closed. The stream must have been written to before,
 * because yamux sets flags on its first frame.
 */
export function takeOverWrites(
  connection: Connection,
  stream: Stream,
): (bytes: Uint8Array) => void {
  const layers = layersOf(connection)
  if (layers === undefined) return (bytes) => void stream.send(bytes)
  const { socket, tcp, noise } = layers
  const yamux = stream as YamuxStream
  const streamId = required(yamux.streamId, "yamux's streamId")
  const encrypt = required(noise.handshake?.encrypt, "Noise's session cipher")
  required(yamux.sendWindowCapacity, "yamux's sendWindowCapacity")
  for (const layer of [noise, tcp]) required(layer.writeStatus, "a connection's writeStatus")
  return (bytes) => {
    const fits =
      headerBytes + bytes.byteLength <= maxPlaintextBytes &&
      bytes.byteLength <= yamux.sendWindowCapacity
    // If the socket is full, libp2p's next write notices it and queues the rest.
    const isClear =
      !socket.writableNeedDrain && canWrite(stream) && canWrite(noise) && canWrite(tcp)
    if (!fits || !isClear) return void stream.send(bytes)
    yamux.sendWindowCapacity -= bytes.byteLength
    try {
      socket.write(withLength(encrypt(encodeData(streamId, bytes))))
    } catch (error) {
      // The cipher throws when its nonces are used up.
      noise.abort(error as Error)
      throw error
    }
  }
}

/**
 * Whether the kernel has all that was written on the stream, and no window update is due in return.
 * It is never so over QUIC.
 */
export function isSettled(connection: Connection, stream: Stream): boolean {
  const layers = layersOf(connection)
  if (layers === undefined || layers.socket.writableLength > 0) return false
  const isUpdateDue = (stream as YamuxStream).sendWindowCapacity <= streamWindowBytes / 2
  return !isUpdateDue && [stream, layers.noise, layers.tcp].every(canWrite)
}

export interface Reader {
  /** Receives the stream's bytes in order. It must copy what it keeps. */
  readonly onData: (bytes: Uint8Array) => void
  /** A message could not be decrypted. The connection is aborted after this call. */
  readonly onUndecryptable: () => void
}

/** Reads a stream, straight from the socket where it can. Do not call it from a stream's listener. */
export function takeOverReads(connection: Connection, stream: Stream, reader: Reader): void {
  stream.addEventListener('message', ({ data }) => {
    for (const part of data instanceof Uint8Array ? [data] : data) reader.onData(part)
  })
  const layers = layersOf(connection)
  if (layers === undefined) return
  const { tcp, noise } = layers
  const decrypt = required(noise.handshake?.decrypt, "Noise's session cipher")
  const deliver = plaintextHandler(layers, stream as YamuxStream, reader)
  const messages = new NoiseMessageReader((message) => {
    if (noise.readStatus === 'closed') return
    let plaintext: Uint8Array
    try {
      if (message.byteLength < tagBytes) throw new Error('a message is shorter than its tag')
      // Decrypts in place, as Noise does.
      plaintext = decrypt(message, message.subarray(0, -tagBytes))
    } catch (error) {
      reader.onUndecryptable()
      return noise.abort(error as Error)
    }
    deliver(plaintext, plaintext.buffer === message.buffer)
  })
  const undecrypted = [
    required(noise.decoder?.buffer, "Noise's decoder buffer"),
    required(tcp.readBuffer, "a connection's readBuffer"),
  ]
  required(noise.readStatus, "Noise's readStatus")
  required(tcp.onData, "a connection's onData")
  tcp.onData = (chunk) => messages.push(chunk)
  emitReadsDirectly(layers.socket)
  for (const buffer of undecrypted) {
    const bytes = buffer.subarray()
    buffer.consume(bytes.byteLength)
    messages.push(bytes)
  }
}

/**
 * After each chunk, `push` schedules a tick to ask for more, although a flowing socket keeps reading
 * anyway. Skipping it saves 3 to 5% of an idle peer's time. Pauses and the end still use `push`.
 */
function emitReadsDirectly(socket: Socket): void {
  const push = socket.push.bind(socket)
  socket.push = (chunk) => {
    const isClear = chunk !== null && socket.readableFlowing === true && socket.readableLength === 0
    return isClear ? socket.emit('data', chunk) : push(chunk)
  }
}

/** Returns a function that gives the stream's data to the reader, and all else to yamux, which keeps it. */
function plaintextHandler(
  { noise, muxer }: Layers,
  stream: YamuxStream,
  reader: Reader,
): (plaintext: Uint8Array, isBorrowed: boolean) => void {
  const streamId = required(stream.streamId, "yamux's streamId")
  const incompleteFrame = required(muxer.decoder?.buffer, "yamux's decoder buffer")
  const toYamux = required(noise.onData, "Noise's onData").bind(noise)
  const updateWindow = required(stream.sendWindowUpdate, "yamux's sendWindowUpdate").bind(stream)
  required(stream.recvWindowCapacity, "yamux's recvWindowCapacity")
  return (plaintext, isBorrowed) => {
    const isClear = canRead(noise) && incompleteFrame.byteLength === 0 && canRead(stream)
    const data = isClear ? decodeData(streamId, plaintext) : undefined
    // yamux ends a connection that exceeds its window.
    if (data === undefined || data.byteLength > stream.recvWindowCapacity)
      return toYamux(isBorrowed ? Buffer.from(plaintext) : plaintext)
    stream.recvWindowCapacity -= data.byteLength
    reader.onData(data)
    try {
      updateWindow()
    } catch (error) {
      // The connection is closing. yamux aborts it in this case too.
      noise.abort(error as Error)
    }
  }
}

/** Returns undefined over QUIC, where a connection has no socket of its own. */
export function layersOf(connection: Connection): Layers | undefined {
  const members = connection as { maConn?: MultiaddrConnection; muxer?: Muxer }
  const tcp = required(members.maConn, "a connection's maConn")
  const socket = socketOf(tcp)
  if (socket === undefined) return undefined
  const muxer = required(members.muxer, "a connection's muxer")
  return { socket, tcp, muxer, noise: required(muxer.maConn, "yamux's maConn") }
}

function canWrite(layer: Layer): boolean {
  return layer.writeStatus === 'writable' && layer.writeBufferLength === 0
}

function canRead(layer: Layer): boolean {
  return layer.readStatus === 'readable' && layer.readBufferLength === 0
}
