/** Creates each peer's group for a key, and connects it with the peer's members and its stop. */
import type { Peer } from '@quorate/peer'
import { sayFarewell } from './farewell.ts'
import { defaultKey, Group } from './group.ts'
import { meet } from './meeting.ts'

const memberEvents = ['join', 'alive', 'update', 'dead', 'leave'] as const

const groupsOf = new WeakMap<Peer, Map<string, Group>>()

export function groupOf(peer: Peer, given: string | undefined): Group {
  const key = given || defaultKey
  const groups = groupsOf.get(peer) ?? new Map<string, Group>()
  if (groups.size === 0)
    for (const event of memberEvents)
      peer.on(`member:${event}`, ({ member }) => {
        for (const group of groups.values()) group.onMember(member.id)
      })
  const known = groups.get(key)
  if (known !== undefined) return known
  const group = new Group(peer, key, meet)
  peer.jobs.beforeStop.add(() => {
    group.beginStop()
    return group.marker.n > 0 || group.server ? sayFarewell(group) : undefined
  })
  groupsOf.set(peer, groups.set(key, group))
  return group
}
