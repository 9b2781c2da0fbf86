/** A time service that starts and ends corrections at any peer, in either direction. */
import type { Simulation } from '../simulation.ts'
import { chronySlew } from '../world/clock.ts'

/** Runs until the faults end. It works beside the other faults, because a slew alone harms nothing. */
export function keepSlewing(simulation: Simulation): void {
  const { world, plan, trace } = simulation
  world.after(world.between(0, 4_000), () => {
    const runs = simulation.runs()
    if (world.now >= plan.safetyMs) {
      for (const { process } of runs) process.clock.slew(0)
      return
    }
    keepSlewing(simulation)
    if (runs.length === 0) return
    const [run, share] = [world.pick(runs), world.pick([-chronySlew, 0, chronySlew])]
    simulation.count('slew')
    trace.note('world', 'slew', () => `${run.name} ${share.toFixed(4)}`)
    run.process.clock.slew(share)
  })
}
