/** The operations on a queue, and their outcomes. Each one that succeeds takes a revision. */
import type { Step } from '../kv/step.ts'
import type { Consumer, Item, Put, Rate, Schedule } from './records.ts'

export interface QueueOperation {
  readonly type: 'queue'
  /** Names the queue. It is a valid path, and decides the share of the reserve, but it is no key. */
  readonly path: string
  readonly action: QueueAction
}

export type QueueAction =
  | PutAction
  | ImportAction
  | WorkAction
  /** Moves the failed items with these ids to the end. Each gets `'done'` or `'missing'`. */
  | { readonly type: 'retry'; readonly ids: readonly string[]; readonly now: number }
  /** Deletes the items with these ids, except active ones. Each gets `'done'` or `'missing'`. */
  | { readonly type: 'remove'; readonly ids: readonly string[] }
  /** Deletes some of the failed items beyond the newest `count`, or that failed until `until`. */
  | {
      readonly type: 'trim'
      readonly count: number | undefined
      readonly until: number | undefined
    }
  /** Deletes all items, also active ones. The pause and the schedules stay. */
  | { readonly type: 'clear' }
  | { readonly type: 'pause'; readonly isPaused: boolean }
  /** Keeps `next` if the rule is unchanged. Each schedule gets `'done'`, `'ignored'` or `'store-full'`. */
  | { readonly type: 'set-schedules'; readonly schedules: readonly Omit<Schedule, 'revision'>[] }
  /** Also deletes an occurrence that has not started. Each id gets `'done'` or `'missing'`. */
  | { readonly type: 'delete-schedules'; readonly ids: readonly string[] }

/**
 * Each put gets `'done'`, `'ignored'`, `'exists'`, `'at-capacity'` or `'store-full'`. With `steps`,
 * there is one put, and the steps commit only if it gets `'done'`.
 */
export interface PutAction {
  readonly type: 'put'
  readonly puts: readonly Put[]
  /** The limit on the items that have not failed. */
  readonly capacity: number | undefined
  readonly steps: readonly Step[]
}

/** An item from a backup or from an earlier format. `time` is that of its failure, if it has failed. */
export interface SavedItem
  extends Put,
    Pick<Item, 'at' | 'isIdGenerated' | 'attempts' | 'takes' | 'crashes' | 'error'> {
  readonly isFailed: boolean
}

/**
 * Commits the steps and all the rest, or nothing. Each item gets `'done'`, or `'ignored'` if its id is
 * in use and its `ifExists` does not replace that item. With `'fail'`, it is then added without its id.
 */
export interface ImportAction {
  readonly type: 'import'
  /** False leaves the queue as it is. */
  readonly isPaused: boolean
  /** One whose id is in use is left out. */
  readonly schedules: readonly Omit<Schedule, 'revision'>[]
  readonly items: readonly SavedItem[]
  readonly steps: readonly Step[]
}

/**
 * All that a consumer has to say, in one entry. Its parts apply in the order of these fields. The
 * outcome has a code for each occurrence, and then one for each ending.
 */
export interface WorkAction {
  readonly type: 'work'
  /** The consumer's number within the submitter's session. */
  readonly consumer: number
  /** Lists the consumer, or changes its entry. A consumer that is not listed claims nothing. */
  readonly listing: Pick<Consumer, 'about' | 'concurrency'> | undefined
  readonly now: number
  /** Whether `now` is the majority's time. Only then do delayed items become due. */
  readonly isClockConfirmed: boolean
  /** The items of the consumer's claims up to this revision have started, or never will. */
  readonly startedThrough: number
  readonly occurrences: readonly Occurrence[]
  readonly endings: readonly Ending[]
  readonly claim: Claim | undefined
}

/**
 * Advances a schedule. It gets `'done'`, `'ignored'` if it is skipped beside an active item, or
 * `'missing'` if the schedule does not have this revision.
 */
export interface Occurrence {
  readonly id: string
  readonly revision: number
  /** The due time of the item to add; undefined to add none. */
  readonly at: number | undefined
  readonly next: number | undefined
}

/** A report on the attempt of one claim. It gets `'done'`, or `'missing'` if the item is lost. */
export type Ending = { readonly item: number; readonly claim: number } & (
  | { readonly type: 'complete' }
  | { readonly type: 'back-off'; readonly error: string; readonly dueAt: number }
  | { readonly type: 'fail'; readonly error: string }
  /** Returns the item to its place. That is a crash if its attempt is still counted. */
  | { readonly type: 'release' }
  /**
   * Takes the attempt back. A held item stays held. If the item was lost with its session, this
   * undoes that crash, also in a later session. Send it once for a claim.
   */
  | { readonly type: 'refund' }
  /** Says why an item was lost with its session, unless it has been claimed again. */
  | { readonly type: 'explain'; readonly error: string }
)

export interface Claim {
  /** The most items to claim. */
  readonly count: number
  /** A worker's limits. An item that has reached one fails, and is not claimed. Undefined for `take`. */
  readonly limits: { readonly attempts: number; readonly maxCrashes: number } | undefined
  /** An item is claimed only while its group has fewer active ones. */
  readonly groupConcurrency: number
  readonly rate: Rate | undefined
  /** The numbers of the items that may start again after their crash. */
  readonly admits: readonly number[]
}

/** Only append to this list: a snapshot stores the positions. */
export const queueCodes = [
  'done',
  'ignored',
  'exists',
  'at-capacity',
  'store-full',
  'missing',
] as const

export type QueueCode = (typeof queueCodes)[number]

export interface QueueOutcome {
  readonly codes: readonly QueueCode[]
  /** The numbers of the claimed items, in order. Their `claim` is the operation's revision. */
  readonly claimed: readonly number[]
  /** The numbers of the items that a claim has failed at their limits, or that `trim` has deleted. */
  readonly dropped: readonly number[]
}

/** The most members of any list in an action, and the most items that an entry promotes or trims. */
export const maxQueueBatch = 1_000
/** The most consumers that one queue lists, and all queues together. They take no space in the store. */
export const maxConsumers = 10_000
export const maxConsumersOfAll = 100_000
