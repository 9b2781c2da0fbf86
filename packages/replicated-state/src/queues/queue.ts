import type { LogTime } from '../log/entry.ts'
import { byOrderOfStart, type Group } from './group.ts'
import { Groups } from './groups.ts'
import { maxConsumers, maxConsumersOfAll } from './operation.ts'
import {
  bytesOfItem,
  bytesOfSchedule,
  type Consumer,
  type GroupRecord,
  type Item,
  isSuspect,
  keyOfConsumer,
  queueBytes,
  type Schedule,
} from './records.ts'
import { SortedList } from './sorted-list.ts'
import { Values } from './values.ts'

/** A queue has the record `'paused'` while it is paused. */
export type Hashed = Item | Schedule | 'paused'

/** What all queues share. */
export interface Totals {
  bytes: number
  /** The last number of an item, a position or a turn. */
  sequence: number
  consumers: number
  /** Called for each record that is added or removed, while the replica is being hashed. */
  observer?: ((path: string, record: Hashed, sign: 1 | -1) => void) | undefined
}

/** A queue as it was at one moment. Equal queues have equal records, in the same order. */
export interface QueueRecord {
  readonly path: string
  readonly isPaused: boolean
  readonly groups: readonly GroupRecord[]
  readonly consumers: readonly Consumer[]
  readonly schedules: readonly Schedule[]
  readonly items: readonly Item[]
}

function byTime(a: Item, b: Item): number {
  return a.time - b.time || a.position - b.position
}

function byNext(a: Schedule, b: Schedule): number {
  return (a.next ?? 0) - (b.next ?? 0) || Number(a.id > b.id) - Number(a.id < b.id)
}

/**
 * The records of one queue, and their indexes. It has no rules: `puts.ts` and `work.ts` decide what
 * changes. Only the state machine may call a method that changes it.
 */
export class Queue {
  readonly path: string
  readonly items = new Map<number, Item>()
  readonly ids = new Map<string, Item>()
  groups = new Groups()
  suspects = new SortedList(byOrderOfStart)
  delayed = new SortedList(byTime)
  failed = new SortedList(byTime)
  readonly consumers = new Map<string, Consumer>()
  /** The numbers of the active items, by the key of their consumer. No set is empty. */
  readonly held = new Map<string, Set<number>>()
  readonly schedules = new Map<string, Schedule>()
  /** The schedules that have a next occurrence. */
  readonly upcoming = new SortedList(byNext)
  readonly #totals: Totals
  #values = new Values(this.items)
  #isPaused = false
  #active = 0
  /** The size of the items and the schedules. */
  #recordBytes = 0
  #bytes = 0

  constructor(path: string, totals: Totals) {
    this.path = path
    this.#totals = totals
  }

  /** The space that it takes in the store. */
  get bytes(): number {
    return this.#bytes
  }

  get active(): number {
    return this.#active
  }

  /** The waiting items, without delayed ones that are due. */
  get waiting(): number {
    return this.items.size - this.#active - this.delayed.size - this.failed.size
  }

  get isPaused(): boolean {
    return this.#isPaused
  }

  /**
   * Whether it holds the runs of a `scheduler`. Each put is then an occurrence, an item in its backoff
   * does not hold up its group, and the runs go on in a full store.
   */
  get isOfScheduler(): boolean {
    return /^\/recipes\/(?:escaped\/)?schedules\//.test(this.path)
  }

  /** Whether it has something that outlasts the sessions. */
  get hasData(): boolean {
    return this.items.size > 0 || this.schedules.size > 0 || this.#isPaused
  }

  /** The space that the first item, schedule or pause adds. */
  get baseBytes(): number {
    return queueBytes + 2 * this.path.length
  }

  get record(): QueueRecord {
    return {
      path: this.path,
      isPaused: this.#isPaused,
      groups: Array.from(this.groups, (group) => group.record),
      consumers: [...this.consumers.values()],
      schedules: [...this.schedules.values()],
      items: [...this.items.values()],
    }
  }

  /** Whether the cluster lists as many consumers as it may. */
  get refusesConsumers(): boolean {
    return this.consumers.size >= maxConsumers || this.#totals.consumers >= maxConsumersOfAll
  }

  nextNumber(): number {
    return ++this.#totals.sequence
  }

  /** An id that no item has. A later put of it would replace the item, so it has our own prefix. */
  generateId(number = this.nextNumber()): string {
    let id = `quorate-${number}`
    while (this.ids.has(id)) id = `quorate-${this.nextNumber()}`
    return id
  }

  setPaused(isPaused: boolean): void {
    if (isPaused !== this.#isPaused) this.#totals.observer?.(this.path, 'paused', isPaused ? 1 : -1)
    this.#isPaused = isPaused
    this.#account()
  }

  /** Adds, changes or deletes an item. The two may have different numbers. It copies a new value. */
  change(before: Item | undefined, after: Item | undefined): void {
    const left = before && this.#unlist(before)
    if (before !== undefined && before.number !== after?.number) this.items.delete(before.number)
    if (before?.id !== undefined && before.id !== after?.id) this.ids.delete(before.id)
    const isSame = before?.value === after?.value && before?.number === after?.number
    if (after !== undefined && !isSame) this.#values.keep(after)
    const joined = after && this.#list(after)
    if (before !== undefined && !isSame) this.#values.release(before.value)
    if (left !== undefined && left !== joined) this.groups.update(left)
    if (joined !== undefined) this.groups.update(joined)
    this.#account()
  }

  /** Deletes all items. The recent starts still count toward the rates. */
  clear(): void {
    for (const numbers of this.held.values()) {
      for (const number of numbers) this.noteStart(this.items.get(number) as Item)
    }
    const rated = [...this.groups].filter((group) => group.recentStarts > 0)
    const { observer } = this.#totals
    if (observer) for (const item of this.items.values()) observer(this.path, item, -1)
    for (const index of [this.items, this.ids, this.held]) index.clear()
    this.#values = new Values(this.items)
    this.groups = new Groups()
    this.suspects = new SortedList(byOrderOfStart)
    this.delayed = new SortedList(byTime)
    this.failed = new SortedList(byTime)
    this.#active = 0
    this.#recordBytes = 0
    for (const schedule of this.schedules.values()) this.#recordBytes += bytesOfSchedule(schedule)
    for (const group of rated) this.groups.create(group)
    for (const consumer of [...this.consumers.values()]) this.setConsumer(consumer)
    this.#account()
  }

  /** Call it just before a change that resets the item's `isStarting`. */
  noteStart(item: Item): void {
    if (item.isStarting) (this.groups.get(item.group) as Group).unstamped++
  }

  expireStarts(time: LogTime): void {
    this.groups.expire(time)
    this.#account()
  }

  /** Adds a group from a snapshot, before its items. */
  restoreGroup(record: GroupRecord): void {
    this.groups.create(record)
    this.#account()
  }

  /** Stores the consumer, or deletes it if it has neither slots nor items. A snapshot has its items later. */
  setConsumer(consumer: Consumer, isRestored = false): void {
    const key = keyOfConsumer(consumer)
    const { size } = this.consumers
    if (consumer.concurrency > 0 || this.held.has(key) || isRestored)
      this.consumers.set(key, consumer)
    else this.consumers.delete(key)
    this.#totals.consumers += this.consumers.size - size
  }

  /** Stores or deletes the schedule with this id. It takes over the object, and copies a new value. */
  setSchedule(id: string, after: Schedule | undefined): void {
    const before = this.schedules.get(id)
    const item = this.ids.get(id)
    if (before !== undefined) this.#recordBytes -= bytesOfSchedule(before, item)
    if (before?.next !== undefined) this.upcoming.delete(before)
    if (before !== undefined) this.#totals.observer?.(this.path, before, -1)
    if (after === undefined) this.schedules.delete(id)
    else {
      if (after.value !== before?.value)
        Object.assign(after, { value: new Uint8Array(after.value) })
      this.#totals.observer?.(this.path, after, 1)
      this.schedules.set(id, after)
      this.#recordBytes += bytesOfSchedule(after, item)
      if (after.next !== undefined) this.upcoming.add(after)
    }
    this.#account()
  }

  #list(item: Item): Group {
    this.#totals.observer?.(this.path, item, 1)
    this.items.set(item.number, item)
    if (item.id !== undefined) this.ids.set(item.id, item)
    this.#recordBytes += this.#bytesOf(item)
    this.#listOf(item)?.add(item)
    if (item.holder !== undefined) {
      this.#active++
      this.held.set(item.holder, (this.held.get(item.holder) ?? new Set()).add(item.number))
    }
    const group = this.groups.get(item.group) ?? this.#createGroup(item.group)
    group.add(item)
    return group
  }

  #unlist(item: Item): Group {
    this.#totals.observer?.(this.path, item, -1)
    this.#recordBytes -= this.#bytesOf(item)
    this.#listOf(item)?.delete(item)
    if (item.holder !== undefined) {
      this.#active--
      const numbers = this.held.get(item.holder) as Set<number>
      numbers.delete(item.number)
      if (numbers.size === 0) this.held.delete(item.holder)
    }
    const group = this.groups.get(item.group) as Group
    group.delete(item)
    return group
  }

  #createGroup(name: string | undefined): Group {
    const turn = this.nextNumber()
    return this.groups.create({ name, turn, rate: undefined, starts: [], unstamped: 0 })
  }

  #listOf(item: Item): SortedList<Item> | undefined {
    if (item.state === 'delayed') return this.delayed
    if (item.state === 'failed') return this.failed
    return isSuspect(item) ? this.suspects : undefined
  }

  /** The item's size, less the space that a schedule has reserved for it. */
  #bytesOf(item: Item): number {
    const schedule = item.id === undefined ? undefined : this.schedules.get(item.id)
    if (schedule === undefined) return bytesOfItem(item)
    return bytesOfItem(item) + bytesOfSchedule(schedule, item) - bytesOfSchedule(schedule)
  }

  #account(): void {
    const bytes = this.#recordBytes + this.groups.bytes + (this.hasData ? this.baseBytes : 0)
    this.#totals.bytes += bytes - this.#bytes
    this.#bytes = bytes
  }
}
