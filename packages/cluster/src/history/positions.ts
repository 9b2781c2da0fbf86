/** Says where two contradicting logs part and where each ends, so that an operator can choose one. */
import type { ReplicatedState } from '@quorate/replicated-state'
import type { History, TermSpan } from '../wire/generated/frame.js'

type State = Pick<ReplicatedState, 'history' | 'replica' | 'appliedIndex'>

/** Logs that have parted more terms ago are not known to share anything. */
export const maxRecentTerms = 32

/** What a leader adds to the summary for a peer that contradicts it. */
export function recentTermsOf(state: State): TermSpan[] {
  const { starts, last } = state.history
  return starts.slice(-maxRecentTerms).map(({ term, id, index }, i, recent) => {
    const next = recent[i + 1]
    const end = next === undefined ? last : next.index - 1
    // A busy leader has always applied less than its log has.
    const revision = next === undefined ? state.replica.tree.revision : revisionAt(state, end)
    return { term, id, first: index, last: end, ...(revision !== undefined && { revision }) }
  })
}

/** Revisions are known only for entries that a running process has applied. `name`: the other peer. */
export function positionsText(state: State, name: string, other: History): string {
  const { last, commit } = state.history
  const own = state.appliedIndex >= commit ? state.replica.tree.revision : undefined
  const theirs = other.recent.at(-1) ?? other.terms.at(-1)
  const shared = lastShared(state, other.recent)
  const both = shared === undefined ? '' : `both logs agree up to ${shared}, `
  return `${both}this peer's log ends at ${at(last, own)}, and that of ${name} at ${at(theirs?.last ?? 0, theirs?.revision)}`
}

function lastShared(state: State, recent: readonly TermSpan[]): string | undefined {
  const { starts, last } = state.history
  for (const span of recent.toReversed()) {
    const i = starts.findLastIndex(({ term, id }) => term === span.term && id === span.id)
    // Without an identity, two terms of one number may differ.
    if (span.id === 0 || starts[i]?.index !== span.first) continue
    const index = Math.min(span.last, (starts[i + 1]?.index ?? last + 1) - 1)
    const isEnded = index === span.last && span !== recent.at(-1)
    return at(index, revisionAt(state, index) ?? (isEnded ? span.revision : undefined))
  }
  return undefined
}

function revisionAt({ replica, appliedIndex }: State, index: number): number | undefined {
  return index === appliedIndex ? replica.tree.revision : replica.termEndRevisions.get(index)
}

function at(index: number, revision: number | undefined): string {
  return revision === undefined ? `entry ${index}` : `revision ${revision} (entry ${index})`
}
