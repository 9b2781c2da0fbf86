/** Tells from the member list which members a message can go to. */
import { decodeTags, messageBits } from '@quorate/cluster'
import { forgetOldest, type Instant, type PeerId } from '@quorate/kernel'
import type { PeerHost } from '../contract/peer-host.ts'

/** A new member's message may arrive this long before its record. */
const maxUnlistedMs = 5_000
const maxUnlisted = 1_024

export class Recipients {
  readonly #host: Pick<PeerHost, 'id' | 'cluster' | 'clock'>
  /** When each sender that gossip had not listed was last heard. */
  readonly #unlisted = new Map<PeerId, Instant>()

  constructor(host: Pick<PeerHost, 'id' | 'cluster' | 'clock'>) {
    this.#host = host
  }

  onHeard(from: PeerId): void {
    if (this.#host.cluster.membership.get(from) !== undefined) return
    this.#unlisted.set(from, this.#host.clock.now())
    forgetOldest(this.#unlisted, maxUnlisted)
  }

  /** Why nothing can be sent to this id; undefined if something can. */
  refusalOf(to: PeerId): 'gone' | undefined {
    const { id, cluster, clock } = this.#host
    if (to === id) return undefined
    const member = cluster.membership.get(to)
    if (member === undefined)
      return clock.now() < (this.#unlisted.get(to) ?? -Infinity) + maxUnlistedMs
        ? undefined
        : 'gone'
    return member.status === 'dead' || member.status === 'left' ? 'gone' : undefined
  }

  /** The members that take requests, with this peer. */
  list(): PeerId[] {
    const { id: self, cluster } = this.#host
    const members = cluster.membership.members()
    const others = members.filter(
      ({ id, tags }) => !this.refusalOf(id) && !decodeTags(tags).isDraining,
    )
    return [...new Set([self, ...others.map(({ id }) => id)])]
  }

  hasHandlers(id: PeerId): boolean {
    const tags = this.#host.cluster.membership.get(id)?.tags
    return (((tags && decodeTags(tags).messageBits) ?? 0) & messageBits.takesBroadcasts) !== 0
  }
}
