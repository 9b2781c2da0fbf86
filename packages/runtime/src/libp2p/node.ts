/**
 * The libp2p node that carries frames. It uses only a transport and its streams. Quorate does its
 * own failure detection, reconnection and discovery, because libp2p's would abort links unasked.
 */

import { isIP } from 'node:net'
import { generateKeyPair } from '@libp2p/crypto/keys'
import type {
  ComponentLogger,
  Connection,
  Libp2p,
  Transport as Libp2pTransport,
  Logger,
  MultiaddrConnection,
  PrivateKey,
} from '@libp2p/interface'
import { type Multiaddr, multiaddr } from '@multiformats/multiaddr'
import { createLibp2p } from 'libp2p'
import { setImmediate, setTimeout } from '../time/real-time.ts'
import { onProgress } from './connection-progress.ts'
import { maxHandshakeMs } from './handshake-timer.ts'
import { withChangedUpgrader } from './patches/changed-upgrader.ts'
import { type AddressManager, stopAddressTimer } from './patches/cleanup.ts'
import { type Screen, withScreen } from './patches/screened-listener.ts'
import type { Transport } from './transport.ts'

/**
 * Dials one address, bypassing libp2p's queue, which would join dials of one peer into one.
 * `onAnswer` is called whenever the other side has sent something.
 */
export type Dial = (
  address: Multiaddr,
  signal: AbortSignal,
  onAnswer?: () => void,
) => Promise<Connection>

/** Decides whether to accept an inbound connection, before any byte is read. */
export type Enter = (connection: MultiaddrConnection) => boolean

/** Observes an outbound connection before any byte is read. */
export type Dialled = (connection: MultiaddrConnection) => void

export interface Node {
  readonly libp2p: Libp2p
  readonly privateKey: PrivateKey
  readonly dial: Dial
  readonly stop: () => Promise<void>
}

/** libp2p hands these options on to the transport, and the transport to the upgrader. */
interface DialOptions {
  readonly signal?: AbortSignal | undefined
  readonly onAnswer?: (() => void) | undefined
}

/** What we use of the components that libp2p hands to a service. */
interface Components {
  readonly transportManager: {
    dial: (address: Multiaddr, options: DialOptions) => Promise<Connection>
  }
  readonly addressManager: AddressManager
}

export interface NodeOptions {
  readonly transport: Transport
  readonly host: string
  /** The port for streams. 0 picks a free one. */
  readonly port: number
  /** @default accepts every connection */
  readonly enter?: Enter
  readonly dialled?: Dialled
  /** Only over TCP. */
  readonly screen?: Screen | undefined
  /** @default a fresh Ed25519 identity */
  readonly key?: PrivateKey | undefined
}

/** Delays address book cleanup, because there is more urgent work right after a peer crashes. */
const forgetAfterMs = 1_000

/** Starts a node; rejects when the port is taken. */
export async function startNode(options: NodeOptions): Promise<Node> {
  const { transport, host, port, enter = () => true, dialled = ignore, screen, key } = options
  let components: Components | undefined
  const { transports = [], ...layers } = transport.libp2p(isIP(host) === 6 ? 6 : 4)
  const privateKey = key ?? (await generateKeyPair('Ed25519'))
  const libp2p = await createLibp2p({
    privateKey,
    addresses: { listen: [transport.multiaddr(host, port)], announce: [], appendAnnounce: [] },
    ...layers,
    transports: transports.map((create) =>
      watched(screen ? withScreen(create, screen) : create, dialled),
    ),
    // Many peers can share a host, and libp2p's defaults refuse a sixth dial within a second.
    connectionManager: {
      // libp2p would close our links to stay under its limit. The listener bounds connections
      // instead.
      maxConnections: Number.MAX_SAFE_INTEGER,
      inboundConnectionThreshold: 100_000,
      maxIncomingPendingConnections: 1_024,
      // The listener ends a handshake sooner, unless it makes progress.
      inboundUpgradeTimeout: maxHandshakeMs,
      inboundStreamProtocolNegotiationTimeout: maxHandshakeMs,
      outboundStreamProtocolNegotiationTimeout: 2_000,
      reconnectRetries: 0,
    },
    connectionMonitor: { enabled: false },
    connectionGater: { denyInboundConnection: (connection) => !enter(connection) },
    logger: silentLogger,
    services: {
      components: (given: unknown) => {
        components = given as Components
        return {}
      },
    },
  })
  // Quorate does not use libp2p's address book, which would grow with every peer ever seen.
  libp2p.addEventListener('peer:disconnect', ({ detail }) => {
    const forget = () => {
      if (libp2p.getConnections(detail).length > 0) return
      Promise.resolve(libp2p.peerStore.delete(detail)).catch(ignore)
    }
    setTimeout(forget, forgetAfterMs).unref()
  })
  const { transportManager, addressManager } = components as Components
  return {
    libp2p,
    privateKey,
    dial: (address, signal, onAnswer) =>
      dialUnlessAborted(transportManager.dial(address, { signal, onAnswer }), signal),
    stop: async () => {
      await libp2p.stop()
      stopAddressTimer(addressManager)
      // libp2p's last step writes to its address book, whose locks then set timers of 1 ms. Those
      // fire before this one, so that a stopped peer leaves no timer.
      await new Promise<void>((resolve) => setImmediate(() => setTimeout(resolve, 1)))
    },
  }
}

/** Reports outbound connections. libp2p's own gater is skipped for a dial without a peer id. */
function watched<Components, T extends Libp2pTransport>(
  create: (components: Components) => T,
  dialled: Dialled,
): (components: Components) => T {
  return withChangedUpgrader(create, (upgrader) => ({
    upgradeInbound: (connection, options) => upgrader.upgradeInbound(connection, options),
    upgradeOutbound: (connection, options) => {
      const { onAnswer }: DialOptions = options
      dialled(connection)
      if (onAnswer !== undefined) onProgress(connection, onAnswer)
      return upgrader.upgradeOutbound(connection, options)
    },
  }))
}

export function parseMultiaddr(text: string): Multiaddr {
  return multiaddr(text)
}

/**
 * Some transports ignore the signal, so reject at once and abort a connection that arrives late.
 */
function dialUnlessAborted(
  dialling: Promise<Connection>,
  signal: AbortSignal,
): Promise<Connection> {
  return new Promise((resolve, reject) => {
    const giveUp = () => {
      reject(signal.reason)
      dialling.then(
        (connection) => connection.abort(new Error('the dial completed after it was aborted')),
        ignore,
      )
    }
    signal.addEventListener('abort', giveUp, { once: true })
    dialling.then(resolve, reject).finally(() => signal.removeEventListener('abort', giveUp))
    if (signal.aborted) giveUp()
  })
}

const ignore = () => {}
const silence: Logger = Object.assign(() => {}, {
  enabled: false,
  error: ignore,
  trace: ignore,
  newScope: () => silence,
})
const silentLogger: ComponentLogger = { forComponent: () => silence }
