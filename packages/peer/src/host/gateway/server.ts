/** The sockets of one ZooKeeper gateway. The protocol is in `@quorate/zookeeper`. */
import { once } from 'node:events'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import type { ClusterNotice, Host } from '@quorate/cluster'
import { type Clock, formatAddress } from '@quorate/kernel'
import { bindError } from '@quorate/runtime'
import { GatewayHost, type SocketEffect } from '@quorate/zookeeper'
import type { ServerOptions } from '../../contract/gateway.ts'
import { lacksDiskSpace } from '../../model/quorum.ts'
import { Admission, ipOf } from './admission.ts'
import { gatewayCrypto } from './crypto.ts'
import { fileDescriptorCounter } from './file-descriptors.ts'
import { RefusalLog, refusalTexts } from './refusal-log.ts'
import { TlsHandshakes } from './tls-handshakes.ts'

interface Surroundings {
  readonly host: Host
  readonly clock: Clock
  readonly nextId: () => number
  readonly warn: (error: unknown) => void
}

/** How long a client has to take its last bytes. */
const lingerMs = 2_000
const warnEveryMs = 60_000

export class GatewayServer {
  readonly #options: ServerOptions
  readonly #surroundings: Surroundings
  readonly #gateway: GatewayHost
  readonly #server: Server
  readonly #admission: Admission
  readonly #tls: TlsHandshakes | undefined
  readonly #sockets = new Map<number, Socket>()
  #lastConnection = 0
  /** Kept apart, so that refused clients cannot hide a problem of the gateway. */
  readonly #refusals: RefusalLog
  #warnedAt = Number.NEGATIVE_INFINITY
  #closed: Promise<void> | undefined

  constructor(options: ServerOptions, surroundings: Surroundings) {
    const { host, clock, nextId, warn } = surroundings
    this.#options = options
    this.#surroundings = surroundings
    this.#refusals = new RefusalLog(clock, (text) => warn(new Error(text)))
    const startedAt = clock.now()
    const countFiles = fileDescriptorCounter(clock)
    this.#gateway = new GatewayHost({
      ...options,
      peer: host,
      clock,
      nextId,
      lacksDiskSpace: () => lacksDiskSpace(host.cluster),
      figures: () => ({
        host: options.host,
        port: (this.#server.address() as AddressInfo | null)?.port,
        uptimeMs: Math.floor(clock.now() - startedAt),
        ...countFiles(),
      }),
      crypto: gatewayCrypto,
      dispatch: (command) => host.dispatch(command),
      perform: (effect) => this.#perform(effect),
      fatal: (error) => {
        warn(error)
        void this.close()
      },
    })
    this.#admission = new Admission(options)
    this.#tls =
      options.tls &&
      new TlsHandshakes(options.tls, {
        clock,
        maxPending: options.maxConnections,
        onSecure: (socket, subject) => this.#onSecure(socket, subject),
        onRefused: (ip, reason) => this.#refusals.add(ip, reason),
      })
    this.#server = createServer({ noDelay: true, allowHalfOpen: true }, (socket) =>
      this.#onConnection(socket),
    )
    // Sockets that the gateway has finished with count too, until they have closed. So do handshakes.
    this.#server.maxConnections = (this.#tls === undefined ? 2 : 3) * options.maxConnections
    this.#server.on('drop', (client) =>
      this.#refusals.add(ipOf(client ?? {}), refusalTexts['too-many-connections']),
    )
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
    this.#checkFileLimit()
    const bound = this.#server.address() as AddressInfo
    return formatAddress(bound.address, bound.port)
  }

  onNotice(notice: ClusterNotice): void {
    this.#gateway.onNotice(notice)
  }

  close(): Promise<void> {
    this.#closed ??= new Promise((resolve) => {
      this.#gateway.stop()
      this.#refusals.close()
      this.#server.close(() => resolve())
      this.#tls?.close()
      for (const socket of this.#sockets.values()) socket.destroy()
    })
    return this.#closed
  }

  /** Node closes the connections that it has no descriptor for, and emits no event for them. */
  #checkFileLimit(): void {
    const { clock, warn } = this.#surroundings
    const { maxFiles = Number.POSITIVE_INFINITY } = fileDescriptorCounter(clock)()
    const { maxConnections } = this.#options
    if (maxConnections < maxFiles) return
    const problem = `maxConnections is ${maxConnections}, but the process may open only ${maxFiles} files`
    warn(new Error(`${problem}; raise that limit (ulimit -n, or LimitNOFILE in systemd)`))
  }

  /** A client that cannot enter is closed here, before any of its bytes are read. */
  #onConnection(socket: Socket): void {
    // An error is followed by `close`.
    socket.on('error', () => {})
    const ip = ipOf(socket)
    // A socket that was reset at once has no address.
    if (ip === '') socket.destroy()
    else if (!this.#admission.mayEnter(ip))
      this.#refuse(socket, 'its address is not in `allow` (--zookeeper-allow)')
    else if (this.#tls === undefined) this.#accept(socket, undefined)
    else this.#tls.start(socket)
  }

  #onSecure(socket: Socket, subject: string | undefined): void {
    const mayEnter =
      subject !== undefined || this.#admission.mayEnterWithoutCertificate(ipOf(socket))
    if (mayEnter) this.#accept(socket, subject)
    else this.#refuse(socket, 'it sent no certificate, and its address is not in `allow`')
  }

  #refuse(socket: Socket, reason: string): void {
    this.#refusals.add(ipOf(socket), reason)
    socket.destroy()
  }

  #accept(socket: Socket, subject: string | undefined): void {
    const connection = ++this.#lastConnection
    const gateway = this.#gateway
    this.#sockets.set(connection, socket)
    socket.on('data', (bytes: Buffer) => gateway.onSocket({ type: 'received', connection, bytes }))
    // `echo ruok | nc` closes its side before the reply is written.
    socket.on('end', () => gateway.onSocket({ type: 'disconnected', connection }))
    socket.on('close', () => {
      this.#sockets.delete(connection)
      gateway.onSocket({ type: 'disconnected', connection })
    })
    const ip = ipOf(socket)
    const isTrusted = this.#admission.trusts(ip)
    gateway.onSocket({
      type: 'connected',
      connection,
      ip,
      port: socket.remotePort,
      isTrusted,
      subject,
    })
  }

  #perform(effect: SocketEffect): void {
    if (effect.type === 'refused')
      return this.#refusals.add(effect.ip, refusalTexts[effect.refusal], effect.excess)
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
