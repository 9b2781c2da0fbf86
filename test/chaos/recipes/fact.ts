/**
 * The reports that processes send to the checker, timed with the machine's shared monotonic clock.
 * A later report with the same `id` replaces the earlier one.
 */
import type { FaultCounts } from '../faults.ts'

export const recipes = [
  'election',
  'read-write',
  'semaphore',
  'double-barrier',
  'queue',
  'counter',
  'config',
  'barrier',
  'services',
  'scheduler',
  'shards',
] as const
export type Recipe = (typeof recipes)[number]

/** The size of the semaphore and, below, of a double barrier round. */
export const permits = 2
export const participants = 3

/** More than there are processes, so that each gets one. */
export const shardCount = 7

/** A hold, from its first successful check to its last. */
export interface Hold {
  readonly type: 'hold'
  readonly recipe: Recipe
  readonly id: string
  readonly worker: string
  /** The item, round or shard that was held, or the mode: `read` or `write`. */
  readonly what: string
  readonly token: bigint
  readonly firstAt: number
  readonly lastAt: number
}

/** A call, reported when it begins and when it ends. */
export interface Call {
  readonly type: 'call'
  readonly recipe: Recipe
  readonly id: string
  readonly worker: string
  readonly what: 'add' | 'update' | 'open' | 'close' | 'wait' | 'enter' | 'put' | 'done'
  readonly from: number
  readonly to: number
  /** An `unknown` call may take effect at any time. A `none` call never does. */
  readonly outcome: 'done' | 'none' | 'unknown'
  /** The sum, the round, the item. */
  readonly value: string
}

/** An occurrence of a schedule has begun. */
export interface Ran {
  readonly type: 'ran'
  readonly recipe: 'scheduler'
  readonly id: string
  readonly worker: string
  readonly due: number
}

/** The service instances that one process sees, each as `worker.run`. */
export interface View {
  readonly type: 'view'
  readonly recipe: 'services'
  readonly id: string
  readonly worker: string
  readonly instances: readonly string[]
}

/** The totals after all work has finished. */
export interface Sum {
  readonly type: 'sum'
  readonly id: string
  readonly worker: string
  readonly counter: bigint
  readonly config: bigint
  readonly items: number
}

/** Something that no process may ever see. */
export interface Wrong {
  readonly type: 'wrong'
  readonly recipe: Recipe
  readonly id: string
  readonly text: string
}

export type Fact = Hold | Call | Ran | View | Sum | Wrong
export type Report = Fact | { readonly type: 'rested' }

export interface Log {
  readonly facts: readonly Fact[]
  readonly faults: FaultCounts
  readonly hindrance: string | undefined
}
