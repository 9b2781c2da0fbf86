/** Takes each claimed item through its attempt, and records and reports the result. */

import type { Jobs } from '@quorate/peer'
import { assert } from '../../assert.ts'
import { type AttemptEnd, type AttemptOptions, startAttempt } from '../../jobs/attempt.ts'
import type { JobReporter } from '../../jobs/reporter.ts'
import type { KeyPeer } from '../../peer/key-peer.ts'
import { messageWithCauses } from '../../warning.ts'
import type { Encoding } from '../encodings.ts'
import type { QueueKeys } from '../keys.ts'
import { newPlace } from '../labels.ts'
import { holdOf } from '../put/own-id.ts'
import { type ItemClaim, interruptedPlace } from './claim.ts'
import { grantOf, jobOf } from './job.ts'
import type { Loss, LostAttempts } from './lost-attempts.ts'
import { lastAttemptOf, type QueueHandler, type WorkerSettings } from './options.ts'
import type { ResultWriter } from './results.ts'
import { retryDelayOf } from './retry-delay.ts'

export interface WorkerDefinition<T> {
  readonly peer: KeyPeer
  readonly name: string
  readonly keys: QueueKeys
  readonly decode: Encoding<T>['decode']
  readonly handler: QueueHandler<T>
  readonly settings: WorkerSettings
}

export class ItemRunner<T> {
  readonly #definition: WorkerDefinition<T>
  readonly #jobs: Jobs
  readonly #results: ResultWriter
  readonly #lost: LostAttempts
  readonly #reporter: JobReporter<'queue'>

  constructor(
    definition: WorkerDefinition<T>,
    results: ResultWriter,
    lost: LostAttempts,
    reporter: JobReporter<'queue'>,
  ) {
    this.#definition = definition
    this.#jobs = definition.peer.jobs
    this.#results = results
    this.#lost = lost
    this.#reporter = reporter
  }

  /** Calls `freeSlot` at least once, when the worker may start another item. Only a bug rejects. */
  async run(claim: ItemClaim, freeSlot: () => void): Promise<void> {
    assert(claim.fencingToken > 0n, 'a handler starts only after its claim has committed')
    const { peer, name, keys, decode, handler, settings } = this.#definition
    const { item, label, used } = claim.candidate
    const isReplaced = keys.successorOf(item.name) !== undefined
    if (isReplaced || used >= lastAttemptOf(settings, label)) {
      freeSlot()
      return void (await (isReplaced ? this.#results.handOver(claim) : this.#failUntried(claim)))
    }
    let loss: Loss = { cause: 'other' }
    const options: AttemptOptions = {
      kind: 'queue',
      name,
      jobs: this.#jobs,
      grant: grantOf(peer.state, this.#jobs, claim),
      holds: label.id === undefined ? undefined : [holdOf(peer, keys, label.id)],
      timeoutMs: settings.timeoutMs,
      onInterrupt: ({ cause }) => {
        if (cause === 'drain') void this.#results.refund(claim)
        // The handler may go on for long, and other workers must soon see the refund.
        if (cause === 'lost') loss = this.#refundIfOutage(claim)
      },
      onOverdue: ({ cause }) => {
        if (cause === 'timeout') this.#warn(claim, hangs)
        freeSlot()
      },
    }
    // A value that does not decode fails the attempt.
    const ending = await startAttempt(options, (attempt) =>
      handler(jobOf(claim, attempt, decode(item.key.value, item.key.path))),
    ).ended
    if (ending.cause === 'lost') this.#onLost(claim, loss, ending.error)
    const recording = ending.cause !== 'lost' && this.#record(claim, ending)
    // Only a completion precedes the next claim. That item may crash the process, and a failure that
    // was not stored by then would count as one more crash.
    if (ending.cause !== 'returned' && used > label.attempts) await recording
    freeSlot()
    if (!(await recording) && ending.cause === 'returned') this.#onUnrecorded(claim)
    this.#reporter.publish(ending, ending.cause === 'timeout')
  }

  #record(claim: ItemClaim, ending: AttemptEnd): Promise<boolean> {
    if (ending.cause === 'returned') return this.#results.complete(claim)
    if (ending.cause === 'drain') return this.#results.giveBack(claim)
    const { keys, settings } = this.#definition
    const { item, label, used } = claim.candidate
    // An earlier holder may have refunded its attempt since the claim.
    const attempt = Math.max(1, Math.min(used + 1, keys.recordedAttempts(item.name) ?? used + 1))
    const failed = `failed attempt ${attempt} of ${settings.attempts}`
    const fields = { err: ending.error, attempt }
    if (keys.successorOf(item.name) !== undefined) {
      this.#warn(claim, `${failed}, and is replaced by the value that was put meanwhile`, fields)
      return this.#results.handOver(claim)
    }
    const delayMs = retryDelayOf(settings, { attempt, error: ending.error }, (text, more) =>
      this.#reporter.warn(text, more),
    )
    if (delayMs === false) {
      this.#warn(claim, `${failed}, and is kept as failed`, fields)
      const placeAt = (nowMs: number) =>
        newPlace('failed', nowMs, { id: label.id, attempts: attempt })
      return this.#results.fail(claim, placeAt, messageWithCauses(ending.error))
    }
    this.#warn(claim, `${failed}, and is tried again in ${delayMs} ms`, fields)
    return this.#results.delay(claim, attempt, delayMs)
  }

  #refundIfOutage(claim: ItemClaim): Loss {
    const loss = this.#lost.lossOf(claim)
    if (loss.cause === 'outage') void this.#lost.refund(claim)
    return loss
  }

  #onLost(claim: ItemClaim, loss: Loss, err: unknown): void {
    const { attempts } = this.#definition.settings
    const attempt = claim.candidate.used + 1
    const lost = `was lost during attempt ${attempt} of ${attempts}`
    this.#warn(claim, lost + explanationOf(loss), { err, attempt, ...fieldsOf(loss) })
    claim.abandon()
    this.#failIfStalled(claim, loss)
  }

  #onUnrecorded(claim: ItemClaim): void {
    const loss = this.#refundIfOutage(claim)
    this.#warn(claim, unrecorded + explanationOf(loss), fieldsOf(loss))
    this.#failIfStalled(claim, loss)
  }

  /** Another worker would give the item up too, but could not say why. */
  #failIfStalled(claim: ItemClaim, loss: Loss): void {
    const { used, label } = claim.candidate
    const attempt = used + 1
    if (loss.cause !== 'stall' || attempt < lastAttemptOf(this.#definition.settings, label)) return
    const error = `the worker lost its session during attempt ${attempt}${explanationOf(loss)}`
    void this.#lost.fail(claim, error).then((hasMoved) => {
      if (hasMoved) this.#reportFailed(claim, attempt, error)
    })
  }

  /** The item has no attempt left, but its last worker did not mark it as failed. */
  async #failUntried(claim: ItemClaim): Promise<void> {
    const { item, used, label } = claim.candidate
    const { attempts, maxCrashes } = this.#definition.settings
    const limit = used < attempts ? `; the item has reached maxCrashes: ${maxCrashes}` : ''
    const error =
      used > label.attempts
        ? `the worker crashed, stopped or lost its session during attempt ${used}${limit}`
        : `attempt ${used} failed on a worker that allows more attempts`
    const placeAt = (nowMs: number) => interruptedPlace(item, used, nowMs)
    if (await this.#results.fail(claim, placeAt, error)) this.#reportFailed(claim, used, error)
  }

  #reportFailed(claim: ItemClaim, attempt: number, error: string): void {
    this.#warn(claim, `is kept as failed: ${error}`, { attempt })
    this.#reporter.publish({ outcome: 'failed', durationMs: 0 })
  }

  #warn(claim: ItemClaim, text: string, fields: Record<string, unknown> = {}): void {
    const { id } = claim.candidate.label
    const item = id === undefined ? 'an item' : `the item ${JSON.stringify(id)}`
    this.#reporter.warn(`${item} ${text}`, { id, ...fields })
  }
}

function explanationOf(loss: Loss): string {
  if (loss.cause === 'outage') return '; the cluster was unreachable, so the attempt is refunded'
  if (loss.cause !== 'stall') return ''
  const remedy = 'if a handler blocks the event loop, create the peer with worker: true'
  return `, because its process stalled for ${loss.stallMs} ms; ${remedy}`
}

function fieldsOf(loss: Loss): Record<string, unknown> {
  return loss.cause === 'stall' ? { stallMs: loss.stallMs } : {}
}

const hangs =
  'stays active, because its handler still runs after the timeout; make the handler end when its signal aborts'
const unrecorded =
  'was handled, but may run again, because the worker lost it before recording that'
