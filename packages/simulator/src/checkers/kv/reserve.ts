/**
 * S9: only coordination keys grow a full store, and they are refused only beyond the reserve. So no
 * write may come before the entry that enables the reserve.
 */
import type { ClusterNotice } from '@quorate/cluster'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import { describeOperation, type History, type Write } from '../../workload/history.ts'
import type { Oracle } from '../oracle.ts'

export class ReserveUse implements Observer {
  readonly #simulation: Simulation
  readonly #history: History
  readonly #oracle: Oracle
  /** The unanswered writes among the first `#asked` writes of the history. */
  #open: Write[] = []
  #asked = 0
  #hasNewResults = false
  #counted = 0

  constructor(simulation: Simulation, history: History, oracle: Oracle) {
    this.#simulation = simulation
    this.#history = history
    this.#oracle = oracle
  }

  readonly onNotice = (_run: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type === 'result') this.#hasNewResults = true
  }

  readonly onStep = (run: ProcessRun): void => {
    const { appliedIndex, tree } = run.host.cluster.state
    const { index, lastFullIndex, revision } = this.#oracle
    if (appliedIndex === index && index === lastFullIndex && tree.revision === revision + 1) {
      this.#simulation.report('S9', `${run.name} applies entry ${index}, which has no space`)
    }
    const { hasReserve, writesInReserve } = this.#oracle.space
    if (!hasReserve && this.#oracle.fates.size > 0) {
      this.#simulation.report('S9', 'a write was applied before the reserve was enabled')
    }
    for (; this.#counted < writesInReserve; this.#counted++) this.#simulation.count('reserve-used')
    if (!this.#hasNewResults) return
    this.#hasNewResults = false
    const { writes } = this.#history
    const open = [...this.#open, ...writes.slice(this.#asked)]
    this.#asked = writes.length
    this.#open = open.filter(({ result }) => result === undefined)
    for (const write of open) this.#check(write)
  }

  #check({ run, operation, number, result }: Write): void {
    const outcome = this.#oracle.fates.get(String(number))?.outcome
    if (result === undefined || outcome === undefined) return
    const isRefused = 'error' in result && result.error.code === 'store-full'
    const what = `${run.name}: ${describeOperation(operation)}`
    if (isRefused && outcome === 'ok') this.#simulation.report('S9', `${what} fits, but is refused`)
    else if (result.ok && outcome === 'store-full') {
      this.#simulation.report('S9', `${what} uses space that it may not use`)
    }
  }
}
