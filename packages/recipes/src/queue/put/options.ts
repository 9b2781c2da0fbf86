/** The options of `put`, and the item that a call makes of them. */
import type { AbortOptions } from '@quorate/peer'
import { requireRule } from '@quorate/peer/stateless'
import { checkOptions } from '../../arguments.ts'
import { dueClockOf } from '../../peer/due-clock.ts'
import type { KeyPeer } from '../../peer/key-peer.ts'
import { isDelay, maxDelayMs } from '../delayed.ts'
import type { QueueKeys } from '../keys.ts'
import { checkId, newPlace } from '../labels.ts'
import { addAt } from '../steps.ts'

export interface PutOptions extends AbortOptions {
  /** No consumer gets the item until this many milliseconds after the call. @default 0 */
  readonly delayMs?: number | undefined
  /** Up to 200 bytes. It is in use while its item is waiting, delayed, active or failed. @default no id */
  readonly id?: string | undefined
  /**
   * What to do if the `id` is in use.
   *
   * - `'ignore'`: change nothing.
   * - `'fail'`: reject with ERR_QUORATE_ITEM_EXISTS.
   * - `'replace'`: replace the item's value and delay, and reset its attempts. An active item is
   *   replaced when its attempt ends, so the latest value runs once afterwards.
   *
   * @default 'ignore'
   */
  readonly ifExists?: 'ignore' | 'fail' | 'replace' | undefined
}

export interface NewItem {
  readonly value: Uint8Array
  readonly id: string | undefined
  readonly ifExists: NonNullable<PutOptions['ifExists']>
  /** Gives the time at which a delayed item is due. Confirm the clock first. */
  readonly dueMs: (() => number) | undefined
}

/** Validates the item early, and copies its value so that the caller can reuse its buffer. */
export function checkedItem(
  peer: KeyPeer,
  keys: QueueKeys,
  encode: () => Uint8Array,
  options: PutOptions,
): NewItem {
  checkOptions(options, 'delayMs', 'id', 'ifExists')
  const { delayMs = 0, id, ifExists = 'ignore' } = options
  const delayRule = `a number of milliseconds from 0 to ${maxDelayMs}`
  requireRule('delayMs', delayMs, isDelay(delayMs), delayRule)
  if (id !== undefined) checkId(id)
  const isChoice = ifExists === 'ignore' || ifExists === 'fail' || ifExists === 'replace'
  requireRule('ifExists', ifExists, isChoice, "'ignore', 'fail' or 'replace'")
  const hasId = id !== undefined || ifExists === 'ignore'
  requireRule('id', id, hasId, 'a string, because ifExists applies to the item with that id')
  const value = encode()
  // These steps are never committed. A delayed item's keys in `items` must be valid too.
  const place = newPlace('items', 0, { id, attempts: 0 })
  addAt(peer.state.transaction(), keys, { place, value })
  const calledAt = delayMs > 0 ? dueClockOf(peer).stamp() : undefined
  const dueMs = calledAt && (() => Math.ceil(calledAt() + delayMs))
  return { value: new Uint8Array(value), id, ifExists, dueMs }
}
