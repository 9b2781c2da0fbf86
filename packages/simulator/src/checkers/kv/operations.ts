/**
 * S3: every operation is applied at most once, and its result is reported correctly. An operation
 * reported as applied is in the log with that result; one reported as refused or not applied never
 * takes effect. L4: at the end, every live peer has every acknowledged write.
 */
import type { ClusterNotice } from '@quorate/cluster'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import {
  counters,
  describeOperation,
  firstValueOf,
  type History,
  textOf,
  type Write,
} from '../../workload/history.ts'
import type { OperationOutcome, Oracle, Revision } from '../oracle.ts'

export class Operations implements Observer {
  readonly #simulation: Simulation
  readonly #history: History
  readonly #oracle: Oracle
  /** The unanswered writes among the first `#asked` writes of the history. */
  #open: Write[] = []
  #asked = 0
  #hasNewResults = false
  #writtenUpTo = 0
  readonly #written = new Map<string, number>()

  constructor(simulation: Simulation, history: History, oracle: Oracle) {
    this.#simulation = simulation
    this.#history = history
    this.#oracle = oracle
  }

  readonly onNotice = (_run: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type === 'result') this.#hasNewResults = true
  }

  readonly onStep = (): void => {
    this.#readRevisions()
    if (!this.#hasNewResults) return
    this.#hasNewResults = false
    const { writes } = this.#history
    const open = [...this.#open, ...writes.slice(this.#asked)]
    this.#asked = writes.length
    this.#open = open.filter(({ result }) => result === undefined)
    for (const write of open) if (write.result !== undefined) this.#check(write)
  }

  readonly onVerdict = (): void => {
    for (const write of this.#history.writes) {
      if (write.result !== undefined) this.#check(write)
    }
    for (const run of this.#simulation.runs()) {
      const { revision } = run.host.cluster.state.tree
      const lost = this.#history.writes.find(
        ({ result }) => result?.ok === true && result.revision > revision,
      )
      if (lost === undefined) continue
      const text = `${run.name} ends at revision ${revision}, without the acknowledged`
      this.#simulation.report('L4', `${text} ${describeOperation(lost.operation)}`)
    }
  }

  /** Checks that no value is written twice. */
  #readRevisions(): void {
    while (this.#writtenUpTo < this.#oracle.revision) {
      this.#writtenUpTo = Math.max(this.#writtenUpTo + 1, this.#oracle.base)
      const changes = this.#oracle.at(this.#writtenUpTo)?.batch.changes ?? []
      for (const { type, value, path } of changes) {
        if (type === 'delete' || path.startsWith(`${counters}/`)) continue
        const written = textOf(value)
        const before = this.#written.get(written)
        this.#written.set(written, this.#writtenUpTo)
        if (before === undefined) continue
        const text = `${path} = ${written} is applied at revision ${before}`
        this.#simulation.report('S3', `${text} and again at ${this.#writtenUpTo}`)
      }
    }
  }

  #check(write: Write): void {
    const { operation, result, number } = write
    if (result === undefined || 'unknown' in result) return
    if (!result.ok) {
      this.#checkRefusal(write)
      return
    }
    const reported = JSON.stringify(result.keys)
    const isSame = (fate: OperationOutcome) =>
      fate.outcome === 'ok' &&
      fate.revision === result.revision &&
      JSON.stringify(fate.keys) === reported
    const fate = this.#oracle.fates.get(String(number))
    const isTrue =
      firstValueOf(operation) === undefined
        ? this.#oracle.deletions.some((one) => isSame(one))
        : fate !== undefined && isSame(fate)
    if (isTrue) return
    this.#simulation.report('S3', this.#describe(write, this.#oracle.at(result.revision)))
  }

  #checkRefusal(write: Write): void {
    const revision = this.#written.get(String(write.number))
    if (revision !== undefined) {
      this.#simulation.report('S3', this.#describe(write, this.#oracle.at(revision)))
      return
    }
    const fate = this.#oracle.fates.get(String(write.number))
    if (fate === undefined) return
    const { result } = write
    const error = result !== undefined && 'error' in result ? result.error : undefined
    if (error?.code === fate.outcome && error.step === fate.step) return
    this.#simulation.report('S3', `${this.#describe(write, undefined)}, which was ${fate.outcome}`)
  }

  #describe({ run, operation, result, number }: Write, revision: Revision | undefined): string {
    const log = revision === undefined ? 'nothing' : JSON.stringify(revision.batch)
    const reported = JSON.stringify(result)
    const what = `${describeOperation(operation)} (${number})`
    return `${run.name} reports ${reported} for ${what}; the log has ${log}`
  }
}
