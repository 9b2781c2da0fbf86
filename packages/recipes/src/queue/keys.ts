/**
 * Reads the keys of one queue from this replica. Below the queue's folder:
 *
 * - `items/item-N`: the item;
 * - `taken/item-N`: a counter whose version grows each time the item is taken;
 * - `taken/item-N/by-M`: the current consumer, while its session lasts;
 * - `taken/item-N/by-0`: a placeholder that reserves space for a consumer's key. No consumer gets
 *   number 0.
 *
 * Every put changes the folder's own key, whose version numbers the items.
 */

import type { KeyValue } from 'quorate'
import { recipePath } from '../names/recipe-keys.ts'
import { childNames, eachName, lastName } from '../values/child-names.ts'
import type { KeyState } from '../values/key-peer.ts'

/** Digits in the number of an item or sequential key. */
const numberLength = 16

export class QueueKeys {
  readonly folder: string
  readonly items: string
  readonly #local: KeyState['local']

  /** Escapes the name into one path segment, so that queues never share keys. */
  constructor(local: KeyState['local'], name: string) {
    this.folder = recipePath('queues', name)
    this.items = `${this.folder}/items`
    this.#local = local
  }

  /** The folder's own key, which changes with every put. */
  get own(): KeyValue | undefined {
    return this.#local.get(this.folder)
  }

  /** How many items there are, taken ones included. */
  get size(): number {
    return childNames(this.#local, this.items, { limit: 0 }).count
  }

  /**
   * The path of the next item. It follows all existing items, even if the folder's key was removed.
   * It also follows items that were removed while taken, or the new item would appear taken.
   */
  get next(): string {
    const lasts = [this.items, `${this.folder}/taken`].map((path) =>
      numberOf(lastName(this.#local, path)),
    )
    const number = Math.max(...lasts, this.own?.version ?? 0) + 1
    return `${this.items}/item-${String(number).padStart(numberLength, '0')}`
  }

  /** Returns the first free item. With `hasPlaceholder`, considers only items with reserved space. */
  first(hasPlaceholder = false): KeyValue | undefined {
    for (const name of eachName(this.#local, this.items)) {
      const isFree = hasPlaceholder
        ? this.#lastTaker(name) === placeholderName
        : !this.#isTaken(name)
      const key = isFree ? this.#local.get(`${this.items}/${name}`) : undefined
      // A name that only has children is not a key, and so not an item.
      if (key !== undefined) return key
    }
    return undefined
  }

  count(): { readonly waiting: number; readonly taken: number } {
    let taken = 0
    for (const name of eachName(this.#local, this.items)) {
      if (this.#isTaken(name)) taken++
      // Items are first taken in order, so no item after this one is taken.
      else if (this.#isUntouched(name)) break
    }
    return { waiting: this.size - taken, taken }
  }

  /** The key that counts how often this item is taken. */
  takingsOf(item: string): string {
    return `${this.folder}/taken/${item.slice(this.items.length + 1)}`
  }

  /** Whether the item's counter is still as its put created it. */
  #isUntouched(name: string): boolean {
    const path = `${this.items}/${name}`
    const counted = this.#local.get(this.takingsOf(path))?.revision
    return counted !== undefined && counted === this.#local.get(path)?.revision
  }

  #isTaken(name: string): boolean {
    return (this.#lastTaker(name) ?? placeholderName) !== placeholderName
  }

  #lastTaker(name: string): string | undefined {
    return lastName(this.#local, `${this.folder}/taken/${name}`)
  }
}

function numberOf(name: string | undefined): number {
  return Number(name?.slice(-numberLength)) || 0
}

/** The prefix of a consumer's key, below the counter key. */
export const taker = 'by-'

/** The placeholder's name. It is as long as a consumer's, so each fits in the other's space. */
export const placeholderName = taker + '0'.repeat(numberLength)
