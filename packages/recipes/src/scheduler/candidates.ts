/** The election among the schedulers of one name. */
import type { RecipePeer } from '../arguments.ts'
import { contenderOf, decodeTag } from '../locks/contenders.ts'
import { queueRule } from '../locks/queue-rule.ts'
import { exclusive } from '../locks/rules.ts'
import { WaitQueue } from '../locks/wait-queue.ts'
import type { Local, ScheduleKeys } from './keys.ts'

/** Without this mark, a scheduler of the previous release would hand nothing over to a candidate. */
const protocol = 2

export interface ScheduleCandidate {
  readonly path: string
  /** The id of its peer. */
  readonly peer: string
}

export function electionOf(peer: RecipePeer, keys: ScheduleKeys): WaitQueue {
  const rule = { ...queueRule(peer.state, { candidate: exclusive }), protocol }
  return new WaitQueue(peer, () => [keys.election], rule)
}

/** Lists the candidates in this replica, with the leader first. `known` saves decoding them again. */
export function candidatesOf(
  local: Local,
  { election }: ScheduleKeys,
  known?: ReadonlyMap<string, ScheduleCandidate>,
): ScheduleCandidate[] {
  return local.children(election).names.flatMap((name) => {
    const { path, mode } = contenderOf(election, name) ?? {}
    if (path === undefined || mode !== 'candidate') return []
    return known?.get(path) ?? candidateAt(local, path) ?? []
  })
}

function candidateAt(local: Local, path: string): ScheduleCandidate | undefined {
  const key = local.get(path)
  if (key === undefined) return undefined
  const tag = decodeTag(key.value)
  return { path, peer: tag?.peer.id ?? path }
}
