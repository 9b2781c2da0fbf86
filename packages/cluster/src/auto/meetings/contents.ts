/** Finds out whether this peer's cluster has data: keys that outlast the sessions of their owners. */
import type { Entry, ReplicatedState } from '@quorate/replicated-state'
import type { Contents } from '../../census/status.ts'

type Step = { readonly type: string; readonly ephemeral?: boolean }

/** `isFollower`: whether another peer leads, so that this log may be far from complete. */
export function contentsOf(state: ReplicatedState, isFollower: boolean): Contents {
  let ephemeralKeys = 0
  for (const { keys } of state.sessions.alive()) ephemeralKeys += keys.size
  if (state.tree.size > ephemeralKeys) return 'data'
  if (isFollower) return 'unknown'
  // After a restart, even committed entries are not applied until there is a leader.
  for (let index = state.appliedIndex + 1; index <= state.log.last.index; index++) {
    if (mayAddData(state.log.entry(index))) return 'data'
  }
  return 'none'
}

function mayAddData(entry: Entry | undefined): boolean {
  if (entry?.type !== 'operation') return entry === undefined
  const { operation } = entry
  const steps: readonly Step[] = operation.type === 'transaction' ? operation.steps : [operation]
  const isHarmless = ({ type, ephemeral }: Step) =>
    ephemeral === true || type === 'delete' || type === 'check' || type === 'check-revision'
  return !steps.every(isHarmless)
}
