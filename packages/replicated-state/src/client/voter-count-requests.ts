/**
 * This peer's requests to change the target number of voters. A request is repeated until a
 * configuration later than the one known at first has that number. Each message names the latest
 * configuration known here, and the leader accepts it only on top of that one. So a late duplicate
 * changes nothing.
 */
import { type Instant, RepeatedRequests, type Timing } from '@quorate/kernel'
import type { StateCopy } from '../kv/state-copy.ts'
import type { Outbox } from '../outbox.ts'
import type { LeaderRoute } from './leader-route.ts'

/** The latest applied configuration and its log index. */
type Applied = NonNullable<StateCopy['configuration']>

interface VoterCountRequest {
  readonly seats: number
  /** The index of the applied configuration when the request was made. */
  readonly above: number
}

export interface VoterCountRequestsOptions {
  readonly timing: Timing
  readonly outbox: Outbox
  readonly route: LeaderRoute
}

export class VoterCountRequests {
  readonly #options: VoterCountRequestsOptions
  readonly #requests = new RepeatedRequests<number, VoterCountRequest>()
  #generation = -1
  #known = 0

  constructor(options: VoterCountRequestsOptions) {
    this.#options = options
  }

  ask(id: number, seats: number, applied: Applied | undefined): void {
    this.#known = applied?.index ?? 0
    this.#requests.add(id, { seats, above: this.#known })
  }

  withdraw(id: number): void {
    this.#requests.delete(id)
  }

  /** Keeps the requests for the next cluster, whose log indexes start again. */
  abandon(): void {
    this.#known = 0
    for (const [id, { seats }] of this.#requests) {
      this.#requests.set(id, { seats, above: 0 })
    }
  }

  onApplied(applied: Applied | undefined): void {
    if (applied === undefined || applied.index === this.#known) return
    this.#known = applied.index
    this.#requests.hurry()
    for (const [id, { seats, above }] of this.#requests) {
      if (applied.index <= above || applied.configuration.seats !== seats) continue
      this.#requests.delete(id)
      this.#options.outbox.emit({ type: 'seats-set', id })
    }
  }

  /** Sends the oldest pending request to the leader. */
  flush(now: Instant): void {
    const { timing, route } = this.#options
    if (!route.isReachable) return
    if (route.generation !== this.#generation) this.#requests.hurry()
    this.#generation = route.generation
    const request = this.#requests.takeDue(now, 4 * timing.heartbeatMs)[0]?.[1]
    if (request) route.send({ type: 'set-seats', seats: request.seats, above: this.#known })
  }

  deadline(): Instant | undefined {
    return this.#options.route.isReachable ? this.#requests.deadline() : undefined
  }
}
