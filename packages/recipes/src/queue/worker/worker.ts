/**
 * A worker: claims free items for its free slots, and runs the handler on each. It claims no item
 * ahead of time, because a crash would use the attempts of items that never ran.
 *
 * Batching: only the worker's loop sends completions. A completion wakes the loop, which flushes just
 * before it claims or waits. A busy worker's completions therefore share one message and one disk sync
 * with its next claim, which halves its round trips. Every wait of the loop must go through `#wait`
 * or `#flushUntil`, or a completion would stay unsent meanwhile.
 */

import { type AbortOptions, type Jobs, OperationAbandonedError, onAbort } from '@quorate/peer'
import { detached } from '@quorate/peer/stateless'
import { checkOptions } from '../../arguments.ts'
import { assert } from '../../assert.ts'
import { registerJob } from '../../jobs/names.ts'
import { titleOf } from '../../jobs/policy.ts'
import { JobReporter } from '../../jobs/reporter.ts'
import { encodeJson } from '../../keys/json.ts'
import { capacityRetryMs, isRefusal } from '../../keys/outcomes.ts'
import { dueClockOf } from '../../peer/due-clock.ts'
import { unlessAborted } from '../../waiting/abort.ts'
import { untilSlice } from '../../waiting/time-slices.ts'
import { type WaitCauses, Waiter } from '../../waiting/waiter.ts'
import { keepPromoting } from '../delayed.ts'
import { newPlace } from '../labels.ts'
import { addAt, empty, isConflict, maxSteps } from '../steps.ts'
import { claimAll, type FreeItem, freeItemOf, type ItemClaim } from './claim.ts'
import { CrashGate } from './crash-gate.ts'
import { keepTrimming } from './keep-failed.ts'
import { WorkerLine } from './line.ts'
import { LostAttempts } from './lost-attempts.ts'
import { lastAttemptOf } from './options.ts'
import { ResultWriter } from './results.ts'
import { stayOnRoster } from './roster.ts'
import { ItemRunner, type WorkerDefinition } from './runner.ts'

export interface QueueWorker extends AsyncDisposable {
  /**
   * Starts no more items, and resolves when the handlers in progress have ended and their results
   * are recorded. So do not await it inside a handler. `signal` cancels only the wait.
   */
  stop: (options?: AbortOptions) => Promise<void>
}

/** A worker that leaves one item free for two such periods during its turn is skipped. */
const patienceMs = 250

/** A claim has three steps, or four in a full store, and one more links two transactions. */
const claimsPerTransaction = Math.floor((maxSteps - 1) / 3)

export function startWorker<T>(definition: WorkerDefinition<T>): QueueWorker {
  // These steps are never committed. They throw if the queue's name leaves no space for a label.
  const place = newPlace('items', 0, { id: undefined, attempts: 1 })
  addAt(definition.peer.state.transaction(), definition.keys, { place, value: empty })
  const stopping = new AbortController()
  const { replaced, release } = registerJob(
    definition.peer,
    titleOf('queue', definition.name),
    stopping.signal,
  )
  if (replaced !== undefined) onAbort(replaced, () => stopping.abort())
  const ended = detached(() => new WorkerLoop(definition, stopping).run().finally(release))
  const stop = async (options: AbortOptions = {}) => {
    checkOptions(options)
    stopping.abort()
    await unlessAborted(ended, options.signal)
  }
  return { stop, [Symbol.asyncDispose]: () => stop() }
}

class WorkerLoop<T> {
  readonly #definition: WorkerDefinition<T>
  readonly #jobs: Jobs
  readonly #stopping: AbortController
  readonly #runner: ItemRunner<T>
  readonly #line: WorkerLine
  readonly #waiter: Waiter
  readonly #results: ResultWriter
  readonly #lost: LostAttempts
  readonly #gate: CrashGate
  readonly #reporter: JobReporter<'queue'>
  readonly #title: string
  /** The items in progress, by name. It includes lost ones whose handlers still run. */
  readonly #running = new Map<string, ItemClaim>()
  readonly #endings = new Set<Promise<void>>()
  #freeSlots: number
  /** Whether an item has its last attempt after a crash. */
  #hasSuspect = false
  /** After a lost race, the worker joins the line even if it is empty. */
  #hasLostRace = false
  #isStoreFull = false
  #itemsPerTransaction = claimsPerTransaction
  #hasWarned = false

  constructor(definition: WorkerDefinition<T>, stopping: AbortController) {
    this.#definition = definition
    this.#jobs = definition.peer.jobs
    this.#stopping = stopping
    this.#title = titleOf('queue', definition.name)
    this.#waiter = new Waiter({ state: definition.peer.state, time: this.#jobs.time })
    this.#results = new ResultWriter(definition.peer, definition.keys, this.#waiter.wake)
    this.#reporter = new JobReporter(definition.peer, 'queue', definition.name)
    const { peer, keys, settings } = definition
    const { wake } = this.#waiter
    this.#lost = new LostAttempts(peer, keys, wake)
    this.#gate = new CrashGate({ state: peer.state, jobs: this.#jobs, settings, wake })
    this.#runner = new ItemRunner(definition, this.#results, this.#lost, this.#reporter)
    this.#line = new WorkerLine(definition.peer.state, definition.keys.workers)
    this.#freeSlots = definition.settings.concurrency
  }

  /** Resolves when the worker has stopped and its items have ended. Never rejects. */
  async run(): Promise<void> {
    const { peer, keys, settings } = this.#definition
    const closing = this.#jobs.closing
    if (closing.aborted) return this.#lost.stop()
    const unsubscribe = onAbort(closing, () => this.#stopping.abort())
    onAbort(this.#stopping.signal, this.#waiter.wake)
    const { signal } = this.#stopping
    const promoting = keepPromoting(peer, keys, signal)
    const trimming =
      settings.keepFailed && keepTrimming(this.#definition, settings.keepFailed, signal)
    // The tools judge a handler's timeout by the time of its claim.
    if (settings.timeoutMs !== undefined) void dueClockOf(peer).settle()
    void stayOnRoster(this.#definition, signal)
    while (!this.#isOver) await this.#step().catch((error) => this.#recover(error))
    this.#stopping.abort()
    unsubscribe()
    this.#line.leave()
    this.#gate.stop()
    await this.#flushUntil(Promise.all([promoting, trimming, ...this.#endings]))
    this.#lost.stop()
  }

  /** Sends the completions, and waits for the causes, a free slot, a completion or the stop. */
  async #wait(causes?: WaitCauses): Promise<void> {
    this.#results.flush()
    if (!this.#stopping.signal.aborted) await this.#waiter.wait(causes)
  }

  /**
   * Awaits `pending`, and sends the completions that arrive meanwhile. If they waited for a claim, a
   * newly claimed item could crash the process first, and the completed items would run again.
   */
  async #flushUntil<Result>(pending: Promise<Result>): Promise<Result> {
    let isSettled = false
    const settle = () => {
      isSettled = true
      this.#waiter.wake()
    }
    pending.then(settle, settle)
    while (!isSettled) {
      this.#results.flush()
      await this.#waiter.wait()
    }
    return await pending
  }

  get #isOver(): boolean {
    return this.#stopping.signal.aborted || this.#definition.peer.state.session.status === 'closed'
  }

  async #step(): Promise<void> {
    const { peer, keys } = this.#definition
    this.#gate.noteSession()
    if (this.#freeSlots === 0) return await this.#wait()
    if (!peer.state.session.isHeld) return await this.#untilSession()
    const line = this.#line
    const mayTry = line.isJoined || !this.#hasLostRace
    if (mayTry && line.ahead === undefined) {
      const candidates = this.#choose()
      if (candidates.length > 0) return await this.#claim(candidates)
    }
    if (keys.isPaused) {
      line.leave()
      return await this.#wait({ paths: [keys.paused] })
    }
    if (line.isJoined) {
      const { ahead } = line
      if (ahead !== undefined) return await this.#awaitTurn(ahead)
    } else {
      this.#hasLostRace = false
      if ((await this.#flushUntil(line.join(this.#stopping.signal))) || this.#isOver) return
      if (!peer.state.session.isHeld) return
      const candidates = this.#choose()
      if (candidates.length > 0) return await this.#claim(candidates)
    }
    const afterMs = line.isJoined ? undefined : capacityRetryMs
    await this.#wait({ paths: [keys.folder], recursive: true, afterMs })
  }

  async #untilSession(): Promise<void> {
    const { state } = this.#definition.peer
    // A read waits for a leader, so this does not poll during a long outage.
    await this.#flushUntil(state.sync({ signal: this.#stopping.signal }))
    if (!state.session.isHeld) await this.#wait({ afterMs: 50 })
  }

  /** Waits until the first worker in the line changes, and skips it if it has stalled. */
  async #awaitTurn(ahead: string): Promise<void> {
    const { keys } = this.#definition
    const { time } = this.#jobs
    const isBehind = () => !this.#isOver && this.#line.isJoined && this.#line.ahead === ahead
    let leftFree: string | undefined
    while (isBehind()) {
      const free = this.#candidates().next().value?.item.name
      if (free !== undefined && free === leftFree) return this.#line.skip(ahead)
      leftFree = free
      if (free === undefined) await this.#wait({ paths: [keys.folder], recursive: true })
      // Changes of the items do not wake the worker meanwhile, so a long line costs little.
      let isLate = false
      const timer = time.setTimeout(() => {
        isLate = true
        this.#waiter.wake()
      }, patienceMs)
      while (!isLate && isBehind()) await this.#wait({ paths: [keys.workers] })
      time.clearTimeout(timer)
    }
  }

  /** Yields the free items that this worker may claim. */
  *#candidates(): Generator<FreeItem, undefined, undefined> {
    const { peer, keys } = this.#definition
    if (keys.isPaused) return
    let hasSuspect = this.#hasSuspect
    const except = { has: (name: string) => this.#isRunning(name) || this.#lost.isPending(name) }
    for (const item of keys.free({ hasPlaceholder: this.#isStoreFull, except })) {
      const candidate = freeItemOf(peer.state, keys, item)
      if (this.#gate.holdsBack(candidate)) continue
      if (this.#isSuspect(candidate)) {
        if (hasSuspect) continue
        hasSuspect = true
      }
      yield candidate
    }
  }

  /** Another consumer may have completed a lost item, and a new item may have its name by now. */
  #isRunning(name: string): boolean {
    const claim = this.#running.get(name)
    return claim !== undefined && (!claim.sessionSignal.aborted || claim.isSameItem)
  }

  /**
   * An item that kills its process also uses the attempts of the items beside it. A worker runs only
   * one of them at a time for the last attempt, so that the others do not fail with it.
   */
  #isSuspect({ used, label }: FreeItem): boolean {
    return used > label.attempts && used === lastAttemptOf(this.#definition.settings, label) - 1
  }

  /** Returns this worker's share of the free items. */
  #choose(): FreeItem[] {
    const { peer, keys } = this.#definition
    const candidates = this.#candidates()
    const first = candidates.next().value
    if (first === undefined) {
      if (!this.#isStoreFull) return []
      // No free item has reserved space. Other keys may have been deleted meanwhile.
      this.#isStoreFull = false
      return this.#choose()
    }
    const later = peer.state.local.children(keys.items, { after: first.item.name, limit: 0 })
    const share = Math.ceil(((later.count ?? 0) + 1) / this.#line.length)
    return [first, ...candidates.take(Math.min(this.#freeSlots, share) - 1)]
  }

  async #claim(candidates: readonly FreeItem[]): Promise<void> {
    assert(candidates.length <= this.#freeSlots, 'a worker claims items only for its free slots')
    const { peer, settings } = this.#definition
    const isStoreFull = this.#isStoreFull
    const itemsPerTransaction = isStoreFull ? 1 : this.#itemsPerTransaction
    const { timeoutMs = null } = settings
    const startedAt = Math.floor(dueClockOf(peer).now())
    const description = encodeJson({ peer: { id: peer.id, name: peer.name }, startedAt, timeoutMs })
    const onLate = (claim: ItemClaim) => this.#undo(claim)
    const request = { candidates, settings, itemsPerTransaction, isStoreFull, description, onLate }
    this.#lost.watchSession()
    const end = this.#jobs.begin(this.#title)
    this.#results.flush()
    const claiming = claimAll(peer.state, request)
    // The next worker sees this deletion after the claim, and so chooses other items.
    this.#line.leave()
    const { claims, error } = await this.#flushUntil(claiming).catch((error: unknown) => ({
      claims: [],
      error,
    }))
    for (const claim of claims) {
      const slice = untilSlice(this.#jobs.time)
      if (slice !== undefined) await slice
      this.#start(claim)
    }
    end()
    this.#isStoreFull = false
    if (error === undefined) this.#hasWarned = false
    else if (isConflict(error)) this.#hasLostRace = true
    else if (isRefusal(error, 'ERR_QUORATE_STORE_FULL') && !isStoreFull && this.#hasReserved())
      this.#isStoreFull = true
    else if (isRefusal(error, 'ERR_QUORATE_TRANSACTION_SIZE') && itemsPerTransaction > 1)
      this.#itemsPerTransaction = itemsPerTransaction >> 1
    else throw error
  }

  #hasReserved(): boolean {
    return this.#definition.keys.first(true) !== undefined
  }

  /** Frees the item of a claim whose handler never started. */
  #undo(claim: ItemClaim): void {
    const { used, label } = claim.candidate
    const hasCounted = used < lastAttemptOf(this.#definition.settings, label)
    if (!hasCounted || this.#lost.lossOf(claim).cause !== 'outage') return claim.undo()
    void this.#lost.refund(claim).then(() => claim.abandon())
  }

  #start(claim: ItemClaim): void {
    // The process was paused during the claim, or an operator deleted its key.
    if (!claim.isHeld) return this.#undo(claim)
    const { candidate } = claim
    const { name } = candidate.item
    const isSuspect = this.#isSuspect(candidate)
    let hasSlot = true
    const freeSlot = () => {
      if (!hasSlot) return
      hasSlot = false
      this.#freeSlots++
      if (isSuspect) this.#hasSuspect = false
      this.#waiter.wake()
    }
    this.#freeSlots--
    if (isSuspect) this.#hasSuspect = true
    const end = this.#jobs.begin(this.#title)
    const ended = () => {
      if (this.#running.get(name) === claim) this.#running.delete(name)
      this.#endings.delete(ending)
      freeSlot()
      end()
      // The item may be free again, and this worker has passed over it so far.
      this.#waiter.wake()
    }
    const running = this.#mayRun(claim)
      ? this.#runner.run(claim, freeSlot)
      : this.#results.giveBack(claim)
    const ending = running.then(ended, (err: unknown) => {
      this.#reporter.warn('a worker gave up an item after an internal error', { err })
      claim.abandon()
      ended()
    })
    this.#running.set(name, claim)
    this.#endings.add(ending)
  }

  /** The worker may have been stopped during the claim, or the item replaced. */
  #mayRun(claim: ItemClaim): boolean {
    return claim.isSameItem && !this.#isOver
  }

  /** A lost session is normal. Anything else is reported once, and tried again. */
  async #recover(err: unknown): Promise<void> {
    if (this.#isOver || isRefusal(err, 'ERR_QUORATE_SESSION_OVER')) return
    if (!(err instanceof OperationAbandonedError) && !this.#hasWarned) {
      this.#hasWarned = true
      this.#reporter.warn('a worker cannot take items, and keeps trying', { err })
    }
    await this.#wait({ afterMs: capacityRetryMs })
  }
}
