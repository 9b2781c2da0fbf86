/**
 * R1: a peer sets its data aside as `diverged` only if its log has several voters, and most of them follow
 * a leader without it. Unlike `Rejoins`, this checker needs no single history, so it outlasts a restore.
 */
import type { ClusterNotice } from '@quorate/cluster'
import { majority, type PeerId, safetyPeriodOf } from '@quorate/kernel'
import type { Observer } from '../observe/observer.ts'
import type { ProcessRun } from '../process-run.ts'
import type { Simulation } from '../simulation.ts'

/** A peer acts on a leader's list of followers for one safety period, and that list is a little old. */
const recentPeriods = 2

export class Outvoted implements Observer {
  readonly #simulation: Simulation
  /** When each peer last had a leader, which may be itself. */
  readonly #ledAt = new Map<PeerId, number>()
  /** The voters in each peer's log, before it was set aside. */
  readonly #votersOf = new Map<PeerId, readonly PeerId[]>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onStep = ({ id, host: { cluster } }: ProcessRun): void => {
    const { configuration } = cluster.state
    if (cluster.election.leader !== undefined) this.#ledAt.set(id, this.#simulation.world.now)
    if (configuration !== undefined) this.#votersOf.set(id, configuration.voters)
  }

  readonly onNotice = ({ id, name }: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type !== 'rejoining' || notice.cause !== 'diverged') return
    const { world, plan } = this.#simulation
    const oldest = world.now - recentPeriods * safetyPeriodOf(plan.timing)
    const voters = this.#votersOf.get(id) ?? []
    const { length } = voters.filter(
      (one) => one !== id && (this.#ledAt.get(one) ?? oldest) > oldest,
    )
    if (voters.length > 1 && length >= majority(voters.length)) return
    this.#simulation.report(
      'R1',
      `${name} sets its data aside for ${length} of ${voters.length} voters`,
    )
  }
}
