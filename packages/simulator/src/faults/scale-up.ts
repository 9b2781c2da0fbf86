/**
 * The last phase of some seeds: every running peer stalls while enough new peers start to bootstrap a
 * cluster of their own. It comes after the verdict, on a network without cuts, because new peers that
 * a cut separates from the cluster do bootstrap a second one.
 */
import { Bootstraps } from '../checkers/raft/bootstraps.ts'
import type { ProcessRun } from '../process-run.ts'
import type { Simulation } from '../simulation.ts'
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
  for (let i = 1; i <= plan.expect; i++) {
    const peer = simulation.addPeer(`n${i}`, true)
    world.after(world.between(0, 500), () => added.push(peer.start()))
  }
  world.runUntil(world.now + stallMs + 500)
  const findWaiting = () => added.find(({ host }) => !host.isSessionHeld)
  simulation.until(() => findWaiting() === undefined, bounds.livenessMs)
  const waiting = findWaiting()
  if (waiting === undefined) return
  simulation.report('V1', `${waiting.name} has no session ${bounds.livenessMs} ms after the stall`)
}
