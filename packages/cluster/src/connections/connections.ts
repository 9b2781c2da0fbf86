/**
 * The connection manager: tracks which peers this peer reaches, by a direct link or through a
 * relay. The state machines see both as an open link.
 */
import type { Election } from '@quorate/election'
import {
  earliest,
  type Instant,
  type NetworkInput,
  type PeerId,
  type Timing,
} from '@quorate/kernel'
import type { Membership } from '@quorate/membership'
import type { InboundBoot, Inbox } from '../routing/inbox.ts'
import { routeLinks } from '../routing/route-links.ts'
import type { StepContext } from '../routing/step-context.ts'
import { encodeFrame } from '../wire/frame.ts'
import type { Detour } from '../wire/generated/frame.js'
import { Boots } from './boots.ts'
import { type LinkEffect, Links } from './links.ts'
import { Relay, type RelayedFrame } from './relay.ts'

export interface ConnectionsOptions {
  readonly id: PeerId
  readonly timing: Timing
  readonly bootCounter: number
  readonly context: StepContext
  readonly inbox: Inbox
  readonly membership: Pick<Membership, 'get' | 'members'>
  readonly election: Pick<Election, 'reign'>
  readonly clusterId: () => string | undefined
}

export class Connections {
  readonly #options: ConnectionsOptions
  readonly #links: Links
  readonly #boots: Boots
  readonly #relay: Relay

  constructor(options: ConnectionsOptions) {
    this.#options = options
    const { timing, bootCounter, context, inbox, membership, election } = options
    const links = new Links({
      memberOf: (peer) => membership.get(peer),
      bootOf: (peer) => inbox.bootOf(peer),
    })
    this.#links = links
    const latestBootOf = (peer: PeerId) => links.latestBootOf(peer)
    this.#boots = new Boots({ bootCounter, context, links: this, inbox, latestBootOf })
    this.#relay = new Relay({
      timing,
      bootCounter,
      links,
      isAlive: (peer, boot) => this.#isAlive(peer, boot),
      isSilent: (peer, now) => (election.reign?.silentMs(peer, now) ?? 0) >= 3 * timing.beatMs,
      others: () => membership.members().map(({ id }) => id),
      demand: (peer, now) => this.demand(peer, now),
      send: (to, message) => this.#sendRelayed(to, message),
      mark: (mark) => context.mark(mark),
      onReachability: (peer, isReached) =>
        this.#route([{ type: isReached ? 'opened' : 'closed', peer }]),
    })
  }

  isOpen(peer: PeerId): boolean {
    return this.#links.isOpen(peer) || this.#relay.via(peer) !== undefined
  }

  /** Whether there is evidence that `peer` crashed, and no link to it has opened since. */
  hasCrashed(peer: PeerId): boolean {
    return this.#boots.crashed.has(peer)
  }

  on(input: Extract<NetworkInput, { peer: PeerId }>, now: Instant): void {
    for (const effect of this.#links.on(input, now)) {
      const { type, peer } = effect
      if (type === 'opened' || type === 'crashed') this.#relay.end(peer)
      else if (type === 'closed') this.#relay.closed(peer)
      if (type !== 'closed' || !this.isOpen(peer)) this.#route([effect])
    }
  }

  onBoot(peer: PeerId, inbound: InboundBoot): void {
    this.#boots.on(peer, inbound)
  }

  /** Handles a relay message. Returns the relayed frame, if it carries one for this peer. */
  onRelayed(from: PeerId, message: Detour, now: Instant): RelayedFrame | undefined {
    return this.#relay.on(from, message, now)
  }

  tick(now: Instant): void {
    this.#route(this.#links.tick(now))
    this.#relay.tick(now)
  }

  deadline(): Instant | undefined {
    const isLeading = this.#options.election.reign !== undefined
    return earliest(this.#links.deadline(), this.#relay.deadline(isLeading))
  }

  /**
   * Sends a frame, or publishes it over pubsub if `to` is undefined. Without a route the frame is
   * dropped and a link is requested for later frames.
   */
  send(to: PeerId | undefined, bytes: Uint8Array, now: Instant): void {
    const { context } = this.#options
    if (to === undefined) context.push({ type: 'publish', bytes })
    else if (this.#relay.carry(to, bytes)) return
    else if (this.#links.isOpen(to)) context.push({ type: 'frame', to, bytes })
    else this.demand(to, now)
  }

  /** Sets the peers to keep links to. */
  want(peers: ReadonlySet<PeerId>, now: Instant): void {
    this.#route(this.#links.want(peers, now))
  }

  /** Requests a temporary link. */
  demand(peer: PeerId, now: Instant): void {
    this.#route(this.#links.demand(peer, now))
  }

  /** Called when the peer is seen alive. */
  retryNow(peer: PeerId, now: Instant): void {
    this.#boots.seenAlive(peer)
    this.#route(this.#links.retryNow(peer, now))
  }

  /** Called when the peer is declared dead. */
  recheck(peer: PeerId): void {
    this.#links.recheck(peer)
  }

  /**
   * Crash evidence applies to one process run and may be wrong, so a peer that contradicts it
   * counts as alive.
   */
  #isAlive(peer: PeerId, boot = 0): boolean {
    const { id, inbox, membership } = this.#options
    const status = membership.get(peer)?.status
    const hasCrashed = this.#boots.crashed.get(peer) === false && boot <= inbox.bootOf(peer)
    return peer !== id && (status === 'alive' || status === 'suspect') && !hasCrashed
  }

  #sendRelayed(to: PeerId, message: Uint8Array): void {
    const { context, clusterId, bootCounter } = this.#options
    const parts = [{ room: 'detour', message }] as const
    const bytes = encodeFrame({ clusterId: clusterId(), bootCounter, parts })
    context.push({ type: 'frame', to, bytes })
  }

  #route(effects: readonly LinkEffect[]): void {
    routeLinks(this.#options.context, effects, this.#boots)
  }
}
