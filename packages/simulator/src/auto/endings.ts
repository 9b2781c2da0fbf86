/** The trials that end an automatic run, once its replicas have healed. `Ending` describes them. */
import { majority, safetyPeriodOf } from '@quorate/kernel'
import { holds } from '../checkers/auto/holders.ts'
import type { Limits } from '../checkers/auto/limits.ts'
import type { Steadiness } from '../checkers/auto/steadiness.ts'
import type { SimulatedPeer } from '../peer.ts'
import type { ProcessRun } from '../process-run.ts'
import type { Simulation } from '../simulation.ts'
import type { SimulatedList } from '../world/replica-list.ts'
import { addressAt, type Orchestrator } from './orchestrator.ts'
import type { Ending } from './plan.ts'

/** What a trial uses of an `AutoRun`. */
interface AutoRun {
  readonly simulation: Simulation
  readonly orchestrator: Orchestrator
  readonly list: SimulatedList
  readonly limits: Limits
  readonly steadiness: Steadiness
  readonly runs: readonly ProcessRun[]
  expectHealing(replicas: Set<SimulatedPeer>): number
}

/** Two clusters that can reach each other find out within this time. */
const meetingMs = 4_000

export function runEnding(ending: Ending, run: AutoRun): void {
  const { world } = run.simulation
  // The replicas write again before their voters have settled and their dead have been forgotten.
  world.runUntil(world.now + 8 * run.orchestrator.requests.maxTimeoutMs)
  if (ending === 'wrong-list') splitAndMeet(run)
  else if (ending === 'useless-list') spoilList(run)
  else loseNode(run)
}

function splitAndMeet(run: AutoRun): void {
  const { simulation, orchestrator, list } = run
  const { world, topology } = simulation
  run.limits.isListWrong = true
  const others = simulation.peers.map(({ machine }) => machine)
  const added = [orchestrator.add(), orchestrator.add()]
  topology.partition([others, added.map(({ machine }) => machine)])
  for (const { machine } of added) list.wrongLists.set(machine, added.map(addressAt))
  simulation.until(() => added.every((peer) => peer.run !== undefined), 2_000)
  run.expectHealing(new Set(added))
  list.wrongLists.clear()
  topology.healAll()
  world.runUntil(world.now + meetingMs)
  if (new Set(run.runs.filter(holds).map(({ host }) => host.cluster.clusterId)).size > 1) {
    simulation.report('A4', 'two clusters have met, and both still hold something')
  }
}

function spoilList(run: AutoRun): void {
  const { simulation, list, steadiness } = run
  const { world } = simulation
  const { addresses } = list
  steadiness.isDue = true
  for (let round = 0; round < 3; round++) {
    const failing = world.pick([0, 0.5, 1])
    for (const { machine } of run.runs) {
      const share = world.pick([0, 0.5])
      list.wrongLists.set(
        machine,
        addresses.filter(() => world.chance(share)),
      )
      if (world.chance(failing)) list.outages.add(machine)
    }
    const endsAt = world.now + world.between(1_000, 15_000)
    if (simulation.until(() => areVotersDroppedAndBlind(run), endsAt - world.now))
      steadiness.isDue = false
    world.runUntil(endsAt)
    list.outages.clear()
  }
  list.wrongLists.clear()
  world.runUntil(world.now + safetyPeriodOf(simulation.plan.timing))
  steadiness.isDue = false
}

/** Whether the list has shown every voter its own removal, and now fails for all of them. */
function areVotersDroppedAndBlind({ simulation, list, runs }: AutoRun): boolean {
  const voters = runs.filter(({ id }) => simulation.leader()?.voters?.includes(id))
  const isBlind = ({ machine, process }: ProcessRun) =>
    list.outages.has(machine) && list.mayHaveOmitted(process)
  return voters.length > 0 && voters.every(isBlind)
}

function loseNode(run: AutoRun): void {
  const { simulation, orchestrator, list } = run
  const { world } = simulation
  const dead = world.pick([...orchestrator.replicas])
  const voters = simulation.leader()?.voters ?? []
  const left = run.runs.filter(({ id }) => id !== dead.id && voters.includes(id))
  if (left.length < majority(voters.length)) return
  orchestrator.replicas.delete(dead)
  dead.crash({ losesPower: true })
  const isSuspended = world.chance(0.5)
  for (const { process, machine } of run.runs) {
    if (isSuspended) process.suspend()
    else list.outages.add(machine)
  }
  world.runUntil(world.now + world.between(0, 30_000))
  for (const { process } of run.runs) process.resume()
  list.outages.clear()
}
