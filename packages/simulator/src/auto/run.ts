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

/** Returns the number of operations. */
export function runAuto(simulation: Simulation, plan: AutoPlan): number {
  const { world } = simulation
  const { safetyMs, store } = simulation.plan
  const list = new SimulatedList(world, plan)
  const holders = new Holders(simulation)
  const epochs = new Epochs(simulation, list)
  const healing = new Healing(simulation)
  const orchestrator = new Orchestrator(simulation, list, plan)
  simulation.list = list
  simulation.discovery.isSilent = !plan.hasObserver
  simulation.watch(new Leases(simulation), holders, epochs, healing)
  if (plan.hasObserver) simulation.addPeer('observer', false).start()
  orchestrator.start()
  world.runUntil(2 * safetyMs)
  orchestrator.stop()
  // The list is right once every reading shows its last change.
  const healsMs = (plan.kind === 'host' ? 2 : 4) * orchestrator.requests.maxTimeoutMs
  const lagMs = plan.kind === 'external' ? plan.lagMs : 0
  healing.expectWithin(lagMs + healsMs, orchestrator.replicas)
  if (
    plan.endsWithWrongList &&
    plan.kind === 'external' &&
    store === 'memory' &&
    !world.isStopped
  ) {
    holders.isAssumed = false
    epochs.isAssumed = false
    splitAndMeet(simulation, list, orchestrator, healing)
    healing.expectWithin(lagMs + healsMs, orchestrator.replicas)
  }
  return healing.operations
}

/** Starts a second cluster from a wrong list behind a partition, and then lets the two meet. */
function splitAndMeet(
  simulation: Simulation,
  list: SimulatedList,
  orchestrator: Orchestrator,
  healing: Healing,
): void {
  const { world, topology, plan } = simulation
  const others = simulation.peers.map(({ machine }) => machine)
  const added = [orchestrator.add(), orchestrator.add()]
  topology.partition([others, added.map(({ machine }) => machine)])
  for (const { machine } of added) list.wrongLists.set(machine, added.map(addressAt))
  healing.expectWithin(6 * plan.timing.sessionTimeoutMs, added)
  simulation.count('auto-wrong-list')
  list.wrongLists.clear()
  topology.healAll()
  world.runUntil(world.now + meetingMs)
  const holding = [...orchestrator.replicas].flatMap(({ run }) => (run && holds(run) ? run : []))
  if (new Set(holding.map(({ host }) => host.cluster.clusterId)).size > 1) {
    simulation.report('A4', 'two clusters have met, and both still hold something')
  }
}
