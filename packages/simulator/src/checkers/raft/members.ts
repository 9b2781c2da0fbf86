/**
 * M1: at the end, every live peer considers a crashed member dead. M2: within the stated faults, no
 * live member is declared dead. M3: only a member raises its own incarnation. M4: at the end, with
 * all partitions healed, all views agree.
 *
 * The protocol bounds M1 in probes, and an unhealthy peer probes up to nine times less often
 * (Lifeguard §IV-A). If two of its rounds plus a suspicion outlast the run, the checker extends the
 * run.
 */

import type { ClusterNotice } from '@quorate/cluster'
import type { PeerId } from '@quorate/kernel'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'

type Member = Extract<ClusterNotice, { type: 'member' }>['member']

/** How long severe faults can have effects: the longest suspicion plus the gossip delay. */
const aftereffectsMs = 15_000

/** The length of an unconfirmed suspicion in probe intervals, at the simulator's cluster size. */
const suspicionIntervals = 20

const checkEveryMs = 100

export class Members implements Observer {
  readonly #simulation: Simulation
  readonly #gentleForMs: () => number
  /** The highest incarnation of each peer over all its runs. A new run may not know it yet. */
  readonly #ownIncarnations = new Map<PeerId, number>()
  /**
   * Each peer's highest number of members to probe and health multiplier since the faults ended.
   */
  readonly #worst = new Map<ProcessRun, { readonly others: number; readonly multiplier: number }>()
  #faultsEndedAt: number | undefined

  /** `gentleForMs` returns how long only the faults that M2 allows have been active. */
  constructor(simulation: Simulation, gentleForMs: () => number) {
    this.#simulation = simulation
    this.#gentleForMs = gentleForMs
  }

  /** Call this when the faults have ended, and call `awaitDeaths` after the verdict. */
  start(): void {
    this.#faultsEndedAt = this.#simulation.world.now
    for (const run of this.#simulation.runs()) this.#notePace(run)
  }

  /** Keeps running while a peer that considers a crashed member alive still has time to notice. */
  awaitDeaths(): void {
    const simulation = this.#simulation
    const isPending = (run: ProcessRun) =>
      this.#undetectedCrashes(run).length > 0 && this.#hasTimeLeft(run)
    while (simulation.broken === undefined && simulation.runs().some(isPending)) {
      simulation.world.runUntil(simulation.world.now + checkEveryMs)
      for (const run of simulation.runs()) this.#checkDeaths(run)
    }
  }

  readonly onStep = (run: ProcessRun): void => {
    if (this.#faultsEndedAt !== undefined) this.#notePace(run)
    const own = this.#ownIncarnation(run)
    if (own > (this.#ownIncarnations.get(run.id) ?? 0)) this.#ownIncarnations.set(run.id, own)
  }

  readonly onNotice = (run: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type !== 'member') return
    const { member, change } = notice
    const owner = this.#simulation.runs().find(({ id }) => id === member.id)
    // The recorded incarnation is current as of the owner's last step, so also read its live value.
    const own = Math.max(
      owner === undefined ? 0 : this.#ownIncarnation(owner),
      this.#ownIncarnations.get(member.id) ?? 0,
    )
    if (member.incarnation > own) {
      const text = `${run.name} knows incarnation ${member.incarnation} of ${member.id}`
      this.#simulation.report('M3', `${text}, whose own incarnation is ${own}`)
    }
    if (change === 'dead' && owner !== undefined) {
      if (this.#gentleForMs() < aftereffectsMs) this.#simulation.count('death-of-the-unreachable')
      else this.#simulation.report('M2', `${run.name} declares the live member ${owner.name} dead`)
    }
  }

  readonly onVerdict = (): void => {
    const runs = this.#simulation.runs()
    for (const run of runs) {
      const { membership } = run.host.cluster
      for (const other of runs) {
        const status = other === run ? 'alive' : membership.get(other.id)?.status
        if (status === 'alive') continue
        this.#simulation.report('M4', `${run.name} still sees ${other.name} as ${status}`)
      }
      this.#checkDeaths(run)
    }
  }

  #checkDeaths(run: ProcessRun): void {
    if (this.#hasTimeLeft(run)) return
    for (const { id, status } of this.#undetectedCrashes(run)) {
      const text = `${run.name} still sees ${id} as ${status}`
      this.#simulation.report('M1', `${text}, although it has been down since the faults ended`)
    }
  }

  #undetectedCrashes(run: ProcessRun): Member[] {
    const runs = this.#simulation.runs()
    return heldLive(run).filter((member) => !runs.some(({ id }) => id === member.id))
  }

  /**
   * Each of n other members is probed within 2n − 1 intervals (SWIM §4.3); failing takes one more.
   */
  #hasTimeLeft(run: ProcessRun): boolean {
    const worst = this.#worst.get(run)
    if (worst === undefined || this.#faultsEndedAt === undefined) return false
    const { world, plan } = this.#simulation
    const intervals = 2 * worst.others * worst.multiplier + suspicionIntervals
    return world.now < this.#faultsEndedAt + intervals * plan.timing.probeIntervalMs
  }

  #notePace(run: ProcessRun): void {
    const { others = 0, multiplier = 1 } = this.#worst.get(run) ?? {}
    this.#worst.set(run, {
      others: Math.max(others, heldLive(run).length - 1),
      multiplier: Math.max(multiplier, run.host.cluster.membership.healthMultiplier),
    })
  }

  #ownIncarnation(run: ProcessRun): number {
    return run.host.cluster.membership.get(run.id)?.incarnation ?? 0
  }
}

/** Returns the members that the peer considers alive or suspect, including itself. */
function heldLive({ host }: ProcessRun): Member[] {
  return host.cluster.membership
    .members()
    .filter(({ status }) => status === 'alive' || status === 'suspect')
}
