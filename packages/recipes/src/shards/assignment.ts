/**
 * Decides how many shards each member owns, and which free ones it claims. Every member computes
 * this from its own copy, so there is no coordinator. Safety does not depend on it.
 *
 * The larger shares go to the members that joined first. A join therefore raises no other member's
 * share and a departure lowers none, so no shard ever moves between two members that stay.
 */

export interface Assignment {
  readonly count: number
  /** In the order of joining. */
  readonly members: readonly string[]
  /** The owner of each shard that has one. An owner that is leaving is not among the members. */
  readonly owners: ReadonlyMap<number, string>
}

/** The number of shards that this member should own. */
export function shareOf({ count, members }: Assignment, member: string): number {
  const rank = members.indexOf(member)
  return rank < 0 ? 0 : shareAt(rank, members.length, count)
}

/**
 * The free shards that this member should claim. The members that lack shards take consecutive
 * parts of the free ones, so members that see the same state never compete for a shard.
 */
export function shardsToClaim({ count, members, owners }: Assignment, member: string): number[] {
  const rank = members.indexOf(member)
  if (rank < 0) return []
  const owned = new Map<string, number>()
  const free: number[] = []
  for (let shard = 0; shard < count; shard++) {
    const owner = owners.get(shard)
    if (owner === undefined) free.push(shard)
    else owned.set(owner, (owned.get(owner) ?? 0) + 1)
  }
  const lackOf = (one: string, at: number) =>
    Math.max(0, shareAt(at, members.length, count) - (owned.get(one) ?? 0))
  const start = members.slice(0, rank).reduce((sum, one, at) => sum + lackOf(one, at), 0)
  return free.slice(start, start + lackOf(member, rank))
}

function shareAt(rank: number, members: number, count: number): number {
  return Math.floor(count / members) + (rank < count % members ? 1 : 0)
}
