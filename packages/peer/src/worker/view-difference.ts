/** Tracks which parts of this peer's cluster view the main thread has not received yet. */

import { isDeepStrictEqual } from 'node:util'
import type { Cluster } from '@quorate/cluster'
import type { PeerId } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { Configuration } from '@quorate/replicated-state'
import { type PlainView, plainViewOf } from '../contract/view.ts'
import { copyOfBytes } from '../model/copies.ts'
import type { ChangedMembers } from './messages.ts'

/** Each method returns what has changed since its last call. */
export class ViewDifference {
  readonly #cluster: Cluster
  #view: PlainView | undefined
  #newsCount: number | undefined
  #configuration: Configuration | undefined
  #list: readonly Member[] | undefined
  #members: ReadonlyMap<PeerId, Member> = new Map()

  constructor(cluster: Cluster) {
    this.#cluster = cluster
  }

  /** False if no method would return anything. It is cheap enough to ask after each step. */
  get mayExist(): boolean {
    const { state, membership } = this.#cluster
    const isSame =
      state.configuration === this.#configuration && membership.members() === this.#list
    return !isSame || this.#hasNews
  }

  /** Only `waitReason` can change without news, because it depends on the time. */
  get #hasNews(): boolean {
    const cluster = this.#cluster
    return cluster.newsCount !== this.#newsCount || cluster.waitReason !== this.#view?.waitReason
  }

  takeView(): PlainView | undefined {
    if (!this.#hasNews) return undefined
    this.#newsCount = this.#cluster.newsCount
    const view = plainViewOf(this.#cluster)
    if (isDeepStrictEqual(view, this.#view)) return undefined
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
    const put = list.filter((member) => before.get(member.id) !== member).map(cloneableMember)
    const removed = [...before.keys()].filter((id) => !now.has(id))
    return put.length === 0 && removed.length === 0 ? undefined : { put, removed }
  }
}

/** A member's bytes are views into packets, and cloning a view would clone the whole packet. */
export function cloneableMember(member: Member): Member {
  const { tags, metadata } = member
  return { ...member, tags: copyOfBytes(tags), metadata: copyOfBytes(metadata) }
}
