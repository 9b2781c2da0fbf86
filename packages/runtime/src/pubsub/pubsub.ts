/**
 * Pubsub over libp2p's gossipsub. Every message is signed by its publisher, encrypted if the
 * cluster has a secret, and sent to all linked subscribers. Gossipsub's other features (forwarding
 * meshes, scoring, requests for missed messages) are disabled: streams repair lost messages, and
 * several peers on one address are not an attack.
 */

import { type GossipSubComponents, type GossipsubOpts, gossipsub } from '@libp2p/gossipsub'
import type { Connection } from '@libp2p/interface'
import type { Gossip, PeerId } from '@quorate/kernel'
import type { MessageCipher } from '../auth/encryption.ts'
import type { Counters } from '../counters.ts'
import type { Node } from '../libp2p/node.ts'
import { addGossipsubCleanup } from '../libp2p/patches/cleanup.ts'
import { pubsubTopic } from '../net/cluster-tag.ts'
import { PubsubPeers } from './peers.ts'

/** Maximum length of a published or received message. */
export const maxPubsubBytes = 2 ** 20

/** Maximum overhead of encryption, signature, key and topic. */
const maxEnvelopeBytes = 4_096

/** Maximum bytes waiting to be signed, and to be written to one peer. The excess is dropped. */
const maxWaitingBytes = 4 * 2 ** 20

/** A duplicate within this time is not delivered again. */
const seenMs = 10_000

/** How often gossipsub expires old entries. Its default would wake the process every second. */
const forgetEveryMs = 5_000

export interface PubsubPortOptions {
  readonly node: Node
  readonly cluster: string
  readonly cipher: MessageCipher
  /** Whether the connection carries the link of an authenticated peer. */
  readonly isAdmitted: (connection: Connection) => boolean
  readonly counters: Counters
  readonly handle: (from: PeerId, bytes: Uint8Array) => void
}

type GossipSub = ReturnType<ReturnType<typeof gossipsub>> & {
  readonly start: () => Promise<void>
  readonly stop: () => Promise<void>
}

export class PubsubPort implements Gossip {
  readonly #counters: Counters
  readonly #topic: string
  readonly #cipher: MessageCipher
  readonly #handle: PubsubPortOptions['handle']
  readonly #peers: PubsubPeers
  readonly #gossipsub: GossipSub
  #waiting: Uint8Array[] = []
  #waitingBytes = 0
  #isPublishing = false
  #isListening = false
  #state: 'new' | 'open' | 'closed' = 'new'

  constructor({ node, cluster, cipher, isAdmitted, counters, handle }: PubsubPortOptions) {
    this.#counters = counters
    this.#topic = pubsubTopic(cluster)
    this.#cipher = cipher
    this.#handle = handle
    this.#peers = new PubsubPeers(node.libp2p, isAdmitted)
    const make = gossipsub(gossipsubOptions(this.#topic, counters))
    this.#gossipsub = make(componentsOf(node, this.#peers)) as GossipSub
    this.#gossipsub.addEventListener('message', ({ detail: message }) => {
      if (message.type !== 'signed' || message.topic !== this.#topic) return
      this.#take(message.from.toString(), message.data)
    })
  }

  /** Whether a message is being published. */
  get isPublishing(): boolean {
    return this.#isPublishing
  }

  get isListening(): boolean {
    return this.#isListening
  }

  async open(): Promise<void> {
    addGossipsubCleanup(this.#gossipsub)
    await this.#gossipsub.start()
    if (this.#state === 'closed') return this.#gossipsub.stop()
    this.#state = 'open'
    if (this.#isListening) this.#subscribe()
    void this.#publishAll()
  }

  publish(bytes: Uint8Array): void {
    const { byteLength } = bytes
    const isQueueFull = this.#waitingBytes + byteLength > maxWaitingBytes
    if (this.#state === 'closed' || byteLength > maxPubsubBytes || isQueueFull) {
      this.#counters.gossipDropped++
      return
    }
    this.#waiting.push(bytes)
    this.#waitingBytes += byteLength
    if (this.#state === 'open' && !this.#isPublishing) void this.#publishAll()
  }

  listen(isListening: boolean): void {
    if (isListening === this.#isListening) return
    this.#isListening = isListening
    if (this.#state === 'open') this.#subscribe()
  }

  /** Called when our link to a peer opens. */
  onLink(peer: PeerId, connection: Connection): void {
    this.#peers.onLink(peer, connection)
  }

  onLinkClosed(peer: PeerId): void {
    this.#peers.onLinkClosed(peer)
  }

  async close(): Promise<void> {
    const wasOpen = this.#state === 'open'
    this.#state = 'closed'
    this.#waiting = []
    this.#peers.close()
    if (wasOpen) await this.#gossipsub.stop()
  }

  #take(from: PeerId, data: Uint8Array): void {
    const bytes = this.#cipher.open(data)
    if (typeof bytes === 'string') {
      this.#counters.gossipUnopened++
      return
    }
    if (bytes.byteLength > maxPubsubBytes) {
      this.#counters.gossipRefused++
      return
    }
    this.#counters.gossipIn++
    this.#counters.gossipBytesIn += data.byteLength
    this.#handle(from, bytes)
  }

  #subscribe(): void {
    if (this.#isListening) this.#gossipsub.subscribe(this.#topic)
    else this.#gossipsub.unsubscribe(this.#topic)
    this.#peers.listen(this.#isListening)
  }

  /** Publishes one message at a time to keep their order, because signing is asynchronous. */
  async #publishAll(): Promise<void> {
    this.#isPublishing = true
    for (let bytes = this.#waiting.shift(); bytes !== undefined; bytes = this.#waiting.shift()) {
      try {
        // Encrypt last, so that a message queued during a rotation uses the new secret.
        const data = this.#cipher.seal(bytes)
        await this.#gossipsub.publish(this.#topic, data)
        this.#counters.gossipOut++
        this.#counters.gossipBytesOut += data.byteLength
      } catch {
        this.#counters.gossipDropped++
      }
      this.#waitingBytes -= bytes.byteLength
    }
    this.#isPublishing = false
  }
}

/** gossipsub can use nothing but the streams that `PubsubPeers` gives it. */
function componentsOf({ libp2p, privateKey }: Node, peers: PubsubPeers): GossipSubComponents {
  const connectionManager = {
    openConnection: () => Promise.reject(new Error('gossip never dials')),
  } as unknown as GossipSubComponents['connectionManager']
  const { peerId, peerStore, logger } = libp2p
  return { peerId, privateKey, peerStore, logger, connectionManager, registrar: peers.registrar }
}

function gossipsubOptions(topic: string, counters: Counters): Partial<GossipsubOpts> {
  return {
    globalSignaturePolicy: 'StrictSign',
    emitSelf: false,
    allowPublishToZeroTopicPeers: true,
    allowedTopics: [topic],
    // Send to all subscribers over existing links, and encode each message once.
    floodPublish: true,
    batchPublish: true,
    fallbackToFloodsub: false,
    doPX: false,
    tagMeshPeers: false,
    // Deliver messages in stream order.
    awaitRpcHandler: true,
    awaitRpcMessageHandler: true,
    // No forwarding: subscribers get each message from its publisher.
    D: 0,
    Dlo: 0,
    Dhi: 0,
    Dout: 0,
    Dscore: 0,
    // Keep no messages for later requests.
    messageCache: emptyCache,
    Dlazy: 0,
    gossipFactor: 0,
    seenTTL: seenMs,
    heartbeatInterval: forgetEveryMs,
    scoreParams: { IPColocationFactorWeight: 0, decayInterval: forgetEveryMs },
    maxInboundDataLength: maxPubsubBytes + maxEnvelopeBytes,
    maxOutboundBufferSize: maxWaitingBytes,
    maxTopicBytesPerPeer: 16_384,
    decodeRpcLimits: {
      maxSubscriptions: 16,
      maxMessages: 64,
      maxIhaveMessageIDs: 64,
      maxIwantMessageIDs: 64,
      maxIdontwantMessageIDs: 64,
      maxControlMessages: 64,
      maxPeerInfos: 0,
    },
    metricsRegister: countingRegister(counters),
    metricsTopicStrToLabel: new Map(),
  }
}

/** gossipsub reports rejected messages only through these metrics. */
const refusals: ReadonlySet<string> = new Set([
  'gossipsub_peer_read_stream_err_count_total',
  'gossipsub_rpc_data_err_count_total',
  'gossipsub_rpc_recv_err_count_total',
  'gossipsub_msg_received_error_total',
  'gossipsub_msg_received_invalid_total',
])

const ignore = () => {}

function countingRegister(counters: Counters): NonNullable<GossipsubOpts['metricsRegister']> {
  const refused = () => {
    counters.gossipRefused++
  }
  return {
    gauge: ({ name }) => ({
      inc: refusals.has(name) ? refused : ignore,
      set: ignore,
      addCollect: ignore,
    }),
    histogram: () => ({ startTimer: () => ignore, observe: ignore, reset: ignore }),
    avgMinMax: () => ({ set: ignore }),
  }
}

/** Replaces gossipsub's cache, which keeps several seconds of messages, however large. */
const emptyCache = {
  msgs: new Map(),
  size: 0,
  notValidatedCount: 0,
  put: () => true,
  get: () => undefined,
  getWithIWantCount: () => null,
  getGossipIDs: () => new Map(),
  observeDuplicate: ignore,
  validate: () => null,
  remove: () => null,
  shift: ignore,
} as unknown as GossipsubOpts['messageCache']
