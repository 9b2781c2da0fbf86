/**
 * E1: at most one leader per term. E2: a voter grants one vote per term, even across a crash and
 * restart, and only after the vote is durable. E5: a peer's term never goes back, and a peer sends
 * no message for a term before that term is durable.
 */

import type { ClusterNotice } from '@quorate/cluster'
import { decodeElectionMessage, decodeVote } from '@quorate/election'
import type { PeerId, StorageRecord, Term } from '@quorate/kernel'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import {
  electionComponent,
  readParts,
  readRelay,
  readStateTerm,
  relayComponent,
  stateComponent,
} from '../../scenarios/frame-reader.ts'
import type { Simulation } from '../../simulation.ts'

interface Durable {
  readonly term: Term
  readonly vote: PeerId | undefined
}

export class Terms implements Observer {
  readonly #simulation: Simulation
  readonly #leaders = new Map<string, PeerId>()
  readonly #votes = new Map<string, PeerId>()
  readonly #durable = new Map<PeerId, Durable>()
  readonly #spoken = new Map<PeerId, Term>()
  readonly #current = new Map<ProcessRun, Term>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onStart = (run: ProcessRun): void => {
    const { term } = run.host.cluster.election
    const spoken = this.#spoken.get(run.id) ?? 0
    if (term < spoken) {
      this.#simulation.report(
        'E5',
        `${run.name} starts in term ${term} after sending messages in term ${spoken}`,
      )
    }
  }

  readonly onStep = (run: ProcessRun): void => {
    const { term } = run.host.cluster.election
    const before = this.#current.get(run) ?? 0
    if (term === before) return
    if (term < before) {
      this.#simulation.report('E5', `${run.name} goes back from term ${before} to ${term}`)
    }
    this.#current.set(run, term)
  }

  readonly onEnd = (run: ProcessRun): void => {
    this.#current.delete(run)
  }

  readonly onRecords = (
    run: ProcessRun,
    records: readonly StorageRecord[],
    isDurable: boolean,
  ): void => {
    if (!isDurable) return
    for (const record of records) {
      if (record.type !== 'value' || record.name !== 'vote') continue
      const vote = decodeVote(record.bytes)
      if (vote !== undefined) this.#durable.set(run.id, { term: vote.term, vote: vote.vote })
    }
  }

  readonly onNotice = (run: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type !== 'role' || notice.role !== 'leader') return
    const { term } = notice
    const key = `${run.host.cluster.clusterId} ${term}`
    const leader = this.#leaders.get(key)
    if (leader !== undefined && leader !== run.id) {
      this.#simulation.report('E1', `${leader} and ${run.id} both lead term ${term}`)
    }
    this.#leaders.set(key, run.id)
    // A leader has counted its own vote.
    this.#voted(run, term, run.id)
  }

  readonly onFrame = (run: ProcessRun, to: PeerId | undefined, frame: Uint8Array): void => {
    for (const { component, message: bytes } of readParts(frame)) {
      if (component === stateComponent) {
        const spoken = readStateTerm(bytes)
        if (spoken !== undefined) this.#speaks(run, spoken)
      }
      const carried = component === relayComponent ? readRelay(bytes) : undefined
      if (carried !== undefined) this.onFrame(run, carried.to, carried.frame)
      if (component !== electionComponent) continue
      const message = decodeElectionMessage(bytes)
      if (message === undefined) continue
      const { type, term } = message
      if (type === 'pre-vote-request') continue
      // These replies repeat the request's term without adopting it.
      if (type === 'pre-vote' || type === 'answer' || type === 'prepared') continue
      if (type === 'vote' && !message.granted) continue
      this.#speaks(run, term)
      if (type === 'vote' && to !== undefined) this.#voted(run, term, to)
    }
  }

  #speaks(run: ProcessRun, term: Term): void {
    const durable = this.#durable.get(run.id)?.term ?? 0
    if (term > durable) {
      this.#simulation.report(
        'E5',
        `${run.name} sends a message in term ${term} while only term ${durable} is durable`,
      )
    }
    if (term > (this.#spoken.get(run.id) ?? 0)) this.#spoken.set(run.id, term)
  }

  #voted(run: ProcessRun, term: Term, candidate: PeerId): void {
    const key = `${run.id} ${term}`
    const before = this.#votes.get(key)
    if (before !== undefined && before !== candidate) {
      this.#simulation.report(
        'E2',
        `${run.name} votes for ${candidate} in term ${term}, after voting for ${before}`,
      )
    }
    this.#votes.set(key, candidate)
    const durable = this.#durable.get(run.id)
    if (durable?.term === term && durable.vote === candidate) return
    // A later term may be durable by now, in which case the vote was written before it.
    if (durable !== undefined && durable.term > term) return
    const text = durable === undefined ? 'nothing' : `${durable.vote} in term ${durable.term}`
    this.#simulation.report(
      'E2',
      `${run.name} uses its vote for ${candidate} in term ${term}, but its disk has ${text}`,
    )
  }
}
