/** A worker: a consumer with a number of slots, which runs the handler on each item that it claims. */

import { type AbortOptions, onAbort } from '@quorate/peer'
import {
  detached,
  type Item,
  maxQueueBatch,
  mayResume,
  type Occurrence,
  type Queue,
} from '@quorate/peer/stateless'
import { checkOptions } from '../../arguments.ts'
import { registerJob } from '../../jobs/names.ts'
import { policies, titleOf } from '../../jobs/policy.ts'
import { JobReporter } from '../../jobs/reporter.ts'
import { dueClockOf } from '../../peer/due-clock.ts'
import { unlessAborted } from '../../waiting/abort.ts'
import { Waiter } from '../../waiting/waiter.ts'
import { portOf } from '../address.ts'
import { type ConsumerOwner, QueueConsumer } from '../consumer/consumer.ts'
import type { HeldItem } from '../consumer/held-item.ts'
import { attemptsLeft, CrashGate } from './crash-gate.ts'
import { keepTrimming } from './keep-failed.ts'
import { LastChance } from './last-chance.ts'
import { checkConcurrency } from './options.ts'
import { RulesGate } from './rules-gate.ts'
import { ItemRunner, type WorkerDefinition } from './runner.ts'

export interface QueueWorker extends AsyncDisposable {
  /**
   * Starts no more items, and resolves when the handlers in progress have ended and their results
   * are recorded. So do not await it inside a handler. `signal` cancels only the wait.
   */
  stop: (options?: AbortOptions) => Promise<void>
  /**
   * Changes how many items it handles at once. That applies to the next starts, and aborts nothing.
   *
   * @throws QuorateError ERR_QUORATE_OPTION
   */
  setConcurrency: (concurrency: number) => void
}

export function startWorker<T>(definition: WorkerDefinition<T>): QueueWorker {
  const stopping = new AbortController()
  const title = titleOf('queue', definition.name)
  const { replaced, release } = registerJob(definition.peer, title, stopping.signal)
  if (replaced !== undefined) onAbort(replaced, () => stopping.abort())
  const worker = detached(() => new Worker(definition, stopping))
  const ended = detached(() => worker.run().finally(release))
  const stop = async (options: AbortOptions = {}) => {
    checkOptions(options)
    stopping.abort()
    await unlessAborted(ended, options.signal)
  }
  return { stop, setConcurrency: worker.setConcurrency, [Symbol.asyncDispose]: () => stop() }
}

export class Worker<T> implements ConsumerOwner {
  readonly about: ConsumerOwner['about']
  readonly rules: ConsumerOwner['rules']
  readonly deadLetter: string | undefined
  readonly closing: AbortSignal
  readonly planned: ConsumerOwner['planned']
  readonly #definition: WorkerDefinition<T>
  readonly #stopping: AbortController
  readonly #title: string
  readonly #reporter: JobReporter<'queue' | 'schedule'>
  readonly #consumer: QueueConsumer
  readonly #runner: ItemRunner<T>
  readonly #gate: CrashGate
  readonly #rulesGate: RulesGate
  readonly #lastChance: LastChance
  /** The items in progress, by number. It includes lost ones whose handlers still run. */
  readonly #running = new Map<number, Promise<void>>()
  #slots: number
  #usedSlots = 0
  /** What its role has decided for this step. */
  #plan: Occurrence[] | undefined
  #hasWarned = false

  constructor(definition: WorkerDefinition<T>, stopping: AbortController) {
    const { peer, path, name, settings } = definition
    const { attempts, maxCrashes, groupConcurrency, rate, timeoutMs, total, deadLetter } = settings
    const { keepsRetrying } = definition.role ?? {}
    this.about = { isWorker: true, timeoutMs, groupConcurrency, rate, total, keepsRetrying }
    this.rules = { limits: { attempts, maxCrashes }, groupConcurrency, rate, total }
    this.deadLetter = deadLetter?.path
    this.closing = stopping.signal
    this.planned = definition.role && (() => this.#plan ?? [])
    this.#definition = definition
    this.#stopping = stopping
    const kind = definition.role === undefined ? 'queue' : 'schedule'
    this.#title = titleOf(kind, name)
    this.#reporter = new JobReporter(peer, kind, name)
    this.#consumer = new QueueConsumer(definition, this)
    const warn = (text: string) => this.#reporter.warn(text)
    this.#rulesGate = new RulesGate({ peer, closing: this.closing, wake: this.wake, warn })
    this.#rulesGate.need = (deadLetter && 'deadLetter') ?? (total && 'total')
    this.#runner = new ItemRunner(definition, this.#consumer, this.#reporter, this.#rulesGate)
    this.#gate = new CrashGate({ peer, path, settings, wake: this.#consumer.wake })
    this.#lastChance = new LastChance(peer, this.#consumer.wake)
    this.#slots = settings.concurrency
  }

  /** Resolves when the worker has stopped and its items have ended. Never rejects. */
  async run(): Promise<void> {
    const { peer, settings } = this.#definition
    const { jobs } = peer
    if (jobs.closing.aborted || this.closing.aborted) return this.#runner.stop()
    const unsubscribe = onAbort(jobs.closing, () => this.#stopping.abort())
    const trimming =
      settings.keepFailed && keepTrimming(this.#definition, settings.keepFailed, this.closing)
    // The tools judge a handler's timeout by the time of its claim.
    if (settings.timeoutMs !== undefined) void dueClockOf(peer).settle()
    this.#consumer.wake()
    await new Promise<void>((resolve) =>
      onAbort(this.closing, () => {
        // A drain waits until the items of a claim in flight have been given back.
        const end = jobs.begin(this.#title)
        resolve(this.#consumer.settled().then(end))
      }),
    )
    unsubscribe()
    this.#gate.stop()
    await Promise.all([trimming, ...this.#running.values()])
    await this.#consumer.settled()
    this.#lastChance.cancel()
    this.#runner.stop()
  }

  readonly wake = () => this.#consumer.wake()
  readonly isImpatient = () => this.#definition.role !== undefined && this.freeSlots() > 0

  readonly setConcurrency = (concurrency: number): void => {
    checkConcurrency(concurrency)
    this.#slots = concurrency
    if (!this.closing.aborted) this.wake()
  }

  readonly freeSlots = (): number => {
    const mustWait = this.#definition.role ? !this.#plan : this.#rulesGate.holdsBack()
    return mustWait ? 0 : Math.max(0, this.#slots - this.#usedSlots)
  }

  /** The schedulers of 0.11.0 would leave runs to a listed one, which cannot use their format. */
  readonly concurrency = (): number => {
    const { peer, role } = this.#definition
    const mustWait = role ? !portOf(peer).hasNewRules() : this.#rulesGate.holdsBack()
    return this.closing.aborted || mustWait ? 0 : this.#slots
  }

  readonly admits = (queue: Queue, count: number): number[] => {
    const { settings } = this.#definition
    const admitted: number[] = []
    let [slots, hasLastChance] = [count, false]
    for (const item of queue.suspects) {
      if (this.#gate.holdsBack(item) || !mayResume(queue, item, settings.groupConcurrency)) continue
      const left = attemptsLeft(item, settings)
      if (left > 0) {
        if (slots === 0 || this.#running.has(item.number)) continue
        if (left === 1 && (hasLastChance || !this.#lastChance.reserve())) continue
        hasLastChance ||= left === 1
        slots--
      }
      if (admitted.push(item.number) === maxQueueBatch) break
    }
    return admitted
  }

  readonly start = (held: HeldItem): void => {
    const { peer, settings } = this.#definition
    const { item } = held
    // The concurrency may have been lowered during the claim.
    if (this.closing.aborted || this.#usedSlots >= this.#slots) return this.#consumer.undo(item)
    const earlier = this.#running.get(item.number)
    if (earlier !== undefined) return void this.#undoAfter(earlier, held)
    const before = item.suspicion > 0 && { ...item, attempts: item.attempts - 1 }
    const endTurn = before && attemptsLeft(before, settings) === 1 && this.#lastChance.begin()
    let hasSlot = true
    const freeSlot = () => {
      if (!hasSlot) return
      hasSlot = false
      this.#usedSlots--
      if (endTurn) endTurn()
      this.#consumer.wake()
    }
    this.#usedSlots++
    const end = peer.jobs.begin(this.#title)
    const ended = () => {
      this.#running.delete(item.number)
      freeSlot()
      end()
      // The item may be free again, and this worker has passed over it so far.
      this.#consumer.wake()
    }
    const running = this.#runner.run(held, freeSlot).then(ended, (err: unknown) => {
      this.#warn('gave up an item after an internal error', err)
      this.#consumer.tell(item, { type: 'release' })
      ended()
    })
    this.#running.set(item.number, running)
  }

  /**
   * The item's earlier attempt has not ended in this worker. It may have lost the item in an outage, and
   * hang, so another consumer gets its chance soon. Without one, the item would only come back.
   */
  async #undoAfter(earlier: Promise<void>, held: HeldItem): Promise<void> {
    const { peer, path } = this.#definition
    const waiter = new Waiter({ time: peer.jobs.time, signal: this.closing, isContinuous: true })
    void earlier.then(waiter.wake)
    while (await waiter.wait({ afterMs: policies.queue.graceMs })) {
      const isAlone = portOf(peer).get(path)?.consumers.size === 1
      if (!isAlone || !held.isHeld || !this.#running.has(held.item.number)) break
    }
    this.#consumer.undo(held.item)
  }

  readonly onStep = (isClaiming: boolean): void => {
    if (this.#definition.peer.state.session.status === 'closed') this.#stopping.abort()
    if (!this.closing.aborted) this.#gate.noteSession()
    if (!isClaiming) this.#lastChance.cancel()
    this.#runner.checkItems()
    this.#plan = this.closing.aborted ? undefined : this.#definition.role?.plan(this.#consumer.key)
  }

  readonly onClaimed = (dropped: readonly Item[]): void => {
    this.#hasWarned = false
    for (const item of dropped) this.#runner.reportFailed(item)
  }

  readonly onError = (err: unknown): void => {
    if (!this.#hasWarned) this.#warn('cannot take items or record results, and keeps trying', err)
    this.#hasWarned = true
  }

  #warn(text: string, err: unknown): void {
    this.#reporter.warn(`${this.#definition.role ? '' : 'a worker'} ${text}`, { err })
  }
}
