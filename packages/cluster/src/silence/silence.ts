/** Computes the state of this peer, and looks up its rules in the table. */
import { type Instant, never, type PeerId } from '@quorate/kernel'
import type { ClusterInput } from '../contract/cluster.ts'
import { maxElectionTimeoutMs } from '../load/election-timeout.ts'
import type { Load } from '../load/load.ts'
import type { BaseParts } from '../routing/base-parts.ts'
import type { Component } from '../routing/component.ts'
import { type PeerRules, type PeerState, peerTable } from './table.ts'
import { recoveryMs } from './thresholds.ts'

type Parts = BaseParts & {
  readonly load: Load
  readonly localStatus: { readonly invited: readonly PeerId[] }
}

/** For how long stalls are expected after the last sign. They can delay the next one. */
const expectedStallsMs = 3_000

export class Silence implements Component {
  /** When this peer last redialled a silent link. That counts as an outage. */
  stalledAt: Instant = never
  /** The time of the current step. */
  now: Instant = never
  readonly #parts: Parts
  #electionTimeoutMs: number | undefined
  #stallsUntil: Instant = never
  #expectedStalls = false
  #isNew = true

  constructor(parts: Parts) {
    this.#parts = parts
  }

  get state(): PeerState {
    const { membership, load } = this.#parts
    if (membership.isolation.isCutOff) return 'cutOff'
    const isSlow = load.isOverloaded
    const isBusy = load.isJoining || (isSlow && load.hasUrgentWork)
    if (this.now >= this.recoversAt) return isBusy ? 'busy' : isSlow ? 'slow' : 'healthy'
    // One member's link may stall again and again, and that leaves no backlog.
    return isBusy || (isSlow && this.isInOutage) ? 'backlogged' : 'recovering'
  }

  /** Whether this peer is cut off, or was a moment ago. */
  get isInOutage(): boolean {
    const { membership, timing } = this.#parts
    const { isCutOff, heardAgainAt } = membership.isolation
    return isCutOff || this.now < heardAgainAt + recoveryMs(timing)
  }

  get rules(): PeerRules {
    return peerTable[this.state]
  }

  /** Whether spare dials wait, and with them all work that needs a new connection. */
  get shedsWork(): boolean {
    return this.rules.dial !== 'all'
  }

  /** When the latest outage stops counting. */
  get recoversAt(): Instant {
    const { membership, timing } = this.#parts
    return Math.max(membership.isolation.heardAgainAt, this.stalledAt) + recoveryMs(timing)
  }

  /** Tells the election of overload. A session must outlast more than two election timeouts. */
  begin(now: Instant): void {
    const { membership, election, state, load, localStatus, timing, context } = this.#parts
    this.now = now
    const longMs = Math.min(timing.sessionTimeoutMs / 3, maxElectionTimeoutMs)
    // Membership misses the short stalls that fall between its timers.
    const isOverloaded = membership.isOverloaded(now) || election.isStalledByWork(now)
    const canGrow = longMs > timing.electionTimeoutMs
    // A new process compiles the code of a term as it runs it. Under overload, that outlasts a lease.
    this.#isNew &&= state.session === undefined
    const isCold = isOverloaded && this.#isNew
    // So do the handshakes with a crowd of learners, and their backlog after an outage.
    const isLinking = now < load.linkingUntil || localStatus.invited.length > 0
    if (isCold || (load.isOverloaded && (isLinking || this.isInOutage)))
      this.#stallsUntil = now + expectedStallsMs
    const expectsStalls = canGrow && now < this.#stallsUntil
    const isNeeded = isOverloaded || expectsStalls || this.state === 'backlogged'
    const electionTimeoutMs = isNeeded && canGrow ? longMs : undefined
    if (electionTimeoutMs === this.#electionTimeoutMs && expectsStalls === this.#expectedStalls)
      return
    this.#electionTimeoutMs = electionTimeoutMs
    this.#expectedStalls = expectsStalls
    context.to('election', {
      type: 'overload',
      ...(electionTimeoutMs && { electionTimeoutMs }),
      ...(expectsStalls && { expectsStalls }),
    })
  }

  /** The garbage collector stalls a process in which thousands of calls wait. */
  onInput(input: ClusterInput, now: Instant): void {
    if (input.type === 'excess-calls') this.#stallsUntil = now + expectedStallsMs
  }
}
