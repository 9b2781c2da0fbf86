import type { Item, QueueAction, QueueOutcome } from '@quorate/replicated-state'

/** What the state machine has made of one committed entry, in one queue. */
export interface Transition {
  /** Undefined if the entry is no action on this queue. */
  readonly action: QueueAction | undefined
  /** Undefined if there is no action, or it was refused. */
  readonly outcome: QueueOutcome | undefined
  /** The submitter's session. */
  readonly session: number | undefined
  readonly index: number
  readonly logTime: number
  readonly hasChangedKeys: boolean
  /** The items afterwards. */
  readonly items: readonly Item[]
  /** Those that the action has claimed. */
  readonly claimed: readonly Item[]
}
