/**
 * Tells whether many members are joining the cluster together. Peers that all broadcast need a link
 * between every pair, and those handshakes would take the processor time that the joiners need.
 */
import type { Instant } from '@quorate/kernel'
import { isGone } from '../members/is-gone.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags } from '../wire/tags.ts'

/** A crowd is this many members without a session, in a group of at least `minMembers`. */
const minJoiners = 4
const minMembers = 9

/** Messages need no cluster, so they do not wait for one that fails to start. */
const maxWaitMs = 30_000
const lookEveryMs = 100

export class JoiningCrowd {
  readonly #parts: Pick<ClusterParts, 'membership' | 'state'>
  #since: Instant | undefined
  #lookAt: Instant = Number.NEGATIVE_INFINITY

  constructor(parts: Pick<ClusterParts, 'membership' | 'state'>) {
    this.#parts = parts
  }

  exists(now: Instant): boolean {
    if (now >= this.#lookAt) {
      this.#lookAt = now + lookEveryMs
      this.#since = this.#look() ? (this.#since ?? now) : undefined
    }
    return this.#since !== undefined && now < this.#since + maxWaitMs
  }

  #look(): boolean {
    const { membership, state } = this.#parts
    const live = membership.members().filter((member) => !isGone(member))
    const awaitsCluster = live.some(({ tags }) => {
      const { clusterId, expect, isAuto } = decodeTags(tags)
      return clusterId !== undefined || expect !== undefined || isAuto === true
    })
    const joiners = live.filter(({ id }) => state.sessions.of(id) === undefined)
    return awaitsCluster && live.length >= minMembers && joiners.length >= minJoiners
  }
}
