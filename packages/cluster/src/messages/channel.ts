/** What a peer keeps for the exchange of messages with one other member. */
import type { Instant, PeerId, Timing } from '@quorate/kernel'
import { checkMs } from './check-timer.ts'
import { Inflow } from './inflow.ts'
import type { Outflow } from './outflow.ts'

/** The checks without progress before the first probe, and the most between two probes. */
const firstProbeChecks = 5
const maxProbeChecks = 16

/** A receiver that takes nothing for this long, or for two election timeouts, paces no sender. */
export const minStallMs = 2_000

/** The most that waits for one receiver. The queues share the bytes of a broadcast. */
const maxQueuedBytes = 32 * 2 ** 20
const maxStalledBytes = 4 * 2 ** 20

export class Channel {
  readonly peer: PeerId
  readonly inflow = new Inflow()
  outflow: Outflow
  /** The boot counter of the member's latest known run; 0 if there is none. */
  boot = 0
  /** Of how many broadcasts this run of the member knows, or will know from its queue. */
  broadcastsSeen = 0
  /** These many broadcasts can only be reported as lost: an earlier run may have got them. */
  broadcastsPassed = 0
  /** Whether this run of the member was last known to be dead or to have left. */
  isGone = false
  /** Whether the member's latest packet says that it has a handler. */
  hasHandler = false
  /** Whether this peer has sent the member a one-way batch or a kept broadcast. */
  hasOneWay = false
  /** The time of the latest one-way batch. The member may have restarted before it. */
  oneWayAt: Instant | undefined
  /** Whether this run of the member is known to broadcast, and whether a piece has shown that. */
  isBroadcaster = false
  hasHeardBroadcast = false
  /** The highest id of a request that was reported as failed. */
  failedRequest = 0
  /**
   * For how many checks the member has acknowledged nothing new, and has sent nothing at all, while
   * messages waited. Unlike time, checks do not pass while this peer itself is stalled.
   */
  quietChecks = 0
  silentChecks = 0
  /** Likewise without any acknowledgement, which also counts if only the way to the member is broken. */
  unansweredChecks = 0
  heardAt: Instant = Number.NEGATIVE_INFINITY
  hasDialFailed = false
  /** The relay of the latest piece. */
  #relay: PeerId | undefined
  #quietSince: Instant = 0
  #probeAt = firstProbeChecks

  constructor(peer: PeerId, outflow: Outflow) {
    this.peer = peer
    this.outflow = outflow
  }

  /** Whether an acknowledgement is overdue. A healthy receiver sends one at each of its checks. */
  get isLate(): boolean {
    return this.quietChecks > 2 && this.outflow.isInFlight
  }

  isStalled({ stickinessMs }: Timing): boolean {
    return this.quietChecks * checkMs >= Math.max(minStallMs, 2 * stickinessMs)
  }

  hasRoom(timing: Timing): boolean {
    return this.outflow.queuedBytes < (this.isStalled(timing) ? maxStalledBytes : maxQueuedBytes)
  }

  /**
   * Whether pieces may leave through this relay, or directly. On a new route, they would overtake those
   * in flight, which the receiver would then drop. So they wait, unless the old route seems broken.
   */
  takeRoute(relay: PeerId | undefined, now: Instant): boolean {
    const isBroken = this.quietChecks >= firstProbeChecks && now >= this.#quietSince + minStallMs
    if (!this.outflow.isInFlight || isBroken) this.#relay = relay
    return this.#relay === relay
  }

  onProgress(): void {
    this.quietChecks = 0
    this.#probeAt = firstProbeChecks
  }

  /** Counts one check. Returns whether a probe is due; the pauses between probes grow. */
  check(now: Instant): boolean {
    if (this.outflow.isSettled) return false
    if (this.quietChecks === 0) this.#quietSince = now - checkMs
    this.silentChecks++
    this.unansweredChecks++
    if (++this.quietChecks < this.#probeAt) return false
    this.#probeAt = this.quietChecks + Math.min(this.quietChecks, maxProbeChecks)
    return true
  }
}
