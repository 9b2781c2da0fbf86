/**
 * Decides which schedules move to which peers. Every peer computes the same plan from the same
 * elections, and each carries out only its own moves.
 *
 * A schedule moves only to a peer that leads at least two fewer. Each move therefore lowers the sum
 * of the squared loads, so the moves come to an end and none is undone.
 */
import type { ScheduleCandidate } from '../candidates.ts'

export interface ScheduleElection {
  readonly name: string
  /** In order, with the leader first. */
  readonly candidates: readonly ScheduleCandidate[]
  /** The candidate to which the schedule is moving now. */
  readonly movingTo?: ScheduleCandidate | undefined
}

/** Returns the path of the new leader's key, by the name of the schedule. */
export function planMoves(elections: readonly ScheduleElection[]): Map<string, string> {
  const loads = new Map<string, number>()
  const loadOf = (peer: string) => loads.get(peer) ?? 0
  const movable = new Map<string, ScheduleElection[]>()
  for (const election of elections) {
    const leader = election.movingTo ?? election.candidates[0]
    if (leader === undefined) continue
    loads.set(leader.peer, loadOf(leader.peer) + 1)
    if (election.movingTo !== undefined) continue
    if (!movable.has(leader.peer)) movable.set(leader.peer, [])
    movable.get(leader.peer)?.push(election)
  }
  const moves = new Map<string, string>()
  while (movable.size > 0) {
    const from = [...movable.keys()].reduce((a, b) => (loadOf(b) > loadOf(a) ? b : a))
    const election = movable.get(from)?.pop()
    if (election === undefined) {
      movable.delete(from)
      continue
    }
    const to = election.candidates.reduce((a, b) => (loadOf(b.peer) < loadOf(a.peer) ? b : a))
    if (loadOf(to.peer) + 2 > loadOf(from)) continue
    loads.set(from, loadOf(from) - 1).set(to.peer, loadOf(to.peer) + 1)
    moves.set(election.name, to.path)
  }
  return moves
}
