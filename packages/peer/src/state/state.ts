/**
 * The cluster's shared keys, as the application sees them. The log orders operations, and each
 * resolves once this peer's copy has applied it. Reads are linearizable, except those on
 * `local`.
 */
import type { Clock } from '@quorate/kernel'
import {
  type Cursor,
  type KeyOperation,
  type KeyValue,
  lacksExpiry,
  readForResync,
  readSubtree,
  type WatchBatch,
} from '@quorate/replicated-state'
import type { Features } from '../admin/features.ts'
import {
  type AbortOptions,
  checkedPath,
  checkOptions,
  noOptions,
  type OperationOptions,
} from '../arguments/operation-arguments.ts'
import type { ClusterView } from '../contract/view.ts'
import type { Lease } from '../leases/lease.ts'
import type { LeaseClient, LeaseOptions } from '../leases/leases.ts'
import { copyOfKey } from '../model/copies.ts'
import { refusalOf, TransactionFailedError } from '../model/errors.ts'
import { refuseDeletedQueues } from '../model/queue-paths.ts'
import type { Session } from '../model/session.ts'
import {
  type AddOptions,
  addOf,
  type CreateOptions,
  createOf,
  type DeleteOptions,
  deleteOf,
  type SetOptions,
  setOf,
} from '../operations/key-operations.ts'
import {
  type Children,
  type ChildrenRange,
  checkedChildrenRange,
  checkedEntriesRange,
  childrenFields,
  type Entries,
  type EntriesRange,
} from '../operations/ranges.ts'
import type { Committed, Requests } from '../operations/requests.ts'
import { Transaction } from '../operations/transaction.ts'
import { jsonCodec, textCodec } from '../views/codecs.ts'
import { StateView } from '../views/state-view.ts'
import { EphemeralKeys } from './ephemeral-keys.ts'
import type { FirstCatchUp } from './first-catch-up.ts'
import { TicketReleases } from './ticket-releases.ts'
import { Watch } from './watch.ts'
import { WatchScheduler } from './watch-scheduler.ts'

export type { Children }

export interface WatchOptions extends AbortOptions {
  /** The whole subtree, instead of the key itself and its direct children. @default false */
  readonly recursive?: boolean | undefined
  /** A cursor to resume from; `'snapshot'` begins with a resync. @default 'now' */
  readonly from?: Cursor | 'now' | 'snapshot' | undefined
}

/**
 * Synchronous reads from this peer's copy. They never go back in time, but may lag behind the leader.
 */
export interface LocalState {
  get: (path: string) => KeyValue | undefined
  children: (path: string, range?: ChildrenRange) => Children
}

type WriteOptions = Pick<OperationOptions, 'signal' | 'ifRevision' | 'force'>

export class State {
  readonly local: LocalState
  readonly session: Session
  /** The same keys, with values as UTF-8 text. */
  readonly text: StateView<string, State> = new StateView<string, State>(this, textCodec)
  /** The same keys, with values as JSON: `state.json.get<Order>(path)`. */
  readonly json: StateView<unknown, State> = new StateView<unknown, State>(this, jsonCodec)
  /** The same object as `peer.features`. */
  readonly features: Features
  /** @internal */
  readonly ephemeralKeys: EphemeralKeys
  /** @internal */
  readonly releases: TicketReleases
  readonly #cluster: ClusterView
  readonly #requests: Requests
  readonly #leases: LeaseClient
  readonly #watches = new Set<Watch>()
  readonly #scheduler: WatchScheduler
  readonly #catchUp: FirstCatchUp
  #isStopped = false

  constructor(
    cluster: ClusterView,
    requests: Requests,
    session: Session,
    clock: Clock,
    {
      features,
      leases,
      catchUp,
    }: { features: Features; leases: LeaseClient; catchUp: FirstCatchUp },
  ) {
    this.features = features
    this.#leases = leases
    this.#cluster = cluster
    this.#catchUp = catchUp
    this.#scheduler = new WatchScheduler(clock)
    this.#requests = requests
    this.session = session
    this.ephemeralKeys = new EphemeralKeys(cluster, requests, session)
    this.releases = new TicketReleases(cluster, requests, this.ephemeralKeys)
    this.local = {
      get: (path) => copyOfKey(this.#cluster.state.tree.get(checkedPath(path, cluster.limits))),
      children: (path, range) => {
        checkedPath(path, cluster.limits, true)
        // `paths.map(local.children)` passes an index.
        if (range === undefined || typeof range === 'number') return this.#children(path, undefined)
        checkOptions(range, ...childrenFields)
        return this.#children(path, checkedChildrenRange(range))
      },
    }
  }

  /** This peer's position. Take it before a `get`, and watch from it. */
  get cursor(): Cursor {
    return this.#cluster.watches.cursor
  }

  /** @internal The fencing token that a ticket or claim of this revision gets if it is granted now. */
  tokenOf(revision: number): bigint {
    return this.#cluster.state.replica.tokenOf(revision)
  }

  /**
   * Creates a key that must not exist yet. The returned `path` includes the number of a sequential
   * key. After creating an ephemeral key, read `session.signal` before any other `await`, so that
   * it is the signal of the key's session. With `lease`, the key is ephemeral and belongs to that
   * lease instead.
   * @throws QuorateError ERR_QUORATE_KEY_EXISTS, ERR_QUORATE_EPHEMERAL_PARENT,
   * ERR_QUORATE_STORE_FULL { size, limit }, ERR_QUORATE_DISK_FULL { quorum }, ERR_QUORATE_LEASE_ENDED
   */
  async create(
    path: string,
    value: Uint8Array,
    options: AbortOptions & CreateOptions & { readonly lease?: Lease } = noOptions,
  ): Promise<{ path: string; revision: number }> {
    let committed: Promise<Committed>
    // An undefined lease is refused, because the key would silently be persistent.
    if (options !== noOptions && Object.hasOwn(options ?? {}, 'lease')) {
      const { lease, ...others } = options
      const operation = createOf(path, value, others, this.#cluster.limits)
      committed = this.#leases.create(lease as Lease, operation, options.signal)
    } else {
      const operation = createOf(path, value, options, this.#cluster.limits)
      committed = this.ephemeralKeys.operate(operation, options.signal)
    }
    const { revision, keys } = await committed
    return { path: keys[0]?.path ?? path, revision }
  }

  /**
   * Opens a lease: an owner of ephemeral keys that has its own timeout and survives this process.
   * @throws QuorateError ERR_QUORATE_TOO_MANY_LEASES;
   * ERR_QUORATE_LEASE_ENDED if the first renewal took too long
   */
  lease(options: LeaseOptions): Promise<Lease> {
    return this.#leases.open(options)
  }

  /**
   * Takes over the lease with this token, on any peer. Its keys stay, and its previous holder can no
   * longer renew it or write under it.
   * @throws QuorateError ERR_QUORATE_LEASE_ENDED if the lease has expired or was released
   */
  resumeLease(token: string, options: AbortOptions = noOptions): Promise<Lease> {
    return this.#leases.resume(token, options)
  }

  /**
   * Sets a key. With `ephemeral` or `ttlMs`, the key also gets that lifetime, whether or not it
   * exists and whichever session owned it. Without them, a key keeps its kind and restarts its TTL,
   * and a missing key is created as a persistent key. `ifRevision: 0` means that it must not exist.
   * @throws QuorateError ERR_QUORATE_VERSION_MISMATCH { expected, actual }, ERR_QUORATE_STORE_FULL,
   * ERR_QUORATE_DISK_FULL, ERR_QUORATE_EPHEMERAL_PARENT; ERR_QUORATE_SESSION_OVER if the call has no
   * option, and the key is missing because it ended with this peer's session
   */
  async set(
    path: string,
    value: Uint8Array,
    options: AbortOptions & SetOptions = noOptions,
  ): Promise<{ revision: number; version: number }> {
    const operation = setOf(path, value, options, this.#cluster.limits)
    const { revision, keys } = await this.#write(operation, options)
    return { revision, version: keys.at(-1)?.version ?? 0 }
  }

  /**
   * Deletes a key. Keys below it remain unless `recursive` is set. With `force`, a call that finds
   * nothing to delete resolves with revision 0. A key that exists must still match its condition.
   * @throws QuorateError ERR_QUORATE_KEY_MISSING, ERR_QUORATE_VERSION_MISMATCH
   */
  async delete(
    path: string,
    options: AbortOptions & DeleteOptions & { readonly force?: boolean | undefined } = noOptions,
  ): Promise<{ revision: number }> {
    const operation = deleteOf(path, options, this.#cluster.limits, 'force')
    refuseDeletedQueues(operation, this.#cluster)
    const { revision } = await this.#write(operation, options)
    return { revision }
  }

  #write(step: KeyOperation, { signal, ifRevision, force }: WriteOptions): Promise<Committed> {
    if (ifRevision === undefined) return this.ephemeralKeys.operate(step, signal, force)
    const check = { type: 'check-revision', path: step.path, revision: ifRevision } as const
    const transaction = { type: 'transaction', steps: [check, step] } as const
    return this.ephemeralKeys.operate(transaction, signal, force).catch((error) => {
      if (!(error instanceof TransactionFailedError)) throw error
      // As with `ifVersion`, a delete that finds nothing reports that, and not its condition.
      const isMissing = step.type === 'delete' && error.actual === 0
      const hasMore = () => 'recursive' in step && this.#cluster.state.tree.hasChildren(step.path)
      if (!isMissing || hasMore()) throw error.cause
      if (force) return { ok: true, revision: 0, keys: [] }
      throw refusalOf(step, { code: 'key-missing' })
    })
  }

  /**
   * Adds to the signed 64-bit number that a key holds as decimal text. A missing key counts as 0.
   * The key keeps its expiry. A persistent key without one gets that of `ttlMs`.
   * @throws QuorateError ERR_QUORATE_NOT_A_COUNTER, ERR_QUORATE_COUNTER_OVERFLOW { value },
   * ERR_QUORATE_STORE_FULL, ERR_QUORATE_DISK_FULL
   */
  async tryAdd(
    path: string,
    delta: bigint,
    options: AbortOptions & AddOptions = noOptions,
  ): Promise<{ sum: bigint; revision: number }> {
    const operation = addOf(path, delta, options, this.#cluster.limits)
    const { revision, keys } = await this.ephemeralKeys.operate(operation, options.signal)
    const result = { sum: BigInt(keys[0]?.sum as string), revision }
    if (options.ttlMs === undefined || !lacksExpiry(this.#cluster.state.tree.get(path)))
      return result
    // The addition has been applied, so the call must not fail. The next one tries again.
    await this.#setExpiry(path, options).catch(() => {})
    return result
  }

  /** Only a key that needs the feature enables it, because peers without it can then no longer join. */
  async #setExpiry(path: string, options: AbortOptions & AddOptions): Promise<void> {
    const { signal } = options
    const isEnabled = await this.features.enable('add-sets-expiry', { signal })
    if (isEnabled && lacksExpiry(this.#cluster.state.tree.get(path)))
      await this.ephemeralKeys.operate(addOf(path, 0n, options, this.#cluster.limits), signal)
  }

  /**
   * Starts a transaction, which checks and changes several keys atomically in one revision:
   * `await state.transaction().check('/a', { revision }).set('/b', bytes).commit()`.
   */
  transaction(): Transaction {
    const { limits } = this.#cluster
    return new Transaction(
      limits,
      (operation, signal) => {
        refuseDeletedQueues(operation, this.#cluster)
        return this.ephemeralKeys.operate(operation, signal)
      },
      (steps, send) => {
        refuseDeletedQueues({ type: 'transaction', steps }, this.#cluster)
        return this.ephemeralKeys.carry(steps, () => send(steps))
      },
    )
  }

  /** Reads a key. The result reflects every write acknowledged on any peer before this call. */
  async get(path: string, options: AbortOptions = noOptions): Promise<KeyValue | undefined> {
    checkOptions(options)
    checkedPath(path, this.#cluster.limits)
    const take = () => copyOfKey(this.#cluster.state.tree.get(path))
    return await this.#requests.read(take, options.signal)
  }

  /**
   * Lists the names below a path, with the same guarantee as `get`. `'/'` lists the first level.
   * With a range, the cost depends on the names returned, and not on how many there are.
   */
  async children(
    path: string,
    options: AbortOptions & ChildrenRange = noOptions,
  ): Promise<Children> {
    checkOptions(options, ...childrenFields)
    checkedPath(path, this.#cluster.limits, true)
    const range = checkedChildrenRange(options)
    return await this.#requests.read(() => this.#children(path, range), options.signal)
  }

  /** Reads one page of the keys that a watch of `path` sees, with the same guarantee as `get`. */
  async entries(path: string, options: AbortOptions & EntriesRange = noOptions): Promise<Entries> {
    checkOptions(options, 'recursive', 'after', 'before', 'limit')
    checkedPath(path, this.#cluster.limits, true)
    const range = checkedEntriesRange(options, this.#cluster.limits)
    const take = () => {
      const { entries, hasMore } = readSubtree(this.#cluster.state.tree, path, range)
      return { entries: entries.map(copyOfKey), hasMore, cursor: this.cursor }
    }
    return await this.#requests.read(take, options.signal)
  }

  /** The id of the peer whose session owns this ephemeral key, according to this peer's copy. */
  ownerOf(path: string): string | undefined {
    const { tree, sessions } = this.#cluster.state
    const owner = tree.get(checkedPath(path, this.#cluster.limits))?.owner
    return owner === undefined ? undefined : sessions.get(owner)?.id.peer
  }

  /** Resolves when this peer's copy has every write that was acknowledged before this call. */
  async sync(options: AbortOptions = noOptions): Promise<void> {
    checkOptions(options)
    await this.#requests.read(() => undefined, options.signal)
  }

  /**
   * Yields each matching change once, in revision order, with one batch per revision. If the
   * requested history is gone or the consumer is too slow, it yields one `resync` with the current
   * entries instead. Ends when the peer stops, and rejects with the reason of `signal` on abort.
   *
   * Without a cursor, it starts once this peer has first caught up, which needs a quorum. If the
   * watched keys changed in that catch-up, a watch from `'now'` also begins with a `resync`.
   *
   * If creating `/a/b/c` adds `b` to `children('/a')`, a watch of `/a` that is not `recursive` gets a
   * batch whose `changes` are empty. So it does when `b` goes.
   */
  watch(path: string, options: WatchOptions = noOptions): AsyncIterableIterator<WatchBatch> {
    checkOptions(options, 'recursive', 'from')
    checkedPath(path, this.#cluster.limits, true)
    const { recursive = false, from = 'now', signal } = options
    const read = () => readForResync(this.#cluster.state.tree, path, recursive)
    if (typeof from !== 'string' && from.cluster !== '') this.#requests.isClusterNeeded = true
    const watch = new Watch({
      open: () => this.#cluster.watches.watch({ path, recursive, from }, read),
      catchUp: typeof from === 'string' ? this.#catchUp : undefined,
      isFromNow: from === 'now',
      signal,
      scheduler: this.#scheduler,
      ended: (ended) => this.#watches.delete(ended),
    })
    this.#watches.add(watch)
    if (this.#isStopped) watch.stop()
    return watch
  }

  /** Ends every watch. */
  stop(): void {
    this.#isStopped = true
    for (const watch of this.#watches) watch.stop()
  }

  #children(path: string, range: ChildrenRange | undefined): Children {
    const { tree } = this.#cluster.state
    const { cursor } = this
    const names = tree.children(path, range)
    return range === undefined
      ? { names, cursor }
      : { names, count: tree.countChildren(path, range), cursor }
  }
}
