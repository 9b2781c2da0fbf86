/**
 * Probes of addresses, as TCP answers them: a host without a listener refuses, the kernel of a paused
 * process accepts and stays silent, and a host behind a cut says nothing until the probe times out.
 */
import type { Address, ProbeResult, Prober } from '@quorate/kernel'
import type { Handle } from './datagrams.ts'
import { machineOf } from './links.ts'
import type { SimulatedProcess } from './process.ts'
import type { Topology } from './topology.ts'
import type { World } from './world.ts'

/** How often a running probe checks its address. */
const checkEveryMs = 20

interface Probe {
  readonly address: Address
  readonly connectTimeoutMs: number
  /** When the probe started, or when the host was last reachable. */
  reachedAt: number
  isAccepted: boolean
}

/** The prober of one process. */
export class SimulatedProber implements Prober {
  readonly #world: World
  readonly #topology: Topology
  readonly #process: SimulatedProcess
  readonly #probes = new Map<Address, Probe>()
  /** Whether the addresses are on the prober's machine, which can confirm their refusals. */
  readonly #isOneMachine: boolean
  #handle: Handle | undefined

  constructor(world: World, topology: Topology, process: SimulatedProcess, isOneMachine: boolean) {
    this.#isOneMachine = isOneMachine
    this.#world = world
    this.#topology = topology
    this.#process = process
  }

  open(handle: Handle): void {
    this.#handle = handle
  }

  start(address: Address, connectTimeoutMs: number): void {
    if (this.#probes.has(address)) return
    const { now } = this.#world
    const probe = { address, connectTimeoutMs, reachedAt: now, isAccepted: false }
    this.#probes.set(address, probe)
    this.#process.probed++
    this.#world.after(checkEveryMs, () => this.#check(probe))
  }

  end(address: Address): void {
    this.#probes.delete(address)
  }

  #check(probe: Probe): void {
    if (!this.#process.isAlive || this.#probes.get(probe.address) !== probe) return
    const result = this.#resultOf(probe)
    const isSilent = result?.result === 'silent'
    if (result !== undefined && !(isSilent && probe.isAccepted)) this.#report(probe, result)
    if (isSilent) probe.isAccepted = true
    if (result === undefined || isSilent) this.#world.after(checkEveryMs, () => this.#check(probe))
  }

  #resultOf(probe: Probe): ProbeResult | undefined {
    const topology = this.#topology
    const { now } = this.#world
    const [from, to] = [this.#process.machine, machineOf(probe.address)]
    if (!topology.carriesLinksBothWays(from, to) || topology.isBarred(from, to)) {
      return now - probe.reachedAt >= probe.connectTimeoutMs ? { result: 'absent' } : undefined
    }
    probe.reachedAt = now
    const listener = topology.at(probe.address)
    if (listener === undefined)
      return { result: 'absent', isClosed: true, isRefused: this.#isOneMachine }
    if (listener.isPaused) return { result: 'silent' }
    const isOurs = listener.cluster === this.#process.cluster
    return isOurs ? { result: 'peer', id: listener.id } : { result: 'foreign' }
  }

  #report(probe: Probe, result: ProbeResult): void {
    const { address } = probe
    this.#process.arrive('stream', () => {
      if (this.#probes.get(address) !== probe) return
      if (result.result !== 'silent') this.#probes.delete(address)
      this.#handle?.({ type: 'probed', address, ...result })
    })
  }
}
