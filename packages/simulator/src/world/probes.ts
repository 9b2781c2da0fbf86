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

/** Linux refuses a burst of datagrams from another host, and then one a second. */
const refusalBurst = 6
const refusalEveryMs = 1_000
/** How long the real prober waits for that. */
const refusalTimeoutMs = 1_500

interface Probe {
  readonly address: Address
  readonly connectTimeoutMs: number
  readonly startedAt: number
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
  /** For each machine, when it may next refuse a datagram from this process. */
  readonly #refusesAt = new Map<number, number>()
  readonly #hasRateLimit: boolean
  /** False with lifelines, which trust no refusal of another machine. */
  trustsRefusals = true
  #handle: Handle | undefined

  constructor(world: World, topology: Topology, process: SimulatedProcess, hasRateLimit: boolean) {
    this.#hasRateLimit = hasRateLimit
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
    const probe = { address, connectTimeoutMs, startedAt: now, reachedAt: now, isAccepted: false }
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
    if (listener === undefined) {
      const refusal = this.#refusalOf(probe, to)
      return refusal?.result === 'absent' ? { ...refusal, isClosed: true } : refusal
    }
    if (listener.isPaused) return { result: 'silent' }
    const isOurs = listener.cluster === this.#process.cluster
    return isOurs ? { result: 'peer', id: listener.id } : { result: 'foreign' }
  }

  #refusalOf({ startedAt }: Probe, machine: number): ProbeResult | undefined {
    if (!this.trustsRefusals) return { result: 'absent' }
    const { now } = this.#world
    const burstAt = now - (refusalBurst - 1) * refusalEveryMs
    const at = Math.max(this.#refusesAt.get(machine) ?? burstAt, burstAt)
    if (this.#hasRateLimit && at > now)
      return now - startedAt < refusalTimeoutMs ? undefined : { result: 'absent' }
    this.#refusesAt.set(machine, at + refusalEveryMs)
    return { result: 'absent', isRefused: true, refusedAfterMs: now - startedAt }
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
