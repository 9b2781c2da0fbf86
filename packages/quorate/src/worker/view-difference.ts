/** Tracks which parts of this peer's cluster view the main thread has not received yet. */

import type { Cluster } from '@quorate/cluster'
import type { PeerId } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { Configuration } from '@quorate/replicated-state'
import { copyOfBytes } from '../state/copies.ts'
import type { ChangedMembers, View } from './messages.ts'

/** Each method returns what has changed since its last call. */
export class ViewDifference {
  readonly #cluster: Cluster
  #view: View | undefined
  #configuration: Configuration | undefined
  #list: readonly Member[] | undefined
  #members: ReadonlyMap<PeerId, Member> = new Map()

  constructor(cluster: Cluster) {
    this.#cluster = cluster
  }

  takeView(): View | undefined {
    const { election, clusterId, missingVoters, unansweredAddresses, canMeetAnybody } =
      this.#cluster
    const { term, leader, role } = election
    const view = {
      term,
      leader,
      role,
      clusterId,
      missingVoters,
      unansweredAddresses,
      canMeetAnybody,
      waitReason: this.#cluster.waitReason,
      isSuperseded: this.#cluster.isSuperseded,
      settings: this.#cluster.settings,
    }
    if (this.#view !== undefined && isSame(view, this.#view)) return undefined
    this.#view = view
    return view
  }

  takeConfiguration(): Configuration | undefined {
    const { configuration, hasBegun } = this.#cluster.state
    if (configuration === this.#configuration || configuration === undefined) return undefined
    // As in the worker, cursors name a cluster only once it is persisted.
    if (!hasBegun) return undefined
    this.#configuration = configuration
    return { ...configuration, settings: copyOfBytes(configuration.settings) }
  }

  /** Member records and the member list are immutable, so comparing identity detects changes. */
  takeMembers(): ChangedMembers | undefined {
    const list = this.#cluster.membership.members()
    if (list === this.#list) return undefined
    const before = this.#members
    const now = new Map(list.map((member) => [member.id, member]))
    this.#list = list
    this.#members = now
    const put = list.filter((member) => before.get(member.id) !== member).map(copied)
    const removed = [...before.keys()].filter((id) => !now.has(id))
    return put.length === 0 && removed.length === 0 ? undefined : { put, removed }
  }
}

function isSame(a: View, b: View): boolean {
  return (
    a.term === b.term &&
    a.leader === b.leader &&
    a.settings === b.settings &&
    a.role === b.role &&
    a.clusterId === b.clusterId &&
    a.waitReason === b.waitReason &&
    a.isSuperseded === b.isSuperseded &&
    a.canMeetAnybody === b.canMeetAnybody &&
    a.unansweredAddresses.join() === b.unansweredAddresses.join() &&
    a.missingVoters.join() === b.missingVoters.join()
  )
}

function copied(member: Member): Member {
  const { tags, metadata } = member
  return { ...member, tags: copyOfBytes(tags), metadata: copyOfBytes(metadata) }
}
