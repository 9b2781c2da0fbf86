/** V6: where the running replicas allow it, no zone holds a majority of the votes for long. */
import { majority, safetyPeriodOf } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import type { Simulation } from '../../simulation.ts'

/** The manual's bound after a zone's first return, in safety periods. In memory, newcomers keep their votes for six. */
const boundPeriods = { durable: 6, memory: 9 } as const

/** Waits for the votes to spread. Call it while all peers are replicas of equal priority, and no zone keeps failing. */
export function checkZones(simulation: Simulation): void {
  const { plan, peers } = simulation
  const running = peers.filter(({ run }) => run !== undefined)
  const countsOf = (some: readonly SimulatedPeer[]) =>
    [...new Set(running.map(({ zone }) => zone))].map(
      (zone) => some.filter((one) => one.zone === zone).length,
    )
  const maxVotes = majority(plan.voters) - 1
  const spreadable = countsOf(running).reduce((sum, count) => sum + Math.min(count, maxVotes), 0)
  if (spreadable < plan.voters) return
  const votes = () => {
    const voters = simulation.leader()?.voters ?? []
    return countsOf(running.filter(({ id }) => voters.includes(id)))
  }
  const isSpread = () =>
    Math.max(...votes()) <= maxVotes && votes().reduce((sum, count) => sum + count) === plan.voters
  // The votes may spread at first, and then move to newcomers, so only the end counts.
  const boundMs = boundPeriods[plan.store] * safetyPeriodOf(plan.timing)
  simulation.until(() => false, boundMs, 100)
  if (!isSpread())
    simulation.report('V6', `the zones have ${votes().join('/')} votes after ${boundMs} ms`)
}
