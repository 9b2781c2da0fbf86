/** Read-only views of shards for tools. They read the local copy, and work on any peer. */
import { checkPeer, type RecipePeer } from '../arguments.ts'
import { entryAt } from '../ephemeral/entry.ts'
import { recipeKeys, recipePath } from '../names/recipe-keys.ts'
import { countAt, decodeOwner, isMemberName, shardPath } from './keys.ts'

/** One `run` on a peer. `id` and `name` are the peer's. */
export interface ShardMember {
  readonly id: string
  readonly name: string
  /** The shards that it owns, in ascending order. */
  readonly shards: number[]
}

export interface ShardStatus {
  /** The number of shards, or 0 if no peer runs them. */
  readonly count: number
  /** How many shards have no owner now. */
  readonly unowned: number
  /** In the order of joining, followed by those that are leaving and still own shards. */
  readonly members: ShardMember[]
}

/** Lists the names of the shards that some peer runs, sorted. */
export function shardNames(peer: RecipePeer): string[] {
  checkPeer(peer)
  const { local } = peer.state
  return ['/recipes/shards', '/recipes/escaped/shards']
    .flatMap((parent) => local.children(parent).names.map((name) => `${parent}/${name}`))
    .filter((folder) => countAt(local, folder) !== undefined)
    .flatMap((folder) => recipeKeys.parse(folder)?.name ?? [])
    .sort()
}

/** Says which peer owns which of the shards with this name. */
export function shardStatus(peer: RecipePeer, name: string): ShardStatus {
  checkPeer(peer)
  const { local } = peer.state
  const folder = recipePath('shards', name)
  const count = countAt(local, folder) ?? 0
  const members = new Map<string, ShardMember>()
  for (const member of local.children(folder).names.filter(isMemberName)) {
    const entry = entryAt(local, `${folder}/${member}`)
    if (entry !== undefined) members.set(member, { ...entry.peer, shards: [] })
  }
  let unowned = count
  for (let shard = 0; shard < count; shard++) {
    const owner = decodeOwner(local.get(shardPath(folder, shard))?.value)
    if (owner === undefined) continue
    const member = members.get(owner.member) ?? { ...owner.peer, shards: [] }
    members.set(owner.member, member)
    member.shards.push(shard)
    unowned--
  }
  return { count, unowned, members: [...members.values()] }
}
