/**
 * True time and the events that are scheduled in it. Events with the same time run in the order in
 * which they were scheduled, so a run is repeatable.
 */

interface Planned {
  readonly at: number
  readonly order: number
  run: (() => void) | undefined
}

export class EventQueue {
  readonly #maxEvents: number
  readonly #heap: Planned[] = []
  #now = 0
  #order = 0
  #events = 0
  #isStopped = false

  /** Running more than `maxEvents` throws. */
  constructor(maxEvents = Number.POSITIVE_INFINITY) {
    this.#maxEvents = maxEvents
  }

  /** True time in milliseconds since the beginning; no peer can read it. */
  get now(): number {
    return this.#now
  }

  /** How many events have happened. */
  get events(): number {
    return this.#events
  }

  /**
   * Schedules `run` for `at`, or for now if that has passed. Returns a function that cancels it.
   */
  at(at: number, run: () => void): () => void {
    const planned: Planned = { at: Math.max(at, this.#now), order: this.#order++, run }
    push(this.#heap, planned)
    return () => {
      planned.run = undefined
    }
  }

  after(delayMs: number, run: () => void): () => void {
    return this.at(this.#now + delayMs, run)
  }

  get isStopped(): boolean {
    return this.#isStopped
  }

  /** Stops running events. */
  stop(): void {
    this.#isStopped = true
  }

  /** Runs all events scheduled up to and including `until`. */
  runUntil(until: number): void {
    while (this.step(until));
  }

  /**
   * Runs the next event scheduled up to and including `until`. Returns false if the queue has
   * stopped, or if there is no such event, in which case time advances to `until`.
   */
  step(until: number): boolean {
    for (let next = this.#heap[0]; next !== undefined && next.at <= until; next = this.#heap[0]) {
      if (this.#isStopped) return false
      pop(this.#heap)
      const run = next.run
      if (run === undefined) continue
      this.#now = next.at
      if (++this.#events > this.#maxEvents)
        throw new Error('too many events: probably an endless loop')
      run()
      return true
    }
    if (!this.#isStopped) this.#now = Math.max(this.#now, until)
    return false
  }
}

function isBefore(a: Planned, b: Planned): boolean {
  return a.at < b.at || (a.at === b.at && a.order < b.order)
}

function push(heap: Planned[], item: Planned): void {
  let i = heap.length
  heap.push(item)
  while (i > 0) {
    const up = (i - 1) >> 1
    const parent = heap[up] as Planned
    if (!isBefore(item, parent)) break
    heap[i] = parent
    i = up
  }
  heap[i] = item
}

function pop(heap: Planned[]): void {
  const item = heap.pop() as Planned
  const size = heap.length
  if (size === 0) return
  let i = 0
  for (let down = 1; down < size; down = 2 * i + 1) {
    const right = down + 1
    if (right < size && isBefore(heap[right] as Planned, heap[down] as Planned)) down = right
    const child = heap[down] as Planned
    if (!isBefore(child, item)) break
    heap[i] = child
    i = down
  }
  heap[i] = item
}
