/** The view of the sets of shards, with their owners. */

import { type CopyView, type Reading, ranges, shardFacts } from '@quorate/inspect'
import { shardNames } from '@quorate/recipes'
import type { Listing, ShardSet } from '../../protocol.ts'
import { cut } from '../cut.ts'
import { listRows } from './rows.ts'

const maxOwners = 64
const maxRangesLength = 200

export function listShards(reading: Reading, filter: string): Promise<Listing<ShardSet>> {
  const { peer } = reading
  return listRows(reading, { names: shardNames(peer), filter }, (name) => shardSet(peer, name))
}

export function shardSet(peer: CopyView, name: string): ShardSet {
  const { count, unowned, members, stranded } = shardFacts(peer, name)
  const owners = members.slice(0, maxOwners).map((member) => ({
    peer: member.name,
    isDead: member.isDead,
    count: member.shards.length,
    shards: cut(ranges(member.shards), maxRangesLength),
  }))
  const text = [
    unowned > 0 && `${unowned.toLocaleString('en')} without an owner`,
    stranded > 0 && `${stranded.toLocaleString('en')} on dead peers`,
  ]
    .filter(Boolean)
    .join(', ')
  const problem = text === '' ? undefined : ({ tone: 'warning', text } as const)
  return { name, problem, count, unowned, owners, ownerCount: members.length }
}
