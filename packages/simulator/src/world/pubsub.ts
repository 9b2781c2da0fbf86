/**
 * Simulated pubsub. A published message reaches the subscribers in the same cluster. For each of
 * them it may be lost, duplicated, reordered or seconds late. It needs no link, only an uncut path.
 */
import type { Gossip } from '@quorate/kernel'
import type { Handle } from './datagrams.ts'
import type { Interfere } from './interference.ts'
import type { SimulatedProcess } from './process.ts'
import type { Topology } from './topology.ts'
import type { World } from './world.ts'

/** The port's size limit. A longer message is a bug in the sender. */
const maxBytes = 1_048_576

/** Probabilities per message and subscriber. */
const lost = 0.1
const doubled = 0.05
const late = 0.03
const latestMs = 8_000

export interface PubsubOptions {
  readonly world: World
  readonly topology: Topology
  /** Called for every published message before it is sent. */
  readonly observe?: (from: SimulatedProcess, frame: Uint8Array) => void
  /** Decides whether and when a message is delivered. By default it is delivered on arrival. */
  readonly interfere?: Interfere | undefined
}

export class PubsubNetwork {
  readonly #options: PubsubOptions
  readonly #handles = new Map<SimulatedProcess, Handle>()
  readonly #listening = new Set<SimulatedProcess>()
  published = 0
  lost = 0
  late = 0

  constructor(options: PubsubOptions) {
    this.#options = options
  }

  port(process: SimulatedProcess): Gossip {
    return {
      publish: (bytes) => this.#publish(process, bytes),
      listen: (isListening) => {
        if (isListening) this.#listening.add(process)
        else this.#listening.delete(process)
      },
    }
  }

  open(process: SimulatedProcess, handle: Handle): void {
    this.#handles.set(process, handle)
  }

  close(process: SimulatedProcess): void {
    this.#handles.delete(process)
    this.#listening.delete(process)
  }

  #publish(from: SimulatedProcess, bytes: Uint8Array): void {
    if (bytes.length > maxBytes) throw new Error(`gossip of ${bytes.length} bytes`)
    if (!from.isAlive) return
    this.published++
    this.#options.observe?.(from, bytes)
    for (const to of this.#listening) {
      if (to === from || to.cluster !== from.cluster) continue
      if (this.#chance(lost)) this.lost++
      else this.#transmit(from, to, bytes)
      if (this.#chance(doubled)) this.#transmit(from, to, bytes)
    }
  }

  #transmit(from: SimulatedProcess, to: SimulatedProcess, bytes: Uint8Array): void {
    const { world, topology, interfere } = this.#options
    const isLate = this.#chance(late)
    if (isLate) this.late++
    const { delayMs, jitterMs } = topology.weather
    const queuedMs = topology.enqueueMs(from.machine, to.machine, bytes.length)
    const delay = queuedMs + delayMs + world.between(0, isLate ? latestMs : 2 * jitterMs)
    const deliver = (frame: Uint8Array): void =>
      to.arrive('stream', () => {
        if (!this.#listening.has(to)) return
        this.#handles.get(to)?.({ type: 'gossip', from: from.id, bytes: frame })
      })
    world.after(delay, () => {
      if (!topology.carriesLinks(from.machine, to.machine)) return
      if (interfere === undefined) deliver(bytes)
      else interfere(bytes, from, { path: 'gossip', process: to, deliver })
    })
  }

  /** Random faults are off when `interfere` is set, so that it alone controls delivery. */
  #chance(probability: number): boolean {
    return this.#options.interfere === undefined && this.#options.world.chance(probability)
  }
}
