/** V4: a leader that keeps stalling beside a healthy majority is replaced, and does not win again. */
import { decodeTags } from '@quorate/cluster'
import { majority } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import type { Simulation } from '../../simulation.ts'

/** In usual election timeouts: 10 s with the default timing. */
const boundTimeouts = 25

/** A baseline from the stalls of an earlier leader must expire within this time. */
const baselineTimeouts = 200

/** V4 holds for a leader without a baseline, and random pauses can have left one. */
export function awaitExpiredBaseline(simulation: Simulation): void {
  const run = simulation.leader()?.run
  if (run === undefined) return
  const { election, settings } = run.host.cluster
  const hasExpired = () => election.workBaseline.ms(run.process.clock.now()) === 0
  if (
    hasExpired() ||
    simulation.until(hasExpired, baselineTimeouts * settings.timing.electionTimeoutMs)
  )
    return
  simulation.report('V4', 'a leader that does not stall keeps its baseline')
}

/**
 * Pauses the leader for ever longer, as before it runs out of memory. The pauses end up at `timeouts`
 * election timeouts, but stay short enough for a longer election timeout to hide them.
 */
export function checkStallingLeader(simulation: Simulation, timeouts = 3): void {
  const { world } = simulation
  const sick = simulation.leader()
  if (sick?.run === undefined || simulation.broken !== undefined || !hasEqual(simulation, sick))
    return
  const { process, host } = sick.run
  const { electionTimeoutMs, sessionTimeoutMs } = host.cluster.settings.timing
  // A quarter of a very short session would be a harmless pause, which the usual lease survives.
  const longestMs = Math.min(
    timeouts * electionTimeoutMs,
    Math.max(sessionTimeoutMs / 4, electionTimeoutMs),
  )
  const stall = (ms: number): void => {
    process.pause()
    world.runUntil(world.now + ms)
    process.resume()
    world.runUntil(world.now + world.between(0.5, 0.8) * electionTimeoutMs)
  }
  const keepStalling = (onStall: () => boolean): void => {
    const until = world.now + boundTimeouts * electionTimeoutMs
    while (world.now < until && !world.isStopped && !onStall()) stall(longestMs)
  }
  const isReplaced = (): boolean => (simulation.leader() ?? sick) !== sick
  simulation.count('stalling-leaders')
  simulation.trace.note('world', 'stalls', () => sick.name)
  for (
    let ms = electionTimeoutMs / 2;
    ms < longestMs;
    ms += electionTimeoutMs / (ms < electionTimeoutMs ? 30 : 3)
  )
    stall(ms)
  keepStalling(isReplaced)
  if (!isReplaced()) return simulation.report('V4', `${sick.name} keeps stalling, and still leads`)
  keepStalling(() => simulation.leader() === sick)
  if (simulation.leader() === sick) simulation.report('V4', `${sick.name} stalls, and leads again`)
}

/** Whether the other voters are a majority, and neither priority nor work brings the leadership back. */
function hasEqual({ peers }: Simulation, leader: SimulatedPeer): boolean {
  const { id, voters = [], priority } = leader
  const others = peers.filter((one) => one.run && one.id !== id && voters.includes(one.id))
  const workOf = (peer: SimulatedPeer): string => {
    const member = leader.run?.host.cluster.membership.get(peer.id)
    const { leaderWork, messageBits } = decodeTags(member?.tags ?? new Uint8Array(0))
    return `${leaderWork} ${messageBits}`
  }
  return (
    others.length >= majority(voters.length) &&
    others.every((one) => one.priority >= priority) &&
    others.some((one) => workOf(one) === workOf(leader))
  )
}
