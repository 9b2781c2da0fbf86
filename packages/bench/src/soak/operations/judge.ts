/** Compares what the replicas of one history report with the promise. */
import { lanTiming, safetyPeriodOf } from '@quorate/kernel'
import type { Replica } from './machines.ts'
import type { Message } from './replica.ts'

export const periodMs = safetyPeriodOf(lanTiming)

/** After this long without a write, the majority counts as lost: the next machine may go by then. */
export const maxGapMs = 2 * periodMs
const maxReadyMs = 3 * periodMs
const maxCatchUpMs = 60_000

export class Judge {
  /** The keys of the acknowledged writes. */
  readonly written: string[] = []
  /** The latest time at which a write began that has been acknowledged. */
  wroteSince = 0
  voters: readonly string[] = []
  newVoters = 0
  longestGapMs = 0
  longestReadyMs = 0
  #wroteAt = 0
  #clusterId: string | undefined
  #isWatching = false
  #problem: string | undefined

  /** Starts the clocks of the promise, which does not cover the first start of a cluster. */
  watch(now: number): void {
    this.#isWatching = true
    this.#wroteAt = now
  }

  onMessage(replica: Replica, message: Message, now: number): void {
    if (message.type === 'caught-up') replica.caughtUpAt = now
    if (message.type === 'fatal') this.#problem ??= `${replica.name} failed: ${message.text}`
    if (message.type === 'ready') {
      this.#checkStart(replica, now)
      replica.readyAt = now
    }
    if (message.type === 'wrote') {
      this.#checkGap(now)
      this.written.push(message.key)
      this.wroteSince = Math.max(this.wroteSince, message.beganAt)
      this.#wroteAt = now
    }
    if (message.type === 'leads') this.#onLeader(replica, message)
  }

  onExit({ name, isSignalled }: Replica): void {
    if (!isSignalled) this.#problem ??= `${name} exited by itself`
  }

  /** Throws the first problem. */
  check(running: Iterable<Replica>, now: number): void {
    this.#checkGap(now)
    for (const replica of running) this.#checkStart(replica, now)
    if (this.#problem !== undefined) throw new Error(this.#problem)
  }

  /** `expected` has the writes that were acknowledged before the read of `keys` began. */
  checkKeys({ name }: Replica, expected: readonly string[], keys: readonly string[]): void {
    const present = new Set(keys)
    const lost = expected.filter((key) => !present.has(key))
    if (lost.length === 0) return
    throw new Error(`${name} lacks ${lost.length} acknowledged writes, first ${lost[0]}`)
  }

  #onLeader({ name }: Replica, { clusterId, voters }: Extract<Message, { type: 'leads' }>): void {
    this.#clusterId ??= clusterId
    if (clusterId !== this.#clusterId) this.#problem ??= `${name} leads a second cluster`
    if (this.#isWatching) this.newVoters += voters.filter((id) => !this.voters.includes(id)).length
    this.voters = voters
  }

  #checkGap(now: number): void {
    if (!this.#isWatching) return
    this.longestGapMs = Math.max(this.longestGapMs, now - this.#wroteAt)
    if (this.longestGapMs <= maxGapMs) return
    this.#problem ??= `the majority is lost: no write was acknowledged for ${maxGapMs / 1_000} s`
  }

  #checkStart(replica: Replica, now: number): void {
    const { name, startedAt, caughtUpAt, readyAt, isSignalled, isDraining } = replica
    if (!this.#isWatching || readyAt !== undefined || isSignalled || isDraining) return
    this.longestReadyMs = Math.max(this.longestReadyMs, now - (caughtUpAt ?? now))
    if (caughtUpAt === undefined && now - startedAt > maxCatchUpMs) {
      this.#problem ??= `${name} has not caught up in ${maxCatchUpMs / 1_000} s`
    } else if (now - (caughtUpAt ?? now) > maxReadyMs) {
      this.#problem ??= `${name} was not ready ${maxReadyMs / 1_000} s after catching up`
    }
  }
}
