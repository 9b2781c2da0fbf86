/** Picks among the instances of one service. All handles of a peer share one rotation. */
import type { GossipPeer } from './available-view.ts'
import type { Instance, View } from './view.ts'

/**
 * `nearest` picks by measured round-trip time and prefers this peer. It rotates among instances
 * within 1 ms or 10% of the nearest, or among all if none has been measured.
 */
export type PickStrategy = 'round-robin' | 'random' | 'nearest'

export class Picker {
  /** The instances in id order, and the view's version when they were read. */
  #sorted: readonly Instance[] = []
  #version: string | undefined
  /** The id that each rotation returned last. */
  readonly #last = { 'round-robin': '', nearest: '' }

  pick(peer: GossipPeer, view: View, strategy: PickStrategy): Instance | undefined {
    const version = view.keys?.version()
    if (version === undefined || version !== this.#version) {
      this.#sorted = view.instances().toSorted((a, b) => (a.id < b.id ? -1 : 1))
      this.#version = version
    }
    const picked = this.#choose(peer, strategy)
    if (picked === undefined || view.keys === undefined) return picked
    const current = view.keys.instance(picked.id)
    if (current !== undefined) return current
    // Other code has overwritten the key, or the folder's version hid a change.
    this.#version = undefined
    return this.pick(peer, view, strategy)
  }

  #choose(peer: GossipPeer, strategy: PickStrategy): Instance | undefined {
    const all = this.#sorted
    if (strategy === 'random') return all[Math.floor(Math.random() * all.length)]
    const next = after(strategy === 'nearest' ? nearest(peer, all) : all, this.#last[strategy])
    this.#last[strategy] = next?.id ?? ''
    return next
  }
}

/** Returns the instances with the shortest round trip. Unmeasured peers count as farthest. */
function nearest({ id, members }: GossipPeer, instances: readonly Instance[]): Instance[] {
  const own = instances.filter(({ peer }) => peer.id === id)
  if (own.length > 0) return own
  const farMs = ({ peer }: Instance) => members.roundTripMs(peer.id) ?? Number.POSITIVE_INFINITY
  const least = instances.reduce((ms, instance) => Math.min(ms, farMs(instance)), Infinity)
  const near = least + Math.max(1, least / 10)
  return instances.filter((instance) => farMs(instance) <= near)
}

/** Returns the next instance in id order, which stays stable as instances come and go. */
function after(sorted: readonly Instance[], last: string): Instance | undefined {
  let low = 0
  for (let high = sorted.length; low < high; ) {
    const middle = (low + high) >> 1
    if ((sorted[middle] as Instance).id > last) high = middle
    else low = middle + 1
  }
  return sorted[low] ?? sorted[0]
}
