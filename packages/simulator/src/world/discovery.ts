/**
 * Simulates mDNS discovery. Every peer learns all addresses, including its own, soon after it
 * starts and periodically afterwards. It sometimes also gets a stale address.
 */
import type { Address } from '@quorate/kernel'
import type { Handle } from './datagrams.ts'
import type { SimulatedProcess } from './process.ts'
import type { Topology } from './topology.ts'
import type { World } from './world.ts'

export class Discovery {
  readonly #world: World
  readonly #topology: Topology
  readonly #everSeen = new Set<Address>()
  readonly #handles = new WeakMap<SimulatedProcess, Handle>()
  /** The host drops the address of a live member without a step, so that costs no processor time. */
  readonly #knows = new WeakMap<SimulatedProcess, ((address: Address) => boolean) | undefined>()
  /** Turns automatic discovery off. */
  isSilent = false

  constructor(world: World, topology: Topology) {
    this.#world = world
    this.#topology = topology
  }

  open(process: SimulatedProcess, handle: Handle, isKnown?: (address: Address) => boolean): void {
    this.#knows.set(process, isKnown)
    this.#everSeen.add(process.address)
    this.#handles.set(process, handle)
    this.#plan(process, handle, this.#world.between(1, 80))
    this.#plan(process, handle, this.#world.between(80, 400))
    this.#repeat(process, handle)
  }

  /** Starts again at a new address, with a query like the first. */
  moved(process: SimulatedProcess, handle: Handle): void {
    this.#everSeen.add(process.address)
    this.#plan(process, handle, this.#world.between(1, 400))
  }

  /** Gives the process a fixed list of addresses. */
  list(process: SimulatedProcess, addresses: readonly Address[]): void {
    for (const address of addresses) {
      process.arrive('datagram', () =>
        this.#handles.get(process)?.({ type: 'discovered', address }),
      )
    }
  }

  /** Gives the process the addresses behind a DNS name, after a lookup of `tookMs`. */
  lookUp(process: SimulatedProcess, addresses: readonly Address[], tookMs: number): void {
    const report = (isOver: boolean) =>
      process.arrive('datagram', () => this.#handles.get(process)?.({ type: 'looking-up', isOver }))
    report(false)
    this.#world.after(tookMs, () => {
      this.list(process, addresses)
      report(true)
    })
  }

  #repeat(process: SimulatedProcess, handle: Handle): void {
    this.#world.after(this.#world.between(1_000, 4_000), () => {
      if (!process.isAlive) return
      this.#report(process, handle)
      this.#repeat(process, handle)
    })
  }

  #plan(process: SimulatedProcess, handle: Handle, delayMs: number): void {
    this.#world.after(delayMs, () => this.#report(process, handle))
  }

  #report(process: SimulatedProcess, handle: Handle): void {
    if (this.isSilent) return
    for (const other of this.#topology.listeners()) {
      if (this.#knows.get(process)?.(other.address) === true) continue
      if (this.#topology.isOpenBothWays(other.machine, process.machine)) {
        process.arrive('datagram', () => handle({ type: 'discovered', address: other.address }))
      }
    }
    if (!this.#world.chance(0.1)) return
    const stale = this.#world.pick([...this.#everSeen])
    process.arrive('datagram', () => handle({ type: 'discovered', address: stale }))
  }
}
