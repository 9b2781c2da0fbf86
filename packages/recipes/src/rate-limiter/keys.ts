/**
 * The keys of one limiter: `ticket-N` (ephemeral) and `batch-N` (with a TTL) below its folder. Each
 * value is JSON with the `size`, the writer's `count`, `perMs` and `peer`, and an `attempt` id. A
 * batch in a long window also has the fields of `Group`, which only its writer reads.
 */
import { randomUUID } from 'node:crypto'
import { type KeyValue, OperationAbandonedError, type Transaction } from '@quorate/peer'
import { removeIfMade, takeTicket } from '../ephemeral/take-ticket.ts'
import type { Ticket } from '../ephemeral/ticket.ts'
import { encodeJson, peerLabelOf, recordIn } from '../keys/json.ts'
import { isRefusal } from '../keys/outcomes.ts'
import type { KeyPeer, KeyState } from '../peer/key-peer.ts'
import { PeerCache } from '../peer/peer-cache.ts'
import { pause } from '../waiting/pause.ts'
import { warn } from '../warning.ts'
import type { Batch } from './batch.ts'
import { noteRevision } from './revision-times.ts'
import { type Shares, sharesOf } from './shares.ts'
import type { Timing } from './timing.ts'

export interface Limit {
  /** The same for all handles with this name, count and window. */
  readonly id: string
  readonly name: string
  readonly folder: string
  readonly count: number
  readonly perMs: number
}

/** Decides which batches may share a key. It is stored, so that an idle limiter need not keep it. */
interface Group {
  /** Batches of one writer and one limit are open one after another. */
  readonly writer: string
  /** When the key was reserved, by the writer's monotonic clock. */
  readonly since: number
}

/** A batch's key, as this peer last wrote it. */
export interface BatchKey {
  readonly path: string
  readonly size: number
  readonly revision: number
  /** Another cluster may use the same path and revision for another batch. */
  readonly cluster: unknown
  /** Undefined in a short window, where keys are not merged. */
  readonly group: Group | undefined
}

interface Entry {
  readonly number: string
  readonly revision: number
  readonly size: number
  readonly peerId: string | undefined
  readonly attempt: unknown
  /** Undefined for a key of another limit. */
  readonly group: Group | undefined
  /** Finite only for a batch of a longer window, whose key stays after it has stopped counting. */
  readonly countsUntil: number
}

const numberLength = 16
const keyName = /^(ticket|batch)-\d{16}$/
const overloadRetryMs = 100

/** The pairs of different limits that each peer has warned about. */
const mismatches = new PeerCache<{ hasWarned: boolean }>()

/** A peer's id would not do: each copy of this package, and each wrapper of a peer, has its own issuers. */
const writers = new WeakMap<object, string>()

export class LimiterKeys {
  readonly #peer: KeyPeer
  readonly #limit: Limit
  readonly #timing: Timing
  /** By path, as of `#readAt`. */
  #entries = new Map<string, Entry>()
  #readAt = ''
  #nextDropAt = Number.POSITIVE_INFINITY

  constructor(peer: KeyPeer, limit: Limit, timing: Timing) {
    this.#peer = peer
    this.#limit = limit
    this.#timing = timing
  }

  /** Sums the sizes of the keys before this one, or of all keys, on this peer's copy. */
  sizeBefore(path?: string): number {
    const end = path?.slice(-numberLength)
    let sum = 0
    for (const { number, size } of this.#counted()) {
      if (end === undefined || number < end) sum += size
    }
    return sum
  }

  /** How long until a key of the last sum stops counting. No watch reports that. */
  get nextDropMs(): number {
    return this.#nextDropAt - this.#timing.now()
  }

  has(path: string): boolean {
    return this.#read().has(path)
  }

  get shares(): Shares {
    return sharesOf(this.#counted(), this.#peer.id, this.#limit.count)
  }

  /** Returns undefined if the session ended meanwhile. */
  takeTicket(size: number): Promise<Ticket | undefined> {
    const request = {
      folders: [this.#limit.folder],
      mode: 'ticket',
      value: (attempt: string) => this.#encode(size, attempt),
      find: (_folder: string, attempt: string) => this.#find(attempt),
    }
    return takeTicket(this.#peer, request, undefined)
  }

  /**
   * Creates a batch's key, in place of `ticket` or at the back. Returns undefined if the session
   * ended meanwhile, or the ticket is gone.
   */
  async reserve({ size, ttlMs }: Batch, ticket?: Ticket): Promise<BatchKey | undefined> {
    const { state } = this.#peer
    const attempt = randomUUID()
    const group = this.#timing.isShortWindow ? undefined : this.#newGroup()
    const prefix = `${this.#limit.folder}/batch-${ticket?.path.slice(-numberLength) ?? ''}`
    const transaction = state.transaction()
    transaction.create(prefix, this.#encode(size, attempt, group), { ttlMs, sequential: !ticket })
    if (ticket !== undefined) {
      const revision = state.local.get(ticket.path)?.revision ?? 0
      transaction.check(ticket.path, { revision }).delete(ticket.path)
    }
    try {
      const { keys, revision } = await transaction.commit()
      return { path: keys[0]?.path as string, size, revision, cluster: state.cursor.cluster, group }
    } catch (error) {
      // A key that stayed would block its grants for a whole window.
      void removeIfMade(state, error, () => this.#find(attempt))
      // That removal checks no revision, so later batches must not be merged into the key.
      if (error instanceof OperationAbandonedError) writers.delete(state)
      if (error instanceof OperationAbandonedError || isConflict(error)) return undefined
      throw error
    }
  }

  /** Gives back the grants that a closed batch did not issue. Returns undefined if no key is left. */
  async shrink(key: BatchKey, size: number): Promise<BatchKey | undefined> {
    if (size === key.size) return key
    if (size > 0) return await this.#resize(key, size)
    await removeKey(this.#peer.state, key)
    return undefined
  }

  /**
   * Moves the size of a closed batch to an earlier key that its writer reserved at `since` or later.
   * Returns undefined if there is none, or if the write failed.
   */
  async merge(later: BatchKey, since: number): Promise<BatchKey | undefined> {
    for (const [path, { size, revision, group }] of this.#read()) {
      if (group === undefined || group.writer !== later.group?.writer) continue
      if (path >= later.path || group.since < since) continue
      return await this.#resize({ ...later, path, revision, group }, size + later.size, later)
    }
    return undefined
  }

  /** A `set` restarts the TTL, so the key outlasts every grant that was issued before it. */
  async #resize(key: BatchKey, size: number, merged?: BatchKey): Promise<BatchKey | undefined> {
    const keys = merged ? [key, merged] : [key]
    const revision = await change(this.#peer.state, keys, (transaction) => {
      if (merged !== undefined) transaction.delete(merged.path)
      transaction.set(key.path, this.#encode(size, '', key.group))
    })
    return revision === undefined ? undefined : { ...key, size, revision }
  }

  #newGroup(): Group {
    const { state } = this.#peer
    const writer = writers.get(state) ?? randomUUID().slice(-12)
    writers.set(state, writer)
    return { writer, since: Math.floor(this.#timing.now()) }
  }

  #encode(size: number, attempt: string, group?: Group): Uint8Array {
    const { count, perMs } = this.#limit
    const { id, name } = this.#peer
    return encodeJson({ size, count, perMs, peer: { id, name }, attempt, ...group })
  }

  #find(attempt: string): string | undefined {
    return [...this.#read()].find(([, entry]) => entry.attempt === attempt)?.[0]
  }

  #counted(): Entry[] {
    const now = this.#timing.now()
    const entries = [...this.#read().values()].filter(({ countsUntil }) => now < countsUntil)
    this.#nextDropAt = entries.reduce((at, one) => Math.min(at, one.countsUntil), Infinity)
    return entries
  }

  #read(): ReadonlyMap<string, Entry> {
    const { local, cursor } = this.#peer.state
    const history = `${cursor.cluster}/${cursor.epoch}/`
    if (this.#readAt === history + cursor.revision) return this.#entries
    const known = this.#readAt.startsWith(history) ? this.#entries : undefined
    const seenAt = noteRevision(this.#peer.state, this.#timing)
    const entries = new Map<string, Entry>()
    for (const name of local.children(this.#limit.folder).names) {
      const path = `${this.#limit.folder}/${name}`
      const key = keyName.test(name) ? local.get(path) : undefined
      if (key === undefined) continue
      const entry = known?.get(path)
      const isSame = entry?.revision === key.revision
      entries.set(path, isSame ? entry : this.#decode(key, seenAt))
    }
    this.#entries = entries
    this.#readAt = history + cursor.revision
    return entries
  }

  #decode({ path, revision, value, ttlMs }: KeyValue, seenAt: (revision: number) => number): Entry {
    const { size, count, perMs, peer, attempt, writer, since } = recordIn(value) ?? {}
    if (typeof count === 'number' && typeof perMs === 'number') this.#compare(count, perMs)
    // An overwritten key may stand for any number of grants.
    const isSize = typeof size === 'number' && Number.isSafeInteger(size) && size > 0
    const isSameLimit = count === this.#limit.count && perMs === this.#limit.perMs
    const hasGroup = isSameLimit && typeof writer === 'string' && typeof since === 'number'
    // A ticket has no TTL. It always counts, because it can become a batch at any time.
    const isLonger = typeof perMs === 'number' && perMs > this.#limit.perMs && ttlMs !== undefined
    return {
      number: path.slice(-numberLength),
      revision,
      size: isSize ? size : this.#limit.count,
      peerId: peerLabelOf(peer)?.id,
      attempt,
      group: hasGroup ? { writer, since } : undefined,
      countsUntil: isLonger ? seenAt(revision) + this.#timing.countMs(ttlMs, perMs) : Infinity,
    }
  }

  /** A refusal would make every deployment that changes a limit an outage, so this only warns. */
  #compare(count: number, perMs: number): void {
    const limit = this.#limit
    if (count === limit.count && perMs === limit.perMs) return
    const both = `${limit.count} per ${limit.perMs} ms, but has grants of a limit of ${count} per ${perMs} ms`
    const mismatch = mismatches.get(this.#peer.state, both, () => ({ hasWarned: false }))
    if (mismatch.hasWarned) return
    mismatch.hasWarned = true
    const advice = 'unless you are changing the limit, give each limit its own name'
    warn(this.#peer, `rate limiter ${JSON.stringify(limit.name)} is called with ${both}; ${advice}`)
  }
}

export async function removeKey(state: KeyState, key: BatchKey): Promise<void> {
  await change(state, [key], (transaction) => transaction.delete(key.path))
}

/** Returns undefined if the change failed or may have. The keys are then left to their TTL. */
async function change(
  state: KeyState,
  keys: readonly BatchKey[],
  addSteps: (transaction: Transaction) => void,
): Promise<number | undefined> {
  while (keys.every(({ cluster }) => cluster === state.cursor.cluster)) {
    try {
      const transaction = state.transaction()
      for (const { path, revision } of keys) transaction.check(path, { revision })
      addSteps(transaction)
      return (await transaction.commit()).revision
    } catch (error) {
      if (!isRefusal(error, 'ERR_QUORATE_OVERLOADED')) break
    }
    await pause(overloadRetryMs)
  }
  return undefined
}

function isConflict(error: unknown): boolean {
  return isRefusal(error, 'ERR_QUORATE_VERSION_MISMATCH', 'ERR_QUORATE_KEY_MISSING')
}
