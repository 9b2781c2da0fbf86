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
  deletedKeysPerTurn,
  epochInForce,
  keysPerTurn,
  type LeaseEvent,
  maxLimits,
  type Sliced,
  StateCopy,
  WatchHub,
} from '@quorate/replicated-state'
import type { ClusterView, PlainView } from '../../contract/view.ts'
import type { ChangedMembers, Update } from '../messages.ts'

export class Mirror {
  /** It has the fields of `PlainView` from the first view on, before the application gets the peer. */
  readonly cluster: ClusterView
  readonly #onLease: (event: LeaseEvent) => void
  #copy = new StateCopy(undefined, limitsOf)
  #configuration: Configuration | undefined
  #commitIndex = 0
  #members = new Map<PeerId, Member>()
  #list: readonly Member[] | undefined
  #roundTrips: ReadonlyMap<PeerId, number> = new Map()

  constructor(onLease: (event: LeaseEvent) => void) {
    this.#onLease = onLease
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
   * Applies an update, and yields only within an entry that deletes many keys. The view follows the
   * entries, and the watches come last, so that a watcher finds each change in the state.
   */
  *take(update: Update): Sliced<void> {
    const { view, configuration, members, commitIndex, entries, stats } = update
    this.#commitIndex = commitIndex
    this.#configuration = configuration ?? this.#configuration
    const batches = entries === undefined ? [] : yield* this.#apply(entries)
    if (stats !== undefined) this.#roundTrips = stats.roundTrips
    Object.assign(this.cluster, view)
    if (members !== undefined) this.#change(members)
    this.#publish(batches, (configuration ?? entries) !== undefined)
  }

  /** Notes the released tickets, and returns the new ones. Another cluster may use the same paths. */
  noteReleased({ cluster, index, paths }: NonNullable<Update['released']>): string[] {
    const { released, tree, configuration, last } = this.#copy
    if (configuration?.configuration.foundingId !== cluster || last.index < index) return []
    const added = paths.filter((path) => !released.has(path) && tree.get(path) !== undefined)
    for (const path of added) released.add(path)
    return added
  }

  #publish(batches: readonly ChangeBatch[], mayBeRenamed: boolean): void {
    Object.assign(this.cluster.state, this.#state())
    if (mayBeRenamed) this.#nameCluster(this.#configuration)
    for (const batch of batches) this.cluster.watches.applied(batch)
    for (const event of this.#copy.takeLeaseEvents()) this.#onLease(event)
  }

  /**
   * Replaces the state with a snapshot. The changes that led to it are unknown, so it reports the
   * net change of each lease.
   */
  install(copy: StateCopy): void {
    const before = [...this.#copy.leases.alive()]
    copy.keepReleased(this.#copy)
    this.#copy = copy
    Object.assign(this.cluster.state, this.#state())
    this.#nameCluster(copy.configuration?.configuration)
    this.cluster.watches.installed(copy.tree.revision)
    for (const { handle: lease, attachment: former } of before) {
      const attachment = copy.leases.get(lease)?.attachment ?? 0
      if (attachment !== former) this.#onLease({ type: 'lease', lease, attachment })
    }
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

  /** Returns the changes that the watches do not have yet. */
  *#apply({ bytes, lengths }: NonNullable<Update['entries']>): Sliced<ChangeBatch[]> {
    const batches: ChangeBatch[] = []
    let at = 0
    for (const length of lengths) {
      const decoded = decodeEntry(bytes.subarray(at, at + length))
      if (decoded === undefined) throw new Error('cannot decode a log entry from the worker thread')
      at += length
      const { entry } = decoded
      const isLarge = this.#copy.countImplied(entry) > deletedKeysPerTurn
      if (isLarge) this.#publish(batches.splice(0), true)
      const batch = isLarge
        ? yield* this.#copy.applyInSlices(entry, keysPerTurn)
        : this.#copy.apply(entry)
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
