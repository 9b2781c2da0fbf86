/**
 * The records that a queue stores, and the space that each takes in the store. A record never
 * changes, so a snapshot can keep references while later entries apply.
 *
 * Times are milliseconds since 1970, which the submitters supply. Only rates use log time.
 */

/** What a producer or a schedule decides about an item. */
export interface Content {
  readonly value: Uint8Array
  readonly id: string | undefined
  readonly group: string | undefined
  readonly priority: number
}

// Only append to these lists: the log and the snapshots store the positions.
export const ifExistsKinds = ['replace-tried', 'ignore', 'fail', 'replace'] as const
export const itemStates = ['waiting', 'delayed', 'active', 'failed'] as const
export const runOutcomes = ['succeeded', 'failed', 'interrupted', 'skipped'] as const

/** `'replace-tried'` ignores the put while the item with its id is untried. */
export type IfExists = (typeof ifExistsKinds)[number]

export interface Put extends Content {
  readonly ifExists: IfExists
  /** When a delayed item is due, or else the time of the put. */
  readonly time: number
  readonly isDelayed: boolean
}

/** A put that takes effect when the attempt of the active item with its id ends. */
export interface Successor extends Put {
  readonly position: number
}

/** Where a dead letter has failed. */
export interface Origin {
  /** The path of that queue. */
  readonly path: string
  /** The id that its put or schedule had. */
  readonly id: string | undefined
  readonly error: string
}

export type ItemState = (typeof itemStates)[number]

export interface Item extends Content {
  /** Identifies the item. The cluster never uses a number again. */
  readonly number: number
  /** Orders the items that are equal in all else. */
  readonly position: number
  readonly state: ItemState
  /** Since when it has been waiting or active, when it is due, or when it failed. */
  readonly time: number
  /** The due time of a schedule's occurrence. */
  readonly at: number | undefined
  /** An item without an id gets one when an attempt fails, so that an operator can name it. */
  readonly isIdGenerated: boolean
  /** The attempts of workers, including one in progress. */
  readonly attempts: number
  /** How often `take` has claimed it. That uses no attempt. */
  readonly takes: number
  /** The attempts in a row that ended without a result. They count toward `maxCrashes`. */
  readonly crashes: number
  /** Like `crashes`, but a new occurrence inherits it. It decides the wait after a crash. */
  readonly suspicion: number
  /** Why the last attempt failed. */
  readonly error: string | undefined
  readonly isTried: boolean
  /** Whether its value has inherited the counts of another, and is owed one attempt whatever they say. */
  readonly isFresh: boolean
  /** Whether it was next in its group, but waits for the active item with its id. */
  readonly isParked: boolean
  /** Whether it has begun its attempts, and so goes before the other items of its group. */
  readonly keepsPlace: boolean
  /** The revision of its last claim, or 0. */
  readonly claim: number
  /** The key of an active item's consumer. */
  readonly holder: string | undefined
  /** Whether the active attempt is part of `attempts`. If so, an end without a result is a crash. */
  readonly isCounted: boolean
  /** Whether its start counts toward a rate, and its holder has not reported that start yet. */
  readonly isStarting: boolean
  /** The same for the rate of the whole queue. */
  readonly isStartingInTotal: boolean
  /** Whether it is delayed because its handler has asked for that. */
  readonly isPostponed: boolean
  /** Whether it stays active only to keep its slot and its id busy, until its attempt ends. */
  readonly isCancelled: boolean
  /** The worker's dead-letter queue, if a crash of the active attempt would fail the item for good. */
  readonly deadLetter: string | undefined
  readonly origin: Origin | undefined
  readonly successor: Successor | undefined
}

/** A worker, or a peer's calls of `take`. It ends with its session. */
export interface Consumer {
  readonly session: number
  /** Unique within the session. */
  readonly number: number
  /** Describes it for the tools. The state machine does not read it. */
  readonly about: string
  /** The name of a scheduler's peer, for the history. */
  readonly name?: string | undefined
  /** A worker's slots. With 0, the consumer is listed only while it holds an item. */
  readonly concurrency: number
  /** Rises with each claim, so the idle worker with the lowest turn has waited longest. */
  readonly turn: number
}

export interface Schedule extends Content {
  readonly id: string
  /** Says when it is due. The workers compute the times; the state machine reads only a date (`dateOf`). */
  readonly rule: string
  /** Its next occurrence; undefined if there is none. */
  readonly next: number | undefined
  /** The revision of its last change, which includes each occurrence. */
  readonly revision: number
  /**
   * Whether it belongs to a `scheduler`. It is then deleted with the key at its queue's path, and its
   * history is longer and includes the puts of its id.
   */
  readonly isTied?: boolean | undefined
  /** Newest first. */
  readonly runs?: readonly Run[] | undefined
  /** That of a tied schedule. It stays when `runs` has dropped it. */
  readonly lastSuccess?: Run | undefined
}

/** One attempt at an item of a schedule, or `count` occurrences in a row that were skipped. */
export interface Run {
  readonly at: number
  readonly outcome: (typeof runOutcomes)[number]
  readonly error: string | undefined
  readonly startedAt: number | undefined
  readonly durationMs: number
  readonly peer: string
  readonly attempt: number
  readonly count: number
  readonly isTriggered: boolean
  /** The occurrence after the skipped ones. If that is skipped too, it joins this entry. */
  readonly next?: number | undefined
}

/** A date runs if it is set within this time after it, so its schedule is kept for that long. */
export const dateLifeMs = 86_400_000

/** The time of a schedule that is due only once. */
export function dateOf({ rule }: Pick<Schedule, 'rule'>): number | undefined {
  return rule.startsWith('{"once":') ? Number.parseInt(rule.slice(8), 10) || 0 : undefined
}

/** At most `count` starts in any `perMs`. */
export interface Rate {
  readonly count: number
  readonly perMs: number
}

/** Limits on the whole queue. */
export interface Total {
  readonly concurrency?: number | undefined
  readonly rate?: Rate | undefined
}

/**
 * What a group stores besides its items. The items without a group form one too, without a name. They
 * have no rate of their own, so that record has the rate and the starts of the whole queue.
 */
export interface GroupRecord {
  readonly name: string | undefined
  /** Among groups with the same priority, the lowest turn goes first. */
  readonly turn: number
  /** The rate of the last worker that had one, for as long as a start counts toward it. */
  readonly rate: Rate | undefined
  /** For each start in the window, a log time that is not before it. Oldest first. */
  readonly starts: readonly number[]
  /** The reported starts that get the log time of the next `work` action. */
  readonly unstamped: number
}

export function keyOfConsumer({ session, number }: Pick<Consumer, 'session' | 'number'>): string {
  return `${session}/${number}`
}

/** Whether the item waits after a crash, until a claim admits it. */
export function isSuspect(item: Item): boolean {
  return item.state === 'waiting' && item.keepsPlace && item.suspicion > 0
}

/** An item's fixed size covers this much of an error, so an item can fail in a full store. */
export const freeErrorLength = 100

export const queueBytes = 2_500
const itemBytes = 310
const groupBytes = 500
const startBytes = 16
const runBytes = 120

export function bytesOfContent({ value, id, group }: Content): number {
  return itemBytes + value.length + 2 * ((id?.length ?? 0) + (group?.length ?? 0))
}

export function bytesOfItem(item: Item): number {
  const { id = '', isIdGenerated, error, origin, successor } = item
  const content = bytesOfContent(item) + bytesOfOrigin(origin) - (isIdGenerated ? 2 * id.length : 0)
  return content + bytesOfError(error) + (successor === undefined ? 0 : bytesOfContent(successor))
}

/** An item's fixed size covers the path, so a dead letter is no larger than the failed item. */
export function bytesOfOrigin(origin: Origin | undefined): number {
  return origin === undefined ? 0 : 2 * (origin.id?.length ?? 0) + bytesOfError(origin.error)
}

export function bytesOfError(error: string | undefined): number {
  return error === undefined ? 0 : 2 * Math.max(0, error.length - freeErrorLength)
}

export function bytesOfGroup(name: string | undefined, starts = 0): number {
  return (name === undefined ? 0 : groupBytes + 2 * name.length) + startBytes * starts
}

/** A schedule reserves the space of its item, so it goes on in a full store. `item` has its id. */
export function bytesOfSchedule(schedule: Omit<Schedule, 'revision'>, item?: Item): number {
  const content = bytesOfContent(schedule)
  const reserved = Math.max(0, content - (item === undefined ? 0 : bytesOfItem(item)))
  return content + 2 * schedule.rule.length + reserved + bytesOfRuns(schedule.runs)
}

/** A schedule's fixed size covers its newest run, as an item's does its error. */
export function bytesOfRuns(runs: readonly Run[] = []): number {
  let bytes = bytesOfError(runs[0]?.error)
  for (let i = 1; i < runs.length; i++) {
    const { error = '', peer } = runs[i] as Run
    bytes += runBytes + error.length + peer.length
  }
  return bytes
}
