/** The owners of one set of shards. */
import { type ShardMember, type ShardStatus, shardStatus } from '@quorate/recipes'
import type { CopyView } from '../outage/copy-view.ts'

export interface ShardFacts extends ShardStatus {
  readonly members: (ShardMember & { readonly isDead: boolean })[]
  /** How many shards the viewing peer owns. */
  readonly own: number
  /** How many shards belong to dead peers. */
  readonly stranded: number
}

export function shardFacts(view: CopyView, name: string): ShardFacts {
  const status = shardStatus(view, name)
  const members = status.members.map((member) => ({ ...member, isDead: view.isDead(member.id) }))
  const own = countShards(members.filter(({ id }) => id === view.id))
  return { ...status, members, own, stranded: countShards(members.filter(({ isDead }) => isDead)) }
}

/** The numbers of the shards that have no owner, ascending. */
export function unownedShards({ count, members }: ShardStatus): number[] {
  const owned = new Set(members.flatMap(({ shards }) => shards))
  return Array.from({ length: count }, (_, shard) => shard).filter((shard) => !owned.has(shard))
}

function countShards(members: readonly ShardMember[]): number {
  return members.reduce((sum, { shards }) => sum + shards.length, 0)
}
