/** Decides which of two clusters of one name goes on, and which of two replicas has the better log. */

import { isNewer, type ReplicaStatus } from '../../wire/replica-status.ts'
import * as clause from '../clauses/index.ts'

/** For this long after an empty bootstrap, a cluster counts as an accident if it meets older data. */
export const probationMs = 600_000

export type Contender = Pick<ReplicaStatus, 'cluster' | 'firstEpoch' | 'contents' | 'hasLostYoung'>

export interface Circumstances {
  readonly wallMs: number
  /** The id of the cluster that an operator has chosen. */
  readonly kept: string | undefined
  /** The wall clock when this peer heard of that choice, and the ids of the clusters that it knew then. */
  readonly chosenAtMs: number
  readonly known: readonly (string | undefined)[]
}

export interface Ruling {
  readonly isWon: boolean
  /**
   * - `operator`: an operator has chosen one of the two.
   * - `empty`: the loser has no lasting keys.
   * - `probation`: the loser was bootstrapped empty minutes before they first met, when the winner's data already existed.
   * - `epoch`: they have a common past, and the winner has the later epoch.
   * - `arbitrary`: both have a long history of their own.
   * - `undecided`: it depends on whether a cluster is empty, which its follower cannot tell.
   */
  readonly reason: 'operator' | 'empty' | 'probation' | 'epoch' | 'arbitrary' | 'undecided'
}

/**
 * Whether the operator has chosen one of the two over the other. A later recovery of the kept cluster
 * was no part of that choice. It would stop for the cluster that it replaces, and so would the next one.
 */
export function appliesTo(a: Contender, b: Contender, circumstances: Circumstances): boolean {
  const { kept, chosenAtMs, known } = circumstances
  const [chosen, other] = a.cluster?.id === kept ? [a, b] : [b, a]
  if (kept === undefined || chosen.cluster?.id !== kept) return false
  const epoch = other.cluster?.epoch ?? 0
  if (other.firstEpoch !== chosen.firstEpoch || epoch <= chosen.cluster.epoch) return true
  // A kept replica may not have polled the loser yet, and a known loser may have raised its epoch.
  return epoch <= chosenAtMs || known.includes(other.cluster?.id)
}

/** Whether the cluster of `a` wins against that of `b`, and why. Both sides get the same result. */
export function ruling(a: Contender, b: Contender, circumstances: Circumstances): Ruling {
  const { wallMs, kept } = circumstances
  if (appliesTo(a, b, circumstances)) {
    return { isWon: a.cluster?.id === kept, reason: 'operator' }
  }
  if (a.cluster === undefined || b.cluster === undefined) {
    return { isWon: a.cluster !== undefined, reason: 'empty' }
  }
  if (a.firstEpoch === b.firstEpoch)
    return { isWon: isNewer(a.cluster, b.cluster), reason: 'epoch' }
  const isOlder = a.firstEpoch < b.firstEpoch
  const [older, younger] = isOlder ? [a.contents, b.contents] : [b.contents, a.contents]
  if (clause.emptyLoses({ older, younger })) {
    return { isWon: younger === 'none' ? isOlder : !isOlder, reason: 'empty' }
  }
  if (older === 'unknown' || younger === 'unknown') return { isWon: isOlder, reason: 'undecided' }
  const { firstEpoch, hasLostYoung } = isOlder ? b : a
  // A loser that waits for an operator must not become the winner by waiting.
  const youngerAgeMs = hasLostYoung ? 0 : wallMs - firstEpoch
  // After the probation, the younger one is what applications have most likely been using.
  return clause.probation({ youngerAgeMs, probationMs })
    ? { isWon: isOlder, reason: 'probation' }
    : { isWon: !isOlder, reason: 'arbitrary' }
}

/** Whether the two have the same entries, so that only their ids rank them. */
export function haveEqualLogs(a: ReplicaStatus, b: ReplicaStatus): boolean {
  return (
    a.cluster?.id === b.cluster?.id && a.last.term === b.last.term && a.last.index === b.last.index
  )
}

/** Whether `a` has the better log: the winning cluster, then Raft's comparison, then the lower id. */
export function outranks(
  a: ReplicaStatus,
  b: ReplicaStatus,
  circumstances: Circumstances,
): boolean {
  if (a.cluster?.id !== b.cluster?.id) return ruling(a, b, circumstances).isWon
  if (a.last.term !== b.last.term) return a.last.term > b.last.term
  return a.last.index === b.last.index ? a.id < b.id : a.last.index > b.last.index
}
