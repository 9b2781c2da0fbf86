/**
 * Decides which contenders hold a resource, as a pure function of the queue. The rest of the
 * package only evaluates these rules and waits. A contender is granted when no earlier one blocks
 * it.
 *
 * Invariant: earlier contenders can only be removed, because sequential keys are numbered in log
 * order. A granted contender therefore stays granted at every copy while its key exists.
 */

/** A contender in a wait queue: a sequential key, ordered by the log. */
export interface Contender {
  readonly path: string
  /** The requested mode: `lock`, `read`, `write`, `permit` or `candidate`. */
  readonly mode: string
}

/**
 * Takes the earlier contenders in order and returns the blockers, at least one of which must leave
 * before a grant. An empty result means granted. It needs only the last earlier contender of each
 * mode, or for a semaphore the last `permits`.
 */
export type GrantRule = (before: readonly Contender[]) => readonly Contender[]

/** Allows one holder. A waiter watches only its predecessor, so each release wakes one waiter. */
export const exclusive: GrantRule = (before) => before.slice(-1)

/** Shares with contenders of the same mode, and waits behind any other mode. */
export function sharedWith(mode: string): GrantRule {
  return (before) => {
    const last = before.findLast((place) => place.mode !== mode)
    return last === undefined ? [] : [last]
  }
}

/**
 * Allows `permits` holders. One of the last `permits` earlier contenders must leave before fewer
 * than `permits` remain.
 */
export function upTo(permits: number): GrantRule {
  return (before) => (before.length < permits ? [] : before.slice(-permits))
}

/** The rule of each mode that a resource has. */
export type GrantRules = Readonly<Record<string, GrantRule>>

export const lockRules: GrantRules = { lock: exclusive, read: sharedWith('read') }
export const electionRules: GrantRules = { candidate: exclusive }
export const readWriteRules: GrantRules = { ...lockRules, write: exclusive }

export function semaphoreRules(permits: number): GrantRules {
  return { permit: upTo(permits) }
}

/** The holders are the front of the queue, so a binary search finds the first waiter. */
export function countHolders(queue: readonly Contender[], rules: GrantRules): number {
  let holders = 0
  for (let high = queue.length; holders < high;) {
    const middle = (holders + high) >> 1
    const rule = rules[(queue[middle] as Contender).mode]
    if (rule?.(queue.slice(0, middle)).length === 0) holders = middle + 1
    else high = middle
  }
  return holders
}
