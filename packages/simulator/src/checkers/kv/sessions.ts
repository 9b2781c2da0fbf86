/**
 * S2: the holder's own deadline passes before the cluster may give its keys away. Other peers can
 * act on a session's end as soon as it is known to be committed. From then on the holder must not
 * consider the session valid, unless it closed the session itself.
 */

import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import type { Ending, OracleSession } from '../oracle.ts'

export class SessionEnds implements Observer {
  readonly #simulation: Simulation
  /** For each process run, the last session that ended without its holder closing it. */
  readonly #ended = new Map<ProcessRun, OracleSession>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  /** Called by the oracle. */
  onEnded(session: OracleSession, ending: Ending): void {
    this.#simulation.count(`session-${ending}`)
    const holder = this.#holder(session)
    if (holder === undefined || ending === 'closed') return
    this.#ended.set(holder, session)
    this.onStep(holder)
  }

  /** Checking after each step is enough: only a step can make a session valid for its holder. */
  readonly onStep = (run: ProcessRun): void => {
    const session = this.#ended.get(run)
    if (session === undefined) return
    const { host, process } = run
    const own = host.cluster.state.session
    if (own?.id.number !== session.number || !host.isSessionHeld) return
    const leftMs = (host.sessionDeadline ?? 0) - process.clock.now()
    const left = `${leftMs.toFixed(1)} ms of its own clock left`
    this.#simulation.report(
      'S2',
      `session ${session.handle} of ${run.name} has ended, but its holder has ${left}`,
    )
  }

  readonly onEnd = (run: ProcessRun): void => {
    this.#ended.delete(run)
  }

  /**
   * Returns the process run that opened the session, if it is still alive. That includes a paused
   * or suspended process, which is judged by what it would see on resuming.
   */
  #holder({ peer, nonce }: OracleSession): ProcessRun | undefined {
    return this.#simulation
      .runs()
      .find(({ id, process }) => id === peer && process.boot.nonce === nonce)
  }
}
