/**
 * Gossipsub's restricted view of the network. It opens streams on the connections of open links,
 * and cannot dial or close a connection. While this peer subscribes, it gets a stream to every
 * linked peer; otherwise only to peers that opened one to us. Other peers may open streams only on
 * their authenticated links.
 */

import type { GossipSubComponents } from '@libp2p/gossipsub'
import type { Connection, Libp2p, PeerId as Libp2pId, Stream, Topology } from '@libp2p/interface'
import type { PeerId } from '@quorate/kernel'
import { parseMultiaddr } from '../libp2p/node.ts'
import { clearTimeout, setTimeout } from '../time/real-time.ts'

type Registrar = GossipSubComponents['registrar']
type StreamHandler = Parameters<Registrar['handle']>[1]
type NewStream = Connection['newStream']

/** A newer stream replaces the older one; for a moment there are both. */
const maxInboundStreams = 2

/** A refused or closed stream is retried after this time, which doubles with each failure. */
const firstRetryMs = 1_000
const maxRetryMs = 60_000

interface PubsubPeer {
  /** The connection of our link to the peer, while it is open. */
  connection: Connection | undefined
  id: Libp2pId
  /** The number of open streams from the peer. */
  inbound: number
  /** Our stream to the peer, until it closes. */
  outbound: Stream | undefined
  failures: number
  retry: NodeJS.Timeout | undefined
}

export class PubsubPeers {
  readonly #libp2p: Libp2p
  readonly #isAdmitted: (connection: Connection) => boolean
  readonly #peers = new Map<PeerId, PubsubPeer>()
  #topology: Topology | undefined
  #isListening = false
  #isClosed = false

  /** `isAdmitted` checks whether a connection carries the link of an authenticated peer. */
  constructor(libp2p: Libp2p, isAdmitted: (connection: Connection) => boolean) {
    this.#libp2p = libp2p
    this.#isAdmitted = isAdmitted
  }

  /** Replaces libp2p's registrar, for gossipsub's streams only. */
  get registrar(): Registrar {
    const registrar: Partial<Registrar> = {
      handle: (protocol, handler) =>
        this.#libp2p.handle(
          protocol,
          (stream, connection) => this.#accept(stream, connection, handler),
          { maxInboundStreams: maxInboundStreams },
        ),
      unhandle: (protocol) => this.#libp2p.unhandle(protocol),
      // Called for each protocol version with the same topology, so keeping one is enough.
      register: async (_, topology) => {
        this.#topology = topology
        return 'gossip'
      },
      unregister: () => {},
    }
    return registrar as Registrar
  }

  /** Sets whether this peer subscribes, and therefore needs a stream to every linked peer. */
  listen(isListening: boolean): void {
    this.#isListening = isListening
    for (const peer of this.#peers.values()) this.#serve(peer)
  }

  /** Called when our link to a peer opens. */
  onLink(id: PeerId, connection: Connection): void {
    const peer = this.#peer(id, connection.remotePeer)
    peer.connection = connection
    peer.failures = 0
    this.#serve(peer)
  }

  onLinkClosed(id: PeerId): void {
    const peer = this.#peers.get(id)
    if (peer === undefined) return
    peer.connection = undefined
    this.#serve(peer)
  }

  close(): void {
    this.#isClosed = true
    for (const { retry } of this.#peers.values()) clearTimeout(retry)
    this.#peers.clear()
  }

  /** Connects the peer to gossipsub if a stream is needed, and disconnects it otherwise. */
  #serve(peer: PubsubPeer): void {
    if (this.#isClosed) return
    const { connection, inbound, id } = peer
    clearTimeout(peer.retry)
    if (connection !== undefined && (this.#isListening || inbound > 0)) {
      if (peer.outbound === undefined) void this.#topology?.onConnect?.(id, this.#seenBy(peer))
    } else if (inbound === 0) {
      void this.#topology?.onDisconnect?.(id)
      if (connection === undefined) this.#peers.delete(id.toString())
    }
  }

  /** The handler of a stream that another peer opened. */
  #accept(stream: Stream, connection: Connection, handler: StreamHandler): void {
    const { remotePeer } = connection
    if (this.#isClosed || !this.#isAdmitted(connection)) {
      stream.abort(new Error('pubsub streams are not accepted on this connection'))
      return
    }
    const peer = this.#peer(remotePeer.toString(), remotePeer)
    peer.inbound++
    stream.addEventListener('close', () => {
      peer.inbound--
      this.#serve(peer)
    })
    stream.addEventListener('remoteCloseWrite', () => {
      stream.close().catch((error: Error) => stream.abort(error))
    })
    void handler(stream, this.#seenBy(peer))
  }

  /** Returns the restricted connection that gossipsub sees for our link to a peer. */
  #seenBy(peer: PubsubPeer): Connection {
    const seen: Partial<Connection> = {
      remotePeer: peer.id,
      direction: 'outbound',
      status: 'open',
      // Scoring by IP address is disabled, so all peers can have the same address.
      remoteAddr: parseMultiaddr('/ip4/127.0.0.1'),
      newStream: (protocols, options) => this.#open(peer, protocols, options),
    }
    return seen as Connection
  }

  async #open(peer: PubsubPeer, ...[protocols, options]: Parameters<NewStream>): Promise<Stream> {
    const { connection } = peer
    if (connection === undefined) throw new Error('there is no link to that peer')
    try {
      const stream = await connection.newStream(protocols, options)
      // gossipsub may have abandoned the previous stream without closing it.
      const former = peer.outbound
      peer.outbound = stream
      former?.abort(new Error('a newer stream replaces it'))
      stream.addEventListener('close', () => {
        if (peer.outbound !== stream) return
        peer.outbound = undefined
        this.#retry(peer)
      })
      return stream
    } catch (error) {
      this.#retry(peer)
      throw error
    }
  }

  #retry(peer: PubsubPeer): void {
    if (this.#isClosed || peer.connection === undefined) return
    clearTimeout(peer.retry)
    const waitMs = Math.min(firstRetryMs * 2 ** peer.failures, maxRetryMs)
    peer.failures++
    peer.retry = setTimeout(() => this.#serve(peer), waitMs)
    peer.retry.unref()
  }

  #peer(id: PeerId, libp2pId: Libp2pId): PubsubPeer {
    let peer = this.#peers.get(id)
    if (peer === undefined) {
      peer = {
        connection: undefined,
        id: libp2pId,
        inbound: 0,
        outbound: undefined,
        failures: 0,
        retry: undefined,
      }
      this.#peers.set(id, peer)
    }
    return peer
  }
}
