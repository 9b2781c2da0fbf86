/** The events of applied entries that the watches have not been given yet, in order. */
import { type ChangeBatch, type NodeEvent, Queue } from '@quorate/replicated-state'

export class EventBacklog {
  readonly #batches = new Queue<{ revision: number; nodes: readonly NodeEvent[] }>()
  /** The position of the next event in the first batch. */
  #next = 0
  #count = 0

  /** The revision of the next event; undefined if there is none. */
  get revision(): number | undefined {
    return this.#batches.first?.revision
  }

  /** The number of events in the later batches. A single batch may have any size. */
  get waiting(): number {
    return this.#count - (this.#batches.first?.nodes.length ?? 0)
  }

  /** The next event. It stays in the backlog until `shift`. */
  get first(): NodeEvent | undefined {
    return this.#batches.first?.nodes[this.#next]
  }

  push({ revision, nodes = [] }: ChangeBatch): void {
    if (nodes.length === 0) return
    this.#batches.push({ revision, nodes })
    this.#count += nodes.length
  }

  shift(): void {
    const length = this.#batches.first?.nodes.length ?? 0
    if (++this.#next < length) return
    this.#batches.shift()
    this.#count -= length
    this.#next = 0
  }

  clear(): void {
    this.#batches.clear()
    this.#count = 0
    this.#next = 0
  }
}
