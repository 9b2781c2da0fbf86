/** Finds out whether this peer's cluster has data: keys and queues that outlast the sessions. */
import { type Entry, mayAddData, type ReplicatedState } from '@quorate/replicated-state'
import type { Contents } from '../../wire/replica-status.ts'

/** `isFollower`: whether another peer leads, so that this log may be far from complete. */
export function contentsOf(state: ReplicatedState, isFollower: boolean): Contents {
  let ephemeralKeys = 0
  for (const { keys } of state.sessions.alive()) ephemeralKeys += keys.size
  if (state.tree.size > ephemeralKeys) return 'data'
  for (const queue of state.replica.queues) if (queue.hasData) return 'data'
  if (isFollower) return 'unknown'
  // After a restart, even committed entries are not applied until there is a leader.
  for (let index = state.appliedIndex + 1; index <= state.log.last.index; index++) {
    if (mayHoldData(state.log.entry(index))) return 'data'
  }
  return 'none'
}

function mayHoldData(entry: Entry | undefined): boolean {
  return entry?.type === 'operation' ? mayAddData(entry.operation) : entry === undefined
}
