/**
 * Tells a queue that has no consumer from one whose consumer is between two items. A caller of `take`
 * and a worker that started in a full store are on no roster, so only the movement of the queue shows them.
 */

/** How long the first item must stay untouched before a queue counts as having no worker. */
export const idleAfterMs = 3_000

/** The same, once a consumer that is on no roster has taken an item. It may poll with `tryTake`. */
const polledIdleAfterMs = 600_000

const maxRemembered = 10_000

export interface Look {
  readonly atMs: number
  /** Identifies the first waiting item. */
  readonly head: string | undefined
  readonly hasRoster: boolean
  /** Whether items are waiting, and no worker or holder is visible at this moment. */
  readonly isUnserved: boolean
}

/** A later look decides about a queue that is `undecided`. */
export type Idleness = 'no' | 'undecided' | 'yes'

interface Memory {
  readonly head: string | undefined
  readonly unservedSinceMs: number | undefined
  readonly hasUnlistedConsumer: boolean
}

export class IdleQueues {
  readonly #memories = new Map<string, Memory>()

  look(name: string, { atMs, head, hasRoster, isUnserved }: Look): Idleness {
    const last = this.#memories.get(name)
    this.#memories.delete(name)
    if (hasRoster) return 'no'
    const hasMoved = last?.head !== undefined && last.head !== head
    const hasUnlistedConsumer = hasMoved || last?.hasUnlistedConsumer === true
    const sinceMs = (hasMoved ? undefined : last?.unservedSinceMs) ?? atMs
    const unservedSinceMs = isUnserved ? sinceMs : undefined
    this.#remember(name, { head, unservedSinceMs, hasUnlistedConsumer })
    if (!isUnserved) return 'no'
    if (hasUnlistedConsumer) return atMs - sinceMs >= polledIdleAfterMs ? 'yes' : 'no'
    return atMs - sinceMs >= idleAfterMs ? 'yes' : 'undecided'
  }

  /** When the map is full, it forgets the queue with the oldest look. */
  #remember(name: string, memory: Memory): void {
    if (memory.head === undefined && !memory.hasUnlistedConsumer) return
    this.#memories.set(name, memory)
    const [oldest = name] = this.#memories.keys()
    if (this.#memories.size > maxRemembered) this.#memories.delete(oldest)
  }
}
