import type { PeerId } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { isGone } from '../members/is-gone.ts'
import { decodeTags } from '../wire/tags.ts'
import type { Affiliation } from './affiliation.ts'

/** The peers that are waiting to bootstrap, according to membership. */
export interface BootstrapCandidates {
  /** This peer, and the admitted peers with the same `expect`. */
  readonly peers: readonly PeerId[]
  /** How many other peers are waiting, with a different `expect` or not admitted. */
  readonly unlike: number
}

/**
 * Returns the bootstrap candidates. Suspected members count only if they are needed, because a
 * peer that keeps crashing and restarting appears as several members until its earlier runs are
 * declared dead.
 */
export function candidates(self: Affiliation, members: readonly Member[]): BootstrapCandidates {
  const present = candidatesAmong(
    self,
    members.filter(({ status }) => status === 'alive'),
  )
  const areEnough = present.peers.length >= (self.expect ?? 1)
  return areEnough ? present : candidatesAmong(self, members)
}

function candidatesAmong(self: Affiliation, members: readonly Member[]): BootstrapCandidates {
  const others = waitingPeers(self, members)
  const alike = others.filter((member) => !isUnlike(self, member) && self.admits(member.id))
  const peers = [self.id, ...alike.map(({ id }) => id)]
  return { peers, unlike: others.length - alike.length }
}

export function waitingPeers(self: Affiliation, members: readonly Member[]): Member[] {
  return members.filter((member) => {
    if (member.id === self.id || isGone(member)) return false
    const tags = decodeTags(member.tags)
    return tags.expect !== undefined && tags.clusterId === undefined
  })
}

export function isUnlike(self: Affiliation, { tags }: Member): boolean {
  return self.expect !== undefined && decodeTags(tags).expect !== self.expect
}
