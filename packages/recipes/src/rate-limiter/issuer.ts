/**
 * Serves the calls of one limiter on one peer, one batch after another. It exists only while it has
 * calls or writes. `rate-limiter.ts` has the safety argument.
 */
import { detached, maxTimerMs } from '@quorate/peer/stateless'
import type { Ticket } from '../ephemeral/ticket.ts'
import { capacityRetryMs, isRefusal } from '../keys/outcomes.ts'
import { refuseIfStopped } from '../peer/end-of-peer.ts'
import type { KeyPeer } from '../peer/key-peer.ts'
import { PeerCache } from '../peer/peer-cache.ts'
import { pause } from '../waiting/pause.ts'
import { Waiter } from '../waiting/waiter.ts'
import { Batch } from './batch.ts'
import { Calls, type GrantRequest } from './calls.ts'
import { Demand, pollMs } from './demand.ts'
import { type BatchKey, type Limit, LimiterKeys } from './keys.ts'
import { SpentKeys } from './spent-keys.ts'
import { Timing } from './timing.ts'

/** The estimates outlast an issuer, because a caller may work between its grants. */
const demands = new PeerCache<Demand>()

export class Issuer {
  readonly #peer: KeyPeer
  readonly #limit: Limit
  readonly #onIdle: () => void
  readonly #timing: Timing
  readonly #keys: LimiterKeys
  readonly #spent: SpentKeys
  readonly #demand: Demand
  readonly #waiter: Waiter
  readonly #calls = new Calls(() => this.#waiter.wake())
  #openBatch: Batch | undefined
  #isRunning = false
  /** The loop, and the keys that are being merged. */
  #tasks = 0

  constructor(peer: KeyPeer, limit: Limit, onIdle: () => void) {
    this.#peer = peer
    this.#limit = limit
    this.#onIdle = onIdle
    this.#timing = new Timing(peer, limit.perMs)
    this.#keys = new LimiterKeys(peer, limit, this.#timing)
    this.#spent = new SpentKeys(peer.state, this.#keys, this.#timing)
    this.#demand = demands.get(peer.state, limit.id, () => new Demand(limit, this.#timing))
    this.#waiter = new Waiter({ state: peer.state, time: this.#timing.time, isContinuous: true })
  }

  /** Issues a grant from the open batch, unless an earlier call waits. */
  grantAtOnce(): boolean {
    const batch = this.#openBatch
    if (this.#calls.size > 0 || batch?.take() !== true) return false
    // The first grant brings the batch's end forward, and the last one ends it.
    if (batch.used === 1 || batch.used === batch.size) this.#waiter.wake()
    return true
  }

  /** Resolves with whether the call was granted. */
  request(request: GrantRequest): Promise<boolean> {
    const outcome = this.#calls.add(request)
    if (this.#isRunning) this.#waiter.wake()
    // The keys' timers must not keep the first caller's `AsyncLocalStorage` stores for a window.
    else detached(() => this.#track(this.#run()))
    return outcome
  }

  get #isWanted(): boolean {
    return this.#calls.size > 0 || this.#demand.isPolling
  }

  #track(task: Promise<void>): void {
    this.#tasks++
    void task.finally(() => {
      if (--this.#tasks === 0) this.#onIdle()
    })
  }

  async #run(): Promise<void> {
    this.#isRunning = true
    while (this.#isWanted || this.#demand.wasJustRefused) {
      try {
        await refuseIfStopped(this.#peer, undefined)
        if (this.#isWanted) await this.#takeTurn()
        else if (this.#demand.wasJustRefused) await this.#change([], pollMs)
      } catch (error) {
        await this.#fail(error)
      }
    }
    this.#waiter.close()
    this.#isRunning = false
  }

  /** A caller that waits anyway treats a full disk or an overload like any loss of quorum. */
  async #fail(error: unknown): Promise<void> {
    this.#demand.forgetRefusals()
    const isPassing = isRefusal(error, 'ERR_QUORATE_DISK_FULL', 'ERR_QUORATE_OVERLOADED')
    if (isPassing) this.#calls.rejectTries(error)
    else this.#calls.rejectAll(error)
    if (this.#calls.size > 0) await pause(capacityRetryMs)
  }

  /** Reserves one batch and issues its grants. It may also end without a batch. */
  async #takeTurn(): Promise<void> {
    const demand = this.#demand
    const free = this.#limit.count - this.#keys.sizeBefore()
    if (free <= 0) this.#blocked()
    if (!this.#isWanted) return
    const size = demand.nextSize(this.#calls.size, free)
    await this.#giveWay(size)
    if (!this.#isWanted) return
    demand.noteAsked()
    if (this.#isNear(this.#keys.sizeBefore())) return await this.#issueBatch(size)
    const ticket = await this.#keys.takeTicket(size)
    if (ticket === undefined) return
    try {
      if (await this.#untilNear(ticket)) await this.#issueBatch(size, ticket)
    } finally {
      if (this.#keys.has(ticket.path)) await ticket.remove()
    }
  }

  /**
   * Lets other peers go first. Turns alone are not fair: a turn is worth little to callers that work
   * between grants, and earlier keys can cut the same peer's batch short in every window.
   */
  async #giveWay(size: number): Promise<void> {
    while (this.#isWanted) {
      const ms = this.#giveWayMs(size)
      if (ms < 1) return
      this.#refuseTries()
      if (this.#isWanted) await this.#change([this.#limit.folder], Math.min(ms, this.#recheckMs))
    }
  }

  #giveWayMs(size: number): number {
    const { shares } = this.#keys
    const free = this.#limit.count - this.#keys.sizeBefore()
    if (free < size) this.#demand.noteBlocked()
    if (free <= 0 && shares.isOverEqual) return Number.POSITIVE_INFINITY
    // A single `tryAcquire` must not be refused while a grant is free.
    const isWaiting = this.#calls.hasWaiter || this.#demand.isPolling
    return isWaiting ? this.#demand.holdBackMs(shares, size <= free) : 0
  }

  /**
   * Whether to reserve a batch behind keys of this size. A batch that its peer abandons blocks its
   * grants for a window. So in a long window, a peer reserves only what it can use at once.
   */
  #isNear(sizeBefore: number): boolean {
    return sizeBefore < this.#limit.count * (this.#timing.isShortWindow ? 2 : 1)
  }

  /** Returns false if the ticket is lost or no longer needed. */
  async #untilNear(ticket: Ticket): Promise<boolean> {
    while (ticket.status === 'valid' && this.#isWanted) {
      if (this.#isNear(this.#keys.sizeBefore(ticket.path))) return true
      this.#blocked()
      if (this.#isWanted) await this.#change([this.#limit.folder], this.#recheckMs)
    }
    return false
  }

  async #issueBatch(size: number, ticket?: Ticket): Promise<void> {
    const timing = this.#timing
    const sentAt = timing.now()
    const batch = new Batch(this.#peer.state, timing, size, timing.validMs(this.#demand.writeMs))
    const key = await this.#keys.reserve(batch, ticket)
    if (key === undefined) return
    this.#demand.noteWrite(timing.now() - sentAt)
    this.#openBatch = batch
    try {
      await this.#serve(batch, key)
    } finally {
      this.#openBatch = undefined
    }
    const shrunk = this.#keys.shrink(key, batch.used)
    if (batch.used > 0) this.#track(this.#spent.keep(shrunk))
    await shrunk
    this.#demand.noteClosed(batch)
  }

  async #serve(batch: Batch, { path }: BatchKey): Promise<void> {
    while (this.#keys.has(path)) {
      const sizeBefore = this.#keys.sizeBefore(path)
      batch.allow(this.#limit.count - sizeBefore)
      this.#calls.grant(() => batch.take())
      if (!batch.isOpen) return
      if (batch.isBlocked) this.#blocked()
      if (batch.used === 0 && !(this.#isWanted && this.#isNear(sizeBefore))) return
      await this.#change([this.#limit.folder], Math.min(batch.leftMs, this.#recheckMs))
    }
  }

  /** Answers the calls that cannot wait, because no grant is free for them. */
  #blocked(): void {
    this.#demand.noteBlocked()
    this.#refuseTries()
  }

  #refuseTries(): void {
    if (this.#calls.refuseTries()) this.#demand.noteRefusal()
  }

  /** No event tells that `tryAcquire` is no longer called. */
  get #recheckMs(): number {
    return this.#calls.size > 0 ? Number.POSITIVE_INFINITY : pollMs
  }

  /** Waits for a change of these folders or of the calls, but at most `maxMs`. */
  async #change(folders: readonly string[], maxMs: number): Promise<void> {
    const ms = folders.length > 0 ? Math.min(maxMs, this.#keys.nextDropMs) : maxMs
    const afterMs = Number.isFinite(ms) ? Math.min(Math.max(1, ms), maxTimerMs) : undefined
    await this.#waiter.wait({ paths: folders, afterMs })
    await refuseIfStopped(this.#peer, undefined)
  }
}
