/**
 * Answers "what may still be running?" for every way of starting a cluster. It keeps one table of
 * addresses and what was last found there. Each rule names its addresses in every step, for as long
 * as it needs them, and decides for itself which findings allow a start:
 *
 * - `'auto'` calls `examine`, which polls the addresses with datagrams and probes the silent ones for
 *   a refused connection. Each finding dates from when it was asked for, so a late answer never looks
 *   newer than it is.
 * - `expect` calls `probe`, which sends no polls.
 */
import {
  type Address,
  earliest,
  type Instant,
  isLargeGroup,
  type PeriodTiming,
  type ProbeResult,
  safeShareMs,
  safetyPeriodOf,
  type Timing,
} from '@quorate/kernel'
import type { ClusterInput, ProbeEffect } from '../contract/cluster.ts'
import type { Component } from '../routing/component.ts'
import type { ReplicaStatus } from '../wire/replica-status.ts'

export interface Finding {
  readonly address: Address
  readonly askedAt: Instant
  /** Undefined if the address refused a connection. */
  readonly status: ReplicaStatus | undefined
  /** Whether the replica promised to stay idle. */
  readonly hasPromised: boolean
}

export interface CensusResult {
  readonly findings: readonly Finding[]
  /** The addresses that have neither answered nor refused a connection lately. */
  readonly silent: readonly Address[]
}

interface Target {
  /** Whether a rule has named it in this step. */
  isWanted: boolean
  finding: Finding | undefined
  /** When the next poll is due. Undefined if the address is only probed. */
  pollAt: Instant | undefined
  /** How many polls were sent since the last answer. */
  unanswered: number
  /** How long the latest answer took. */
  answerMs?: number
  /** The latest result of a probe. It stays in force while the next probe runs. */
  probed: ProbeResult | undefined
  /** When the running probe began. */
  probedAt: Instant | undefined
  /** The earliest time of the next probe. */
  probeAt: Instant
}

export interface CensusOptions {
  readonly timing: Pick<Timing, 'probeIntervalMs' | 'probeTimeoutMs' | 'driftBound'> & PeriodTiming
  readonly poll: (address: Address) => void
  readonly probe: (effect: ProbeEffect) => void
  /** Makes the census work in this step, and every rule name its addresses again in the next. */
  readonly onWanted?: () => void
}

/** How often a finding is renewed within the time that it stays valid. */
const renewals = 8

/** Each probe holds a socket. */
const maxProbes = 256

/** A process may start at any time, so an address that is not polled is probed again. */
const repeatIntervals = 5

/**
 * How long a replica promises to stay idle after a poll. A replica whose event loop stalls for longer
 * makes a claim start over.
 */
export function promiseMsOf(timing: CensusOptions['timing']): number {
  return Math.max(safetyPeriodOf(timing) / 2, renewals * timing.probeTimeoutMs)
}

export class Census implements Component {
  readonly #options: CensusOptions
  readonly #targets = new Map<Address, Target>()
  #since: Instant = Number.NEGATIVE_INFINITY
  #deadline: Instant | undefined
  /** How long the slower of the recent answers took. */
  #answerMs = 0

  constructor(options: CensusOptions) {
    this.#options = options
  }

  /** How long a finding counts. A promise in it lasts at least as long. */
  get validMs(): number {
    const { timing } = this.#options
    return safeShareMs(promiseMsOf(timing), timing.driftBound)
  }

  /** When the next poll or probe is due. */
  deadline(): Instant | undefined {
    return this.#deadline
  }

  dueAt(now: Instant): Instant | undefined {
    return this.#targets.size > 0 ? now : undefined
  }

  /** Discards all findings, and whatever is still under way. */
  restart(now: Instant): void {
    this.#since = now
    for (const target of this.#targets.values()) {
      target.finding = undefined
      if (target.pollAt !== undefined) target.pollAt = now
      target.unanswered = 0
    }
  }

  /** Sends the polls that are due to these addresses, and returns what is known about them. */
  examine(addresses: ReadonlySet<Address>, now: Instant): CensusResult {
    const oldest = now - this.validMs
    const findings: Finding[] = []
    const silent: Address[] = []
    for (const address of addresses) {
      const target = this.#want(address, now)
      if (now >= (target.pollAt ?? now)) this.#poll(address, target, now)
      const { finding } = target
      if (finding !== undefined && finding.askedAt > oldest) findings.push(finding)
      else silent.push(address)
    }
    return { findings, silent }
  }

  /** Has these addresses probed repeatedly. `resultAt` returns the results. */
  probe(addresses: Iterable<Address>, now: Instant): void {
    for (const address of addresses) this.#want(address, now)
  }

  /** What the latest probe found at an address that has been wanted ever since. */
  resultAt(address: Address): ProbeResult | undefined {
    return this.#targets.get(address)?.probed
  }

  /** Ends a step: drops the addresses that no rule has named in it, and starts the due probes. */
  work(now: Instant): void {
    const waiting: [Address, Target][] = []
    let free = maxProbes
    this.#deadline = undefined
    for (const [address, target] of this.#targets) {
      if (!target.isWanted) {
        this.#endProbe(address, target)
        this.#targets.delete(address)
        continue
      }
      target.isWanted = false
      this.#deadline = earliest(this.#deadline, target.pollAt)
      if (target.probedAt !== undefined) free--
      // A running replica answers the first poll, so it needs no probe.
      else if (target.pollAt === undefined || target.unanswered > 1) waiting.push([address, target])
    }
    // The longest due goes first, so that repeats cannot starve a long list.
    waiting.sort(([, a], [, b]) => a.probeAt - b.probeAt)
    for (const [address, target] of waiting.slice(0, free)) {
      if (now >= target.probeAt) this.#startProbe(address, target, now)
      else this.#deadline = earliest(this.#deadline, target.probeAt)
    }
  }

  onAnswer(finding: Finding, now: Instant = finding.askedAt): void {
    this.#answerMs = Math.max(now - finding.askedAt, this.#answerMs * (1 - 1 / renewals))
    const target = this.#targets.get(finding.address)
    if (target !== undefined) target.answerMs = now - finding.askedAt
    if (target === undefined || !this.#record(target, finding)) return
    target.unanswered = 0
    this.#endProbe(finding.address, target)
  }

  /** Takes the result of a probe. Only a refusal is a finding: silence may be a partition. */
  onInput(probed: ClusterInput, now: Instant): void {
    if (probed.type !== 'probed') return
    const { address } = probed
    const target = this.#targets.get(address)
    if (target?.probedAt === undefined) return
    target.probed = probed
    if (probed.result === 'silent') return
    const { probedAt } = target
    target.probedAt = undefined
    target.probeAt = this.#nextProbeAt(target, probedAt, now)
    if (probed.result !== 'absent' || probed.isRefused !== true) return
    if (probedAt >= this.#since)
      this.#record(target, { address, askedAt: probedAt, status: undefined, hasPromised: false })
  }

  #want(address: Address, now: Instant): Target {
    // A healthy peer answers a datagram first, so an ordinary start needs no probe.
    const target = this.#targets.get(address) ?? unknown(now + this.#options.timing.probeTimeoutMs)
    this.#targets.set(address, target)
    target.isWanted = true
    this.#options.onWanted?.()
    return target
  }

  #poll(address: Address, target: Target, now: Instant): void {
    const { timing, poll } = this.#options
    poll(address)
    const pauseMs = ++target.unanswered * timing.probeTimeoutMs
    const renewalMs = promiseMsOf(timing) / renewals
    target.pollAt = now + Math.max(this.#slowPauseMs(target), Math.min(pauseMs, renewalMs))
  }

  /**
   * While answers are slow, a poll is not repeated before its own is due. That delays the probe too.
   * One slow address has only a small effect on the others, whose findings must not lapse.
   */
  #slowPauseMs({ answerMs = 0, unanswered }: Target): number {
    if (!isLargeGroup(this.#targets.size + 1)) return 0
    const promiseMs = promiseMsOf(this.#options.timing)
    const othersMs = Math.min(this.#answerMs, promiseMs / renewals)
    const backoffMs = (unanswered - 1) * (promiseMs / renewals)
    // A longer pause would let the finding lapse, and a claim needs all findings at once.
    return Math.min(Math.max(2 * othersMs, 2 * answerMs, backoffMs), promiseMs / 2)
  }

  #startProbe(address: Address, target: Target, now: Instant): void {
    const { timing, probe } = this.#options
    const promiseMs = promiseMsOf(timing)
    // Without polls, a timeout counts as absence, so it must outlast a full accept backlog.
    const connectTimeoutMs = target.pollAt === undefined ? safetyPeriodOf(timing) : promiseMs
    target.probedAt = now
    // Probing a busy replica costs it a handshake.
    target.probeAt = now + promiseMs
    probe({ type: 'probe', address, connectTimeoutMs })
  }

  #nextProbeAt({ pollAt, probed, probeAt }: Target, probedAt: Instant, now: Instant): Instant {
    const { timing } = this.#options
    // Another service logs each probe, and rarely gives up its port.
    if (probed?.result === 'foreign') return now + safetyPeriodOf(timing)
    if (pollAt === undefined) return now + repeatIntervals * timing.probeIntervalMs
    return probed?.result === 'absent' ? probedAt + promiseMsOf(timing) / renewals : probeAt
  }

  #endProbe(address: Address, target: Target): void {
    if (target.probedAt !== undefined) this.#options.probe({ type: 'end-probe', address })
    target.probedAt = undefined
  }

  #record(target: Target, finding: Finding): boolean {
    if (finding.askedAt < Math.max(this.#since, target.finding?.askedAt ?? this.#since))
      return false
    target.finding = finding
    const renewalMs = promiseMsOf(this.#options.timing) / renewals
    if (target.pollAt !== undefined)
      target.pollAt = finding.askedAt + Math.max(renewalMs, this.#slowPauseMs(target))
    return true
  }
}

function unknown(probeAt: Instant): Target {
  const idle = { finding: undefined, pollAt: undefined, probed: undefined, probedAt: undefined }
  return { ...idle, isWanted: true, unanswered: 0, probeAt }
}
