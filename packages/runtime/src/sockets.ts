/** A peer's datagrams, links and pubsub at one address. A change of address replaces them all. */

import type { PrivateKey } from '@libp2p/interface'
import { type Clock, type NetworkInput, parseAddress } from '@quorate/kernel'
import { Authenticator } from './auth/authenticator.ts'
import { MessageCipher } from './auth/encryption.ts'
import type { Keyring } from './auth/keyring.ts'
import { PendingConnections } from './auth/pending-connections.ts'
import { realClock } from './clock.ts'
import type { Counters } from './counters.ts'
import { type BoundDatagrams, bindDatagrams, mismatchText } from './datagrams/datagrams.ts'
import { type Dialled, type Enter, type Node, startNode } from './libp2p/node.ts'
import { streamsAt, type Transport } from './libp2p/transport.ts'
import { lifelineObstacle } from './lifelines/obstacle.ts'
import type { WatchedLines } from './lifelines/watched-lines.ts'
import { InboundStreams } from './links/inbound.ts'
import { OutboundStreams } from './links/streams.ts'
import { bindError } from './net/bind-error.ts'
import { frameProtocol } from './net/cluster-tag.ts'
import { onFreePort } from './net/free-port.ts'
import type { OptionalParts } from './optional-parts.ts'
import type { PortsOptions, RuntimeWarning } from './options.ts'
import type { PubsubPort } from './pubsub/pubsub.ts'
import type { ThrottledWarnings } from './warnings.ts'

export interface SocketsSetup {
  readonly parts: OptionalParts
  readonly options: PortsOptions
  readonly transport: Transport
  readonly counters: Counters
  readonly warn: (source: RuntimeWarning['source']) => (error: Error) => void
  readonly keyring: Keyring
  readonly notices: ThrottledWarnings
  /** Only with lifelines. */
  readonly watchedLines?: WatchedLines | undefined
}

export interface BoundSockets {
  readonly datagrams: BoundDatagrams
  readonly node: Node
  readonly pendingConnections: PendingConnections
}

interface SocketsOptions extends SocketsSetup, BoundSockets {
  readonly clock: Clock
  readonly handle: (input: NetworkInput) => void
}

export class Sockets {
  readonly privateKey: PrivateKey
  readonly datagrams: BoundDatagrams
  readonly streams: OutboundStreams
  readonly gossip: PubsubPort | undefined
  readonly authenticator: Authenticator
  readonly #setup: SocketsOptions
  readonly #inbound: InboundStreams

  constructor(setup: SocketsOptions) {
    const { parts, options, transport, counters, keyring, notices, clock } = setup
    const { node, pendingConnections, handle } = setup
    const { cluster } = options
    const { dial } = node
    const self = node.libp2p.peerId.toString()
    const protocol = frameProtocol(cluster)
    this.#setup = setup
    this.privateKey = node.privateKey
    this.datagrams = setup.datagrams
    const allow = options.allow && new Set([self, ...options.allow])
    const authenticator = new Authenticator({
      cluster,
      keyring,
      self,
      allow,
      protocol,
      transport,
      dial,
      pendingConnections,
      counters,
      notices,
      handle,
    })
    this.#inbound = new InboundStreams({ authenticator, pendingConnections, counters, handle })
    this.gossip =
      parts.PubsubPort &&
      new parts.PubsubPort({
        node,
        cluster,
        cipher: cipherFor('gossip', options, keyring),
        isAdmitted: (connection) => this.#inbound.isAdmitted(connection),
        counters,
        handle: (from, bytes) => handle({ type: 'gossip', from, bytes }),
      })
    const { gossip } = this
    this.streams = new OutboundStreams({
      protocol,
      dial,
      counters,
      transport,
      authenticator,
      clock,
      handle,
      gossip,
    })
    this.authenticator = authenticator
  }

  open(): void {
    const { node, options, handle, warn } = this.#setup
    this.datagrams.open(handle)
    this.#inbound.open(node.libp2p, frameProtocol(options.cluster)).catch(warn('streams'))
    this.gossip?.open().catch(warn('gossip'))
  }

  /** Aborts the links, in both directions, whose secret has been removed. */
  expel(): void {
    this.streams.expel()
    this.#inbound.expel()
  }

  async close(): Promise<void> {
    if (this.streams.kept !== undefined) await this.streams.kept
    const gossip = this.gossip?.close().catch(this.#setup.warn('gossip'))
    await Promise.all([this.datagrams.close(), this.streams.close(), gossip])
    this.#inbound.close()
    this.#setup.pendingConnections.close()
    await this.#setup.node.stop()
  }
}

function cipherFor(
  purpose: 'datagrams' | 'gossip',
  { cluster }: PortsOptions,
  keyring: Keyring,
): MessageCipher {
  return new MessageCipher({ cluster, keyring, purpose, clock: realClock })
}

/** Binds the datagram port, then the stream port. With port 0, finds a port that both can use. */
export function bind(
  setup: SocketsSetup,
  host: string,
  key: PrivateKey | undefined,
): Promise<BoundSockets> {
  const { options, transport, counters } = setup
  const pendingConnections = new PendingConnections(counters)
  const bindAt = async (port: number): Promise<BoundSockets> => {
    const datagrams = await bindDatagramsOf(setup, host, port)
    const streamPort = datagrams.port + transport.portOffset
    try {
      // Port 65535 has no next port for streams.
      if (streamsAt(transport, { host, port: datagrams.port }) === undefined) {
        throw new Error('EADDRINUSE')
      }
      const enter: Enter = (connection) => pendingConnections.enter(connection)
      const dialled: Dialled = (connection) => pendingConnections.dialled(connection)
      const isWatching = transport.name === 'tcp' && lifelineObstacle() !== 'platform'
      const screen = isWatching ? setup.watchedLines?.screen : undefined
      const gates = { enter, dialled, screen }
      const node = await startNode({ transport, host, port: streamPort, key, ...gates })
      pendingConnections.watch(node.libp2p)
      return { datagrams, node, pendingConnections }
    } catch (error) {
      await datagrams.close()
      const { protocol } = transport
      throw bindError(error, { protocol, host, port: streamPort, use: useOf(transport) })
    }
  }
  const { port } = options.listen
  return port === 0 ? onFreePort(bindAt) : bindAt(port)
}

function bindDatagramsOf(setup: SocketsSetup, host: string, port: number): Promise<BoundDatagrams> {
  const { options, transport, counters, warn, keyring, notices } = setup
  return bindDatagrams({
    host,
    port,
    counters,
    cipher: cipherFor('datagrams', options, keyring),
    warn: warn('datagrams'),
    mismatched: (mismatch, from) => {
      const sender = parseAddress(from)?.host ?? from
      notices.report(mismatch, sender, () => mismatchText(mismatch, from))
    },
  }).catch((error) => {
    throw bindError(error, { protocol: 'UDP', host, port, use: useOf(transport) })
  })
}

function useOf({ name }: Transport): string {
  return name === 'tcp' ? 'both UDP and TCP' : 'datagrams and, on the next port, for QUIC'
}
