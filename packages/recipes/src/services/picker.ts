/** Picks among the instances of one service. All handles of a peer share one rotation. */
import type { GossipPeer } from './available-view.ts'
import { Reused } from './reused.ts'
import type { Instance, View } from './view.ts'

/**
 * `nearest` picks by measured round-trip time and prefers this peer. It rotates among instances
 * within 1 ms or 10% of the nearest, or among all if none has been measured.
 */
export type PickStrategy = 'round-robin' | 'random' | 'nearest'

/**
 * A picked instance is always listed. With 16 or more instances, picks may take 100 ms to notice a
 * changed round trip, or a new instance in a view that has no version.
 */
export class Picker {
  /** The instances in id order, and the view's version when they were read. */
  #sorted: readonly Instance[] = []
  #version: string | undefined
  readonly #unversioned = new Reused<Instance>()
  readonly #nearest = new Reused<Instance>()
  /** The id that each rotation returned last. */
  readonly #last = { 'round-robin': '', nearest: '' }

  pick(peer: GossipPeer, view: View, strategy: PickStrategy): Instance | undefined {
    this.#refresh(view)
    const picked = this.#choose(peer, strategy)
    if (picked === undefined) return undefined
    const current = view.instance(picked.id)
    if (current !== undefined) return current
    // The list is outdated, or other code has overwritten the key.
    this.#version = undefined
    this.#unversioned.forget()
    return this.pick(peer, view, strategy)
  }

  #refresh(view: View): void {
    const version = view.version?.()
    if (version !== undefined && version === this.#version) return
    this.#version = version
    const read = () => {
      this.#nearest.forget()
      const list = view.instances().toSorted((a, b) => (a.id < b.id ? -1 : 1))
      return { list, read: list.length }
    }
    this.#sorted = view.version === undefined ? this.#unversioned.get(read) : read().list
  }

  #choose(peer: GossipPeer, strategy: PickStrategy): Instance | undefined {
    const all = this.#sorted
    if (strategy === 'random') return all[Math.floor(Math.random() * all.length)]
    const measure = () => ({ list: nearest(peer, all), read: all.length })
    const candidates = strategy === 'nearest' ? this.#nearest.get(measure) : all
    const next = after(candidates, this.#last[strategy])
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
  for (let high = sorted.length; low < high;) {
    const middle = (low + high) >> 1
    if ((sorted[middle] as Instance).id > last) high = middle
    else low = middle + 1
  }
  return sorted[low] ?? sorted[0]
}
