/**
 * The queue of updates to piggyback on probes and send in gossip packets (SWIM §4.1).
 *
 * The least-sent update goes first, so fresh updates overtake old ones. An update is dropped at its
 * transmit limit. The queue keeps only the newest update per member, except that a suspicion keeps
 * one per reporter, because each confirmation counts. A death keeps the crash confirmations with
 * it: a peer that missed them would treat the death as a second-hand report.
 */
import type { PeerId } from '@quorate/kernel'
import type { Update } from '../view/member.ts'
import { updateBytes } from '../wire/wire.ts'

/** Above this many updates, the oldest is dropped and left to anti-entropy. */
const maxItems = 1_024

/** A packet counts as full once this many updates have failed to fit. */
const maxMisfits = 16

export class BroadcastQueue {
  readonly #witnesses: number
  /** Updates grouped by how often they were sent. In each group, the last one is sent first. */
  #rounds: readonly Update[][] = []
  #size = 0

  /** `witnesses` is the number of crash confirmations needed to declare a member dead. */
  constructor(witnesses: number) {
    this.#witnesses = witnesses
  }

  get size(): number {
    return this.#size
  }

  /** Counts the updates that have been sent less often than `times`. */
  sentLessThan(times: number): number {
    return this.#rounds.slice(0, times).reduce((sum, { length }) => sum + length, 0)
  }

  /** Queues an update and drops those that it supersedes. */
  add(update: Update): void {
    const { id, incarnation, status } = update.member
    let witnesses = 0
    const isNeeded = ({ member, accuser, isCrash }: Update) => {
      if (member.id !== id) return true
      if (member.status !== 'suspect' || member.incarnation !== incarnation) return false
      if (status === 'dead') return isCrash && witnesses++ < this.#witnesses
      return status === 'suspect' && accuser !== update.accuser
    }
    const [unsent = [], ...sent] = this.#rounds.map((round) => round.filter(isNeeded))
    unsent.push(update)
    this.#setRounds([unsent, ...sent])
    if (this.#size <= maxItems) return
    this.#rounds.at(-1)?.shift()
    this.#size--
  }

  /**
   * Takes the updates that fit into `budget` bytes, skipping members in `included`, which the packet
   * already covers. Each taken update counts as sent once and is dropped after `limit` sends.
   */
  take(budget: number, limit: number, included: ReadonlySet<PeerId> = new Set()): Update[] {
    const taken: Update[] = []
    let left = budget
    let misfits = 0
    // Takes the updates of one group that fit, until the packet is full.
    const takeFrom = (round: Update[]): Update[] => {
      const next: Update[] = []
      const stay: Update[] = []
      while (round.length > 0 && misfits < maxMisfits) {
        const update = round.pop() as Update
        const isIncluded = included.has(update.member.id)
        const length = isIncluded ? 0 : updateBytes(update)
        const fits = length <= left
        if (fits) left -= length
        else misfits++
        if (fits && !isIncluded) next.push(update)
        else stay.push(update)
      }
      round.push(...stay.reverse())
      return next
    }
    const rounds = [...this.#rounds, []]
    let sent: Update[] = []
    for (const round of rounds) {
      const next = takeFrom(round)
      taken.push(...next)
      round.push(...sent.reverse())
      sent = next
    }
    if (taken.length > 0) this.#setRounds(rounds.slice(0, limit))
    return taken
  }

  clear(): void {
    this.#setRounds([])
  }

  #setRounds(rounds: readonly Update[][]): void {
    const count = 1 + rounds.findLastIndex((round) => round.length > 0)
    this.#rounds = rounds.slice(0, count)
    this.#size = this.#rounds.reduce((sum, { length }) => sum + length, 0)
  }
}
