/**
 * L5: whatever disks go back in time, no peer mixes two histories or drops a committed entry.
 * The checker does not look at the identities of terms.
 */
import { decodeEntry, type ReplicatedState } from '@quorate/replicated-state'
import type { Observer } from '../../observe/observer.ts'
import { dispatch, type ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import { Outvoted } from '../outvoted.ts'
import { falseAlarms } from './false-alarms.ts'

interface Seen {
  last: unknown
  appliedIndex: number
  /** The keys that it knows to be committed, each with the index from which it must have it. */
  readonly keys: Map<string, number>
}

export class Histories implements Observer {
  readonly #simulation: Simulation
  readonly #seen = new Map<ProcessRun, Seen>()
  /** For each entry, the entries after which a leader has appended it. */
  readonly #predecessors = new Map<string, Set<string>>()
  readonly #written: string[] = []
  readonly #applied = new Set<string>()

  /** Replaces the other checkers, which assume one history. */
  constructor(simulation: Simulation) {
    this.#simulation = simulation
    simulation.unwatchAll(['L5', 'L6', 'P1', 'R1'])
    simulation.watch(this, falseAlarms(simulation), new Outvoted(simulation))
    for (const run of simulation.runs()) this.onStart(run)
  }

  /** Writes a new key that is never deleted, and returns its path. */
  write(run: ProcessRun): string {
    const path = `/h/${this.#written.length}`
    const id = 1e9 + this.#written.push(path)
    const operation = { type: 'set', path, value: new Uint8Array(0) } as const
    dispatch(run, { type: 'operate', operations: [{ id, operation }] })
    return path
  }

  /** Those of the written keys that the peer has applied. */
  keysOf(run: ProcessRun): string[] {
    const { tree } = run.host.cluster.state.replica
    return this.#written.filter((path) => tree.get(path) !== undefined)
  }

  readonly onStart = (run: ProcessRun): void => {
    const { log } = run.host.cluster.state
    const keys = new Map(this.keysOf(run).map((path) => [path, 0]))
    let commit = 0
    for (let { index } = log.last; index >= log.first; index--) {
      const { entry, commit: recorded = 0 } = decodeEntry(bytesAt(log, index)) ?? {}
      commit = Math.max(commit, recorded)
      if (index > commit || entry?.type !== 'operation' || entry.operation.type !== 'set') continue
      if (this.#applied.has(entry.operation.path)) keys.set(entry.operation.path, index)
    }
    this.#seen.set(run, { last: undefined, appliedIndex: 0, keys })
  }

  readonly onEnd = (run: ProcessRun): void => void this.#seen.delete(run)

  readonly onStep = (run: ProcessRun): void => {
    const seen = this.#seen.get(run)
    const { log, appliedIndex } = run.host.cluster.state
    // A peer that sets its data aside has an empty log.
    if (seen === undefined || log.last.index === 0) return
    if (log.last !== seen.last) this.#checkOrder(run, seen.appliedIndex)
    if (appliedIndex !== seen.appliedIndex) this.#checkKeys(run, seen)
    Object.assign(seen, { last: log.last, appliedIndex })
  }

  #checkOrder(run: ProcessRun, after: number): void {
    const { state, election } = run.host.cluster
    const { log } = state
    for (let index = Math.max(log.first, after) + 1; index <= log.last.index; index++) {
      const entry = `${index}: ${bytesAt(log, index).subarray(0, 64)}`
      const previous = bytesAt(log, index - 1)
        .subarray(0, 64)
        .join()
      const known = this.#predecessors.get(entry)
      if (election.role === 'leader' && log.term(index) === election.term) {
        this.#predecessors.set(entry, (known ?? new Set<string>()).add(previous))
      } else if (known?.has(previous) === false) {
        this.#simulation.report('L5', `${run.name} has entry ${index} after one of another history`)
      }
    }
  }

  #checkKeys(run: ProcessRun, { keys }: Seen): void {
    const held = new Set(this.keysOf(run))
    for (const [path, index] of keys) {
      if (held.has(path) || index > run.host.cluster.state.appliedIndex) continue
      this.#simulation.report('L5', `${run.name} has dropped the committed key ${path}`)
    }
    for (const path of held) {
      keys.set(path, 0)
      this.#applied.add(path)
    }
  }
}

function bytesAt(log: ReplicatedState['log'], index: number): Uint8Array {
  return log.slice(index, 0, 1)[0]?.bytes ?? new Uint8Array(0)
}
