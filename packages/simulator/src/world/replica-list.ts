/**
 * The list of replicas as an orchestrator keeps it. A reading takes time, shows any version within the
 * stated lag, and fails while its machine has an outage.
 */
import type { Address, ReplicaList } from '@quorate/kernel'
import type { Handle } from './datagrams.ts'
import type { SimulatedProcess } from './process.ts'
import type { World } from './world.ts'

/** The wall clocks of the simulation show a time in 2027, each off by up to `skewMs`. */
const wallBaseMs = 1_800_000_000_000
const skewMs = 150

export class SimulatedList {
  /** The machines whose readings fail. */
  readonly outages = new Set<number>()
  /** The machines that read a list of their own, against the assumption. */
  readonly wrongLists = new Map<number, readonly Address[]>()
  /** How many replicas exist but do not run. Only Kubernetes reports them. */
  pending = 0
  /** The other peers that have registered. Only the list of a host shows them. */
  readonly joiners = new Set<Address>()
  readonly #world: World
  readonly #options: Pick<ReplicaList, 'kind' | 'lagMs' | 'cacheMs'>
  readonly #versions: { readonly at: number; readonly addresses: readonly Address[] }[] = []

  constructor(world: World, options: Pick<ReplicaList, 'kind' | 'lagMs' | 'cacheMs'>) {
    this.#world = world
    this.#options = options
  }

  get addresses(): readonly Address[] {
    return this.#at(this.#world.now)
  }

  add(address: Address): void {
    if (!this.addresses.includes(address)) this.#publish([...this.addresses, address])
  }

  remove(address: Address): void {
    this.#publish(this.addresses.filter((other) => other !== address))
  }

  /** Whether every version since `from` has the address. */
  hasListed(address: Address, from: number): boolean {
    const later = this.#versions.filter(({ at }) => at > from).map(({ addresses }) => addresses)
    return [this.#at(from), ...later].every((addresses) => addresses.includes(address))
  }

  port(process: SimulatedProcess, handle: Handle): ReplicaList {
    const world = this.#world
    const { kind, cacheMs } = this.#options
    const lagMs = kind === 'external' ? this.#options.lagMs : 0
    const wallOffsetMs = wallBaseMs + world.between(-skewMs, skewMs)
    const read = (startedAt: number) => {
      if (this.outages.has(process.machine)) return
      const ageMs = world.pick([0, lagMs, world.between(0, lagMs)])
      const addresses = this.wrongLists.get(process.machine) ?? this.#at(world.now - ageMs)
      const tookMs = world.between(0.1, kind === 'external' && world.chance(0.05) ? 1_500 : 10)
      const deliver = () => {
        for (const address of addresses) handle({ type: 'discovered', address })
        const joiners = kind === 'host' ? [...this.joiners] : []
        const [pending, wallMs] = [this.pending, world.now + wallOffsetMs]
        handle({ type: 'listed', startedAt, addresses, joiners, pending, wallMs })
      }
      world.after(tookMs, () => process.arrive('stream', deliver))
    }
    return { kind, lagMs, cacheMs, read, wallMs: () => world.now + wallOffsetMs }
  }

  #publish(addresses: readonly Address[]): void {
    this.#versions.push({ at: this.#world.now, addresses })
  }

  #at(time: number): readonly Address[] {
    return this.#versions.findLast(({ at }) => at <= time)?.addresses ?? []
  }
}
