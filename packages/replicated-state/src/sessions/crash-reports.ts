/**
 * Ends the session of a crashed process without waiting for its timeout. The leader ends it at once
 * when a majority of the voters has first-hand evidence that the process run is over, and no
 * keep-alive has arrived since. One voter is not enough, because its own network may mislead it.
 */
import { forgetOldest, type Instant, majority, type PeerId, type Timing } from '@quorate/kernel'
import type { LeaderRoute } from '../client/leader-route.ts'
import type { Outbox } from '../outbox.ts'
import type { Session, Sessions } from './sessions.ts'

/** This peer's own crash evidence, which it reports to the leader. */
export class CrashEvidence {
  readonly #leaderRoute: LeaderRoute
  readonly #outbox: Outbox
  readonly #timing: Timing
  /** For each peer, the highest boot counter that is known to have ended. */
  readonly #boots = new Map<PeerId, number>()
  /**
   * When sessions were last checked, and whether any was reported, in which case reporting repeats.
   */
  #checkedAt: Instant | undefined
  #isReporting = false
  #generation = -1

  constructor(route: LeaderRoute, outbox: Outbox, timing: Timing) {
    this.#leaderRoute = route
    this.#outbox = outbox
    this.#timing = timing
  }

  onCrashed(peer: PeerId, bootCounter: number): void {
    this.#boots.set(peer, Math.max(bootCounter, this.#boots.get(peer) ?? 0))
    forgetOldest(this.#boots, maxEvidence)
    this.#checkedAt = undefined
  }

  onNotCrashed(peer: PeerId): void {
    this.#boots.delete(peer)
    // With no evidence left, no report is due.
    if (this.#boots.size === 0) this.#isReporting = false
  }

  /** The copy has gained a session. If the holder has crashed already, the next flush reports it. */
  onSessionOpened(peer: PeerId): void {
    if (this.#boots.has(peer)) this.#checkedAt = undefined
  }

  /** A snapshot has replaced all sessions, so the next flush checks them again. */
  onInstalled(): void {
    this.#checkedAt = undefined
  }

  /**
   * Reports to the leader as long as the local copy holds a session of a crashed process run.
   * The leader counts no learner's report.
   */
  flush(now: Instant, sessions: Sessions, isLearner = false): void {
    if (isLearner) this.#checkedAt = undefined
    if (isLearner || this.#boots.size === 0 || !this.#leaderRoute.isReachable) return
    const { generation } = this.#leaderRoute
    // Old crashes accumulate, so do not scan them in every step.
    const dueAt = this.#checkedAt === undefined ? now : this.#checkedAt + this.#pauseMs()
    if (generation === this.#generation && now < dueAt) return
    this.#isReporting = false
    for (const [peer, bootCounter] of this.#boots) {
      const session = sessions.of(peer)
      if (session === undefined || session.id.boot.counter > bootCounter) continue
      this.#isReporting = true
      this.#outbox.mark('crash-reported')
      this.#leaderRoute.send({ type: 'crash', peer, bootCounter })
    }
    this.#generation = generation
    this.#checkedAt = now
  }

  deadline(): Instant | undefined {
    if (!this.#isReporting || this.#checkedAt === undefined) return undefined
    return this.#leaderRoute.isReachable ? this.#checkedAt + this.#pauseMs() : undefined
  }

  #pauseMs(): number {
    return 2 * this.#timing.heartbeatMs
  }
}

const maxEvidence = 1_024

interface Report {
  readonly bootCounter: number
  readonly at: Instant
}

/** What the voters have reported to this leader. */
export class CrashReports {
  /**
   * How long a report counts. Voters repeat valid reports, so an old one may have been withdrawn.
   */
  readonly #countedMs: number
  /** Reports by crashed peer and then by voter. The most recently reported peer is last. */
  readonly #reports = new Map<PeerId, Map<PeerId, Report>>()

  constructor(timing: Timing) {
    this.#countedMs = 10 * timing.heartbeatMs
  }

  /** The number of peers that are reported as crashed. */
  get size(): number {
    return this.#reports.size
  }

  onReport(voter: PeerId, peer: PeerId, report: Report): void {
    const reports = this.#reports.get(peer) ?? new Map<PeerId, Report>()
    reports.set(voter, report)
    this.#reports.delete(peer)
    this.#reports.set(peer, reports)
    this.#forgetOld(report.at)
  }

  /** Discards the reports about a peer that has been heard from. Only later reports count. */
  onHeard(peer: PeerId): void {
    this.#reports.delete(peer)
  }

  /** Whether a majority of the voters reports that the session's process run has ended. */
  isOver({ id }: Session, voters: readonly PeerId[], now: Instant): boolean {
    const reports = this.#reports.get(id.peer)
    if (reports === undefined) return false
    let count = 0
    for (const voter of voters) {
      const report = reports.get(voter)
      if (report === undefined || report.bootCounter < id.boot.counter) continue
      if (now - report.at <= this.#countedMs) count++
    }
    return voters.length > 0 && count >= majority(voters.length)
  }

  /** Most crashed peers are never heard from again, and a leader may lead for months. */
  #forgetOld(now: Instant): void {
    for (const [peer, reports] of this.#reports) {
      for (const { at } of reports.values()) if (now - at <= this.#countedMs) return
      this.#reports.delete(peer)
    }
  }
}
