/** The runs of a scheduler as items of its queue: at most one that is due, and one that was requested. */
import type { Item, Put, SavedItem } from '@quorate/peer/stateless'
import { encodeJson, recordIn } from '../keys/json.ts'
import type { History, HistoryEntry } from './history.ts'
import { isInstant } from './keys.ts'

export const dueId = 'due'
export const requestedId = 'requested'

/** Both items have one group, so that they never run together. Without `at`, the put cancels a run. */
export function putOf(id: string, at: number | undefined, now: number): Put {
  const content = { value: encodeJson(at === undefined ? {} : { at }), id, group: 'runs' }
  return { ...content, priority: 0, ifExists: 'replace', time: Math.floor(now), isDelayed: false }
}

/** The put as an item that has not been tried, for an import. */
export function savedOf(put: Put): SavedItem {
  const unused = { attempts: 0, takes: 0, crashes: 0, error: undefined }
  return { ...put, ...unused, isFailed: false, isIdGenerated: false, at: undefined }
}

/** When the item's run was due or requested. Undefined if it has been cancelled. */
export function timeOf({ value }: Item): number | undefined {
  const { at } = recordIn(value) ?? {}
  return isInstant(at) ? at : undefined
}

/** The latest recorded attempt at the item's run. A new occurrence may inherit an item's number. */
export function latestAttempt({ entries }: History, item: Item): HistoryEntry | undefined {
  const at = timeOf(item)
  return entries.find((entry) => entry.item === item.number && entry.at === at)
}

export function isPending(item: Item | undefined): item is Item {
  return item !== undefined && item.state !== 'failed'
}
