/**
 * V5, as the manual promises it. The majority holds if machines go at least two safety periods apart,
 * and each leaves as many ready replicas as a majority of the voters. `ready()` resolves within three
 * safety periods of catching up. Each departure costs at most one vote.
 */
import { decodeTags, mayVote } from '@quorate/cluster'
import { majority, type PeerId } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import type { Replacements } from './replacements.ts'

/** After this many safety periods, a peer without `bootstrap` counts as a replica. */
const stayedPeriods = 6

export class KeptMajority {
  /** How many voters have lost their votes. */
  removals = 0
  readonly #simulation: Simulation
  readonly #cluster: Replacements
  /** When each process was first seen with a session, in true time. */
  readonly #joinedAt = new Map<ProcessRun, number>()
  readonly #departed = new Set<ProcessRun>()
  #voters: readonly PeerId[]

  constructor(simulation: Simulation, cluster: Replacements) {
    this.#simulation = simulation
    this.#cluster = cluster
    this.#voters = cluster.voters
  }

  onDeparture({ run }: SimulatedPeer): void {
    if (run !== undefined) this.#departed.add(run)
  }

  /** Whether enough ready replicas remain without this one. */
  mayGo(peer: SimulatedPeer): boolean {
    const rest = this.#simulation.runs().filter((run) => run !== peer.run && this.#counts(run))
    return rest.length >= majority(this.#cluster.voters.length)
  }

  check(): void {
    const { world, plan } = this.#simulation
    const { voters, tolerance, periodMs } = this.#cluster
    const report = (text: string) => this.#simulation.report('V5', text)
    if (tolerance < 0) report(`most of the voters are off: ${voters.join(' ')}`)
    for (const run of this.#simulation.runs()) {
      const { isReady, voteWaitReason } = run.host.cluster
      if (run.host.isSessionHeld && !this.#joinedAt.has(run)) this.#joinedAt.set(run, world.now)
      const caughtUpAt =
        this.#joinedAt.get(run) ?? run.startedAt + this.#cluster.sampleDeletionMs(run)
      const waitedMs = world.now - caughtUpAt
      if (!isReady && !this.#departed.has(run) && waitedMs > 3 * periodMs)
        report(`${run.name} is not ready after three safety periods: ${voteWaitReason}`)
    }
    this.removals += this.#voters.filter((voter) => !voters.includes(voter)).length
    this.#voters = voters
    // A higher priority or an emptier zone may take one more vote for each process with `bootstrap`.
    const isRanked = plan.zones !== undefined || plan.priorities.length > 0
    const claims = [...this.#joinedAt.keys()].filter(({ hasBootstrap }) => hasBootstrap).length
    const allowed = this.#departed.size + (isRanked ? claims : 0)
    if (this.removals > allowed)
      report(`${this.removals} votes have moved for ${this.#departed.size} departures`)
  }

  #counts(run: ProcessRun): boolean {
    const upMs = this.#simulation.world.now - (this.#joinedAt.get(run) ?? Number.POSITIVE_INFINITY)
    const isReplica = run.hasBootstrap || upMs >= stayedPeriods * this.#cluster.periodMs
    const { isReady, membership, state } = run.host.cluster
    const tags = membership.get(run.id)?.tags
    if (!isReady || tags === undefined || state.configuration === undefined) return false
    return isReplica && mayVote(decodeTags(tags), state.configuration) && !this.#departed.has(run)
  }
}
