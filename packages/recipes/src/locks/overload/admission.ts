/**
 * Admits one peer's lock calls to the log, in order and a few at a time. The others wait here, where
 * giving up needs no write. Releases do not pass through here, so they overtake the waiting calls,
 * but never a write that was submitted.
 *
 * Under overload the oldest call is always about to give up. So while calls keep giving up, a new
 * one is accepted only in place of one that was served, until the rest can be served in time.
 */
import { onAbort } from '@quorate/peer'
import { overloadedError, processWide } from '@quorate/peer/stateless'
import type { RecipePeer } from '../../arguments.ts'
import { paceAbort } from '../../waiting/pace.ts'
import { pause } from '../../waiting/pause.ts'
import { hasUsed, maxCallsWaiting, type WaitingCall } from './call.ts'

/** Enough to keep the log busy, and little for a release to wait behind. */
const maxSlots = 256
const minLimit = 32
/** This many more calls must give up than the served ones make up for. */
const strainOfOverload = 64
/** The share of calls that may give up without lowering the limit. */
const toleratedShare = 1 / 16
/** An overload is over when no call has given up or been refused for this long. */
const calmMs = 1_000
/** A caller that retries at once would otherwise block the event loop. */
const refusalDelayMs = 10
const quorumLifeMs = 5

/** Calls are in excess if this many wait, and the oldest has waited this long. */
const excess = { calls: 1_024, ms: 500 }

/** The pace of a backlog is measured over this time, from at least `minLimit` calls. */
const paceWindowMs = 200

const admissions = processWide('recipes.admissions', () => new WeakMap<object, Admission>())

export function admissionOf(peer: RecipePeer): Admission {
  if (!admissions.has(peer.state)) admissions.set(peer.state, new Admission(peer))
  return admissions.get(peer.state) as Admission
}

export class Admission {
  readonly #peer: RecipePeer
  /** Each function admits its call. */
  readonly #waiting = new Set<() => void>()
  /** A new iterator would have to skip all deleted members. */
  #oldest = this.#waiting.values()
  #admitted = 0
  /** The most calls that may create their tickets at once, and the most that may be pending. */
  #slots = maxSlots
  #limit = maxCallsWaiting
  #strain = 0
  #strainedAt = 0
  #excessAt = Number.NEGATIVE_INFINITY
  /** The last call that gave up, and how long it could wait. */
  #last: Omit<WaitingCall, 'askedAt'> & { patienceMs: number } = {
    signal: undefined,
    patienceMs: 0,
  }
  /** The calls served from a backlog since `at`, and the time that each took in the window before. */
  #pace = { at: 0, calls: 0, msPerCall: 0 }
  #quorum: { readonly at: number; readonly value: RecipePeer['quorum'] } | undefined
  #refusals: Promise<never> | undefined

  constructor(peer: RecipePeer) {
    this.#peer = peer
  }

  /** The calls whose ticket is not in the log yet. */
  get #pending(): number {
    return this.#admitted + this.#waiting.size
  }

  /** Thousands of calls can give up together, and `peer.quorum` would be their largest cost. */
  get quorum(): RecipePeer['quorum'] {
    const at = Math.floor(this.#now / quorumLifeMs)
    if (this.#quorum?.at !== at) this.#quorum = { at, value: this.#peer.quorum }
    return this.#quorum.value
  }

  get isBacklogged(): boolean {
    return this.#waiting.size > 0 || this.#strain >= strainOfOverload
  }

  /** Returns the refusal of a new call, if it gets one. The options are not validated yet. */
  refusal(options: Partial<WaitingCall> | null): Promise<never> | undefined {
    const { signal, waitMs } = options ?? {}
    const isHopeless = typeof waitMs === 'number' && this.#isHopeless(waitMs)
    if (isHopeless && !signal?.aborted) return this.refuse()
    if (this.#pending < this.#limit) return undefined
    this.#noteStrain()
    // The learned limit applies only to calls like those that give up.
    const isImpatient =
      waitMs === undefined
        ? signal !== undefined && this.#last.waitMs === undefined
        : waitMs <= 2 * this.#last.patienceMs
    const limit = isImpatient ? this.#limit : maxCallsWaiting
    return this.#pending < limit || signal?.aborted ? undefined : this.refuse()
  }

  /**
   * Whether the backlog needs twice this time at its recent pace. Until the first calls give up, a
   * flood would otherwise add so many that their timeouts stall the peer for seconds.
   */
  #isHopeless(waitMs: number): boolean {
    const { at, msPerCall } = this.#pace
    return this.#waiting.size * msPerCall > 2 * waitMs && waitMs > 0 && this.#now - at < calmMs
  }

  #notePace(now: number): void {
    const ms = now - this.#pace.at
    const calls = ++this.#pace.calls
    const isValid = this.#waiting.size > 0 && ms < calmMs
    if (isValid && (ms < paceWindowMs || calls < minLimit)) return
    this.#pace = { at: now, calls: 0, msPerCall: isValid ? ms / calls : 0 }
  }

  /** Rejects with ERR_QUORATE_OVERLOADED. Calls that are refused together share the timer and the error. */
  refuse(): Promise<never> {
    this.#refusals ??= pause(refusalDelayMs).then(() => {
      this.#refusals = undefined
      throw overloadedError('lock calls')
    })
    return this.#refusals.then()
  }

  /**
   * Resolves when the call may create its ticket. Call the result, once or more, when it has or needs
   * none. Rejects with the reason of the call's signal, or with the error of its timer.
   */
  enter(call: WaitingCall): Promise<() => void> {
    const { signal, timer } = call
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted()
      if (timer?.error !== undefined) throw timer.error
      if (this.#hasSlot) return resolve(this.#takeSlot(call))
      const stopListening = () => {
        ignoreSignal?.()
        if (timer !== undefined) timer.onExpired = undefined
      }
      const admit = () => {
        // The listeners below still reject the call, on time.
        if (signal?.aborted) return void this.#onGivenUp(call)
        if (this.#isTooLate(call)) return void this.#onTimeout(call)
        stopListening()
        resolve(this.#takeSlot(call))
      }
      const giveUp = (reason: unknown) => {
        stopListening()
        if (this.#waiting.delete(admit)) this.#onGivenUp(call)
        // An iterator that rests keeps each former table of its set, and so the deleted calls.
        this.#oldest = this.#waiting.values()
        reject(reason)
      }
      // The time before a backlog says nothing about its pace.
      if (this.#waiting.size === 0) this.#pace = { at: this.#now, calls: 0, msPerCall: 0 }
      this.#waiting.add(admit)
      const ignoreSignal =
        signal && onAbort(signal, () => void paceAbort(signal).then(() => giveUp(signal.reason)))
      if (timer !== undefined) timer.onExpired = () => giveUp(signal?.reason ?? timer.error)
    })
  }

  get #hasSlot(): boolean {
    return this.#admitted + 1 <= this.#slots
  }

  /** Under overload, a ticket is wasted on a call that has used half of its time. */
  #isTooLate(call: WaitingCall): boolean {
    const isRecent = this.#now - this.#strainedAt <= calmMs
    return this.#strain >= strainOfOverload && isRecent && hasUsed(call, 1 / 2, this.#now)
  }

  #takeSlot(call: WaitingCall): () => void {
    let hasLeft = false
    this.#admitted++
    return () => {
      if (hasLeft) return
      hasLeft = true
      this.#admitted--
      if (!call.signal?.aborted && call.timer?.error === undefined) this.#onServed(call)
      // The abandoned ticket still takes its time in the log.
      else if (this.#onGivenUp(call)) this.#slots = Math.max(minLimit, this.#slots - 1)
      if (this.#waiting.size >= excess.calls) this.#noteExcess(call)
      while (this.#hasSlot && this.#waiting.size > 0) {
        const admit = this.#oldest.next().value as () => void
        this.#waiting.delete(admit)
        admit()
      }
    }
  }

  #noteExcess({ askedAt }: WaitingCall): void {
    const now = this.#now
    if (now - askedAt < excess.ms || now - this.#excessAt < excess.ms) return
    this.#excessAt = now
    this.#peer.jobs.hazards?.noteExcessCalls()
  }

  /** The limits return quickly while calls are served with much time to spare. */
  #onServed({ askedAt }: WaitingCall): void {
    const now = this.#now
    this.#notePace(now)
    const gain = now - askedAt < this.#last.patienceMs / 3 ? 1 / 2 : toleratedShare
    this.#strain = Math.max(0, this.#strain - toleratedShare)
    this.#limit = Math.min(maxCallsWaiting, this.#limit + gain)
    this.#slots = Math.min(maxSlots, this.#slots + gain)
  }

  /**
   * Returns whether this is a sign of overload. A wait without a quorum is none. Nor is a cancellation:
   * early in `waitMs`, or by a signal that many calls share.
   */
  #onGivenUp(call: WaitingCall): boolean {
    const { mayGiveUp, signal, waitMs } = call
    const isTimeout =
      waitMs === undefined ? signal !== this.#last.signal : hasUsed(call, 1 / 2, this.#now)
    if (!mayGiveUp || !isTimeout || !this.quorum.isAvailable) return false
    return this.#onTimeout(call)
  }

  #onTimeout({ signal, waitMs, askedAt }: WaitingCall): boolean {
    this.#noteStrain()
    this.#last = { signal, waitMs, patienceMs: waitMs ?? this.#now - askedAt }
    this.#strain = Math.min(this.#strain + 1, 2 * strainOfOverload)
    if (this.#strain < strainOfOverload) return false
    this.#limit = Math.max(minLimit, Math.min(this.#limit, this.#pending))
    return true
  }

  #noteStrain(): void {
    const now = this.#now
    if (now - this.#strainedAt > calmMs) {
      this.#strain = 0
      this.#limit = maxCallsWaiting
    }
    this.#strainedAt = now
  }

  get #now(): number {
    return this.#peer.jobs.time.performanceNow()
  }
}
