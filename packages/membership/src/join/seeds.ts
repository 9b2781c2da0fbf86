/**
 * Tracks seed addresses and schedules the joins sent to them.
 *
 * An address from discovery is kept until it answers or times out. Only a few are contacted at a
 * time, because one answer contains the full view and makes the other joins unnecessary.
 */
import { type Address, earliest, type Instant } from '@quorate/kernel'
import { WindowLimit } from '../window-limit.ts'

export interface Attempt {
  readonly address: Address
  /** Echoed in the reply, to identify the address at which the member was reached. */
  readonly sequence: number
}

interface Candidate {
  readonly sequence: number
  /** When discovery last proposed the address. */
  since: Instant
  attempts: number
  nextAt: Instant
}

export interface SeedListOptions {
  readonly retryMs: number
  readonly slowestMs: number
  readonly patienceMs: number
}

const maxCandidates = 64

/** Attempts before backoff begins. This is enough for peers that start together. */
const quickAttempts = 5

export class SeedList {
  readonly #options: SeedListOptions
  /** Ordered with the least recently contacted first. */
  readonly #candidates = new Map<Address, Candidate>()
  readonly #limit = new WindowLimit(1, () => this.#options.retryMs * this.#patience)
  #patience = 1

  constructor(options: SeedListOptions) {
    this.#options = options
  }

  get size(): number {
    return this.#candidates.size
  }

  /**
   * Asks this address from `at` on. An address that is discovered again keeps its backoff and is not
   * forgotten: a dead seed would otherwise get a new burst of joins each time the patience ran out.
   * Returns whether the address is new.
   */
  discover(address: Address, sequence: number, at: Instant): boolean {
    const known = this.#candidates.get(address)
    if (known !== undefined) known.since = at
    else if (this.#evictIfFull()) {
      this.#candidates.set(address, { sequence, since: at, attempts: 0, nextAt: at })
      return true
    }
    return false
  }

  /** Whether a pending join has this sequence number. */
  hasAsked(sequence: number): boolean {
    for (const candidate of this.#candidates.values()) {
      if (candidate.sequence === sequence) return true
    }
    return false
  }

  /** Whether an address has not been contacted yet, or its first join was only just sent. */
  hasFresh(now: Instant): boolean {
    for (const { attempts, nextAt } of this.#candidates.values()) {
      if (attempts === 0 || (attempts === 1 && now < nextAt)) return true
    }
    return false
  }

  /** Removes the address that answered the join with this sequence. */
  answered(sequence: number): void {
    for (const [address, candidate] of this.#candidates) {
      if (candidate.sequence === sequence) this.#candidates.delete(address)
    }
  }

  /** Removes an address at which a member is already known. */
  forget(address: Address): void {
    this.#candidates.delete(address)
  }

  /**
   * Returns the joins to send now. Each is retried until it is answered. At most `maxAsked` are
   * sent per `retryMs` times `patience`, because every answer is a full view.
   */
  due(now: Instant, maxAsked: number, patience = 1): Attempt[] {
    this.#patience = patience
    this.#limit.perPeriod = maxAsked
    const attempts: Attempt[] = []
    for (const [address, candidate] of [...this.#candidates]) {
      if (candidate.nextAt > now) continue
      if (this.#limit.isReached(now)) break
      if (now - candidate.since > this.#options.patienceMs) {
        this.#candidates.delete(address)
        continue
      }
      this.#limit.take(now)
      candidate.attempts++
      candidate.nextAt = now + this.#pauseMs(candidate)
      attempts.push({ address, sequence: candidate.sequence })
      // Move the address to the end, so that the others get their turn.
      this.#candidates.delete(address)
      this.#candidates.set(address, candidate)
    }
    return attempts
  }

  deadline(): Instant | undefined {
    let first: Instant | undefined
    for (const { nextAt } of this.#candidates.values()) first = earliest(first, nextAt)
    return this.#limit.postpone(first)
  }

  #pauseMs({ attempts }: Candidate): number {
    const { retryMs, slowestMs } = this.#options
    // Cap the exponent too, because 2 ** 1100 overflows to Infinity.
    const doublings = Math.min(Math.max(0, attempts - quickAttempts), 30)
    return Math.min(slowestMs, retryMs * 2 ** doublings)
  }

  /** Evicts the address with the most failed attempts, since a new one is likelier to answer. */
  #evictIfFull(): boolean {
    if (this.#candidates.size < maxCandidates) return true
    let worst: Address | undefined
    let maxAttempts = 0
    for (const [address, { attempts }] of this.#candidates) {
      if (attempts <= maxAttempts) continue
      worst = address
      maxAttempts = attempts
    }
    return worst !== undefined && this.#candidates.delete(worst)
  }
}
