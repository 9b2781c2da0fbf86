/**
 * Checks that the cluster cleans up after a peer whose disk is lost. That identity never returns,
 * so the cluster must end its session and delete its keys (S1), and replace it as a voter if
 * another peer is available. Otherwise it counts against the majority forever, and further losses
 * would stop all writes (V1).
 */
import { type PeerId, safetyPeriodOf } from '@quorate/kernel'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import type { Oracle } from '../oracle.ts'

/** The number of safety periods that a leader waits for a voter with a disk. */
const returnPeriods = 6

/** Time for a stable leader to emerge after the faults and all leadership transfers. */
const settledMs = 8_000

export class LostDisks implements Observer {
  readonly #simulation: Simulation
  readonly #oracle: Oracle
  readonly #lostAt = new Map<PeerId, number>()
  /**
   * Peers that stopped gracefully and were not seen since. They stay voters for longer than a run.
   */
  readonly #absent = new Set<PeerId>()

  constructor(simulation: Simulation, oracle: Oracle) {
    this.#simulation = simulation
    this.#oracle = oracle
  }

  readonly onEnd = ({ id, host }: ProcessRun): void => {
    if (host.cluster.membership.get(id)?.status === 'left') this.#absent.add(id)
    else if (this.#isHeardOf(id)) this.#absent.delete(id)
  }

  #isHeardOf(peer: PeerId): boolean {
    const others = this.#simulation.runs().filter(({ id }) => id !== peer)
    const known = others.map(({ host }) => host.cluster.membership.get(peer)?.status)
    return known.some((status) => status !== undefined && status !== 'left')
  }

  readonly onDiskLost = (peer: PeerId): void => {
    this.#lostAt.set(peer, this.#simulation.world.now)
  }

  readonly onVerdict = (): void => {
    const { world, plan } = this.#simulation
    for (const [peer, lostAt] of this.#lostAt) {
      const calmMs = world.now - Math.max(lostAt, plan.safetyMs) - settledMs
      if (calmMs >= safetyPeriodOf(plan.timing)) this.#checkSession(peer)
      if (this.#absent.has(peer)) continue
      if (calmMs >= returnPeriods * safetyPeriodOf(plan.timing)) this.#checkReplaced(peer)
    }
  }

  #checkSession(peer: PeerId): void {
    const session = [...this.#oracle.sessions.values()].find((one) => one.peer === peer)
    if (session === undefined) return
    const text = `session ${session.handle} of ${peer} is still open, although its disk is lost`
    this.#simulation.report('S1', text)
  }

  #checkReplaced(peer: PeerId): void {
    const runs = this.#simulation.runs()
    for (const run of runs) {
      const { committedVoters } = run.host.cluster.state
      const hasSuccessor = runs.some(({ id }) => !committedVoters.includes(id))
      if (!hasSuccessor || !committedVoters.includes(peer)) continue
      const text = `${run.name} still lists ${peer} as a voter, although its disk is lost`
      this.#simulation.report('V1', `${text} and another peer could replace it`)
    }
  }
}
