/** Replaces and removes machines as the manual says, without `leave()`. It is the last phase of some seeds. */
import { addressAt } from '../auto/orchestrator.ts'
import { isReady, Replacements } from '../checkers/raft/replacements.ts'
import type { SimulatedPeer } from '../peer.ts'
import { dispatch } from '../process-run.ts'
import type { Simulation } from '../simulation.ts'
import type { SimulatedList } from '../world/replica-list.ts'

/** `stop`: SIGTERM. `power`: the machine goes silent. */
export const machineEnds = ['stop', 'power'] as const
export type MachineEnd = (typeof machineEnds)[number]

/** In the first two, the old machine ends before the new one starts. */
export const replacementKinds = ['same-address', 'new-address', 'new-first'] as const
export type ReplacementKind = (typeof replacementKinds)[number]

export interface OperatorOptions {
  /** The replicas that should be running. The operator changes this set. */
  readonly replicas: Set<SimulatedPeer>
  /** Only with `'auto'`. */
  readonly list?: SimulatedList
  readonly cluster?: string
}

export class Operator {
  readonly checker: Replacements
  readonly #simulation: Simulation
  readonly options: OperatorOptions

  constructor(simulation: Simulation, options: OperatorOptions) {
    this.#simulation = simulation
    this.options = options
    this.checker = new Replacements(simulation)
    simulation.watch({
      onNotice: (run, { type }) => {
        const peer = type === 'left' ? simulation.peers.find((one) => one.run === run) : undefined
        if (peer !== undefined) simulation.world.after(0, () => peer.run === run && peer.crash())
      },
    })
  }

  /** Starts a replica on a new machine, and does not wait for it. */
  add(hasBootstrap = true): SimulatedPeer {
    const { cluster } = this.options
    const peer = this.#simulation.addPeer(
      `n${this.#simulation.peers.length + 1}`,
      hasBootstrap,
      cluster,
    )
    this.switchOn(peer)
    return peer
  }

  switchOn(peer: SimulatedPeer): void {
    this.options.replicas.add(peer)
    this.options.list?.add(addressAt(peer))
    peer.start()
  }

  switchOff(peer: SimulatedPeer, end: MachineEnd): void {
    this.#simulation.trace.note('world', `switch off by ${end}`, () => peer.name)
    if (end === 'stop' && peer.run !== undefined) {
      dispatch(peer.run, { type: 'leave', retires: false })
      this.#simulation.until(() => peer.run === undefined, 30_000, 5)
    }
    peer.crash({ losesPower: true })
    this.#simulation.topology.darken(peer.machine)
    this.checker.checkMajority(peer)
  }

  delist(peer: SimulatedPeer): void {
    this.options.replicas.delete(peer)
    this.options.list?.remove(addressAt(peer))
  }

  /** Replaces the machines in turn. `how` decides each replacement's way. */
  replace(
    peers: readonly SimulatedPeer[],
    how: () => readonly [ReplacementKind, MachineEnd],
  ): void {
    for (const old of peers) {
      if (this.#simulation.broken !== undefined) return
      const [kind, end] = how()
      this.#simulation.count('machine-replaced')
      if (kind === 'new-first') this.checker.awaitReady(this.add())
      this.switchOff(old, end)
      if (kind === 'same-address') {
        old.loseDisk()
        old.start()
        this.checker.awaitReady(old)
      } else this.delist(old)
      if (kind === 'new-address') this.checker.awaitReady(this.add())
    }
  }

  /** Replaces up to four machines in random ways, if the cluster is healthy and has disks. */
  replaceAtRandom(kinds: readonly ReplacementKind[] = replacementKinds): void {
    const { world, plan } = this.#simulation
    if (plan.store !== 'durable' || !this.awaitHealth()) return
    // An operator who starts the new machine first does so each time. Otherwise two would stop in a row.
    const isNewFirst = world.pick(kinds) === 'new-first'
    const allowed = kinds.filter((kind) => (kind === 'new-first') === isNewFirst)
    for (let i = 0; i < 4 && !world.isStopped; i++) {
      const old = world.pick([...this.options.replicas])
      // A peer without `bootstrap` would come back without it.
      const usable = allowed.filter((kind) => kind !== 'same-address' || old.run?.hasBootstrap)
      this.replace([old], () => [world.pick(usable), world.pick(machineEnds)])
      if (world.chance(0.3)) world.runUntil(world.now + world.between(0, 6_000))
    }
  }

  /** With a target of five voters, scales to five replicas. Then switches one or two off, and delists some of those. */
  scaleDownAtRandom(lagMs: number): void {
    const { world, peers } = this.#simulation
    const { replicas } = this.options
    if (this.#simulation.leader()?.run?.host.cluster.state.configuration?.seats !== 5) return
    for (const peer of peers) if (peer.run === undefined) this.delist(peer)
    while (replicas.size < 5) this.add()
    if (!this.awaitHealth(5)) return
    // A learner would take the vote of a voter that is off, whatever the list says.
    const { voters } = this.checker
    for (const peer of [...replicas].filter(({ id }) => !voters.includes(id))) {
      this.switchOff(peer, 'power')
      this.delist(peer)
    }
    if (!this.awaitHealth(5)) return
    this.#simulation.count('scaled-down')
    const off = [...replicas].slice(0, world.pick([1, 2, 2]))
    const delisted = off.filter(() => world.chance(0.8))
    // A voter in memory gives up its vote when it stops.
    const ends = this.#simulation.plan.store === 'durable' ? machineEnds : (['power'] as const)
    for (const peer of off) this.switchOff(peer, world.pick(ends))
    for (const peer of delisted) this.delist(peer)
    const idsOf = (peers: readonly SimulatedPeer[]) => peers.map(({ id }) => id)
    this.checker.awaitScaleDown(idsOf(off), idsOf(delisted), lagMs)
  }

  /** Whether all replicas are soon ready, and all voters run. */
  awaitHealth(fewestVoters = 3): boolean {
    const isHealthy = () => {
      const { voters } = this.checker
      const running = this.#simulation.runs().filter(({ id }) => voters.includes(id))
      const seats = running[0]?.host.cluster.state.configuration?.seats ?? 0
      const isComplete = running.length === voters.length && voters.length <= seats
      const areReady = [...this.options.replicas].every(isReady)
      return isComplete && voters.length >= fewestVoters && areReady
    }
    return this.#simulation.broken === undefined && this.#simulation.until(isHealthy, 10_000)
  }
}
