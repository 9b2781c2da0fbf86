/**
 * Finds out what runs at a set of addresses. It polls them with datagrams, and has the silent ones
 * probed for a refused connection. Each finding dates from when it was asked for, so a late answer
 * never looks newer than it is. Several rules share one census: each names its addresses in every
 * step, for as long as it needs them.
 */
import { type Address, earliest, type Instant, safeShareMs, type Timing } from '@quorate/kernel'
import type { ProbeEffect } from '../bootstrap/bootstrap-guard.ts'
import type { ReplicaStatus } from './status.ts'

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
  /** Whether it was examined in this step. */
  isWanted: boolean
  finding: Finding | undefined
  pollAt: Instant
  /** How many polls were sent since the last answer. */
  unanswered: number
  probedAt: Instant | undefined
  /** The earliest time of the next probe. Probing a busy replica costs it a handshake. */
  probeAt: Instant
}

export interface CensusOptions {
  readonly timing: Pick<Timing, 'probeTimeoutMs' | 'sessionTimeoutMs' | 'driftBound'>
  readonly poll: (address: Address) => void
  readonly probe: (effect: ProbeEffect) => void
}

/** How often a finding is renewed within the time that it stays valid. */
const renewals = 8

/**
 * How long a replica promises to stay idle after a poll. A replica whose event loop stalls for longer
 * makes a claim start over.
 */
export function promiseMsOf({ sessionTimeoutMs, probeTimeoutMs }: CensusOptions['timing']): number {
  return Math.max(sessionTimeoutMs / 2, renewals * probeTimeoutMs)
}

export class Census {
  readonly #options: CensusOptions
  readonly #targets = new Map<Address, Target>()
  #since: Instant = Number.NEGATIVE_INFINITY

  constructor(options: CensusOptions) {
    this.#options = options
  }

  /** How long a finding counts. A promise in it lasts at least as long. */
  get validMs(): number {
    const { timing } = this.#options
    return safeShareMs(promiseMsOf(timing), timing.driftBound)
  }

  /** Discards all findings, and whatever is still under way. */
  restart(now: Instant): void {
    this.#since = now
    for (const target of this.#targets.values()) {
      target.finding = undefined
      target.pollAt = now
      target.unanswered = 0
    }
  }

  /** Sends the polls that are due to these addresses, and returns what is known about them. */
  examine(addresses: ReadonlySet<Address>, now: Instant): CensusResult {
    const oldest = now - this.validMs
    const findings: Finding[] = []
    const silent: Address[] = []
    for (const address of addresses) {
      const target = this.#targets.get(address) ?? unexamined(now)
      this.#targets.set(address, target)
      target.isWanted = true
      if (now >= target.pollAt) this.#ask(address, target, now)
      const { finding } = target
      if (finding !== undefined && finding.askedAt > oldest) findings.push(finding)
      else silent.push(address)
    }
    return { findings, silent }
  }

  /** Drops the addresses that no rule has examined in this step. Returns when the next poll is due. */
  endStep(): Instant | undefined {
    let deadline: Instant | undefined
    for (const [address, target] of this.#targets) {
      if (target.isWanted) deadline = earliest(deadline, target.pollAt)
      else {
        this.#targets.delete(address)
        if (target.probedAt !== undefined) this.#options.probe({ type: 'end-probe', address })
      }
      target.isWanted = false
    }
    return deadline
  }

  #ask(address: Address, target: Target, now: Instant): void {
    const { timing, poll, probe } = this.#options
    const promiseMs = promiseMsOf(timing)
    poll(address)
    const pauseMs = (1 + target.unanswered) * timing.probeTimeoutMs
    target.pollAt = now + Math.min(pauseMs, promiseMs / renewals)
    // A running replica answers the first poll, so it needs no probe.
    if (target.unanswered++ === 0 || target.probedAt !== undefined || now < target.probeAt) return
    target.probedAt = now
    target.probeAt = now + promiseMs
    probe({ type: 'probe', address, connectTimeoutMs: promiseMs })
  }

  onAnswer(finding: Finding): void {
    const target = this.#targets.get(finding.address)
    if (target === undefined || !this.#record(target, finding)) return
    target.unanswered = 0
    if (target.probedAt === undefined) return
    target.probedAt = undefined
    this.#options.probe({ type: 'end-probe', address: finding.address })
  }

  /** Takes the end of a probe. Only a refusal counts: silence may be a partition. */
  onProbed(address: Address, isRefused: boolean): void {
    const target = this.#targets.get(address)
    if (target?.probedAt === undefined) return
    const askedAt = target.probedAt
    target.probedAt = undefined
    if (!isRefused) return
    target.probeAt = askedAt
    this.#record(target, { address, askedAt, status: undefined, hasPromised: false })
  }

  #record(target: Target, finding: Finding): boolean {
    if (finding.askedAt < Math.max(this.#since, target.finding?.askedAt ?? this.#since))
      return false
    target.finding = finding
    target.pollAt = finding.askedAt + promiseMsOf(this.#options.timing) / renewals
    return true
  }
}

function unexamined(now: Instant): Target {
  const idle = { finding: undefined, unanswered: 0, probedAt: undefined }
  return { ...idle, isWanted: true, pollAt: now, probeAt: now }
}
