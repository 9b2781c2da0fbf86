/** What a `scheduler` does in place of a handler. Its worker keeps the claims, backoffs and crashes. */
import type { Item, Queue } from '@quorate/peer/stateless'
import type { AttemptEnd, AttemptOptions } from '../../jobs/attempt.ts'
import type { HeldItem } from '../consumer/held-item.ts'

/** With `over`, the item needs no further attempt. With `unstarted`, it returns without using one. */
export type Performed = AttemptEnd | 'over' | 'unstarted'

/** The role also writes the warnings and events about its items. */
export interface WorkerRole {
  /** Cuts an attempt off, as a drain's deadline does. */
  readonly cutOff: AbortSignal
  /** Whether the worker with this key claims now. It replaces the workers' own turns. */
  readonly mayClaim: (queue: Queue, key: string) => boolean
  /** Makes one attempt. `options` have the worker's grant and its refunds. */
  readonly perform: (held: HeldItem, options: AttemptOptions) => Promise<Performed>
  /** A claim has failed the item at its limits. */
  readonly onDropped: (item: Item) => void
}
