/**
 * Puts items as keys (`old-keys.ts`) while a peer of an earlier release remains. Its workers run them,
 * and its producers count them and see their ids.
 *
 * Safety: a transaction changes the queue's own key, at a revision that this replica had before the
 * feature was enabled. So it commits only if no other put has, and only before the conversion begins.
 */
import { randomInt } from 'node:crypto'
import { type AbortOptions, OperationAbandonedError, type Transaction } from '@quorate/peer'
import type { Put, QueueCode } from '@quorate/peer/stateless'
import { setIfSame } from '../../contention/compare-and-set.ts'
import { Turn } from '../../contention/turn.ts'
import { lastName } from '../../keys/child-names.ts'
import { isRefusal } from '../../keys/outcomes.ts'
import { refuseIfStopped, throwUnlessExpired } from '../../peer/end-of-peer.ts'
import { Waiter } from '../../waiting/waiter.ts'
import { portOf, type QueueAddress } from '../address.ts'
import type { Commit, Send } from '../writes/line.ts'
import { isConflict, maxBatchBytes, recheckMs, whenNative } from './gate.ts'
import { digitsOf, type OldItem, placeholder } from './old-keys.ts'
import { OldQueue } from './old-queue.ts'

interface Round extends AbortOptions {
  /** The first puts that still wait, as far as keys can store them. */
  readonly puts: () => readonly Put[]
  readonly capacity: number | undefined
  /** Whether the first put waits while the queue is at its capacity. */
  readonly waits: boolean
  readonly send: Send
}

const empty = new Uint8Array()

/** Nonces count up, so that a process's items with one due time keep their order. */
let lastNonce = randomInt(2 ** 47)

/** Resolves with true once the first put has ended, or with false once the queue is native. */
export async function putDuringUpgrade(address: QueueAddress, round: Round): Promise<boolean> {
  const { peer, path } = address
  const { signal, waits, send } = round
  for (let isSynced = false; ; isSynced = true) {
    await refuseIfStopped(peer, signal)
    if ((await portOf(peer).enable({ signal })).length === 0 || round.puts().length === 0) break
    if (await commitInTurn(address, round)) return true
    if (portOf(peer).isEnabled()) break
    if (!isSynced) await peer.state.sync({ signal })
    else if (!waits) return await send(1, async () => ({ codes: ['at-capacity'] }))
    else {
      const waiter = new Waiter({ state: peer.state, time: peer.jobs.time, signal })
      await waiter.wait({ paths: [path], recursive: true, afterMs: recheckMs })
    }
  }
  await whenNative(peer, path, { signal })
  return false
}

/** Resolves with false if the queue is at its capacity, or the feature is enabled. */
async function commitInTurn(address: QueueAddress, round: Round): Promise<boolean> {
  const { peer, path } = address
  const { signal } = round
  using turn = new Turn(peer.state, { path: `${path}/items`, maxWaitMs: 1_000, signal })
  for (let limit = Number.POSITIVE_INFINITY; ;) {
    await turn.wait()
    signal?.throwIfAborted()
    if (portOf(peer).isEnabled()) return false
    if (peer.state.local.get(path) === undefined) {
      const creating = peer.state.set(path, empty, { signal })
      await creating.catch((error) => throwUnlessExpired(peer, error, signal))
      continue
    }
    const batch = new Batch(address, round.capacity)
    for (const put of round.puts().slice(0, limit)) if (!batch.add(put)) break
    const { codes, transaction } = batch
    if (codes.length === 0) return false
    const commit: Commit = async ({ signal, onApplied }) => {
      try {
        await transaction.commit({ signal })
        return { codes }
      } catch (error) {
        if (error instanceof OperationAbandonedError)
          void error.settled.then((outcome) => outcome === 'applied' && onApplied({ codes }))
        const isLarge = isRefusal(error, 'ERR_QUORATE_STORE_FULL', 'ERR_QUORATE_TRANSACTION_SIZE')
        if (isConflict(error)) turn.lost()
        else if (isLarge && codes.length > 1) limit = 1
        else throw error
        return { codes: [] }
      }
    }
    if (await round.send(codes.length, commit)) return true
  }
}

/** It decides from this replica, which may lag, so its steps check whatever a decision rests on. */
class Batch {
  readonly transaction: Transaction
  readonly codes: QueueCode[] = []
  readonly #local: QueueAddress['peer']['state']['local']
  readonly #old: OldQueue
  readonly #path: string
  readonly #ids = new Set<string>()
  #space: number
  /** The last number in `items`. An item that was removed while taken still has its counter. */
  #number: number
  #stepsLeft: number
  #bytes = 0

  constructor({ peer, path }: QueueAddress, capacity = Number.POSITIVE_INFINITY) {
    const { local } = peer.state
    const own = local.get(path)
    const lastIn = (folder: string) => Number(lastName(local, path + folder)?.slice(-16)) || 0
    this.#local = local
    this.#old = new OldQueue(peer, path)
    this.#path = path
    this.#stepsLeft = portOf(peer).limits().transactionSteps - 2
    this.#space = capacity - this.#old.sizeOf('items') - this.#old.sizeOf('delayed')
    this.#number = Math.max(lastIn('/items'), lastIn('/taken'), own?.version ?? 0)
    this.transaction = peer.state.transaction()
    setIfSame(this.transaction, { path, value: empty, read: own })
  }

  /** Returns false if the put must wait for a later transaction. */
  add(put: Put): boolean {
    const { id, ifExists } = put
    this.#stepsLeft -= id === undefined ? 3 : 8
    this.#bytes += put.value.length
    const isFull = this.#stepsLeft < 0 || this.#bytes > maxBatchBytes
    const isRepeated = id !== undefined && this.#ids.has(id)
    if (this.codes.length > 0 && (isFull || isRepeated)) return false
    const existing = id === undefined ? undefined : this.#old.find(id)
    const replaces = ifExists === 'replace' || (ifExists === 'replace-tried' && existing?.isTried)
    const writes = existing === undefined || replaces
    if (writes && (existing?.state ?? 'failed') === 'failed' && this.#space-- <= 0) return false
    if (id !== undefined) this.#ids.add(id)
    this.codes.push(writes ? 'done' : ifExists === 'fail' ? 'exists' : 'ignored')
    if (existing !== undefined) this.#check(existing.path)
    else if (id !== undefined) this.#check(this.#old.idPath(id))
    // Every claim changes the counter.
    if (existing !== undefined) this.#check(existing.counterPath)
    if (writes) existing === undefined ? this.#create(put) : this.#replace(existing, put)
    return true
  }

  #check(path: string): void {
    this.transaction.check(path, { revision: this.#local.get(path)?.revision ?? 0 })
  }

  #create({ id, value, isDelayed, time }: Put): void {
    const [queue, { transaction }] = [this.#path, this]
    const digits = digitsOf(isDelayed ? time : ++this.#number)
    const stem = `${digits}-0000-${(++lastNonce).toString(16).padStart(12, '0')}`
    const label = id === undefined ? stem : `${stem}-${encodeURIComponent(id)}`
    if (id !== undefined)
      transaction.set(this.#old.idPath(id), Buffer.from((isDelayed ? 'd' : 'i') + stem))
    if (isDelayed) return void transaction.create(`${queue}/delayed/${label}`, value)
    const name = `item-${id === undefined ? '' : `${label}-`}${digits}`
    transaction.create(`${queue}/items/${name}`, value).create(`${queue}/taken/${name}`, empty)
    transaction.create(`${queue}/taken/${name}/${placeholder}`, empty)
  }

  #replace(existing: OldItem, put: Put): void {
    const { path, counterPath, successorPath, state, isTried, time } = existing
    const { transaction } = this
    const counter = this.#local.get(counterPath)
    const dueMs = put.isDelayed ? put.time : 0
    if (state === 'active') {
      // The new version fails any removal of the item that has not seen the successor.
      transaction.set(counterPath, counter?.value ?? empty)
      if (successorPath !== undefined) transaction.delete(successorPath)
      transaction.create(`${counterPath}/at-${digitsOf(dueMs)}`, put.value)
    } else if (state === 'waiting' && !isTried && dueMs === 0) {
      transaction.set(path, put.value)
    } else {
      transaction.delete(path, { recursive: true })
      if (counter !== undefined) transaction.delete(counterPath, { recursive: true })
      const keepsBackoff = put.ifExists === 'replace-tried' && state === 'delayed'
      this.#create(keepsBackoff ? { ...put, isDelayed: true, time: Math.max(time, dueMs) } : put)
    }
  }
}
