/**
 * C1: consecutive voter sets in a log, committed or not, differ by one voter, so their majorities
 * intersect. A leader changes the voters only after it has committed the previous change and an
 * entry of its own term. Otherwise two concurrent changes, by one leader or by two, could produce
 * disjoint majorities. There are two exceptions:
 * - A sole voter may add several voters at once. It is the whole old majority, and it stores the
 *   new set before any other peer hears of it, so it never decides alone again.
 * - A forced recovery starts the next epoch with one voter, under a new cluster id.
 */

import type { ClusterNotice } from '@quorate/cluster'
import type { PeerId } from '@quorate/kernel'
import { type Configuration, epochOf } from '@quorate/replicated-state'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'

interface Placed {
  readonly index: number
  readonly term: number
  readonly configuration: Configuration
}

export class VoterSets implements Observer {
  readonly #simulation: Simulation

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onNotice = (run: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type !== 'configuration') return
    const placed = configurationsOf(run)
    for (const [i, next] of placed.entries()) {
      const before = placed[i - 1]
      if (before !== undefined) this.#compare(run, before, next)
    }
    const made = placed.at(-1)
    if (made !== undefined) this.#judge(run, made, placed.at(-2))
  }

  #compare(run: ProcessRun, before: Placed, next: Placed): void {
    if (isRecovery(before.configuration, next.configuration)) return
    const [old, now] = [before.configuration.voters, next.configuration.voters]
    const [removed, added] = [missing(old, now).length, missing(now, old).length]
    const isOfSoleVoter = old.length === 1 && removed === 0
    if (removed + added <= 1 || isOfSoleVoter) return
    this.#simulation.report(
      'C1',
      `${run.name}: the voters at ${before.index} are ${old.join(' ')}, at ${next.index} ${now.join(' ')}`,
    )
  }

  /** Checks a configuration that the leader of its term has just appended. */
  #judge(run: ProcessRun, made: Placed, before: Placed | undefined): void {
    const { election, state } = run.host.cluster
    const isMaker = election.role === 'leader' && election.term === made.term
    if (!isMaker || made.index !== state.log.last.index) return
    const { commitIndex } = state
    if (before !== undefined && before.index > commitIndex) {
      const text = `changes the voters at ${made.index} before the change at ${before.index} is committed`
      this.#simulation.report('C1', `${run.name} ${text}`)
    }
    if (state.log.term(commitIndex) !== made.term) {
      const text = `changes the voters at ${made.index} before an entry of its term is committed`
      this.#simulation.report('C1', `${run.name} ${text}`)
    }
  }
}

function isRecovery(before: Configuration, next: Configuration): boolean {
  const isNext = epochOf(next) === epochOf(before) + 1
  return isNext && next.foundingId !== before.foundingId && next.voters.length === 1
}

function configurationsOf(run: ProcessRun): Placed[] {
  const { log } = run.host.cluster.state
  const placed: Placed[] = []
  for (let index = Math.max(1, log.first); index <= log.last.index; index++) {
    const entry = log.entry(index)
    if (entry?.type !== 'configuration') continue
    placed.push({ index, term: entry.term, configuration: entry.configuration })
  }
  return placed
}

function missing(from: readonly PeerId[], others: readonly PeerId[]): PeerId[] {
  return from.filter((peer) => !others.includes(peer))
}
