/** Runs the handler on one claimed item, and reports the result. */
import type { Item } from '@quorate/peer/stateless'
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
import type { QueueAddress } from '../address.ts'
import type { QueueConsumer, Verdict } from '../consumer/consumer.ts'
import type { HeldItem } from '../consumer/held-item.ts'
import type { Encoding } from '../encodings.ts'
import { jobOf } from './job.ts'
import { explanationOf, type Loss, Losses } from './losses.ts'
import type { QueueHandler, WorkerSettings } from './options.ts'
import { retryDelayOf } from './retry-delay.ts'
import type { WorkerRole } from './role.ts'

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
  /** The attempts whose handlers have read their signals. */
  readonly #listening = new Map<HeldItem, RunningAttempt>()

  constructor(
    definition: WorkerDefinition<T>,
    consumer: QueueConsumer,
    reporter: JobReporter<'queue' | 'schedule'>,
  ) {
    this.#definition = definition
    this.#consumer = consumer
    this.#reporter = reporter
    this.#losses = new Losses(definition.peer)
  }

  /** Call it when the queue has changed. It aborts the signals of the items that `clear` has deleted. */
  checkItems(): void {
    for (const [held, attempt] of this.#listening) if (held.stored === undefined) attempt.check()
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
    const check = (): Interruption | undefined => {
      if (drainDeadline.aborted) return { cause: 'drain', error: drainDeadline.reason }
      return held.isHeld ? undefined : { cause: 'lost', error: held.loss }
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
        if (cause === 'timeout') this.#warn(item, hangs)
        freeSlot()
      },
    }
    const end = await (definition.role === undefined
      ? startAttempt(options, (attempt) =>
          // A value that does not decode fails the attempt.
          definition.handler(
            jobOf(definition.decode(item.value, definition.path), {
              held,
              attempt,
              listening: this.#listening,
            }),
          ),
        ).ended
      : definition.role.perform(held, options))
    if (end === 'unstarted') return this.#consumer.undo(item)
    if (end === 'over') return this.#consumer.tell(item, completion)
    this.#listening.delete(held)
    if (end.cause === 'lost') {
      const attempt = item.attempts
      const lost = `was lost during attempt ${attempt} of ${settings.attempts}`
      this.#onLost(held, loss, lost, { err: end.error, attempt })
      freeSlot()
    } else {
      const verdict = end.cause === 'returned' ? completion : await this.#verdictOf(held, end)
      // The report goes before the next claim, whose item may crash the process.
      const reported = this.#consumer.report(item, verdict)
      freeSlot()
      // In a minority the report would wait for ever.
      const isRecorded = await unlessAborted(reported, sessionSignal).catch(() => false)
      if (!isRecorded && end.cause === 'returned')
        this.#onLost(
          held,
          loss.cause === 'other' ? this.#refundIfOutage(held) : loss,
          unrecorded,
          {},
        )
      // The queue has counted a crash in place of the failure.
      if (!isRecorded && end.outcome === 'failed') this.#refundIfOutage(held)
    }
    if (role === undefined) this.#reporter.publish(end, end.cause === 'timeout')
  }

  /** The claim has failed this item, because it has no attempt left. */
  reportFailed(item: Item): void {
    const { role } = this.#definition
    if (role !== undefined) return role.onDropped(item)
    this.#warn(item, `is kept as failed: ${item.error}`, { attempt: item.attempts })
    this.#reporter.publish({ outcome: 'failed', durationMs: 0 })
  }

  async #verdictOf(held: HeldItem, end: AttemptEnd): Promise<Verdict> {
    if (end.cause === 'drain') return { type: 'release' }
    const { peer, settings } = this.#definition
    // An earlier holder may have refunded its attempt since the claim.
    const { attempts: attempt, successor } = held.stored ?? held.item
    const delayMs = retryDelayOf(settings, { attempt, error: end.error }, (text, fields) =>
      this.#reporter.warn(text, fields),
    )
    let next = delayMs === false ? 'is kept as failed' : `is tried again in ${delayMs} ms`
    if (successor !== undefined) next = 'is replaced by the value that was put meanwhile'
    const text = `failed attempt ${attempt} of ${settings.attempts}, and ${next}`
    this.#warn(held.item, text, { err: end.error, attempt })
    const error = messageWithCauses(end.error).slice(0, maxErrorLength).toWellFormed()
    const clock = dueClockOf(peer)
    const failedAt = clock.stamp()
    // If the session ends first, the report has no effect.
    await confirmClock(clock, held.sessionSignal).catch(() => {})
    if (delayMs === false) return { type: 'fail', error }
    return { type: 'back-off', error, dueAt: Math.floor(failedAt() + delayMs) }
  }

  /** With one attempt, an occurrence of a schedule that has begun is never repeated. */
  #refund(item: Item): void {
    const { role, settings } = this.#definition
    const isOnlyRun = (item.at !== undefined || role !== undefined) && settings.attempts === 1
    if (!isOnlyRun) this.#consumer.tell(item, { type: 'refund' })
  }

  #refundIfOutage(held: HeldItem): Loss {
    const loss = this.#losses.of(held)
    if (loss.cause === 'outage') this.#refund(held.item)
    return loss
  }

  #onLost(held: HeldItem, loss: Loss, text: string, fields: Record<string, unknown>): void {
    const { item } = held
    const { stallMs } = loss
    this.#warn(item, text + explanationOf(loss), stallMs ? { ...fields, stallMs } : fields)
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
const hangs =
  'stays active, because its handler still runs after the timeout; make the handler end when its signal aborts'
const unrecorded =
  'was handled, but may run again, because the worker lost it before recording that'
