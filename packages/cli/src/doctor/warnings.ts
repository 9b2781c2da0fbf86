/**
 * Finds the queues that do not move, and a leader's work that runs nowhere. They are the application's
 * faults, and a deploy may be their remedy, so they change neither the status nor the exit code.
 */
import { decodeTags, strandedWarning } from '@quorate/cluster'
import { viewOf } from '@quorate/inspect'
import type { Peer } from '@quorate/peer'
import { queueNames } from '@quorate/recipes'
import { type QueueWarning, type Warning, warningsOf, watchQueues } from '../stuck-queues.ts'

export async function findWarnings(peer: Peer, signal: AbortSignal): Promise<QueueWarning[]> {
  if (!peer.state.session.isHeld) return []
  const queues = await watchQueues(viewOf(peer), queueNames(peer), signal)
  // No queue moves without a quorum, which is a problem of its own.
  if (!peer.state.session.isHeld || peer.leader === undefined) return []
  return queues.flatMap((one) => warningsOf(one, peer.jobs.time.dateNow()))
}

export function leaderWarnings({ leader, members }: Peer): Warning[] {
  const alive = members.list().filter(({ status }) => status === 'alive')
  const stranded = alive.filter(({ tags }) => decodeTags(tags).leaderWork === 'stranded')
  if (leader === undefined || stranded.length === 0) return []
  const { priority } = decodeTags(members.get(leader.id)?.tags ?? new Uint8Array(0))
  const preferred = stranded.find(({ tags }) => decodeTags(tags).priority > priority)
  return [strandedWarning(leader.name, preferred?.name)]
}
