/** The sockets of one ZooKeeper gateway. The protocol is in `@quorate/zookeeper`. */
import { once } from 'node:events'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import type { ClusterNotice, Host } from '@quorate/cluster'
import { type Clock, formatAddress } from '@quorate/kernel'
import { bindError } from '@quorate/runtime'
import { GatewayHost, type SocketEffect } from '@quorate/zookeeper'
import { featureUnsupportedError } from '../../errors.ts'
import { lacksDiskSpace } from '../../status/quorum.ts'
import type { ServerOptions } from './contract.ts'
import { gatewayCrypto } from './crypto.ts'

interface Surroundings {
  readonly host: Host
  readonly clock: Clock
  readonly nextId: () => number
  readonly warn: (error: unknown) => void
}

/** How long a client has to take its last bytes. */
const lingerMs = 2_000
const warnEveryMs = 60_000

const needsOf = {
  zookeeper: "serve ZooKeeper's clients",
  'zookeeper-2': "apply a ZooKeeper client's write that needs the feature zookeeper-2",
}

export class GatewayServer {
  readonly #options: ServerOptions
  readonly #surroundings: Surroundings
  readonly #gateway: GatewayHost
  readonly #server: Server
  readonly #sockets = new Map<number, Socket>()
  #lastConnection = 0
  #warnedAt = Number.NEGATIVE_INFINITY
  #closed: Promise<void> | undefined

  constructor(options: ServerOptions, surroundings: Surroundings) {
    const { host, clock, nextId, warn } = surroundings
    this.#options = options
    this.#surroundings = surroundings
    this.#gateway = new GatewayHost({
      ...options,
      peer: host,
      clock,
      nextId,
      lacksDiskSpace: () => lacksDiskSpace(host.cluster),
      crypto: gatewayCrypto,
      dispatch: (command) => host.dispatch(command),
      perform: (effect) => this.#perform(effect),
      fatal: (error) => {
        warn(error)
        void this.close()
      },
    })
    this.#server = createServer({ noDelay: true, allowHalfOpen: true }, (socket) =>
      this.#accept(socket),
    )
    // Sockets that the gateway has finished with count too, until they have closed.
    this.#server.maxConnections = 2 * options.maxConnections
  }

  /** Resolves with the address. */
  async listen(): Promise<string> {
    const { host, port } = this.#options
    try {
      await once(this.#server.listen({ host, port, exclusive: true }), 'listening')
    } catch (error) {
      throw bindError(error, { protocol: 'TCP', host, port, use: "ZooKeeper's clients" })
    }
    this.#server.on('error', (error) => this.#warn(error))
    const bound = this.#server.address() as AddressInfo
    return formatAddress(bound.address, bound.port)
  }

  onNotice(notice: ClusterNotice): void {
    this.#gateway.onNotice(notice)
  }

  close(): Promise<void> {
    this.#closed ??= new Promise((resolve) => {
      this.#gateway.stop()
      this.#server.close(() => resolve())
      for (const socket of this.#sockets.values()) socket.destroy()
    })
    return this.#closed
  }

  #accept(socket: Socket): void {
    const connection = ++this.#lastConnection
    const gateway = this.#gateway
    this.#sockets.set(connection, socket)
    socket.on('data', (bytes: Buffer) => gateway.onSocket({ type: 'received', connection, bytes }))
    // `echo ruok | nc` closes its side before the reply is written.
    socket.on('end', () => gateway.onSocket({ type: 'disconnected', connection }))
    // An error is followed by `close`.
    socket.on('error', () => {})
    socket.on('close', () => {
      this.#sockets.delete(connection)
      gateway.onSocket({ type: 'disconnected', connection })
    })
    const ip = (socket.remoteAddress ?? '').replace(/^::ffff:/, '')
    gateway.onSocket({ type: 'connected', connection, ip })
  }

  #perform(effect: SocketEffect): void {
    if (effect.type === 'unsupported') {
      const { feature, peers } = effect
      return this.#warn(featureUnsupportedError(needsOf[feature], peers, feature))
    }
    const { connection } = effect
    const socket = this.#sockets.get(connection)
    if (socket === undefined) return
    if (effect.type === 'write') {
      const count = effect.bytes.length
      socket.write(effect.bytes, () =>
        this.#gateway.onSocket({ type: 'written', connection, count }),
      )
    } else if (effect.type === 'pause') socket[effect.isPaused ? 'pause' : 'resume']()
    else if (effect.reason === 'finished') this.#finish(socket)
    else socket.destroy()
  }

  /** Keeps reading, because closing with unread bytes would reset the connection and lose the reply. */
  #finish(socket: Socket): void {
    const { clock } = this.#surroundings
    socket.end().resume()
    socket.once(
      'close',
      clock.setTimer(clock.now() + lingerMs, () => socket.destroy()),
    )
  }

  #warn(error: unknown): void {
    const { clock, warn } = this.#surroundings
    if (clock.now() < this.#warnedAt + warnEveryMs) return
    this.#warnedAt = clock.now()
    warn(error)
  }
}
