/** Runs replicas with `bootstrap: 'auto'` under an orchestrator, and then checks that they heal. */
import { Epochs } from '../checkers/auto/epochs.ts'
import { Healing } from '../checkers/auto/healing.ts'
import { Holders, holds } from '../checkers/auto/holders.ts'
import { Leases } from '../checkers/raft/leases.ts'
import type { Simulation } from '../simulation.ts'
import { SimulatedList } from '../world/replica-list.ts'
import { addressAt, Orchestrator } from './orchestrator.ts'
import type { AutoPlan } from './plan.ts'

/** Two clusters that can reach each other find out within this time. */
const meetingMs = 4_000

export class AutoRun {
  readonly orchestrator: Orchestrator
  readonly #simulation: Simulation
  readonly #plan: AutoPlan
  readonly #list: SimulatedList
  readonly #holders: Holders
  readonly #epochs: Epochs
  readonly #healing: Healing

  /** Starts the checkers, the replicas and the plan's faults. */
  constructor(simulation: Simulation, plan: AutoPlan) {
    this.#simulation = simulation
    this.#plan = plan
    this.#list = new SimulatedList(simulation.world, plan)
    this.#holders = new Holders(simulation)
    this.#epochs = new Epochs(simulation, this.#list)
    this.#healing = new Healing(simulation)
    this.orchestrator = new Orchestrator(simulation, this.#list, plan)
    simulation.list = this.#list
    simulation.discovery.isSilent = !plan.hasObserver
    simulation.watch(new Leases(simulation), this.#holders, this.#epochs, this.#healing)
    if (plan.hasObserver) simulation.addPeer('observer', false).start()
    this.orchestrator.start()
  }

  /** Runs the faults, ends them and checks A4. Returns the number of operations. */
  complete(): number {
    const { world, plan } = this.#simulation
    const { endsWithWrongList, kind } = this.#plan
    world.runUntil(2 * plan.safetyMs)
    this.orchestrator.stop()
    this.expectHealing()
    if (endsWithWrongList && kind === 'external' && plan.store === 'memory' && !world.isStopped) {
      this.#splitAndMeet()
      this.expectHealing()
    }
    return this.#healing.operations
  }

  /** Checks A4 from now on, and returns how long the replicas took. */
  expectHealing(): number {
    const { kind, lagMs } = this.#plan
    const { requests, replicas } = this.orchestrator
    const timeoutsMs = (kind === 'host' ? 2 : 4) * requests.maxTimeoutMs
    // The list is right once every reading shows its last change.
    return this.#healing.expectWithin((kind === 'external' ? lagMs : 0) + timeoutsMs, replicas)
  }

  /** Starts a second cluster from a wrong list behind a partition, and then lets the two meet. */
  #splitAndMeet(): void {
    const simulation = this.#simulation
    const { world, topology, plan } = simulation
    this.#holders.isAssumed = false
    this.#epochs.isAssumed = false
    const others = simulation.peers.map(({ machine }) => machine)
    const added = [this.orchestrator.add(), this.orchestrator.add()]
    topology.partition([others, added.map(({ machine }) => machine)])
    for (const { machine } of added) this.#list.wrongLists.set(machine, added.map(addressAt))
    this.#healing.expectWithin(6 * plan.timing.sessionTimeoutMs, added)
    simulation.count('auto-wrong-list')
    this.#list.wrongLists.clear()
    topology.healAll()
    world.runUntil(world.now + meetingMs)
    const replicas = [...this.orchestrator.replicas]
    const holding = replicas.flatMap(({ run }) => (run && holds(run) ? run : []))
    if (new Set(holding.map(({ host }) => host.cluster.clusterId)).size > 1) {
      simulation.report('A4', 'two clusters have met, and both still hold something')
    }
  }
}
