/** The time limits of a call to a lock: `waitMs` for the wait, and `timeoutMs` for the work. */
import { type AbortOptions, QuorateError } from '@quorate/peer'
import { maxTimerMs, withoutStack } from '@quorate/peer/stateless'
import { checkOptions, type RecipePeer, requireWhole } from '../arguments.ts'
import { admissionOf } from './overload/admission.ts'
import { WaitTimer } from './overload/wait-timer.ts'
import type { QueueEntry } from './queue-entry.ts'

export interface WaitLimit extends AbortOptions {
  /**
   * The longest wait for the resource in milliseconds, also without a quorum. The call then rejects
   * with ERR_QUORATE_WAIT_TIMEOUT and the outcome `not-applied`. @default no limit
   */
  readonly waitMs?: number | undefined
}

export interface Limits extends WaitLimit {
  /**
   * Aborts the holder's signal with ERR_QUORATE_JOB_TIMEOUT this many milliseconds after the function
   * began. The resource stays held until the function ends. @default no limit
   */
  readonly timeoutMs?: number | undefined
}

export type LimitName = 'waitMs' | 'timeoutMs'

/** What a caller acquires. */
export interface Resource {
  readonly peer: RecipePeer
  /** The names of a joint lock are separated by commas. */
  readonly name: string
  /** Describes each part, such as `lock "report"`. Only a joint lock has several. */
  readonly labels: readonly string[]
  /** Reads a holder of each part from this peer's copy. */
  readonly holders: () => readonly QueueEntry[]
  /** Whether a contender in this peer's copy would block a new caller. */
  readonly isBusy: () => boolean
}

export function labelOf({ labels }: Resource): string {
  return labels.join(' with ')
}

/** Validates the options of a call that takes these limits. */
export function checkLimits(options: Limits, names: readonly LimitName[]): void {
  checkOptions(options, ...names)
  for (const name of names) {
    const ms = options[name]
    if (ms !== undefined) requireWhole(name, ms, 1, maxTimerMs)
  }
}

/** Starts the timer of `waitMs`, if the call has one. */
export function limitWait(resource: Resource, { waitMs }: WaitLimit): WaitTimer | undefined {
  if (waitMs === undefined) return undefined
  const error = () => withoutStack(() => waitTimeoutError(resource, waitMs))
  return new WaitTimer(resource.peer.jobs.time, waitMs, error)
}

function waitTimeoutError(resource: Resource, waitMs: number): QuorateError {
  const text = `${labelOf(resource)} was not acquired within ${waitMs} ms: ${obstacleTo(resource)}`
  return waitError(resource, waitMs, text)
}

export function waitError(
  { name }: Resource,
  waitMs: number,
  text: string,
  options?: ErrorOptions,
): QuorateError {
  const outcome = 'not-applied'
  const data = { name, waitMs, outcome }
  return Object.assign(new QuorateError('ERR_QUORATE_WAIT_TIMEOUT', text, data, options), {
    outcome,
  })
}

function obstacleTo({ peer, holders }: Resource): string {
  if (peer.state.session.status === 'closed' || peer.jobs.drainDeadline.aborted)
    return 'this peer is stopping; use another replica'
  const { quorum, isBacklogged } = admissionOf(peer)
  if (!quorum.isAvailable) {
    const missing = quorum.missing.map(({ name }) => JSON.stringify(name)).join(', ')
    return `there is no quorum${missing && ` (missing voters: ${missing})`}; run quorate status`
  }
  // The caller of a joint lock is itself first in the queues that do not block it.
  const peers = holders().flatMap((holder) => holder.peer ?? [])
  const holder = peers.find(({ id }) => id !== peer.id) ?? peers[0]
  if (holder !== undefined)
    return `it is held by ${JSON.stringify(holder.name)}; try again later, or run quorate locks`
  if (isBacklogged) return 'this peer has more lock calls than it can serve; start fewer at once'
  return 'no quorum answered in time; run quorate status if this repeats'
}

/** The reason of the holder's signal after `timeoutMs`. */
export function workTimeoutError(resource: Resource, timeoutMs: number): QuorateError {
  const text = `the function that holds ${labelOf(resource)} exceeded its timeout of ${timeoutMs} ms`
  return new QuorateError('ERR_QUORATE_JOB_TIMEOUT', text, { name: resource.name, timeoutMs })
}

/** The result is not enumerable, so that a logger does not print it. */
export function lockLostError(resource: Resource, result: unknown, cause: unknown): QuorateError {
  const text = `${labelOf(resource)} was lost before its function returned, so another holder may have worked beside it; check or repeat that work`
  const outcome = 'unknown'
  const error = new QuorateError(
    'ERR_QUORATE_LOCK_LOST',
    text,
    { name: resource.name, outcome },
    { cause },
  )
  return Object.defineProperty(Object.assign(error, { outcome }), 'result', { value: result })
}
