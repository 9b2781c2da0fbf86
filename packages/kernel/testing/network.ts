/**
 * A seeded network that delays, loses, duplicates and reorders messages. It runs on true time,
 * which jumps from event to event. Each protocol's tests extend it with their peers and checks.
 */
import { type Random, seededRandom } from '../src/index.ts'
import { EventQueue } from './event-queue.ts'

type Range = readonly [least: number, most: number]

export interface Faults {
  /** The chance that a message is lost. */
  readonly loss: number
  /** The chance that a message is sent twice. */
  readonly doubled: number
  /** The chance that a message on an ordered link may overtake earlier ones. @default 0 */
  readonly reordered?: number
  readonly delayMs: Range
  /** How long a write takes. @default no time */
  readonly diskMs?: Range
}

/** One direction of a connection that keeps the order of its messages. */
export interface OrderedLink {
  lastArrivalAt: number
}

export class TestNetwork<Peer extends { readonly isUp: boolean }> {
  readonly peers = new Map<string, Peer>()
  /** How often the peers have emitted each counter. */
  readonly marks = new Map<string, number>()
  readonly random: Random
  faults: Faults
  readonly #queue = new EventQueue()
  /** The directions that are cut, as `from>to`. */
  readonly #cuts = new Set<string>()

  constructor(seed: number, faults: Faults) {
    this.random = seededRandom(seed)
    this.faults = faults
  }

  get now(): number {
    return this.#queue.now
  }

  get up(): Peer[] {
    return [...this.peers.values()].filter(({ isUp }) => isUp)
  }

  peer(id: string): Peer {
    const peer = this.peers.get(id)
    if (peer === undefined) throw new Error(`no peer ${id}`)
    return peer
  }

  /** Schedules an event in true time. Returns a function that cancels it. */
  after(delayMs: number, run: () => void): () => void {
    return this.#queue.after(delayMs, run)
  }

  /** Runs for `ms`, or until the condition holds. Returns whether it holds. */
  run(ms: number, until: () => boolean = () => false): boolean {
    const end = this.now + ms
    while (!until()) {
      if (!this.#queue.step(end)) return until()
      this.checkInvariants()
    }
    return true
  }

  /** Sends a message through the faults. `arrive` runs once for each copy that is not lost. */
  transmit(arrive: () => void, link?: OrderedLink): void {
    const { loss, doubled, reordered = 0, delayMs } = this.faults
    for (let copies = this.#chance(doubled) ? 2 : 1; copies > 0; copies--) {
      if (this.#chance(loss)) continue
      let at = this.now + this.between(delayMs)
      if (link !== undefined) {
        if (!this.#chance(reordered)) at = Math.max(at, link.lastArrivalAt)
        link.lastArrivalAt = Math.max(link.lastArrivalAt, at)
      }
      this.#queue.at(at, arrive)
    }
  }

  /** Cuts the direction from one peer to the other. The protocol's network asks `isCut`. */
  cut(from: string, to: string): void {
    this.#cuts.add(`${from}>${to}`)
  }

  isCut(from: string, to: string): boolean {
    return this.#cuts.has(`${from}>${to}`)
  }

  heal(): void {
    this.#cuts.clear()
  }

  count(mark: string): void {
    this.marks.set(mark, (this.marks.get(mark) ?? 0) + 1)
  }

  between([least, most]: Range): number {
    return least + (most - least) * this.random.next()
  }

  /** Returns a separate random source, derived from the seed, for one machine. */
  fork(): Random {
    return seededRandom(Math.floor(this.random.next() * 2 ** 32))
  }

  /** Called after every event. */
  protected checkInvariants(): void {}

  #chance(probability: number): boolean {
    return this.random.next() < probability
  }
}
