/**
 * Recognises the executions for which docs/reference/automatic-clusters.md promises no single holder. The
 * faults do not avoid them, because the replicas must still heal and keep their data afterwards. This
 * uses only what the world has done and which replicas vote, never what one concludes from its list.
 */
import { firstEpochOf } from '@quorate/cluster'
import { type Address, never } from '@quorate/kernel'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import type { SimulatedList } from '../../world/replica-list.ts'

/** The world is examined this often. Every fault that matters lasts longer. */
const sampleMs = 50

/** For how many session timeouts after the lag a limit has effects once its cause has ended. */
const aftermathTimeouts = 3

interface Cluster {
  readonly firstEpoch: number
  /** When the list last had none of its replicas, while a voter could not read it and had not seen that. */
  blindAt: number
  /** When one of its replicas had last returned to the list, and was cut off from another cluster. */
  returnedApartAt: number
}

export class Limits implements Observer {
  /** Whether some replicas read a list that never was true. */
  isListWrong = false
  readonly #simulation: Simulation
  readonly #list: SimulatedList
  readonly #aftermathMs: () => number
  readonly #clusters = new Map<string, Cluster>()
  /** When each address was last missing from the list, after it had been in it. */
  readonly #delistedAt = new Map<Address, number>()
  readonly #listed = new Set<Address>()
  #sampledAt = never

  constructor(simulation: Simulation, list: SimulatedList, lagMs: number, timeoutMs: () => number) {
    this.#simulation = simulation
    this.#list = list
    this.#aftermathMs = () => lagMs + aftermathTimeouts * timeoutMs()
  }

  readonly onStep = (): void => {
    const { now } = this.#simulation.world
    if (now < this.#sampledAt + sampleMs) return
    this.#sampledAt = now
    const { addresses } = this.#list
    for (const address of addresses) this.#listed.add(address)
    for (const one of this.#listed) if (!addresses.includes(one)) this.#delistedAt.set(one, now)
    const runs = this.#simulation.runs()
    const replicas = runs.filter(({ hasBootstrap }) => hasBootstrap)
    for (const [id, own] of Map.groupBy(replicas, ({ host }) => host.cluster.clusterId)) {
      const cluster = id === undefined ? undefined : this.#clusterOf(id, own)
      if (cluster === undefined) continue
      const listed = own.filter(({ process }) => addresses.includes(process.address))
      const isBlind = own
        .filter((run) => isVoter(run) && !this.#list.ignorable.has(run.process.address))
        .some(
          ({ machine, process }) =>
            this.#list.outages.has(machine) && !this.#list.hasOmitted(process),
        )
      if (listed.length === 0 && isBlind) cluster.blindAt = now
      // The limit applies for as long as the separation that began at the return goes on.
      const isStillApart = cluster.returnedApartAt > now - 4 * sampleMs
      const since = isStillApart ? never : now - this.#aftermathMs()
      const hasReturned = ({ process }: ProcessRun) =>
        (this.#delistedAt.get(process.address) ?? never) > since
      const others = runs.filter((run) => !own.includes(run))
      if (listed.some((run) => hasReturned(run) && others.some((to) => this.#isApart(run, to))))
        cluster.returnedApartAt = now
    }
  }

  /** Whether a stated limit allows these two clusters to run at once just now. */
  allows(a: string | undefined, b: string | undefined): boolean {
    const oldest = this.#simulation.world.now - this.#aftermathMs()
    const both = [a, b].flatMap((id) => this.#clusters.get(id ?? '') ?? [])
    // A recovery is started by a replica that the cluster knew, and whose silence it must notice.
    const areUnrelated = both[0]?.firstEpoch !== both[1]?.firstEpoch
    return both.some(
      ({ blindAt, returnedApartAt }) =>
        returnedApartAt > oldest || (areUnrelated && blindAt > oldest),
    )
  }

  /** Like `allows`, but also true while the list is wrong. Counts that a limit was reached. */
  excuses(a: string | undefined, b: string | undefined): boolean {
    const isExcused = this.allows(a, b)
    if (isExcused) this.#simulation.count('auto-limit-reached')
    return isExcused || this.isListWrong
  }

  #isApart(run: ProcessRun, other: ProcessRun): boolean {
    const isOpen = this.#simulation.topology.isOpenBothWays(run.machine, other.machine)
    const areUnaware = [run, other].every(({ machine }) => this.#list.outages.has(machine))
    return other.hasBootstrap && (!isOpen || other.process.isPaused || areUnaware)
  }

  #clusterOf(id: string, runs: readonly ProcessRun[]): Cluster | undefined {
    const settings = runs.find(({ host }) => host.cluster.state.configuration !== undefined)?.host
      .cluster.state.configuration?.settings
    if (settings !== undefined && !this.#clusters.has(id)) {
      const firstEpoch = firstEpochOf(settings)
      this.#clusters.set(id, { firstEpoch, blindAt: never, returnedApartAt: never })
    }
    return this.#clusters.get(id)
  }
}

/** Whether the replica's own log makes it a voter. */
function isVoter({ id, host }: ProcessRun): boolean {
  return host.cluster.state.configuration?.voters.includes(id) === true
}
