/**
 * Service discovery. Instances announce themselves in one of two views:
 *
 * `consistent` (replicated keys): all peers see the same sequence of lists. An instance is listed
 * until it is withdrawn, its peer shuts down or its session ends. On the minority side of a partition, nothing can be
 * announced, and `watch` and `pick` return the last known list.
 *
 * `available` (gossip): each side of a partition announces and sees the instances that it can
 * reach. Two peers may see different lists. An instance is listed while its member is neither
 * suspect nor dead.
 *
 * A dead instance never stays listed: a consistent entry is an ephemeral key, and an available
 * entry is read only from live members. Neither view proves that an instance responds, so clients
 * must handle failures.
 */

import type { AbortOptions, Json } from '@quorate/peer'
import { requireFields, requireRule } from '@quorate/peer/stateless'
import { checkName, checkOptions, checkPeer } from '../arguments.ts'
import { asJson } from '../keys/json.ts'
import { PeerCache } from '../peer/peer-cache.ts'
import { endingIterator } from '../waiting/ending-iterator.ts'
import { Announcement } from './announcement.ts'
import { availableView, type GossipPeer } from './available-view.ts'
import { consistentView } from './consistent-view.ts'
import type { HealthOptions } from './health.ts'
import { Picker, type PickStrategy } from './picker.ts'
import type { Instance, View } from './view.ts'

export type { PickStrategy }

export interface ServicesOptions {
  /** What is announced in one view is not seen in the other. @default 'consistent' */
  readonly view?: 'consistent' | 'available' | undefined
}

export interface AnnounceOptions extends AbortOptions {
  /** Lists the instance only while it is healthy. @default listed while its peer runs */
  readonly health?: HealthOptions | undefined
}

/** `T` is the type of the announced data. It is not checked at run time. */
export interface Services<T = Json> {
  /**
   * Resolves when the instance is listed: at once, or with `health` after the first successful
   * check. `data` must be JSON-serializable. In the `available` view, all of a peer's metadata must
   * fit in 512 bytes.
   *
   * @throws QuorateError ERR_QUORATE_OPTION, ERR_QUORATE_DRAINING, ERR_QUORATE_STOPPED; or the reason
   * of `signal`, which withdraws the instance. ERR_QUORATE_OVERLOADED, ERR_QUORATE_STORE_FULL,
   * ERR_QUORATE_DISK_FULL: its first key could not be written
   */
  announce: (data: T, options?: AnnounceOptions) => Promise<Announcement>
  /** Lists the instances, as up to date as `state.get`. The `available` view answers locally. */
  list: (options?: AbortOptions) => Promise<Instance<T>[]>
  /**
   * Yields all instances now and after each change that this peer's copy sees. A slow reader gets only
   * the latest list. Ends when the peer stops, and rejects with the reason of `signal`.
   */
  watch: (options?: AbortOptions) => AsyncGenerator<Instance<T>[], void, undefined>
  /** Picks an instance known to this peer's copy, or returns undefined if there is none. */
  pick: (strategy?: PickStrategy) => Instance<T> | undefined
}

const pickers = new PeerCache<Picker>('pickers')

/** Returns the cluster-wide service with this name. */
export function services<T = Json>(
  peer: GossipPeer,
  name: string,
  options?: ServicesOptions,
): Services<T>
export function services(peer: GossipPeer, name: string, options: ServicesOptions = {}): Services {
  checkPeer(peer)
  checkName(name)
  requireFields(undefined, options, ['view'])
  const { view: kind = 'consistent' } = options
  const isView = kind === 'consistent' || kind === 'available'
  requireRule('view', kind, isView, `'consistent' or 'available'`)
  const view = kind === 'available' ? availableView(peer, name) : consistentView(peer, name)
  return {
    async announce(data, options = {}) {
      checkOptions(options, 'health')
      peer.jobs.closing.throwIfAborted()
      const announcement = new Announcement(view, asJson('data', data), options.health)
      await announcement.listed(options.signal)
      return announcement
    },
    async list(options = {}) {
      checkOptions(options)
      await view.sync(options)
      return view.instances()
    },
    watch(options = {}) {
      checkOptions(options)
      return endingIterator((signal) => watch(view, signal), options.signal)
    },
    pick(strategy = 'round-robin') {
      const isStrategy = ['round-robin', 'random', 'nearest'].includes(strategy)
      requireRule('strategy', strategy, isStrategy, `'round-robin', 'random' or 'nearest'`)
      return pickers
        .get(peer.state, `${kind}/${name}`, () => new Picker())
        .pick(peer, view, strategy)
    },
  }
}

async function* watch(
  view: View,
  signal: AbortSignal,
): AsyncGenerator<Instance[], void, undefined> {
  let reported: readonly Instance[] | undefined
  for await (const instances of view.changes({ signal })) {
    const isAsLong = instances.length === reported?.length
    if (isAsLong && JSON.stringify(instances) === JSON.stringify(reported)) continue
    reported = instances
    yield instances.map((instance) => ({ ...instance, peer: { ...instance.peer } }))
  }
}
