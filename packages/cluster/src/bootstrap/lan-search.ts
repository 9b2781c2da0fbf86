/**
 * Keeps a peer with `expect: 1` on a LAN from starting a second cluster. It first searches for a
 * safety period. Any member shows that a cluster exists, even a learner whose voters are all down.
 */
import { type Instant, isDue, type PeerId, safetyPeriodOf, type Timing } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { isGone } from '../lifecycle/local-status.ts'
import { decodeTags } from '../wire/tags.ts'

export class LanSearch {
  /** The end of the current interval; undefined once the search is over. */
  deadline: Instant | undefined
  readonly #id: PeerId
  readonly #timing: Timing
  /** The clusters that were seen on a disk, and so outlast a power cut. */
  readonly #stored = new Set<string>()
  #searchedMs = 0

  constructor(id: PeerId, timing: Timing) {
    this.#id = id
    this.#timing = timing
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
    const isOver = this.#searchedMs >= safetyPeriodOf(this.#timing)
    this.deadline = isOver ? undefined : now + probeIntervalMs
  }

  /** Returns this peer if it may bootstrap. Of several that wait, the one with the lowest id does. */
  choose(waiting: readonly PeerId[], members: readonly Member[]): PeerId[] {
    let seesCluster = false
    for (const member of members) {
      const { clusterId, isDurable, isLost } = decodeTags(member.tags)
      if (clusterId === undefined || member.id === this.#id || isGone(member)) continue
      // Only a cluster in memory gets lost. `RebootstrapGuard` decides when it may be replaced.
      if (isLost) this.#stored.delete(clusterId)
      else if (isDurable) this.#stored.add(clusterId)
      else seesCluster = true
    }
    const isAlone = this.#stored.size === 0 && !seesCluster
    const isOver = this.#searchedMs >= safetyPeriodOf(this.#timing)
    return isOver && isAlone && waiting.every((id) => id >= this.#id) ? [this.#id] : []
  }
}
