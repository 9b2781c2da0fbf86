/**
 * The loop of a worker, or of a peer's calls of `take`. It sends one `work` action for all that has
 * happened since the last one, so a busy worker's completions share a write with its next claim. It
 * claims only for free slots, because a crash would use the attempts of items that never ran.
 */
import { OperationAbandonedError, onAbort, realTime } from '@quorate/peer'
import {
  type Claim,
  detached,
  endsAttempt,
  type Item,
  keyOfConsumer,
  liftsRate,
  maxQueueBatch,
  type Occurrence,
  type Queue,
  type QueuePort,
  type QueueResult,
  startsLeft,
  type WorkAction,
} from '@quorate/peer/stateless'
import { capacityRetryMs, isCapacityError } from '../../keys/outcomes.ts'
import { dueClockOf } from '../../peer/due-clock.ts'
import { peerTables } from '../../peer/peer-cache.ts'
import { pauseOn } from '../../waiting/pause.ts'
import { untilSlice } from '../../waiting/time-slices.ts'
import { Waiter } from '../../waiting/waiter.ts'
import { portOf, type QueueAddress } from '../address.ts'
import { dueOccurrences } from '../schedules/due.ts'
import { isNative, whenNative } from '../upgrade/when-native.ts'
import { type About, encodeAbout, sharedRate, sharedTotal } from './about.ts'
import { HeldItem } from './held-item.ts'
import { sendListing } from './listings.ts'
import { answer, type Receipt, type Report, takeReports, type Verdict } from './reports.ts'
import { Turns } from './turns.ts'
import { Upkeep } from './upkeep.ts'

/** What a worker and the calls of `take` do differently. */
export interface ConsumerOwner {
  readonly about: Omit<About, 'peer'>
  readonly rules: Pick<Claim, 'limits' | 'groupConcurrency' | 'rate' | 'total'>
  /** The path of the queue that gets the items that fail for good. */
  readonly deadLetter?: string | undefined
  /** Aborts when it wants no item ever again. The loop ends once all reports are sent. */
  readonly closing: AbortSignal
  /** How many more items it can start now. */
  readonly freeSlots: () => number
  /** What it is listed with, beside this many items that it keeps. 0 takes it off the list. */
  readonly concurrency: (held: number) => number
  /** Whether it claims at once, even if it is the turn of another consumer. */
  readonly isImpatient?: () => boolean
  /** A scheduler chooses its occurrences by itself, and calls `wake` when one is due. */
  readonly planned?: (() => Occurrence[]) | undefined
  /** The items that may start again after their crash, for a claim of up to `count`. */
  readonly admits: (queue: Queue, count: number) => number[]
  /** Takes over a claimed item. It must end it with `report` or `undo`. */
  readonly start: (held: HeldItem) => void
  /** Called before each decision, and so after each change of the queue or the session. */
  readonly onStep: (isClaiming: boolean) => void
  /** The items of a claim have been started. It has failed the `dropped` ones at their limits. */
  readonly onClaimed: (dropped: readonly Item[]) => void
  /** An action was refused. The loop tries again after a pause. */
  readonly onError: (error: unknown) => void
}

type ClaimOf = Pick<Item, 'number' | 'claim'>

/** Handlers that start together may block the event loop for this long before the slice is checked. */
const maxStartingMs = 2

const countersOf = peerTables<number>('queue-consumers')

export class QueueConsumer {
  readonly #address: QueueAddress
  readonly #owner: ConsumerOwner
  readonly #port: QueuePort
  readonly #number: number
  readonly #waiter: Waiter
  readonly #turns: Turns
  readonly #upkeep: Upkeep
  #reports: Report[] = []
  /** The applied claims whose items have not been started yet. */
  readonly #arrived: { readonly claim: Claim; readonly result: QueueResult }[] = []
  /** The actions in flight, and the slots and admissions that their claims have reserved. */
  #inFlight = 0
  #claiming = 0
  #isAdmitting = false
  /** The revision of the last claim with a rate, if the start of its items is not reported yet. */
  #startedThrough = 0
  /** Set while the loop waits for a session, a conversion or the end of a pause. */
  #isBlocked = false
  #session: { readonly signal: AbortSignal; readonly unsubscribe: () => void } | undefined
  readonly #onSettled: (() => void)[] = []
  #isRunning = false

  constructor(address: QueueAddress, owner: ConsumerOwner) {
    const { state, jobs } = address.peer
    this.#address = address
    this.#owner = owner
    this.#port = portOf(address.peer)
    this.#number = (countersOf(state).get('last') ?? 0) + 1
    countersOf(state).set('last', this.#number)
    this.#waiter = new Waiter({ time: jobs.time, isContinuous: true })
    this.#turns = new Turns(jobs.time, this.wake)
    this.#upkeep = new Upkeep(address.peer, this.wake, owner.planned === undefined)
  }

  /** Makes the loop decide again. It starts the loop if that has ended. */
  readonly wake = (): void => {
    this.#waiter.wake()
    if (this.#isRunning) return
    this.#isRunning = true
    detached(() => void this.#run())
  }

  /**
   * Resolves with `'done'` if the claim still held its item.
   *
   * @throws OperationAbandonedError: the session or the peer has ended first
   */
  report({ number, claim }: ClaimOf, verdict: Verdict): Promise<Receipt> {
    const { promise, resolve, reject } = Promise.withResolvers<Receipt>()
    this.#reports.push({ promise, resolve, reject, ending: { ...verdict, item: number, claim } })
    this.wake()
    return promise
  }

  /** Like `report`, for a caller that does not need the outcome. */
  tell(item: ClaimOf, ...verdicts: readonly Verdict[]): void {
    for (const verdict of verdicts) this.report(item, verdict).catch(() => {})
  }

  /** Frees an item that has not been started, without using an attempt. */
  undo(item: ClaimOf): void {
    this.tell(item, { type: 'refund' }, { type: 'release' })
  }

  /** Resolves when nothing is left to send or in flight, or when there is no session to send it in. */
  settled(): Promise<void> {
    this.wake()
    return new Promise((resolve) => this.#onSettled.push(resolve))
  }

  /** Whether a claim could get an item now, as far as this replica knows. */
  mayGetItem(): boolean {
    const { peer, path } = this.#address
    const queue = this.#port.get(path)
    if (queue === undefined || queue.isPaused) return false
    const { rules, admits } = this.#owner
    const total = sharedTotal(queue, rules.total)
    const ready = this.#countReady(queue, total) + admits(queue, 1).length
    if (Math.min(ready, startsLeft(queue, total)) > 0) return true
    const now = Math.floor(dueClockOf(peer).now())
    return this.#upkeep.isDue(queue, now) || this.#upkeep.hasWindowMoved(queue)
  }

  #countReady(queue: Queue, total: Claim['total']): number {
    const { groupConcurrency } = this.#owner.rules
    return queue.groups.countReady(groupConcurrency) + Number(liftsRate(queue, total))
  }

  async #run(): Promise<void> {
    const { peer, path } = this.#address
    const unwatch = this.#port.watch(path, this.#waiter.wake)
    for (;;) {
      await this.#waiter.wait()
      if (this.#arrived.length > 0) await this.#startArrived()
      this.#owner.onStep(this.#claiming > 0)
      const isClosed = peer.state.session.status === 'closed'
      const canSend = !isClosed && this.#isReady()
      if (canSend) this.#step()
      else if (isClosed) this.#failReports()
      const isQuiet = this.#inFlight + this.#arrived.length + this.#reports.length === 0
      if (isQuiet || !peer.state.session.isHeld)
        for (const resolve of this.#onSettled.splice(0)) resolve()
      if (isQuiet && (isClosed || (this.#owner.closing.aborted && !this.#isListed()))) break
    }
    this.#isRunning = false
    unwatch()
    this.#turns.stop()
    this.#upkeep.stop()
    this.#session?.unsubscribe()
    this.#session = undefined
  }

  get key(): string {
    return keyOfConsumer({ session: this.#port.session() ?? 0, number: this.#number })
  }

  #isListed(): boolean {
    return this.#port.get(this.#address.path)?.consumers.has(this.key) === true
  }

  /** Whether an action can be sent. If not, the loop is woken when that may have changed. */
  #isReady(): boolean {
    const { peer, path } = this.#address
    const { signal, isHeld } = peer.state.session
    if (signal !== this.#session?.signal) {
      this.#session?.unsubscribe()
      this.#session = { signal, unsubscribe: onAbort(signal, this.#waiter.wake) }
    }
    if (this.#isBlocked) return false
    if (!isHeld || this.#port.session() === undefined) this.#blockUntil(this.#untilSession())
    else if (isNative(peer, path)) return true
    else if (!this.#owner.closing.aborted)
      this.#blockUntil(whenNative(peer, path, { signal: this.#owner.closing, waits: true }))
    // Reports are about a queue that has been native, unless a new cluster has replaced that one.
    else if (this.#port.isEnabled()) return true
    else this.#failReports()
    return false
  }

  async #untilSession(): Promise<void> {
    const { state, jobs } = this.#address.peer
    // A read waits for a leader, so this does not poll during a long outage.
    await state.sync()
    if (!state.session.isHeld || this.#port.session() === undefined) await pauseOn(jobs.time, 50)
  }

  #blockUntil(pending: Promise<unknown>): void {
    const { state, jobs } = this.#address.peer
    const pause = async (error: unknown) => {
      const isOver = state.session.status === 'closed' || error === this.#owner.closing.reason
      if (!isOver) await pauseOn(jobs.time, capacityRetryMs)
    }
    this.#isBlocked = true
    void pending.catch(pause).then(() => {
      this.#isBlocked = false
      this.#waiter.wake()
    })
  }

  #failReports(): void {
    for (const { resolve } of this.#reports.splice(0)) resolve('missing')
  }

  /** Sends an action, if there is a reason for one. */
  #step(): void {
    const { peer, path } = this.#address
    const owner = this.#owner
    const [queue, key] = [this.#port.get(path), this.key]
    const reports = takeReports(this.#reports, this.#port)
    if (this.#reports.length > 0) this.#waiter.wake()
    const isOpen = !owner.closing.aborted
    const isClockConfirmed = isOpen && this.#upkeep.hasClock(queue)
    const now = Math.floor(dueClockOf(peer).now())
    const planned = owner.planned?.()
    const isDue = this.#upkeep.isDue(queue, isClockConfirmed ? now : undefined) || !!planned?.length
    let [ended, results] = [0, 0]
    for (const { ending } of reports) {
      if (!endsAttempt(ending)) continue
      ended++
      if (ending.type !== 'release' && ending.type !== 'discard') results++
    }
    const mustSend = reports.length > 0 || this.#startedThrough > 0
    // The answer to an action in flight wakes the loop, and may have done all that is needed.
    if (!mustSend && this.#inFlight > 0) return
    const { claim, hasTurn } = this.#choose(isOpen ? queue : undefined, key, { isDue, results })
    const listed = queue?.consumers.get(key)?.concurrency
    const concurrency = owner.concurrency(Math.max(0, (queue?.held.get(key)?.size ?? 0) - ended))
    const isChanged = concurrency !== (listed ?? 0)
    if (!mustSend && !hasTurn && !isChanged) return
    const isListing =
      isChanged || (claim !== undefined && this.#inFlight > 0 && !owner.about.isWorker)
    this.#send(reports, {
      type: 'work',
      consumer: this.#number,
      listing: isListing
        ? { about: encodeAbout(peer, owner.about), name: planned && peer.name, concurrency }
        : undefined,
      now,
      isClockConfirmed,
      startedThrough: this.#startedThrough,
      occurrences: planned ?? (queue !== undefined && isDue ? dueOccurrences(queue, now) : []),
      endings: reports.map(({ ending }) => ending),
      claim,
      deadLetter: this.#port.hasNewRules() ? owner.deadLetter : undefined,
    })
  }

  /** `results` is the number of attempts that the action ends. Each may free its group. */
  #choose(
    queue: Queue | undefined,
    key: string,
    { isDue, results }: { readonly isDue: boolean; readonly results: number },
  ): { readonly claim?: Claim | undefined; readonly hasTurn: boolean } {
    const owner = this.#owner
    const free =
      queue?.isPaused === false ? Math.min(owner.freeSlots() - this.#claiming, maxQueueBatch) : 0
    const hasMoved = this.#upkeep.hasWindowMoved(free > 0 ? queue : undefined)
    const { groupConcurrency } = owner.rules
    const total = sharedTotal(queue, owner.rules.total)
    const left = queue && free > 0 ? startsLeft(queue, total) + results : 0
    const admits =
      queue?.suspects.size && left > 0 && !this.#isAdmitting ? owner.admits(queue, free) : []
    let count = Math.min(left, admits.length + (queue ? this.#countReady(queue, total) : 0))
    if (queue === undefined || (count === 0 && results === 0 && !isDue && !hasMoved)) {
      this.#turns.stop()
      return { hasTurn: false }
    }
    const { delayed, upcoming, spent, groups } = queue
    let share: number
    if (owner.isImpatient?.()) share = free
    else if (results > 0)
      share = Math.max(results, this.#turns.fairShare(queue, key, count + results))
    else {
      const next = admits[0] ?? groups.next(groupConcurrency)?.line.first?.number
      const due = isDue && `${delayed.first?.number} ${upcoming.first?.revision} ${spent.first?.id}`
      const first = count > 0 ? `${next}` : `${due} ${hasMoved && groups.wakeAt}`
      share = this.#turns.shareOf(queue, key, free > 0, { count: Math.max(1, count), first })
      if (share === 0) return { hasTurn: false }
      // It is not known how many items the upkeep frees.
      if (isDue || hasMoved) share = Math.max(share, this.#turns.fairShare(queue, key, free))
    }
    count = Math.min(free, share)
    const rate = owner.rules.rate && sharedRate(queue, owner.rules.rate)
    return {
      claim: count > 0 ? { ...owner.rules, rate, total, count, admits } : undefined,
      hasTurn: true,
    }
  }

  #send(reports: Report[], action: WorkAction): void {
    const { claim, listing, startedThrough } = action
    const key = this.key
    this.#inFlight++
    this.#claiming += claim?.count ?? 0
    if (claim?.admits.length) this.#isAdmitting = true
    this.#startedThrough = 0
    const onApplied = (result: QueueResult) => {
      answer(reports, result)
      this.#upkeep.onApplied()
      if (claim !== undefined) this.#arrived.push({ claim, result })
      const isCurrent = this.#inFlight === 1 && key === this.key
      if (listing?.concurrency && isCurrent && !this.#isListed())
        this.#pauseAfter(new Error('the queues have too many workers; stop some'))
    }
    const onFailed = (error: unknown) => {
      if (claim !== undefined) this.#endClaim(claim)
      this.#startedThrough = Math.max(this.#startedThrough, startedThrough)
      this.#onFailed(reports, error)
    }
    void this.#submit(action)
      .then(onApplied, onFailed)
      .then(() => {
        this.#inFlight--
        this.#waiter.wake()
      })
  }

  #submit(action: WorkAction): Promise<QueueResult> {
    const { peer, path } = this.#address
    const { listing, claim, endings, occurrences } = action
    const isIdle = this.#owner.planned && !claim && endings.length + occurrences.length === 0
    if (!isIdle || listing === undefined) return this.#port.submit(path, action)
    // Only a claim or a report reads the result.
    return sendListing(peer, { ...listing, path, number: this.#number }) as Promise<never>
  }

  #endClaim({ count, admits }: Claim): void {
    this.#claiming -= count
    if (admits.length > 0) this.#isAdmitting = false
  }

  /** A report whose outcome is unknown is not repeated, so no refund counts twice. */
  #onFailed(reports: readonly Report[], error: unknown): void {
    const isAbandoned = error instanceof OperationAbandonedError
    const again: Report[] = []
    for (const report of reports) {
      const { type } = report.ending
      const outlastsSession = type === 'refund' || type === 'explain'
      const isUnsent = isAbandoned && error.outcome === 'not-applied' && outlastsSession
      // A scheduler's success also counts in a later session, and only once.
      const isKept = isAbandoned && type === 'complete' && this.#owner.planned !== undefined
      if (isUnsent || isKept || isCapacityError(error)) again.push(report)
      else report.reject(error)
    }
    this.#reports = [...again, ...this.#reports]
    if (!isAbandoned && this.#address.peer.state.session.status !== 'closed')
      this.#pauseAfter(error)
  }

  #pauseAfter(error: unknown): void {
    this.#owner.onError(error)
    this.#blockUntil(Promise.reject(error))
  }

  async #startArrived(): Promise<void> {
    const { peer, path } = this.#address
    const itemOf = (number: number, at = path) => this.#port.get(at)?.items.get(number)
    for (const { claim, result } of this.#arrived.splice(0)) {
      const { revision, claimed, dropped } = result
      let [key, since] = [this.key, realTime.performanceNow()]
      for (const number of claimed) {
        if (realTime.performanceNow() - since > maxStartingMs) {
          await untilSlice(peer.jobs.time, true)
          ;[key, since] = [this.key, realTime.performanceNow()]
        }
        const item = itemOf(number)
        // The session may have ended since the claim, or the process was paused.
        const isHeld = item?.claim === revision && item.holder === key && peer.state.session.isHeld
        if (!isHeld || item.isCancelled) {
          this.undo({ number, claim: revision })
          continue
        }
        if (item.isStarting || item.isStartingInTotal) this.#startedThrough = revision
        this.#owner.start(new HeldItem(this.#address, item))
      }
      this.#endClaim(claim)
      const failedOf = (number: number) => itemOf(number) ?? itemOf(number, this.#owner.deadLetter)
      this.#owner.onClaimed(dropped.flatMap((number) => failedOf(number) ?? []))
    }
    // Handlers that end without I/O then share one action, instead of two that alternate for good.
    await this.#port.afterMicrotasks()
  }
}
