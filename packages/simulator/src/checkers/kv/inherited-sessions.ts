/**
 * S2, at an election: the new leader will not end a session before its holder's deadline. The
 * checker in `sessions.ts` sees a wrong bound only if the holder then stays cut off. This one sees
 * it at every election, although the holder usually renews in time.
 */
import type { ClusterNotice } from '@quorate/cluster'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'

export class InheritedSessions implements Observer {
  readonly #simulation: Simulation

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onNotice = (leader: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type !== 'role' || notice.role !== 'leader') return
    for (const holder of this.#simulation.runs()) {
      const { clusterId, election } = holder.host.cluster
      // A peer that late votes have elected commits nothing if a later leader has renewed sessions.
      const isComparable =
        clusterId === leader.host.cluster.clusterId && election.term <= notice.term
      if (isComparable) this.#compare(leader, holder)
    }
  }

  #compare(leader: ProcessRun, holder: ProcessRun): void {
    const { session } = holder.host.cluster.state
    const expiresAt = session && leader.host.cluster.state.leading?.expiresAt(session.handle)
    if (expiresAt === undefined || !holder.host.isSessionHeld) return
    // The holder's deadline allows for the drift of both clocks, so their readings can be compared.
    const heldMs = (holder.host.sessionDeadline ?? 0) - holder.process.clock.now()
    const grantedMs = expiresAt - leader.process.clock.now()
    if (heldMs <= grantedMs) return
    const granted = `${leader.name} would end the session of ${holder.name} in ${grantedMs.toFixed(1)} ms`
    this.#simulation.report('S2', `${granted}, but its holder has ${heldMs.toFixed(1)} ms left`)
  }
}
