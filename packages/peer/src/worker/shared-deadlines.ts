/**
 * The lease and session deadlines of a peer in a worker thread, in memory shared with the main
 * thread. This keeps `isLeader` and `isHeld` correct even while a blocked event loop receives no
 * messages.
 *
 * One thread writes and others read. There are two slots: the writer fills the inactive slot and
 * then makes it current. A reader therefore never waits for an interrupted writer, and never sees a
 * mix of two writes. Every access is atomic, so all threads see one order.
 */
import type { Holding } from '@quorate/cluster'

/** No lease and no session: the state before the first write and after the last. */
export const nothingHeld: Holding = {
  term: 0,
  leaseUntil: Number.NEGATIVE_INFINITY,
  session: 0,
  sessionUntil: Number.NEGATIVE_INFINITY,
  baseline: { lead: 0, at: 0 },
}

const numbersPerSlot = 6

export class SharedDeadlines {
  readonly memory: SharedArrayBuffer
  /** The write count, whose lowest bit selects the current slot, followed by the two slots. */
  readonly #cells: BigInt64Array
  readonly #numbers = new Float64Array(numbersPerSlot)
  readonly #bits = new BigInt64Array(this.#numbers.buffer)
  #isClosed = false

  constructor(memory?: SharedArrayBuffer) {
    const size = (1 + 2 * numbersPerSlot) * BigInt64Array.BYTES_PER_ELEMENT
    this.memory = memory ?? new SharedArrayBuffer(size)
    this.#cells = new BigInt64Array(this.memory)
    if (memory === undefined) this.write(nothingHeld)
  }

  write(holding: Holding): void {
    if (this.#isClosed) return
    const { term, leaseUntil, session, sessionUntil, baseline } = holding
    this.#numbers.set([term, leaseUntil, session, sessionUntil, baseline.lead, baseline.at])
    const writings = Atomics.load(this.#cells, 0) + 1n
    const start = startOf(writings)
    for (let i = 0; i < numbersPerSlot; i++) {
      Atomics.store(this.#cells, start + i, this.#bits[i] as bigint)
    }
    Atomics.store(this.#cells, 0, writings)
  }

  /** Clears the lease and session, and ignores all later writes. */
  close(): void {
    this.write(nothingHeld)
    this.#isClosed = true
  }

  read(): Holding {
    for (;;) {
      const writings = Atomics.load(this.#cells, 0)
      const start = startOf(writings)
      for (let i = 0; i < numbersPerSlot; i++) {
        this.#bits[i] = Atomics.load(this.#cells, start + i)
      }
      // The next write fills the other slot. Only the write after that changes this one.
      if (Atomics.load(this.#cells, 0) === writings) return this.#decode()
    }
  }

  #decode(): Holding {
    const [term = 0, leaseUntil = 0, session = 0, sessionUntil = 0, lead = 0, at = 0] =
      this.#numbers
    return { term, leaseUntil, session, sessionUntil, baseline: { lead, at } }
  }
}

function startOf(writings: bigint): number {
  return 1 + Number(writings & 1n) * numbersPerSlot
}
