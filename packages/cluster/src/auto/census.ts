/**
 * Finds out what runs at a set of addresses. It polls them with datagrams, and has the silent ones
 * probed for a refused connection. Each finding dates from when it was asked for, so a late answer
 * never looks newer than it is.
 */
import { type Address, earliest, type Instant, type Timing } from '@quorate/kernel'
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

interface Target {
  finding: Finding | undefined
  pollAt: Instant
  /** How many polls were sent since the last answer. */
  unanswered: number
  probedAt: Instant | undefined
  /** The earliest time of the next probe. Probing a busy replica costs it a handshake. */
  probeAt: Instant
}

export interface CensusOptions {
  readonly timing: Pick<Timing, 'probeTimeoutMs' | 'sessionTimeoutMs'>
  readonly poll: (address: Address, now: Instant) => void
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
  #deadline: Instant | undefined

  constructor(options: CensusOptions) {
    this.#options = options
  }

  get deadline(): Instant | undefined {
    return this.#deadline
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

  /** Sets the addresses to examine, and sends the polls that are due. */
  examine(addresses: ReadonlySet<Address>, now: Instant): void {
    const { timing, poll, probe } = this.#options
    const promiseMs = promiseMsOf(timing)
    for (const [address, { probedAt }] of this.#targets) {
      if (addresses.has(address)) continue
      this.#targets.delete(address)
      if (probedAt !== undefined) probe({ type: 'end-probe', address })
    }
    this.#deadline = undefined
    for (const address of addresses) {
      const target = this.#targets.get(address) ?? unexamined(now)
      this.#targets.set(address, target)
      if (now >= target.pollAt) {
        poll(address, now)
        const pauseMs = (1 + target.unanswered) * timing.probeTimeoutMs
        target.pollAt = now + Math.min(pauseMs, promiseMs / renewals)
        // A running replica answers the first poll, so it needs no probe.
        if (target.unanswered++ > 0 && target.probedAt === undefined && now >= target.probeAt) {
          target.probedAt = now
          target.probeAt = now + promiseMs
          probe({ type: 'probe', address, connectTimeoutMs: promiseMs })
        }
      }
      this.#deadline = earliest(this.#deadline, target.pollAt)
    }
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

  /** The findings that were asked for after `oldest`, and the addresses that have none. */
  results(oldest: Instant): { readonly findings: Finding[]; readonly silent: Address[] } {
    const findings: Finding[] = []
    const silent: Address[] = []
    for (const [address, { finding }] of this.#targets) {
      if (finding !== undefined && finding.askedAt > oldest) findings.push(finding)
      else silent.push(address)
    }
    return { findings, silent }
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
  return { finding: undefined, pollAt: now, unanswered: 0, probedAt: undefined, probeAt: now }
}
