/**
 * This peer's outbound links, one per peer that it sends to. Their events are ordered: a link is
 * reported closed before the next link to that peer is dialled.
 */

import {
  type Address,
  assert,
  type Clock,
  forgetOldest,
  type Instant,
  type NetworkInput,
  type PeerId,
  parseAddress,
  type Streams,
} from '@quorate/kernel'
import type { Authenticator } from '../auth/authenticator.ts'
import { streamsAt, type Transport } from '../libp2p/transport.ts'
import { isOnLoopback, isOnThisMachine } from '../net/this-machine.ts'
import type { PubsubPort } from '../pubsub/pubsub.ts'
import { queueMicrotask } from '../time/real-time.ts'
import { isRefused } from './crash-probe.ts'
import { maxFrameBytes } from './frames.ts'
import { Link, type LinkEvents, type LinkOptions } from './link.ts'

/** Maximum concurrent crash probes. Further requests are answered with "not refused". */
const maxVerifications = 256

/** How many peers on this machine are remembered. A forgotten one gives no crash evidence. */
const maxLocalPeers = 1_024

/** A link closed for renewal reopens within this time, unless its peer is gone. */
const renewalMs = 1_000

export interface OutboundOptions extends Pick<LinkOptions, 'protocol' | 'dial' | 'counters'> {
  readonly transport: Transport
  readonly authenticator: Authenticator
  readonly clock: Clock
  readonly handle: (input: NetworkInput) => void
  /** Is notified of links that pubsub may use, before they are delivered as inputs. */
  readonly gossip?: Pick<PubsubPort, 'onLink' | 'onLinkClosed' | 'isPublishing'> | undefined
}

export class OutboundStreams implements Streams {
  /** Set by `sendLast`. No socket may close before it resolves. */
  kept: Promise<void> | undefined
  readonly #options: OutboundOptions
  readonly #links = new Map<PeerId, Link>()
  /** Links that were closed locally and may still be writing. */
  readonly #ending = new Set<Promise<void>>()
  /** Links to an address that this machine had when they were dialled. */
  readonly #localLinks = new WeakSet<Link>()
  /** The peers whose last authenticated link was one of those. */
  readonly #localPeers = new Set<PeerId>()
  readonly #events: LinkEvents
  #isClosed = false
  #verifying = 0
  /** Open links that use an earlier secret, and the one that is being reopened. */
  #toRenew: readonly Link[] = []
  #renewing: { readonly peer: PeerId; readonly disarm: () => void } | undefined

  constructor(options: OutboundOptions) {
    this.#options = options
    const { authenticator, handle, gossip } = options
    this.#events = {
      opened: (link) => {
        const { peer, address, connection } = link
        this.#localPeers.delete(peer)
        if (this.#localLinks.has(link)) this.#localPeers.add(peer)
        forgetOldest(this.#localPeers, maxLocalPeers)
        if (connection !== undefined) gossip?.onLink(peer, connection)
        handle({ type: 'link-opened', peer, address })
        if (this.#renewing?.peer === peer) this.#renewNext()
      },
      failed: (link, error) => {
        const { peer, address } = link
        this.#forget(link)
        authenticator.failed(address, error)
        handle({ type: 'link-failed', peer, address })
      },
      closed: (link, by) => {
        this.#forget(link)
        gossip?.onLinkClosed(link.peer)
        handle({ type: 'link-closed', peer: link.peer, by })
      },
    }
  }

  /** Does nothing if a link to the peer is already open or being dialled. */
  connect(peer: PeerId, address: Address): void {
    if (this.#isClosed || this.#links.has(peer)) return
    const { transport, clock, handle } = this.#options
    const parsed = parseAddress(address)
    const target = parsed && streamsAt(transport, parsed, peer)
    if (target === undefined) {
      clock.soon(() => handle({ type: 'link-failed', peer, address }))
      return
    }
    const soon = (write: () => void) => this.#afterStep(write)
    const link = new Link({ ...this.#options, peer, address, target, soon, events: this.#events })
    this.#links.set(peer, link)
    const mayBeNeeded = transport.showsCrash && !isOnLoopback(address)
    if (mayBeNeeded && isOnThisMachine(address)) this.#localLinks.add(link)
    void link.dial()
  }

  /** A link that is still being dialled is cancelled without an event. */
  disconnect(peer: PeerId): void {
    const link = this.#links.get(peer)
    if (link === undefined) return
    this.#links.delete(peer)
    link.end()
  }

  /**
   * Closes each open link, so that it reopens with the current encryption secret. Links are closed
   * one at a time, because a leader that lost its links to a majority at once would step down.
   */
  renew(): void {
    this.#toRenew = [...this.#links.values()].filter((link) => link.isOpen)
    if (this.#renewing === undefined) this.#renewNext()
  }

  /** Aborts the links that were authenticated with a secret that is no longer accepted. */
  expel(): void {
    for (const link of [...this.#links.values()]) link.expel()
  }

  send(peer: PeerId, frame: Uint8Array): void {
    const { byteLength } = frame
    assert(
      byteLength > 0 && byteLength <= maxFrameBytes,
      'a frame is neither empty nor longer than its bound',
    )
    const link = this.#links.get(peer)
    if (link?.isOpen === true) link.send(frame)
    else this.#options.counters.framesDropped++
  }

  sendLast(peer: PeerId, frame: Uint8Array, keepUntil: Instant): boolean {
    const link = this.#links.get(peer)
    if (link?.isOpen !== true) return false
    // From here on nothing writes to the link or ends it, not even a change of the secret.
    this.#links.delete(peer)
    this.#toRenew = []
    this.kept ??= new Promise((resolve) => this.#options.clock.setTimer(keepUntil, resolve))
    return link.sendLast(frame)
  }

  verify(peer: PeerId, address: Address): void {
    if (this.#isClosed) return
    const { transport, counters, handle } = this.#options
    const report = (refused: boolean) => {
      counters.verifications++
      if (refused) counters.refusals++
      handle({ type: 'verified', peer, address, refused })
    }
    if (
      !transport.showsCrash ||
      !this.#believesClosedPort(peer, address) ||
      this.#verifying >= maxVerifications
    ) {
      this.#options.clock.soon(() => report(false))
      return
    }
    this.#verifying++
    void isRefused(address)
      .catch(() => false)
      .then((refused) => {
        this.#verifying--
        report(refused)
      })
  }

  /** Closes all links. Resolves when their queued frames are written or dropped. */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#renewing?.disarm()
    for (const link of [...this.#links.values()]) link.end()
    await Promise.all(this.#ending)
  }

  /**
   * Whether this machine's kernel had the peer's sockets. A DHCP server may give the address
   * of a running peer to another device, or to this machine. So an address of this machine counts
   * only if it already was one when the link was dialled.
   */
  #believesClosedPort(peer: PeerId, address: Address): boolean {
    if (isOnLoopback(address)) return true
    return this.#localPeers.has(peer) && isOnThisMachine(address)
  }

  /**
   * Writes after the step that sent the frames. While a message is being published, the write waits
   * until the end of the event-loop iteration, so that the published message arrives first and the
   * receiver does not report it as missing.
   */
  #afterStep(write: () => void): void {
    const { clock, gossip } = this.#options
    queueMicrotask(() => (gossip?.isPublishing === true ? clock.soon(write) : write()))
  }

  #renewNext(): void {
    this.#renewing?.disarm()
    this.#renewing = undefined
    const link = this.#toRenew.find(({ isOpen }) => isOpen)
    if (this.#isClosed || link === undefined) return
    this.#toRenew = this.#toRenew.filter((other) => other !== link)
    const { clock } = this.#options
    const disarm = clock.setTimer(clock.now() + renewalMs, () => this.#renewNext())
    this.#renewing = { peer: link.peer, disarm }
    link.end()
  }

  #forget(link: Link): void {
    if (this.#links.get(link.peer) === link) this.#links.delete(link.peer)
    const ending = link.ended().finally(() => this.#ending.delete(ending))
    this.#ending.add(ending)
  }
}
