/**
 * The main thread's copy of what the peer in the worker thread knows. It keeps its own replica,
 * which applies the same entries with the same code. Local reads and watches are therefore
 * synchronous, and match those of a peer without a worker.
 */

import { limitsOf, type SettingsView } from '@quorate/cluster'
import { lanTiming, type PeerId } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import {
  type Configuration,
  decodeEntry,
  epochInForce,
  type Limits,
  limitsAtMost,
  Replica,
  type Tree,
  WatchHub,
} from '@quorate/replicated-state'
import type { ClusterView } from '../../host/peer-host.ts'
import type { ChangedMembers, Update, View } from '../messages.ts'

/** The view before the first update. */
const nothingSeen: View = {
  term: 0,
  leader: undefined,
  role: 'follower',
  clusterId: undefined,
  missingVoters: [],
  unansweredAddresses: [],
  canMeetAnybody: false,
}

export class Mirror implements ClusterView {
  /** Stands in until the first view arrives, which is before the application gets the peer. */
  readonly #initial: SettingsView
  readonly watches = new WatchHub({ revision: 0 })
  readonly state: ClusterView['state']
  readonly membership: ClusterView['membership']
  #replica = new Replica(undefined, limitsOf)
  #view = nothingSeen
  #configuration: Configuration | undefined
  #commitIndex = 0
  #members = new Map<PeerId, Member>()
  #list: readonly Member[] | undefined
  #roundTrips: ReadonlyMap<PeerId, number> = new Map()

  /** `limits` are the limits on this peer's operations. */
  constructor(limits: Limits) {
    const { sessionTimeoutMs: maxSessionTimeoutMs, driftBound: minDriftBound } = lanTiming
    this.#initial = { timing: lanTiming, limits, features: [], maxSessionTimeoutMs, minDriftBound }
    this.state = this.#stateView()
    this.membership = {
      members: () => {
        this.#list ??= [...this.#members.values()]
        return this.#list
      },
      get: (id) => this.#members.get(id),
      roundTripMs: (id) => this.#roundTrips.get(id),
    }
  }

  /** The latest view from the worker. */
  get view(): View {
    return this.#view
  }

  get settings(): SettingsView {
    return this.#view.settings ?? this.#initial
  }

  get limits(): Limits {
    return this.settings.limits
  }

  get election(): ClusterView['election'] {
    return this.#view
  }

  get clusterId(): string | undefined {
    return this.#view.clusterId
  }

  get missingVoters(): readonly PeerId[] {
    return this.#view.missingVoters
  }

  get unansweredAddresses(): ClusterView['unansweredAddresses'] {
    return this.#view.unansweredAddresses
  }

  get waitReason(): string | undefined {
    return this.#view.waitReason
  }

  get isSuperseded(): boolean | undefined {
    return this.#view.isSuperseded
  }

  get canMeetAnybody(): boolean {
    return this.#view.canMeetAnybody
  }

  /** Applies an update and notifies the watches. */
  take({ view, configuration, members, commitIndex, entries, figures }: Update): void {
    if (figures !== undefined) this.#roundTrips = figures.roundTrips
    if (view !== undefined) this.#view = view
    if (members !== undefined) this.#change(members)
    this.#commitIndex = commitIndex
    if (configuration !== undefined) {
      this.#configuration = configuration
      this.#nameCluster(configuration)
    }
    if (entries !== undefined) this.#apply(entries)
  }

  /** Replaces the state with a snapshot. The changes that led to it are unknown. */
  install(replica: Replica): void {
    this.#replica = replica
    const { configuration } = replica.configuration ?? {}
    if (configuration !== undefined) this.#nameCluster(configuration)
    this.watches.installed(replica.tree.revision)
  }

  /** Sets the cluster id and epoch that every cursor carries. */
  #nameCluster(configuration: Configuration): void {
    this.watches.joined(
      configuration.foundingId,
      epochInForce(configuration, this.#replica.configuration),
    )
  }

  #change({ put, removed }: ChangedMembers): void {
    for (const id of removed) this.#members.delete(id)
    for (const member of put) this.#members.set(member.id, member)
    this.#list = undefined
  }

  /**
   * Applies all entries before it notifies watches, so that a watcher finds each change in the
   * state.
   */
  #apply({ bytes, lengths }: NonNullable<Update['entries']>): void {
    const batches = []
    let at = 0
    for (const length of lengths) {
      const decoded = decodeEntry(bytes.subarray(at, at + length))
      if (decoded === undefined) throw new Error('cannot decode a log entry from the worker thread')
      at += length
      const batch = this.#replica.apply(decoded.entry)
      if (batch !== undefined) batches.push(batch)
    }
    // Discard the session updates, which this replica has no use for.
    this.#replica.takeNews()
    this.#replica.takeLeaseEvents()
    if (this.#configuration !== undefined) this.#nameCluster(this.#configuration)
    for (const batch of batches) this.watches.applied(batch)
  }

  #stateView(): ClusterView['state'] {
    const replica = () => this.#replica
    const configuration = () => this.#configuration
    const commitIndex = () => this.#commitIndex
    return {
      get configuration() {
        return configuration()
      },
      get commitIndex() {
        return commitIndex()
      },
      get appliedIndex() {
        return replica().last.index
      },
      get sessions() {
        return replica().sessions
      },
      get tree(): Tree {
        return replica().tree
      },
      get limits() {
        return replica().configuration === undefined ? limitsAtMost : replica().limits
      },
    }
  }
}
