/**
 * Counts the time for which this peer has seen its cluster run, across restarts, and for how much of
 * it each voter has been missing. It counts intervals in which this peer has a session, so it needs no
 * wall clock, and a stall or a sleep adds nothing. A power cut loses the intervals since the last write.
 *
 * A voter is missing while it has no session in the log. The log also shows if it has been back while
 * this peer was off, because its last session is then another one.
 */
import { type Instant, isDue, majority, type PeerId, type Stored } from '@quorate/kernel'
import type { StateEffect } from '@quorate/replicated-state'
import { attainableVoters, fewestTolerant } from '../autopilot/wanted-voters.ts'
import type { VoterHints } from '../connections/voter-hints.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { type StoredAbsence, StoredRunningTime } from '../wire/generated/stored.js'

const valueName = 'running-time'
const intervalMs = 10_000
const youngMs = 600_000
const warningMs = 3_600_000
/** Longer than a weekend or a holiday, after which any majority of the devices must be able to open. */
const overdueMs = 14 * 24 * 3_600_000

/** An absence is stored this rarely, because an SD card wears out. A complete cluster stores nothing. */
const absenceWriteMs = 300_000

export class RunningTime implements Component {
  readonly #parts: ClusterParts
  readonly #hints: VoterHints
  /** The total stops at `youngMs`, and each absence at `overdueMs`. */
  #counted: StoredRunningTime
  #countAt: Instant | undefined
  /** The voters that the last warning named, while it holds. */
  #named = ''

  constructor(parts: ClusterParts, hints: VoterHints, stored: Stored | undefined) {
    this.#parts = parts
    this.#hints = hints
    this.#counted = StoredRunningTime.decode(stored?.values.get(valueName) ?? new Uint8Array(0))
  }

  /** Whether this peer has counted less than ten minutes. It is false if no count is stored. */
  get isYoung(): boolean {
    return this.#counted.ms < youngMs
  }

  /** Whether the voter has been missing for two weeks. */
  isOverdue(voter: PeerId): boolean {
    const absence = this.#counted.absences.find((one) => one.voter === voter)
    return absence?.ms === overdueMs && absence.lastSession === this.#lastSessionOf(voter)
  }

  deadline(): Instant | undefined {
    return this.#countAt
  }

  onState(effect: StateEffect, now: Instant): void {
    if (effect.type === 'session') this.#countAt ??= now + intervalMs
    else if (effect.type === 'abandoned') this.#counted = { ms: 0, absences: [] }
  }

  work(now: Instant): void {
    if (!isDue(this.#countAt, now)) return
    this.#countAt = now + intervalMs
    const { state, localStatus, context } = this.#parts
    // Without a session, the cluster may be down, and the local state may be out of date.
    if (state.session?.isAlive(now) !== true) return
    const before = this.#counted
    const voters = state.configuration?.voters ?? []
    const absences = voters
      .filter((voter) => state.sessions.of(voter) === undefined)
      .map((voter) => this.#lengthened(voter))
    this.#counted = { ms: Math.min(before.ms + intervalMs, youngMs), absences }
    const isWriteDue = ({ voter, ms }: StoredAbsence) =>
      ms > 0 &&
      ms % absenceWriteMs === 0 &&
      !before.absences.some((one) => one.voter === voter && one.ms === ms)
    if ((before.ms < youngMs || absences.some(isWriteDue)) && !localStatus.isFull)
      context.store(valueName, StoredRunningTime.encode(this.#counted))
    this.#warn(voters)
  }

  #lengthened(voter: PeerId): StoredAbsence {
    const lastSession = this.#lastSessionOf(voter)
    const known = this.#counted.absences.find((one) => one.voter === voter)
    const ms = known?.lastSession === lastSession ? Math.min(known.ms + intervalMs, overdueMs) : 0
    return { voter, lastSession, ms }
  }

  #lastSessionOf(voter: PeerId): string {
    const last = [...this.#parts.state.sessions.openings()].find(({ peer }) => peer === voter)
    return last === undefined ? '' : `${last.boot.nonce} ${last.number}`
  }

  #warn(voters: readonly PeerId[]): void {
    const missing = this.#counted.absences.filter(({ ms }) => ms >= warningMs)
    const isTolerant = voters.length - missing.length > majority(voters.length)
    const names = missing.map(({ voter }) => this.#hints.of(voter)?.name ?? voter)
    const named = isTolerant ? '' : names.join(', ')
    if (named === this.#named) return
    this.#named = named
    if (named === '') return
    const left = attainableVoters(voters.length, voters.length - missing.length)
    const shrink =
      left < fewestTolerant
        ? ''
        : `; if they will not return, run \`quorate voters ${left}\`, which removes their votes`
    const text =
      `one more failure stops the cluster, which has been without ${names.length} of its ${voters.length} ` +
      `voters for an hour: ${named}; switch each missing device on, or add a new one in its place${shrink}`
    this.#parts.context.push({ type: 'replication-warning', text })
  }
}
