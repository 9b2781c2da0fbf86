/**
 * The main thread's copy of what the peer in the worker thread knows. It keeps its own `StateCopy`,
 * which applies the same entries with the same code. Local reads and watches are therefore
 * synchronous, and match those of a peer without a worker.
 */

import { limitsOf } from '@quorate/cluster'
import type { PeerId } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import {
  type ChangeBatch,
  type Configuration,
  decodeEntry,
  epochInForce,
  type LeaseEvent,
  maxLimits,
  StateCopy,
  WatchHub,
} from '@quorate/replicated-state'
import type { ClusterView, PlainView } from '../../contract/view.ts'
import type { ChangedMembers, Update } from '../messages.ts'

export class Mirror {
  /** It has the fields of `PlainView` from the first view on, before the application gets the peer. */
  readonly cluster: ClusterView
  #copy = new StateCopy(undefined, limitsOf)
  #configuration: Configuration | undefined
  #commitIndex = 0
  #members = new Map<PeerId, Member>()
  #list: readonly Member[] | undefined
  #roundTrips: ReadonlyMap<PeerId, number> = new Map()

  constructor() {
    const parts: Omit<ClusterView, keyof PlainView> = {
      watches: new WatchHub({ revision: 0 }),
      state: this.#state(),
      membership: {
        members: () => {
          this.#list ??= [...this.#members.values()]
          return this.#list
        },
        get: (id) => this.#members.get(id),
        roundTripMs: (id) => this.#roundTrips.get(id),
      },
    }
    this.cluster = parts as ClusterView
  }

  /**
   * Applies an update, and returns the lease events of its entries. It notifies the watches last,
   * so that a watcher finds each change in the state.
   */
  take(update: Update): readonly LeaseEvent[] {
    const { view, configuration, members, commitIndex, entries, stats } = update
    if (stats !== undefined) this.#roundTrips = stats.roundTrips
    Object.assign(this.cluster, view)
    if (members !== undefined) this.#change(members)
    this.#commitIndex = commitIndex
    this.#configuration = configuration ?? this.#configuration
    const batches = entries === undefined ? [] : this.#apply(entries)
    Object.assign(this.cluster.state, this.#state())
    if ((configuration ?? entries) !== undefined) this.#nameCluster(this.#configuration)
    for (const batch of batches) this.cluster.watches.applied(batch)
    return this.#copy.takeLeaseEvents()
  }

  /**
   * Replaces the state with a snapshot. The changes that led to it are unknown, so it returns the
   * net change of each lease.
   */
  install(copy: StateCopy): readonly LeaseEvent[] {
    const before = [...this.#copy.leases.alive()]
    this.#copy = copy
    Object.assign(this.cluster.state, this.#state())
    this.#nameCluster(copy.configuration?.configuration)
    this.cluster.watches.installed(copy.tree.revision)
    return before.flatMap((lease) => {
      const attachment = copy.leases.get(lease.handle)?.attachment ?? 0
      return attachment === lease.attachment
        ? []
        : { type: 'lease', lease: lease.handle, attachment }
    })
  }

  /** Sets the cluster id and epoch that every cursor carries. */
  #nameCluster(configuration: Configuration | undefined): void {
    if (configuration === undefined) return
    const epoch = epochInForce(configuration, this.#copy.configuration)
    this.cluster.watches.joined(configuration.foundingId, epoch)
  }

  #change({ put, removed }: ChangedMembers): void {
    for (const id of removed) this.#members.delete(id)
    for (const member of put) this.#members.set(member.id, member)
    this.#list = undefined
  }

  #apply({ bytes, lengths }: NonNullable<Update['entries']>): ChangeBatch[] {
    const batches = []
    let at = 0
    for (const length of lengths) {
      const decoded = decodeEntry(bytes.subarray(at, at + length))
      if (decoded === undefined) throw new Error('cannot decode a log entry from the worker thread')
      at += length
      const batch = this.#copy.apply(decoded.entry)
      if (batch !== undefined) batches.push(batch)
    }
    // Discard the session updates, which this peer's copy has no use for.
    this.#copy.takeNews()
    return batches
  }

  #state(): ClusterView['state'] {
    const replica = this.#copy
    return {
      configuration: this.#configuration,
      commitIndex: this.#commitIndex,
      appliedIndex: replica.last.index,
      sessions: replica.sessions,
      tree: replica.tree,
      replica,
      limits: replica.configuration === undefined ? maxLimits : replica.limits,
    }
  }
}
