/**
 * Reads the keys of one queue from this replica. Below the queue's folder:
 *
 * - `items/item-N`: a waiting or active item. Its name may also have a label (`labels.ts`);
 * - `taken/item-N`: a counter whose version grows each time the item is taken. Workers write the
 *   number of used attempts in its value;
 * - `taken/item-N/by-M`: the current consumer, while its session lasts;
 * - `taken/item-N/by-0`: a placeholder that reserves space for a consumer's key. No consumer gets
 *   number 0;
 * - `taken/item-N/at-TIME`: the item's successor: a value that was put with `ifExists: 'replace'` while
 *   the item was active, and its due time;
 * - `delayed/TIME-…` and `failed/TIME-…`: items that no consumer may take.
 *   A failed item has its error in the key `error` below it;
 * - `ids/id-ID`: points to the item with this id. It counts only while that item exists, because
 *   stored data may have one that was left behind;
 * - `workers/worker-M`: the workers that have a free slot, in the order of their turns;
 * - `roster/worker-M`: all workers, for the tools;
 * - `paused`: while it exists, no consumer claims an item.
 *
 * Every addition to `items` changes the folder's own key, and so does every put.
 */

import type { ChildrenRange, KeyValue } from '@quorate/peer'
import { countNames, eachName, lastName } from '../keys/child-names.ts'
import { recipePath } from '../names/recipe-keys.ts'
import type { KeyState } from '../peer/key-peer.ts'
import { digitsOf, type Folder, labelOf, nameOf, numberOf, type Place, placeOf } from './labels.ts'

/** An item as this replica has it. */
export interface StoredItem {
  readonly folder: Folder
  readonly name: string
  readonly key: KeyValue
}

export class QueueKeys {
  readonly folder: string
  readonly items: string
  readonly delayed: string
  readonly failed: string
  readonly ids: string
  readonly workers: string
  readonly roster: string
  readonly paused: string
  readonly #local: KeyState['local']

  /** Escapes the name into one path segment, so that queues never share keys. */
  constructor(local: KeyState['local'], name: string) {
    this.folder = recipePath('queues', name)
    this.items = `${this.folder}/items`
    this.delayed = `${this.folder}/delayed`
    this.failed = `${this.folder}/failed`
    this.ids = `${this.folder}/ids`
    this.workers = `${this.folder}/workers`
    this.roster = `${this.folder}/roster`
    this.paused = `${this.folder}/paused`
    this.#local = local
  }

  /** The folder's own key, which changes with every put. */
  get own(): KeyValue | undefined {
    return this.#local.get(this.folder)
  }

  get isPaused(): boolean {
    return this.#local.get(this.paused) !== undefined
  }

  /** How many items count toward a capacity: all but the failed ones. */
  get size(): number {
    return this.sizeOf(this.items) + this.sizeOf(this.delayed)
  }

  sizeOf(folder: string, before?: string): number {
    return countNames(this.#local, folder, { before })
  }

  /**
   * The number of the next item. It follows all existing items, even if the folder's key was removed.
   * It also follows items that were removed while taken, or the new item would appear taken.
   */
  get next(): number {
    const lasts = [this.items, `${this.folder}/taken`].map((path) =>
      numberOf(lastName(this.#local, path)),
    )
    return Math.max(...lasts, this.own?.version ?? 0) + 1
  }

  /** Returns the first item that may be taken. With `hasPlaceholder`, it must have reserved space. */
  first(hasPlaceholder = false): KeyValue | undefined {
    return this.isPaused ? undefined : this.free({ hasPlaceholder }).next().value?.key
  }

  /** Yields the free items in order. It passes over the names in `except` without reading them. */
  *free(filter: {
    readonly hasPlaceholder: boolean
    readonly except?: { has: (name: string) => boolean }
  }): Generator<StoredItem, undefined, undefined> {
    for (const name of eachName(this.#local, this.items)) {
      if (filter.except?.has(name)) continue
      const isFree = filter.hasPlaceholder
        ? this.#lastTaker(name) === placeholderName
        : !this.isTaken(name)
      const item = isFree ? this.item('items', name) : undefined
      if (item !== undefined) yield item
    }
  }

  /** Yields the delayed or failed items by their time. */
  *each(
    folder: Folder,
    range: Omit<ChildrenRange, 'limit'> = {},
  ): Generator<StoredItem, undefined, undefined> {
    for (const name of eachName(this.#local, this[folder], range)) {
      const item = this.item(folder, name)
      if (item !== undefined) yield item
    }
  }

  /** A name that only has children is not a key, and so not an item. */
  item(folder: Folder, name: string): StoredItem | undefined {
    const key = this.#local.get(`${this[folder]}/${name}`)
    return key && { folder, name, key }
  }

  pathOf(place: Place): string {
    return `${this[place.folder]}/${nameOf(place)}`
  }

  idPath(id: string): string {
    return `${this.ids}/id-${encodeURIComponent(id)}`
  }

  /** Returns the id's key, and its item if that still exists. */
  lookUp(id: string): {
    readonly key: KeyValue | undefined
    readonly item: StoredItem | undefined
  } {
    const key = this.#local.get(this.idPath(id))
    const place = key && placeOf(id, key.value)
    return { key, item: place && this.item(place.folder, nameOf(place)) }
  }

  /** Returns the key of the id that points to the item with this name, if there is one. */
  idKeyOf(name: string): KeyValue | undefined {
    const { id } = labelOf(name)
    if (id === undefined) return undefined
    const key = this.#local.get(this.idPath(id))
    const place = key && placeOf(id, key.value)
    return place && nameOf(place) === name ? key : undefined
  }

  /** The names of the delayed items that are due at this time sort before the result. */
  dueBound(nowMs: number): string {
    return digitsOf(Math.floor(nowMs) + 1)
  }

  /** Counts the keys in `items`. */
  count(): { readonly waiting: number; readonly taken: number } {
    const taken = [...this.#takenNames()].length
    return { waiting: this.sizeOf(this.items) - taken, taken }
  }

  /** Counts the items in each state. A delayed item that is due is waiting. */
  counts(nowMs: number): Record<'waiting' | 'delayed' | 'active' | 'failed', number> {
    const { waiting, taken } = this.count()
    const due = this.sizeOf(this.delayed, this.dueBound(nowMs))
    const [delayed, failed] = [this.sizeOf(this.delayed) - due, this.sizeOf(this.failed)]
    return { waiting: waiting + due, delayed, active: taken, failed }
  }

  /** Yields the items that a consumer holds. */
  *active(): Generator<StoredItem, undefined, undefined> {
    for (const name of this.#takenNames()) {
      const item = this.item('items', name)
      if (item !== undefined) yield item
    }
  }

  *#takenNames(): Generator<string, undefined, undefined> {
    for (const name of eachName(this.#local, this.items)) {
      if (this.isTaken(name)) yield name
      // Items are first taken in order, so no item after this one is taken.
      else if (this.isUntouched(name)) return
    }
  }

  errorOf(failed: StoredItem): string {
    return new TextDecoder().decode(this.#local.get(`${failed.key.path}/error`)?.value)
  }

  /** The key that counts how often this item is taken. */
  takingsOf(item: string): string {
    return `${this.folder}/taken/${item.slice(this.items.length + 1)}`
  }

  counterOf(name: string): KeyValue | undefined {
    return this.#local.get(`${this.folder}/taken/${name}`)
  }

  /** The used attempts that workers have written to the item's counter, if any has. */
  recordedAttempts(name: string): number | undefined {
    return attemptsIn(this.counterOf(name))
  }

  /** The key of the item's current consumer. */
  holderOf(name: string): KeyValue | undefined {
    if (!this.isTaken(name)) return undefined
    return this.#local.get(`${this.folder}/taken/${name}/${this.#lastTaker(name)}`)
  }

  /** The value that replaces this item when its attempt ends. Its `dueMs` is 0 without a delay. */
  successorOf(name: string): { readonly key: KeyValue; readonly dueMs: number } | undefined {
    if (labelOf(name).id === undefined) return undefined
    const takings = `${this.folder}/taken/${name}`
    const [first] = this.#local.children(takings, { limit: 1 }).names
    const key = first?.startsWith(successor) ? this.#local.get(`${takings}/${first}`) : undefined
    return key && { key, dueMs: numberOf(first) }
  }

  successorPath(name: string, dueMs: number): string {
    return `${this.folder}/taken/${name}/${successor}${digitsOf(dueMs)}`
  }

  /** Whether the item's counter is still as its put created it. */
  isUntouched(name: string): boolean {
    const counter = this.counterOf(name)
    // A restored backup has other revisions, so compare the version.
    return counter?.version === 1 && counter.value.length === 0
  }

  isTaken(name: string): boolean {
    return (this.#lastTaker(name) ?? placeholderName) !== placeholderName
  }

  #lastTaker(name: string): string | undefined {
    const last = lastName(this.#local, `${this.folder}/taken/${name}`)
    return last?.startsWith(successor) ? undefined : last
  }
}

/** The used attempts in the value of a counter. `take` writes none. */
export function attemptsIn(counter: KeyValue | undefined): number | undefined {
  const text = counter?.value.length ? Buffer.from(counter.value).toString() : ''
  return /^\d{1,4}$/.test(text) ? Number(text) : undefined
}

/** The prefix of a successor's key. It sorts before the placeholder and every consumer. */
const successor = 'at-'

/** The prefix of a consumer's key, below the counter key. */
export const taker = 'by-'

/** The placeholder's name. It is as long as a consumer's, so each fits in the other's space. */
export const placeholderName = taker + digitsOf(0)
