/**
 * V2: once the faults have stopped, within a bound no peer with `bootstrap`, or with a disk on a LAN,
 * has a higher priority than the leader. A cluster without a leader violates V1 or A4 instead.
 */
import { lanTiming, safetyPeriodOf, type Timing } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import type { Simulation } from '../../simulation.ts'

/** The longest backoffs after crashes and after lost votes, and the time of newcomers. */
const backoffPeriods = 64 + 64 + 8
/** The longest backoff after failed transfers, in election timeouts. */
const backoffTimeouts = 10 * 256

export function backoffBoundMs(timing: Timing): number {
  // A backoff may have begun before a reconfiguration shortened the times.
  const timeoutMs = Math.max(timing.electionTimeoutMs, lanTiming.electionTimeoutMs)
  return backoffPeriods * safetyPeriodOf(timing) + backoffTimeouts * timeoutMs
}

/** Runs until the highest priority leads. The default bound allows for any earlier faults. */
export function checkPriority(simulation: Simulation, withinMs?: number): void {
  const { world, peers, plan } = simulation
  const first = simulation.leader()?.run
  if (first === undefined || simulation.broken !== undefined) return
  const { timing } = first.host.cluster.settings
  const boundMs = withinMs ?? backoffBoundMs(timing)
  const allClaim = plan.isOnLan && plan.store !== 'memory'
  const above = (leader: SimulatedPeer) =>
    peers.find(
      ({ run, priority }) => run && (allClaim || run.hasBootstrap) && priority > leader.priority,
    )
  const isLedByHighest = () => {
    const leader = simulation.leader()
    return leader !== undefined && above(leader) === undefined
  }
  if (isLedByHighest()) return
  const startedAt = world.now
  if (simulation.until(isLedByHighest, boundMs)) {
    simulation.count('priority-wait-seconds', Math.ceil((world.now - startedAt) / 1_000))
    // The new leader completes the swap before a later phase relies on the voters.
    world.runUntil(world.now + safetyPeriodOf(timing))
    return
  }
  const leader = simulation.leader()
  const text = leader ? `${leader.name} leads instead of ${above(leader)?.name}` : 'no peer leads'
  simulation.report('V2', `${text} after ${boundMs.toFixed(0)} ms without faults`)
}
