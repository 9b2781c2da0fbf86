/**
 * The last phase of some seeds: every running peer stalls while enough new peers start to bootstrap a
 * cluster of their own. If they have a list, a partition may hide the cluster as well. Without one, new
 * peers that a cut separates from the cluster do bootstrap a second one.
 */
import { Bootstraps } from '../checkers/raft/bootstraps.ts'
import type { SimulatedPeer } from '../peer.ts'
import type { ProcessRun } from '../process-run.ts'
import type { Simulation } from '../simulation.ts'
import { addressOf } from '../world/links.ts'
import { seedsOf } from '../world/replica-list.ts'
import { bounds } from './plan.ts'

export function scaleUpDuringStall(simulation: Simulation): void {
  const { world, plan, trace } = simulation
  // The other checkers have given their verdicts, and they assume a single log.
  simulation.unwatchAll(['B1', 'V1'])
  simulation.watch(new Bootstraps(simulation))
  const stallMs = world.between(200, world.pick([2_000, 8_000, 20_000]))
  simulation.count('scale-up-during-stall')
  trace.note('world', 'scale-up-during-stall', () => `${stallMs.toFixed(0)} ms`)
  for (const { process } of simulation.runs()) {
    process.pause()
    world.after(stallMs + world.between(0, 500), () => process.resume())
  }
  const added: ProcessRun[] = []
  const peers = Array.from({ length: plan.expect }, (_, i) => simulation.addPeer(`n${i + 1}`, true))
  if (!plan.isOnLan && world.chance(0.5)) hideBehindList(simulation, peers, stallMs)
  for (const peer of peers) world.after(world.between(0, 500), () => added.push(peer.start()))
  world.runUntil(world.now + stallMs + 500)
  const findWaiting = () => added.find(({ host }) => !host.isSessionHeld)
  simulation.until(() => findWaiting() === undefined, bounds.livenessMs)
  const waiting = findWaiting()
  if (waiting === undefined) return
  simulation.report('V1', `${waiting.name} has no session ${bounds.livenessMs} ms after the stall`)
}

/** Lists the voters and at most as many new peers, and cuts the new peers off for a while. */
function hideBehindList(
  simulation: Simulation,
  added: readonly SimulatedPeer[],
  forMs: number,
): void {
  const { world, topology } = simulation
  const runs = simulation.runs()
  const voters = runs.filter(({ id }) => simulation.peers.some((p) => p.voters?.includes(id)))
  const listed = added.slice(0, voters.length).map(({ machine }) => addressOf(machine, 7_000))
  const addresses = [...voters.map(({ process }) => process.address), ...listed]
  simulation.count('scale-up-behind-partition')
  for (const peer of added) peer.seeds = seedsOf(world, addresses)
  topology.partition([runs, added].map((side) => side.map(({ machine }) => machine)))
  world.after(forMs, () => topology.healAll())
}
