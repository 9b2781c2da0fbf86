/** Runs the handler on one claimed item, and reports the result. */
import type { Committer, Item } from '@quorate/peer/stateless'
import {
  type AttemptEnd,
  type AttemptOptions,
  type Interruption,
  type RunningAttempt,
  startAttempt,
} from '../../jobs/attempt.ts'
import type { JobReporter } from '../../jobs/reporter.ts'
import { confirmClock, dueClockOf } from '../../peer/due-clock.ts'
import { unlessAborted } from '../../waiting/abort.ts'
import { messageWithCauses } from '../../warning.ts'
import { portOf, type QueueAddress } from '../address.ts'
import type { QueueConsumer } from '../consumer/consumer.ts'
import type { HeldItem } from '../consumer/held-item.ts'
import type { Receipt, Verdict } from '../consumer/reports.ts'
import type { Encoding } from '../encodings.ts'
import { jobOf, type Wishes } from './job.ts'
import { explanationOf, type Loss, Losses } from './losses.ts'
import type { QueueHandler, WorkerSettings } from './options.ts'
import { retryDelayOf } from './retry-delay.ts'
import type { WorkerRole } from './role.ts'
import type { RulesGate } from './rules-gate.ts'

interface Handling<T> {
  readonly decode: Encoding<T>['decode']
  readonly handler: QueueHandler<T>
  readonly role?: undefined
}

export type WorkerDefinition<T> = QueueAddress & {
  readonly name: string
  readonly settings: WorkerSettings
} & (Handling<T> | { readonly role: WorkerRole })

const maxErrorLength = 1_000

export class ItemRunner<T> {
  readonly #definition: WorkerDefinition<T>
  readonly #consumer: QueueConsumer
  readonly #reporter: JobReporter<'queue' | 'schedule'>
  readonly #losses: Losses
  readonly #rulesGate: RulesGate
  /** The attempts whose handlers have read their signals. */
  readonly #listening = new Map<HeldItem, RunningAttempt>()

  constructor(
    definition: WorkerDefinition<T>,
    consumer: QueueConsumer,
    reporter: JobReporter<'queue' | 'schedule'>,
    rulesGate: RulesGate,
  ) {
    this.#rulesGate = rulesGate
    this.#definition = definition
    this.#consumer = consumer
    this.#reporter = reporter
    this.#losses = new Losses(definition.peer)
  }

  /** Call it when the queue has changed. It aborts the signals of the items that `clear` or `cancel` has removed. */
  checkItems(): void {
    for (const [held, attempt] of this.#listening)
      if (held.stored?.isCancelled !== false) attempt.check()
  }

  stop(): void {
    this.#losses.stop()
  }

  /** Calls `freeSlot` at least once, when the worker may start another item. Only a bug rejects. */
  async run(held: HeldItem, freeSlot: () => void): Promise<void> {
    const definition = this.#definition
    const { peer, name, role, settings } = definition
    const drainDeadline = role?.cutOff ?? peer.jobs.drainDeadline
    const { item, sessionSignal } = held
    this.#losses.watch(sessionSignal)
    let loss: Loss = { cause: 'other' }
    const wishes: Wishes = {}
    const check = (): Interruption | undefined => {
      if (drainDeadline.aborted) return { cause: 'drain', error: drainDeadline.reason }
      if (held.isHeld) return undefined
      return { cause: held.isCancelled ? 'cancelled' : 'lost', error: held.loss }
    }
    const options: AttemptOptions = {
      kind: role === undefined ? 'queue' : 'schedule',
      name,
      jobs: peer.jobs,
      grant: { signals: [sessionSignal, drainDeadline], check },
      timeoutMs: settings.timeoutMs,
      // The handler may go on for long, or until the process ends, so a refund does not wait for it.
      onInterrupt: ({ cause }) => {
        if (cause === 'drain') this.#refund(item)
        if (cause === 'lost') loss = this.#refundIfOutage(held)
      },
      onOverdue: ({ cause }) => {
        if (cause === 'timeout' || cause === 'cancelled') this.#warn(item, hangs[cause])
        freeSlot()
      },
    }
    const performed = await (definition.role === undefined
      ? startAttempt(options, (attempt) =>
          // A value that does not decode fails the attempt.
          definition.handler(
            jobOf(definition.decode(item.value, definition.path), {
              held,
              attempt,
              port: portOf(peer),
              wishes,
              listening: this.#listening,
            }),
          ),
        ).ended
      : definition.role.perform(held, options))
    if (performed === 'unstarted') return this.#consumer.undo(item)
    if (performed === 'over') return this.#consumer.tell(item, { type: 'discard' })
    this.#listening.delete(held)
    let end: AttemptEnd | undefined = performed
    if (end.cause === 'cancelled' || held.isCancelled) {
      this.#consumer.tell(item, { type: 'release' })
      end = { ...end, outcome: 'interrupted' }
    } else if (end.cause === 'lost') {
      const attempt = item.attempts
      const lost = `was lost during attempt ${attempt} of ${settings.attempts}`
      this.#onLost(held, loss, lost, { err: end.error, attempt })
    } else if (end.cause === 'returned')
      end = await this.#onReturned(held, { end, loss, wishes }, freeSlot)
    else await this.#onUnsuccessful(held, end, freeSlot)
    freeSlot()
    if (role === undefined && end) this.#reporter.publish(end, end.cause === 'timeout')
  }

  /** Returns how the attempt has ended after all; undefined if it does not count as one. */
  async #onReturned(
    held: HeldItem,
    {
      end,
      loss,
      wishes,
    }: { readonly end: AttemptEnd; readonly loss: Loss; readonly wishes: Wishes },
    freeSlot: () => void,
  ): Promise<AttemptEnd | undefined> {
    const { delayMs, commit } = wishes
    const port = portOf(this.#definition.peer)
    const need = delayMs === undefined ? commit && 'completeWith' : 'postpone'
    if (need !== undefined && !port.hasNewRules()) {
      this.#rulesGate.need = need
      // The last peer of 0.11.0 may have gone.
      await port.requireNewRules(need, { signal: held.sessionSignal }).catch(() => {})
      if (!port.hasNewRules()) return void this.#consumer.undo(held.item)
    }
    if (delayMs !== undefined) {
      const dueAt = await this.#dueAt(held, delayMs)
      const receipt = await this.#report(held, { type: 'postpone', dueAt }, freeSlot)
      if (receipt === 'missing') this.#refundIfOutage(held)
      return undefined
    }
    let receipt: Receipt
    try {
      receipt = await (commit === undefined
        ? this.#report(held, this.#timed(completion, end), freeSlot)
        : this.#completeWith(held, commit, freeSlot))
    } catch (error) {
      const failure = { ...end, cause: 'threw', outcome: 'failed', error } as const
      await this.#onUnsuccessful(held, failure, freeSlot)
      return failure
    }
    if (receipt === 'cancelled') return { ...end, outcome: 'interrupted' }
    if (receipt !== 'done')
      this.#onLost(held, loss.cause === 'other' ? this.#refundIfOutage(held) : loss, unrecorded, {})
    return end
  }

  /** @throws what the transaction's `commit` throws; the item is then still held */
  async #completeWith(held: HeldItem, commit: Committer, freeSlot: () => void): Promise<Receipt> {
    let receipt: Receipt = 'missing'
    await commit(async (steps) => {
      receipt = await this.#report(held, { type: 'complete', steps }, freeSlot)
      return typeof receipt === 'string' ? undefined : receipt
    })
    return receipt
  }

  async #onUnsuccessful(held: HeldItem, end: AttemptEnd, freeSlot: () => void): Promise<void> {
    const verdict = this.#timed(await this.#verdictOf(held, end), end)
    const receipt = await this.#report(held, verdict, freeSlot)
    // The queue has counted a crash in place of the failure.
    if (receipt === 'missing' && end.outcome === 'failed') this.#refundIfOutage(held)
  }

  /** Never rejects. */
  #report(held: HeldItem, verdict: Verdict, freeSlot: () => void): Promise<Receipt> {
    // The report goes before the next claim, whose item may crash the process.
    const reported = this.#consumer.report(held.item, verdict)
    freeSlot()
    // In a minority the report would wait for ever.
    return unlessAborted(reported, held.sessionSignal).catch(() => 'missing')
  }

  /** The claim has failed this item, because it has no attempt left. */
  reportFailed(item: Item): void {
    const { role } = this.#definition
    if (role !== undefined) return role.onDropped(item)
    const { origin, error, attempts } = item
    // A dead letter has its id and its error in its origin.
    if (item.state === 'failed')
      this.#warn(item, `is kept as failed: ${error}`, { attempt: attempts })
    else
      this.#warn(
        { ...item, id: origin?.id, isIdGenerated: false },
        `${this.#fate}: ${origin?.error}`,
      )
    this.#reporter.publish({ outcome: 'failed', durationMs: 0 })
  }

  /** What happens to an item that fails for good. */
  get #fate(): string {
    const { deadLetter } = this.#definition.settings
    return deadLetter
      ? `moves to the queue ${JSON.stringify(deadLetter.name)}`
      : 'is kept as failed'
  }

  async #verdictOf(held: HeldItem, end: AttemptEnd): Promise<Verdict> {
    const { settings, role } = this.#definition
    const error = messageWithCauses(end.error).slice(0, maxErrorLength).toWellFormed()
    if (end.cause === 'drain') {
      if (role !== undefined || settings.attempts > 1) return { type: 'release', error }
      this.#warn(held.item, `was interrupted in its only attempt, and ${this.#fate}: ${error}`)
      return { type: 'fail', error }
    }
    // An earlier holder may have refunded its attempt since the claim.
    const { attempts: attempt, crashes, successor } = held.stored ?? held.item
    // The work may be done, so a handler that returns after its timeout is not repeated often.
    const isCrash = end.cause === 'timeout' && end.thrown === undefined
    const isOver = isCrash && crashes + 1 >= settings.maxCrashes
    const delayMs =
      !isOver &&
      retryDelayOf(settings, { attempt, error: end.error }, (text, fields) =>
        this.#reporter.warn(text, fields),
      )
    let next = delayMs === false ? this.#fate : `is tried again in ${delayMs} ms`
    const replaced = 'is replaced by the value that was put meanwhile'
    if (successor !== undefined)
      next = delayMs === false && settings.deadLetter ? `${next}, and ${replaced}` : replaced
    const text = `failed attempt ${attempt} of ${settings.attempts}, and ${next}`
    this.#warn(held.item, text, { err: end.error, attempt })
    const dueAt = await this.#dueAt(held, delayMs || 0)
    return delayMs === false ? { type: 'fail', error } : { type: 'back-off', error, dueAt, isCrash }
  }

  /** The majority's time after this delay. If the session ends first, no report has any effect. */
  async #dueAt({ sessionSignal }: HeldItem, delayMs: number): Promise<number> {
    const clock = dueClockOf(this.#definition.peer)
    const calledAt = clock.stamp()
    await confirmClock(clock, sessionSignal).catch(() => {})
    return Math.floor(calledAt() + delayMs)
  }

  #timed(verdict: Verdict, end: AttemptEnd): Verdict {
    if (this.#definition.role === undefined) return verdict
    const durationMs = Math.round(end.durationMs)
    return { ...verdict, startedAt: Math.floor(end.endedAt) - durationMs, durationMs }
  }

  /** With one attempt, an item that has begun is never repeated. A scheduler counts every start. */
  #refund(item: Item): void {
    const { role, settings } = this.#definition
    if (role !== undefined) this.#consumer.tell(item, { type: 'refund', keepsAttempt: true })
    else if (settings.attempts > 1) this.#consumer.tell(item, { type: 'refund' })
  }

  #refundIfOutage(held: HeldItem): Loss {
    const loss = this.#losses.of(held)
    if (loss.cause === 'outage') this.#refund(held.item)
    return loss
  }

  #onLost(held: HeldItem, loss: Loss, text: string, fields: Record<string, unknown>): void {
    const { item } = held
    const { stallMs } = loss
    const isKept = loss.cause === 'outage' && this.#definition.settings.attempts === 1
    this.#warn(
      item,
      text + (isKept ? '' : explanationOf(loss)),
      stallMs ? { ...fields, stallMs } : fields,
    )
    // A session that only seemed to end would keep the item.
    if (held.stored !== undefined) this.#consumer.tell(item, { type: 'release' })
    const error = `the worker lost its session during attempt ${item.attempts}${explanationOf(loss)}`
    if (loss.cause === 'stall') this.#consumer.tell(item, { type: 'explain', error })
  }

  #warn(item: Item, text: string, fields: Record<string, unknown> = {}): void {
    if (this.#definition.role !== undefined) return
    const id = item.isIdGenerated ? undefined : item.id
    const subject = id === undefined ? 'an item' : `the item ${JSON.stringify(id)}`
    const { group } = item
    this.#reporter.warn(`${subject} ${text}`, {
      id,
      ...(group !== undefined && { group }),
      ...fields,
    })
  }
}

const completion = { type: 'complete' } as const
const endsOnAbort = 'make the handler end when its signal aborts'
const hangs = {
  timeout: `stays active, because its handler still runs after the timeout; ${endsOnAbort}`,
  cancelled: `is cancelled, but its handler still runs and blocks its id and its group; ${endsOnAbort}`,
}
const unrecorded =
  'was handled, but may run again, because the worker lost it before recording that'
