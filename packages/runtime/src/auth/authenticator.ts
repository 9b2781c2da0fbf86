/**
 * Authenticates one peer's outbound streams, inbound streams and probes. Reports which peer refused
 * which, and why.
 */

import type { Connection, Stream } from '@libp2p/interface'
import { type Address, type NetworkInput, type PeerId, parseAddress } from '@quorate/kernel'
import type { Counters } from '../counters.ts'
import { type Dial, parseMultiaddr } from '../libp2p/node.ts'
import { streamsAt, type Transport } from '../libp2p/transport.ts'
import type { Identity } from '../links/address-prober.ts'
import { timeoutSignal } from '../time/real-time.ts'
import type { ThrottledWarnings } from '../warnings.ts'
import {
  HandshakeRefused,
  type HandshakeResult,
  initiateHandshake,
  refusalText,
  respondToHandshake,
} from './handshake.ts'
import type { Keyring } from './keyring.ts'
import type { PendingConnections } from './pending-connections.ts'

/** A running peer answers within milliseconds, as it does for a link. */
const probeTimeoutMs = 1_000

/** The libp2p errors for a node with another cluster name, and for this peer's own identity. */
const foreignErrors: ReadonlySet<string> = new Set([
  'UnsupportedProtocolError',
  'InvalidPeerIdError',
])

export interface AuthenticatorOptions {
  readonly cluster: string
  readonly keyring: Keyring | undefined
  readonly self: PeerId
  readonly allow: ReadonlySet<PeerId> | undefined
  readonly protocol: string
  readonly transport: Transport
  readonly dial: Dial
  readonly pendingConnections: PendingConnections
  readonly counters: Counters
  readonly notices: ThrottledWarnings
  readonly handle: (input: NetworkInput) => void
}

export class Authenticator {
  readonly #options: AuthenticatorOptions

  constructor(options: AuthenticatorOptions) {
    this.#options = options
  }

  /** Authenticates an outbound stream. Rejects if the handshake fails. */
  async ask(stream: Stream, connection: Connection): Promise<HandshakeResult> {
    const { cluster, keyring, self: initiator, allow, pendingConnections } = this.#options
    const responder = connection.remotePeer.toString()
    const admission = await initiateHandshake(stream, {
      cluster,
      keyring,
      initiator,
      responder,
      allow,
    })
    pendingConnections.admittedBy(connection)
    return admission
  }

  /** Authenticates an inbound stream and returns the secret that was used. Rejects on failure. */
  async decide(stream: Stream, { remotePeer, remoteAddr }: Connection): Promise<Admitted> {
    const { cluster, keyring, self: responder, allow, counters, notices } = this.#options
    const initiator = remotePeer.toString()
    const ends = { cluster, keyring, initiator, responder, allow }
    try {
      return { by: await respondToHandshake(stream, ends) }
    } catch (error) {
      if (error instanceof HandshakeRefused) {
        counters.inboundRefused++
        const { reason } = error
        const [, , host = '', , port = ''] = remoteAddr.toString().split('/')
        const who = () => refusalText(reason, `a peer at ${host} (port ${port})`, cluster)
        notices.report(reason, host, who)
      }
      throw error
    }
  }

  /** Whether the secret that authenticated a stream is still accepted. */
  holds({ by }: Admitted): boolean {
    return by === undefined || this.#options.keyring?.held.includes(by) === true
  }

  /** Reports a failure to open a stream to this address, if authentication caused it. */
  failed(address: Address, error: unknown): void {
    if (!(error instanceof HandshakeRefused)) return
    const { cluster, counters, handle } = this.#options
    counters.admissionsFailed++
    const { reason } = error
    const text = refusalText(reason, `the peer at ${address}`, cluster)
    handle({ type: 'not-admitted', address, reason, text })
  }

  /**
   * Runs the handshake with any peer at an address, then disconnects. Never rejects. If that peer
   * encrypts with a secret that this peer does not accept, the result is `wrong-secret`, even if it
   * accepts this peer's secret.
   */
  async probe(address: Address): Promise<void> {
    const target = this.#targetOf(address)
    if (target === undefined) return
    this.#options.counters.knocks++
    await this.#authenticate(target).catch((error) => this.failed(address, error))
  }

  /**
   * Checks whether another peer of this cluster listens at an address. Reports nothing and never
   * rejects.
   */
  async identify(address: Address): Promise<Identity> {
    const target = this.#targetOf(address)
    if (target === undefined) return 'foreign'
    try {
      return { peer: await this.#authenticate(target) }
    } catch (error) {
      const isForeign = error instanceof Error && foreignErrors.has(error.name)
      return isForeign || error instanceof HandshakeRefused ? 'foreign' : 'failed'
    }
  }

  #targetOf(address: Address): string | undefined {
    const parsed = parseAddress(address)
    return parsed && streamsAt(this.#options.transport, parsed)
  }

  /** Runs the handshake on a connection of its own, and returns the identity of the other end. */
  async #authenticate(target: string): Promise<PeerId> {
    const { dial, protocol } = this.#options
    const signal = timeoutSignal(probeTimeoutMs)
    let connection: Connection | undefined
    const giveUp = () => connection?.abort(new Error('the authentication probe timed out'))
    signal.addEventListener('abort', giveUp, { once: true })
    try {
      connection = await dial(parseMultiaddr(target), signal)
      const stream = await connection.newStream([protocol], { signal })
      const { isMutual } = await this.ask(stream, connection)
      if (!isMutual) throw new HandshakeRefused('wrong-secret')
      return connection.remotePeer.toString()
    } finally {
      signal.removeEventListener('abort', giveUp)
      connection?.abort(new Error('the authentication probe is complete'))
    }
  }
}

export type Admitted = Pick<HandshakeResult, 'by'>
