/** Finds a run of a peer in the log that the disk of that peer has forgotten. */
import type { PeerId } from '@quorate/kernel'
import type { ReplicatedState, SessionId } from '@quorate/replicated-state'
import type { CensusMessage } from '../wire/census.ts'

/** Whether another run of the poller has had its boot counter, or a higher one. */
export function isOvertaken(
  state: ReplicatedState,
  { status, device, nonce }: CensusMessage,
): boolean {
  if (device === undefined || status.cluster?.id !== state.configuration?.foundingId) return false
  const last = lastSessionOf(state, status.id)?.boot
  return last !== undefined && last.counter >= device.boot && last.nonce !== nonce
}

/** After a restart, the log is not applied until there is a leader. */
export function lastSessionOf(state: ReplicatedState, peer: PeerId): SessionId | undefined {
  for (let { index } = state.log.last; index > state.appliedIndex; index--) {
    const entry = state.log.entry(index)
    if (entry?.type === 'open-session' && entry.session.peer === peer) return entry.session
  }
  return [...state.sessions.openings()].find((session) => session.peer === peer)
}
