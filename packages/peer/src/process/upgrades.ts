/**
 * Cuts off the upgraded connections, such as WebSockets, that the application has closed at a shutdown,
 * and whose clients do not answer. Each holds its server open: for 30 s with `ws`, or else for ever.
 *
 * Node announces no upgrade and no close frame, so this reads `socket.server` and `socket.parser`.
 * Where they are missing, a connection stays until the drain's deadline, which causes a warning.
 */
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { Server } from 'node:http'
import type { Socket } from 'node:net'
import { type RealTimer, realTime } from '../async/real-time.ts'
import { SocketMap } from './socket-map.ts'

type HttpSocket = Socket & { readonly parser?: unknown }

const socketChannel = 'net.server.socket'
const sweepMs = 50

export class Upgrades {
  /** The connections of all HTTP servers. At a shutdown, each upgraded one gets its `closedCheck`. */
  readonly #sockets = new SocketMap<HttpSocket, (() => boolean) | undefined>()
  readonly #secureServers = new Set<Server>()
  #timer: RealTimer | undefined

  constructor() {
    subscribe(socketChannel, this.#onAccepted)
  }

  /** How many of them hold a closed server open, because the application has not closed them. */
  get unclosed(): number {
    return [...this.#sockets].filter(
      ([{ server }, isClosed]) => !server?.listening && isClosed?.() === false,
    ).length
  }

  /** From now on, a silent client has `answerMs` to answer a close. Call it before the application closes any. */
  end(answerMs: number): void {
    for (const [socket, known] of this.#sockets) {
      if (socket.parser !== null) continue
      const isClosed = known ?? closedCheck(socket)
      this.#sockets.set(socket, isClosed)
      if (!isClosed()) continue
      const cutOff = () => socket.destroy()
      // The close waits behind unsent data. Node's timeout spares a client that still reads that data.
      if (socket.timeout !== answerMs) socket.setTimeout(answerMs, cutOff)
      if (socket.writableLength > 0) continue
      this.#sockets.delete(socket)
      // A client that keeps sending may still be reading what the kernel holds, or may never answer.
      realTime.setTimeout(cutOff, 2 * answerMs).unref()
    }
    this.#timer = realTime.setTimeout(() => this.end(answerMs), sweepMs).unref()
  }

  stop(): void {
    realTime.clearTimeout(this.#timer)
    unsubscribe(socketChannel, this.#onAccepted)
    for (const server of this.#secureServers) server.off('secureConnection', this.#note)
  }

  readonly #onAccepted = (message: unknown): void => {
    const { socket } = message as { socket: HttpSocket }
    const server = socket.server as Server | null
    if (server?.closeIdleConnections === undefined || this.#secureServers.has(server)) return
    // With TLS, the application gets another socket, after the handshake.
    if ('setSecureContext' in server) {
      this.#secureServers.add(server.on('secureConnection', this.#note))
    } else this.#note(socket)
  }

  readonly #note = (socket: Socket): void => {
    this.#sockets.set(socket, undefined)
  }
}

/** Returns a function that tells whether the application has ended the socket, or closed its WebSocket. */
function closedCheck(socket: Socket): () => boolean {
  // Only `ws` knows of a close before the signal, such as Socket.IO's after a missed ping.
  const key = Object.getOwnPropertySymbols(socket).find((one) => one.description === 'websocket')
  const webSocket = key && Reflect.get(socket, key)
  if (webSocket) return () => socket.writableEnded || webSocket.readyState >= webSocket.CLOSING
  let hasSentClose = false
  const { write } = socket
  socket.write = (chunk: unknown, ...rest: unknown[]): boolean => {
    hasSentClose ||= isCloseFrame(chunk)
    return Reflect.apply(write, socket, [chunk, ...rest])
  }
  return () => socket.writableEnded || hasSentClose
}

/** Whether a write is a server's close frame, or that frame's header (RFC 6455, section 5.5.1). */
function isCloseFrame(chunk: unknown): boolean {
  if (!(chunk instanceof Uint8Array) || chunk[0] !== 0x88 || (chunk[1] ?? 0) > 125) return false
  return chunk.length === 2 || chunk.length - 2 === chunk[1]
}
