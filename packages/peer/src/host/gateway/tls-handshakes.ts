/** Runs the TLS handshakes of a gateway, bounded in number and in time, and verifies client certificates. */
import type { Socket } from 'node:net'
import { createServer, type Server, type TLSSocket } from 'node:tls'
import type { Clock } from '@quorate/kernel'
import { handshakeTimeoutMs } from '@quorate/zookeeper'
import type { TlsSettings } from '../../contract/gateway.ts'
import { ipOf } from './admission.ts'
import { refusalTexts } from './refusal-log.ts'
import { subjectOf } from './subject.ts'

interface Surroundings {
  readonly clock: Clock
  readonly maxPending: number
  /** `subject` is that of the client's verified certificate, if it sent one. */
  readonly onSecure: (socket: Socket, subject: string | undefined) => void
  /** The socket is already closed. */
  readonly onRefused: (ip: string, reason: string) => void
}

interface Pending {
  readonly socket: Socket
  readonly cancelTimer: () => void
}

export class TlsHandshakes {
  readonly #settings: TlsSettings
  readonly #surroundings: Surroundings
  /** It never listens. It is given the sockets whose address may enter. */
  readonly #server: Server
  /** By `keyOf`, oldest first. */
  readonly #pending = new Map<string, Pending>()

  constructor(settings: TlsSettings, surroundings: Surroundings) {
    const { cert, key, ca } = settings
    this.#settings = settings
    this.#surroundings = surroundings
    // `#onSecure` refuses certificates itself, because Node would not say why.
    const clients = ca === undefined ? {} : { ca, requestCert: true, rejectUnauthorized: false }
    const options = { cert, key, passphrase: '', minVersion: 'TLSv1.2', ...clients } as const
    this.#server = createServer(options, (socket) => this.#onSecure(socket))
    this.#server.on('tlsClientError', ({ code }: NodeJS.ErrnoException, socket) => {
      // Health checks connect and leave.
      if (code !== 'ECONNRESET') this.#refuse(socket, `its TLS handshake failed (${code})`)
      else socket.destroy()
    })
  }

  start(socket: Socket): void {
    const { clock, maxPending } = this.#surroundings
    const [oldest] = this.#pending.keys()
    const isFull = oldest !== undefined && this.#pending.size >= maxPending
    const evicted = isFull ? this.#take(oldest) : undefined
    if (evicted !== undefined) this.#refuse(evicted, refusalTexts['too-many-connections'])
    const key = keyOf(socket)
    this.#take(key)?.destroy()
    const cancelTimer = clock.setTimer(clock.now() + handshakeTimeoutMs, () =>
      this.#refuse(socket, refusalTexts['no-tls-handshake']),
    )
    this.#pending.set(key, { socket, cancelTimer })
    socket.once('close', () => {
      if (this.#pending.get(key)?.socket === socket) this.#take(key)
    })
    this.#server.emit('connection', socket)
  }

  close(): void {
    for (const key of this.#pending.keys()) this.#take(key)?.destroy()
  }

  #take(key: string): Socket | undefined {
    const pending = this.#pending.get(key)
    this.#pending.delete(key)
    pending?.cancelTimer()
    return pending?.socket
  }

  #onSecure(socket: TLSSocket): void {
    const { ca, needsCertificate } = this.#settings
    socket.on('error', () => {}).disableRenegotiation()
    if (this.#take(keyOf(socket)) === undefined) return void socket.destroy()
    const certificate = ca === undefined ? undefined : socket.getPeerX509Certificate()
    if (certificate === undefined) {
      if (needsCertificate) return this.#refuse(socket, 'it sent no certificate')
      return this.#surroundings.onSecure(socket, undefined)
    }
    if (!socket.authorized) {
      return this.#refuse(socket, `its certificate is not trusted (${socket.authorizationError})`)
    }
    let subject: string
    try {
      subject = subjectOf(certificate.raw)
    } catch {
      return this.#refuse(socket, 'the subject of its certificate is not valid DER')
    }
    this.#surroundings.onSecure(socket, subject)
  }

  #refuse(socket: Socket, reason: string): void {
    const ip = ipOf(socket)
    socket.destroy()
    this.#surroundings.onRefused(ip, reason)
  }
}

/** Node has no public link from a TLS socket to the TCP socket below it, but both have these. */
function keyOf({ localAddress, remoteAddress, remotePort }: Socket): string {
  return `${localAddress} ${remoteAddress} ${remotePort}`
}
