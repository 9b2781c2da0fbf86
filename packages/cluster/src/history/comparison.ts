/**
 * Compares two logs of one cluster by the identities of their terms. An identity is random, so logs
 * that agree at one entry agree at all earlier ones.
 *
 * For example, a disk goes back to entry 40 of term 1, and its peer is elected again:
 *
 *     the restored peer   1–40 in term 1, 41–50 in term 2 with identity x
 *     another peer        1–90 in term 1, 91–99 in term 2 with identity y
 *
 * Both have committed entry 50, in different terms. They also know term 2 by different identities.
 * Raft allows neither, however old the news of the other log is.
 */
import type { Term } from '@quorate/kernel'
import type { LogHistory, TermStart } from '@quorate/replicated-state'
import type { Comparison } from '../routing/inbox.ts'
import type { History, TermSpan } from '../wire/generated/frame.js'

/** A summary has at most this many terms from the receiver's position, and this many from the end. */
const termsFromReceiver = 8
const latestTerms = 3

/**
 * The part of a history that a peer needs for `compare`, if its commit index is about
 * `receiverCommit`. For a peer that keeps up, that is one term.
 */
export function summarize({ starts, last, commit }: LogHistory, receiverCommit?: number): History {
  const own = placeOf(starts, commit)
  const latest = starts.length - latestTerms
  const receiver = receiverCommit === undefined ? latest : placeOf(starts, receiverCommit)
  const terms: TermSpan[] = []
  for (let i = Math.max(0, Math.min(own, receiver)); i < starts.length; i++) {
    const isAtReceiver = i >= receiver && i < receiver + termsFromReceiver
    if (i !== own && !isAtReceiver && i < latest) continue
    const { term, id, index } = starts[i] as TermStart
    terms.push({ term, id, first: index, last: (starts[i + 1]?.index ?? last + 1) - 1 })
  }
  return { commit, knownFrom: starts[0]?.index ?? 0, terms, voters: 0, followers: [], recent: [] }
}

/** Compares this peer's log with the summary of another. `term` is this peer's current term. */
export function compare(own: LogHistory, other: History, term: Term): Comparison {
  const end = other.terms.at(-1)
  if (end === undefined) return 'agrees'
  // Uncommitted entries count here, because log matching would take them for the leader's.
  for (const span of other.terms) {
    const start = own.starts.findLast((one) => one.term <= span.term)
    if (start?.term === span.term && !isSameTerm(start, span)) return 'contradicts'
  }
  // A replaced leader's uncommitted entries may differ from committed ones. A current leader's may not.
  const index = Math.min(own.commit, end.term >= term ? end.last : other.commit)
  const start = startAt(own, index)
  if (start === undefined || index < other.knownFrom) return compareCommits(own, other)
  const span = spanAt(other, index)
  if (span === undefined) return 'incomplete'
  return isSameTerm(start, span) ? 'agrees' : 'contradicts'
}

/** Whether the summary proves that the other log has every entry of this one. */
export function isContainedIn(own: LogHistory, other: History): boolean {
  const [start, span] = [own.starts.at(-1), spanAt(other, own.last)]
  return !!start?.id && !!span?.id && isSameTerm(start, span)
}

/** Even where one history is forgotten, a later committed entry never has an earlier term. */
function compareCommits(own: LogHistory, other: History): Comparison {
  const [start, span] = [startAt(own, own.commit), spanAt(other, other.commit)]
  const isReversed = start && span && (own.commit - other.commit) * (start.term - span.term) < 0
  return isReversed ? 'contradicts' : 'agrees'
}

function startAt({ starts }: LogHistory, index: number): TermStart | undefined {
  return starts[placeOf(starts, index)]
}

/** The place of the term that has this index, or −1. Every frame asks, and `findLastIndex` is slower. */
function placeOf(starts: readonly TermStart[], index: number): number {
  let place = starts.length - 1
  while (place >= 0 && (starts[place] as TermStart).index > index) place--
  return place
}

function spanAt({ terms }: History, index: number): TermSpan | undefined {
  return terms.find(({ first, last }) => first <= index && index <= last)
}

function isSameTerm(start: TermStart, span: TermSpan): boolean {
  if (start.term !== span.term) return false
  // A machine that is restored with its memory draws the same identity again, so the index counts too.
  return start.id === 0 || span.id === 0 || (start.id === span.id && start.index === span.first)
}
