/**
 * L1: two logs agree on every entry that both have committed, and entries with the same index and
 * term are identical. L2: committed entries never change. E4: a new leader's log holds every
 * committed entry. The other checkers are fed from this record of committed entries.
 */

import type { ClusterNotice } from '@quorate/cluster'
import type { StorageRecord, Term } from '@quorate/kernel'
import { decodeEntry, type Entry, epochOf } from '@quorate/replicated-state'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'

interface Known {
  readonly term: Term
  readonly entry: Entry
  readonly bytes: Uint8Array
}

interface Committed extends Known {
  /** The term of the first peer that knew the entry was committed. */
  readonly committedIn: Term
}

/** What the checker has seen of the log of one process run. */
interface Seen {
  /** Terms by index, kept because the step that commits an entry may also compact it. */
  readonly terms: Term[]
  lastTerm: Term
  lastIndex: number
  commitIndex: number
  /** The term in which the peer was leader after its last step. */
  ledIn?: number | undefined
}

export class LogChecker implements Observer {
  readonly #simulation: Simulation
  readonly #committed: (entry: Entry, index: number) => void
  /** Keyed by index and term. */
  readonly #entries = new Map<string, Known>()
  /** The committed entries by index, starting at 1. */
  readonly #committedEntries: (Committed | undefined)[] = [undefined]
  readonly #seen = new Map<ProcessRun, Seen>()

  /** Calls `committed` once for every committed entry, in order. */
  constructor(simulation: Simulation, committed: (entry: Entry, index: number) => void) {
    this.#simulation = simulation
    this.#committed = committed
  }

  get lastIndex(): number {
    return this.#committedEntries.length - 1
  }

  readonly onStart = (run: ProcessRun): void => {
    this.#seen.set(run, { terms: [], lastTerm: 0, lastIndex: 0, commitIndex: 0 })
    this.onStep(run)
  }

  readonly onEnd = (run: ProcessRun): void => {
    this.#seen.delete(run)
  }

  /**
   * A sole voter may append, commit and compact in one step. Such entries never appear in its log
   * between steps, so the checker reads them from its disk writes.
   */
  readonly onRecords = (
    run: ProcessRun,
    records: readonly StorageRecord[],
    isDurable: boolean,
  ): void => {
    const seen = this.#seen.get(run)
    if (isDurable || seen === undefined) return
    for (const record of records) {
      const encoded = record.type === 'entry' ? decodeEntry(record.bytes) : undefined
      if (record.type !== 'entry' || encoded === undefined) continue
      seen.terms[record.index] = encoded.entry.term
      this.#note(run, record.index, encoded)
    }
  }

  readonly onStep = (run: ProcessRun): void => {
    const seen = this.#seen.get(run)
    if (seen === undefined) return
    const { state } = run.host.cluster
    const { term, index } = state.log.last
    if (index !== seen.lastIndex || term !== seen.lastTerm) this.#readTail(run, seen)
    if (state.commitIndex !== seen.commitIndex) this.#readCommitted(run, seen)
    const { election } = run.host.cluster
    seen.ledIn = election.role === 'leader' ? election.term : undefined
  }

  readonly onNotice = (run: ProcessRun, notice: ClusterNotice): void => {
    // The snapshot may have replaced the entries that the checker has seen.
    if (notice.type === 'installed') this.#forget(run)
    // After a forced recovery the log continues under a new cluster id, so read it again.
    if (notice.type === 'configuration' && epochOf(notice.configuration) > 1) this.#forget(run)
    if (notice.type !== 'role' || notice.role !== 'leader') return
    const { log } = run.host.cluster.state
    for (let index = Math.max(1, log.first); index <= this.lastIndex; index++) {
      const committed = this.#committedEntries[index]
      if (committed === undefined || log.term(index) === committed.term) continue
      // A leader elected late, in an outdated term, may lack entries that later terms committed.
      if (committed.committedIn >= notice.term) continue
      this.#simulation.report(
        'E4',
        `${run.name} leads term ${notice.term} without the committed entry ${index}: ` +
          `its entry has term ${log.term(index)}, the committed one has term ${committed.term}`,
      )
      return
    }
  }

  #forget(run: ProcessRun): void {
    const seen = this.#seen.get(run)
    if (seen !== undefined) this.#seen.set(run, { ...seen, terms: [], lastIndex: 0 })
  }

  #readTail(run: ProcessRun, seen: Seen): void {
    const { log } = run.host.cluster.state
    seen.lastTerm = log.last.term
    seen.lastIndex = log.last.index
    for (let index = log.last.index; index >= Math.max(1, log.first); index--) {
      const entry = log.entry(index)
      if (entry === undefined || seen.terms[index] === entry.term) return
      seen.terms[index] = entry.term
      const bytes = log.slice(index, 0, 1)[0]?.bytes
      if (bytes !== undefined) this.#note(run, index, { entry, bytes })
    }
  }

  #note(run: ProcessRun, index: number, { entry, bytes }: Pick<Known, 'entry' | 'bytes'>): void {
    const key = `${run.host.cluster.clusterId} ${index} ${entry.term}`
    const known = this.#entries.get(key)
    if (known === undefined) this.#entries.set(key, { term: entry.term, entry, bytes })
    else if (!isEqual(known.bytes, bytes)) {
      const text = `entry ${index} of term ${entry.term} differs between peers`
      this.#simulation.report('L1', `${text}: ${JSON.stringify([known.entry, entry])}`)
    }
  }

  #readCommitted(run: ProcessRun, seen: Seen): void {
    const { state, clusterId } = run.host.cluster
    if (state.commitIndex < seen.commitIndex) {
      this.#simulation.report('L2', `the commit index of ${run.name} goes back`)
    }
    const base = state.log.first - 1
    const { role, term: ownTerm } = run.host.cluster.election
    // A leader may commit, compact and transfer leadership in one step. It never truncates in its
    // own term.
    const isLeader = role === 'leader' || seen.ledIn === ownTerm
    for (let index = seen.commitIndex + 1; index <= state.commitIndex; index++) {
      // A follower may truncate, append, commit and compact in one step. The term of the last
      // compacted entry is still known, and it vouches for the entries before it.
      const isKnown = index > base || isLeader
      const term =
        isKnown || index === base ? (state.log.term(index) ?? seen.terms[index]) : undefined
      // A snapshot covers this entry, and another checker compares the snapshot's contents.
      if (term === undefined) continue
      const known = this.#entries.get(`${clusterId} ${index} ${term}`)
      if (known !== undefined) this.#check(run, index, known)
    }
    seen.commitIndex = state.commitIndex
  }

  #check(run: ProcessRun, index: number, known: Known): void {
    const committed = this.#committedEntries[index]
    if (committed === undefined) {
      if (index !== this.#committedEntries.length) {
        this.#simulation.report(
          'L2',
          `${run.name} commits entry ${index} when ${this.lastIndex} was the last one known`,
        )
        return
      }
      this.#committedEntries.push({ ...known, committedIn: run.host.cluster.election.term })
      this.#committed(known.entry, index)
      return
    }
    if (committed.term === known.term) return
    this.#simulation.report(
      'L2',
      `${run.name} commits entry ${index} of term ${known.term}, but the committed one has term ${committed.term}`,
    )
  }
}

function isEqual(a: Uint8Array, b: Uint8Array): boolean {
  return a === b || (a.length === b.length && a.every((byte, i) => byte === b[i]))
}
