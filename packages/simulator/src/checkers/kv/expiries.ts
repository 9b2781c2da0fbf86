/**
 * S6: a key with a time to live does not expire before that time has passed since it was last set,
 * in true time and within the drift bound, across leader changes. It expires soon afterwards, once
 * one leader has led for that long. Other checkers compare expiries with the log; this one uses
 * true time, which no peer can read.
 */

import type { ClusterNotice } from '@quorate/cluster'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import type { History } from '../../workload/history.ts'
import { chronySlew } from '../../world/clock.ts'
import type { Oracle, OracleKey } from '../oracle.ts'

/** Extra time that the last leader may take to expire a key after all faults have ended. */
const graceMs = 2_000

export class Expiries implements Observer {
  readonly #simulation: Simulation
  readonly #history: History
  readonly #oracle: () => Oracle
  /** When a peer last became leader. */
  #ledSince = 0

  constructor(simulation: Simulation, history: History, oracle: () => Oracle) {
    this.#simulation = simulation
    this.#history = history
    this.#oracle = oracle
  }

  /**
   * The oracle calls this when it first learns that the key has expired. The write that started its
   * time cannot have been appended before it was submitted.
   */
  onExpired({ path, timedBy, ttlMs = 0 }: OracleKey): void {
    const { world } = this.#simulation
    this.#simulation.count('key-expired')
    const write = this.#history.writeOf(timedBy.value)
    if (write === undefined) return
    const livedMs = world.now - write.calledAt
    if (livedMs >= ttlMs / (1 + chronySlew)) return
    const text = `${path} expired ${livedMs.toFixed(1)} ms after write ${write.number} was submitted`
    this.#simulation.report('S6', `${text}, its time to live is ${ttlMs} ms`)
  }

  readonly onNotice = (_run: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type === 'role' && notice.role === 'leader') {
      this.#ledSince = this.#simulation.world.now
    }
  }

  readonly onVerdict = (): void => {
    const { world } = this.#simulation
    const oracle = this.#oracle()
    for (const { path, ttlMs, timedBy } of oracle.keys.values()) {
      if (ttlMs === undefined) continue
      const changedAt = oracle.at(timedBy.revision)?.committedAt ?? 0
      const passedMs = world.now - Math.max(changedAt, this.#ledSince)
      if (passedMs <= ttlMs / (1 - chronySlew) + graceMs) continue
      const text = `${path} still exists ${passedMs.toFixed(1)} ms after it was last set, or after the last election`
      this.#simulation.report('S6', `${text}, its time to live is ${ttlMs} ms`)
    }
  }
}
