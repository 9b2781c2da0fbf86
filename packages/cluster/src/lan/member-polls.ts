/** Sends census polls to some members, with growing pauses. */
import { type Address, type Instant, isDue } from '@quorate/kernel'
import type { Member } from '@quorate/membership'

const firstPauseMs = 100

export class MemberPolls {
  deadline: Instant | undefined
  members: readonly Member[] = []
  readonly #poll: (address: Address) => void
  readonly #maxPauseMs: number
  #pauseMs = firstPauseMs

  constructor(poll: (address: Address) => void, maxPauseMs: number) {
    this.#poll = poll
    this.#maxPauseMs = maxPauseMs
  }

  /** Replaces the members to poll. A new one is polled at once. */
  set(members: readonly Member[], now: Instant): void {
    const known = new Set(this.members.map(({ address }) => address))
    this.members = members
    if (members.length === 0) this.deadline = undefined
    for (const { address } of members.filter((one) => !known.has(one.address))) {
      this.#poll(address)
      this.#pauseMs = firstPauseMs
      this.deadline = Math.min(this.deadline ?? Number.POSITIVE_INFINITY, now + firstPauseMs)
    }
  }

  work(now: Instant): void {
    if (!isDue(this.deadline, now)) return
    for (const { address } of this.members) this.#poll(address)
    this.#pauseMs = Math.min(2 * this.#pauseMs, this.#maxPauseMs)
    this.deadline = now + this.#pauseMs
  }
}
