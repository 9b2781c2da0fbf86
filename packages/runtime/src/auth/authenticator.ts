/**
 * Authenticates one peer's outbound streams, inbound streams and probes. Reports which peer refused
 * which, and why.
 */

import type { Connection, Stream } from '@libp2p/interface'
import {
  type Address,
  type NetworkInput,
  type PeerId,
  parseAddress,
  QuorateError,
} from '@quorate/kernel'
import type { Counters } from '../counters.ts'
import { HandshakeTimer } from '../libp2p/handshake-timer.ts'
import { type Dial, parseMultiaddr } from '../libp2p/node.ts'
import { streamsAt, type Transport } from '../libp2p/transport.ts'
import type { ThrottledWarnings } from '../warnings.ts'
import {
  HandshakeRefused,
  type HandshakeResult,
  initiateHandshake,
  type RefusalReason,
  refusalText,
  respondToHandshake,
} from './handshake.ts'
import type { Keyring, SecretKeys } from './keyring.ts'
import type { PendingConnections } from './pending-connections.ts'

/** How a handshake ended. `failed` means that it broke off or timed out without an answer. */
export type Identity = { readonly peer: PeerId } | 'foreign' | 'failed'

/** A running peer answers within milliseconds, as it does for a link. It then gets more time. */
const probeTimeoutMs = 1_000

/** The libp2p errors for a node with another cluster name, and for this peer's own identity. */
const foreignErrors: ReadonlySet<string> = new Set([
  'UnsupportedProtocolError',
  'InvalidPeerIdError',
])

const secretMismatches: ReadonlySet<RefusalReason> = new Set([
  'wrong-secret',
  'other-has-none',
  'other-needs-one',
])

function otherSecretError(text: string, reason: RefusalReason): Error {
  const advice =
    'give each project its own cluster name, or all peers of one project the same secret'
  return new QuorateError('ERR_QUORATE_NOT_ADMITTED', `${text}; ${advice}`, { reason })
}

/** `foreign` is the identity of a peer that has refused every secret of this one. */
export type SecretComparison = { readonly foreign: PeerId } | 'not-foreign' | 'unknown'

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
  /** Called when a peer has authenticated on an inbound stream. */
  readonly onAdmitted?: (peer: PeerId) => void
}

export class Authenticator {
  /** The last address at which `probe` found a peer of this cluster. */
  probedPeerAt: Address | undefined
  readonly #options: AuthenticatorOptions

  constructor(options: AuthenticatorOptions) {
    this.#options = options
  }

  /** Authenticates an outbound stream. Rejects if the handshake fails. */
  async ask(stream: Stream, connection: Connection, proves?: SecretKeys): Promise<HandshakeResult> {
    const { cluster, keyring, self: initiator, allow, pendingConnections } = this.#options
    const responder = connection.remotePeer.toString()
    const admission = await initiateHandshake(stream, {
      cluster,
      keyring,
      initiator,
      responder,
      allow,
      proves,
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
      const by = await respondToHandshake(stream, ends)
      this.#options.onAdmitted?.(initiator)
      return { by }
    } catch (error) {
      if (error instanceof HandshakeRefused) {
        counters.inboundRefused++
        const { reason } = error
        const [, , host = '', , port = ''] = remoteAddr.toString().split('/')
        const who = () => refusalText(reason, `a peer at ${host} (port ${port})`, cluster)
        const mismatch = () => otherSecretError(who(), reason)
        notices.report(reason, host, secretMismatches.has(reason) ? mismatch : who)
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
    const { reason, by } = error
    const text = refusalText(reason, `the peer at ${address}`, cluster)
    handle({ type: 'not-admitted', address, by, reason, text })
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
    const peer = await this.#authenticate(target).catch((error) => this.failed(address, error))
    if (peer !== undefined) this.probedPeerAt = address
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

  /**
   * Checks whether the peer at an address has no secret in common with this one, and warns if so.
   * During a rotation either of two secrets may be the common one, so it offers each. Never rejects.
   */
  async compareSecrets(address: Address): Promise<SecretComparison> {
    const { keyring, cluster, notices } = this.#options
    const target = this.#targetOf(address)
    if (target === undefined) return 'unknown'
    const held = keyring?.held
    let refusal: { readonly peer: PeerId; readonly reason: RefusalReason } | undefined
    for (const keys of held ?? [undefined]) {
      const answer = await this.#offer(target, keys).catch(() => undefined)
      if (answer === undefined) return 'unknown'
      const { peer, reason } = answer
      if (reason === undefined || !secretMismatches.has(reason)) return 'not-foreign'
      if (refusal !== undefined && refusal.peer !== peer) return 'unknown'
      refusal = { peer, reason }
    }
    if (refusal === undefined || keyring?.held !== held) return 'unknown'
    const text = `${refusalText(refusal.reason, `the peer at ${address}`, cluster)}, so it counts as another project with a cluster of its own`
    const { reason } = refusal
    notices.report('another-project', address, () => otherSecretError(text, reason))
    return { foreign: refusal.peer }
  }

  /** Proves one secret. Returns the other end, and the reason if it refused. */
  #offer(
    target: string,
    keys: SecretKeys | undefined,
  ): Promise<{ peer: PeerId; reason?: RefusalReason }> {
    return this.#onOwnConnection(target, async (stream, connection) => {
      const peer = connection.remotePeer.toString()
      try {
        await this.ask(stream, connection, keys)
        return { peer }
      } catch (error) {
        if (error instanceof HandshakeRefused) return { peer, reason: error.reason }
        throw error
      }
    })
  }

  #targetOf(address: Address): string | undefined {
    const parsed = parseAddress(address)
    return parsed && streamsAt(this.#options.transport, parsed)
  }

  /** Runs the handshake on a connection of its own, and returns the identity of the other end. */
  #authenticate(target: string): Promise<PeerId> {
    return this.#onOwnConnection(target, async (stream, connection) => {
      const { isMutual } = await this.ask(stream, connection)
      if (!isMutual) throw new HandshakeRefused('wrong-secret')
      return connection.remotePeer.toString()
    })
  }

  async #onOwnConnection<T>(
    target: string,
    use: (stream: Stream, connection: Connection) => Promise<T>,
  ): Promise<T> {
    const { dial, protocol } = this.#options
    const dialing = new AbortController()
    const { signal } = dialing
    const timer = new HandshakeTimer(probeTimeoutMs, () => dialing.abort())
    let connection: Connection | undefined
    const giveUp = () => connection?.abort(new Error('the authentication probe timed out'))
    signal.addEventListener('abort', giveUp, { once: true })
    try {
      connection = await dial(parseMultiaddr(target), signal, timer.onProgress)
      return await use(await connection.newStream([protocol], { signal }), connection)
    } catch (error) {
      if (error instanceof HandshakeRefused) error.by = connection?.remotePeer.toString()
      throw error
    } finally {
      timer.cancel()
      signal.removeEventListener('abort', giveUp)
      connection?.abort(new Error('the authentication probe is complete'))
    }
  }
}

export type Admitted = Pick<HandshakeResult, 'by'>
