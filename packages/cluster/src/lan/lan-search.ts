/**
 * Keeps a peer with `expect` on a LAN from starting a second cluster. It first searches for members.
 * Any member shows that a cluster exists, even a learner whose voters are all down.
 */
import {
  type Address,
  type Instant,
  isDue,
  type PeerId,
  safetyPeriodOf,
  type Timing,
} from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { Guard } from '../bootstrap/guard.ts'
import type { ClusterInput } from '../contract/cluster.ts'
import { isGone } from '../members/is-gone.ts'
import { decodeTags } from '../wire/tags.ts'

/** How long a member may need to answer: it may hold back its multicast answer for a second. */
export const answerTimeMs = 1_200

/** A device takes such an address while it waits for its lease, and hears no member from there. */
const linkLocal = { prefix: '169.254.', searchMs: 60_000 }

export class LanSearch implements Guard {
  /** The end of the current interval; undefined once the search is over. */
  deadline: Instant | undefined
  /** This peer's current address. */
  address: Address | undefined
  readonly #id: PeerId
  readonly #timing: Timing
  /** The clusters that were seen on a disk, and so outlast a power cut. */
  readonly #stored = new Set<string>()
  readonly #needsOthers: boolean
  #searchedMs = 0

  constructor(id: PeerId, timing: Timing, needsOthers: boolean, address?: Address) {
    this.address = address
    this.#id = id
    this.#timing = timing
    this.#needsOthers = needsOthers
  }

  get #isOver(): boolean {
    // A longer search would let more devices gather, and twice `expect` of them refuse to bootstrap.
    if (this.#needsOthers) return this.#searchedMs >= answerTimeMs
    const leastMs = this.address?.startsWith(linkLocal.prefix) ? linkLocal.searchMs : 0
    return this.#searchedMs >= Math.max(leastMs, safetyPeriodOf(this.#timing))
  }

  onInput(input: ClusterInput, now: Instant): boolean {
    if (input.type === 'tick') this.tick(now)
    if (input.type === 'moved') this.address = input.address
    const restarts = input.type === 'start' || input.type === 'moved' || input.type === 'offline'
    if (restarts) this.restart(now)
    return restarts
  }

  restart(now: Instant): void {
    this.#searchedMs = 0
    this.deadline = now + this.#timing.probeIntervalMs
  }

  /** Counts intervals instead of elapsed time, because a stalled process hears no answer. */
  tick(now: Instant): void {
    if (!isDue(this.deadline, now)) return
    const { probeIntervalMs } = this.#timing
    this.#searchedMs += probeIntervalMs
    this.deadline = this.#isOver ? undefined : now + probeIntervalMs
  }

  choose(waiting: readonly PeerId[], members: readonly Member[]): readonly PeerId[] {
    if (waiting.length === 0) return []
    let seesCluster = false
    for (const member of members) {
      const { clusterId, isDurable, isLost } = decodeTags(member.tags)
      if (clusterId === undefined || member.id === this.#id || isGone(member)) continue
      // Only a cluster in memory gets lost. `RebootstrapGuard` decides when it may be replaced.
      if (isLost) this.#stored.delete(clusterId)
      else if (isDurable) this.#stored.add(clusterId)
      else seesCluster = true
    }
    return this.#isOver && !seesCluster && this.#stored.size === 0 ? waiting : []
  }
}
