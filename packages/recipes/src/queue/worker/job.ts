/** The object that a handler gets. */
import type { RunningAttempt } from '../../jobs/attempt.ts'
import type { HeldItem } from '../consumer/held-item.ts'
import type { QueueJob } from './options.ts'

interface Source {
  readonly held: HeldItem
  readonly attempt: RunningAttempt
  /** The attempts whose handlers have read their signals. */
  readonly listening: Map<HeldItem, RunningAttempt>
}

const sourceKey = Symbol('source')
type Sourced = { readonly [sourceKey]: Source }

// All jobs share these getters. V8 keeps an object's own getters, and all that they refer to, until
// a full garbage collection.
const signalProperty = {
  enumerable: true,
  configurable: true,
  get(this: Sourced): AbortSignal {
    const { held, attempt, listening } = this[sourceKey]
    if (!attempt.hasEnded) listening.set(held, attempt)
    return attempt.signal
  },
}

/** The item stays held after a timeout or a drain's deadline, until the handler has ended. */
const isHeldProperty = {
  enumerable: true,
  configurable: true,
  get(this: Sourced): boolean {
    const { held, attempt } = this[sourceKey]
    const { isHeld } = held
    return attempt.check()?.cause !== 'lost' && !attempt.hasEnded && isHeld
  },
}

export function jobOf<T>(value: T, source: Source): QueueJob<T> {
  const { item, fencingToken } = source.held
  const job: Omit<QueueJob<T>, 'signal' | 'isHeld'> = {
    value,
    id: item.isIdGenerated ? undefined : item.id,
    group: item.group,
    priority: item.priority,
    at: item.at === undefined ? undefined : new Date(item.at),
    attempt: item.attempts,
    fencingToken,
  }
  Object.defineProperty(job, sourceKey, { value: source })
  Object.defineProperty(job, 'signal', signalProperty)
  return Object.defineProperty(job, 'isHeld', isHeldProperty) as QueueJob<T>
}
