/** Lets connections build their long replies one at a time, in the order in which they asked. */

interface Waiter {
  wake: () => void
}

export class LongReplies {
  readonly #queue = new Set<Waiter>()

  /** Joins the queue, and returns whether it is the caller's turn. If not, it is woken when it is. */
  enter(waiter: Waiter): boolean {
    const [first] = this.#queue.add(waiter)
    return first === waiter
  }

  leave(waiter: Waiter): void {
    if (!this.#queue.delete(waiter)) return
    const [first] = this.#queue
    first?.wake()
  }
}
