/**
 * Z3: a lease lasts for its timeout after each confirmed renewal was sent, within the drift bound.
 * A client is told that its session has expired only after the lease has ended.
 * Z4: the client gives up first. It does so two thirds of the timeout after the gateway last wrote to
 * it. All times are true times, and no client closes its session.
 */

import type { ClusterNotice } from '@quorate/cluster'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import { chronySlew } from '../../world/clock.ts'

interface Known {
  timeoutMs: number
  renewedAt: number
  writtenAt: number
  endedAt: number
}

export class LeaseEnds implements Observer {
  readonly #simulation: Simulation
  readonly #askedAt = new Map<number, number>()
  readonly #leases = new Map<number, Known>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  onAsked(renewal: number): void {
    this.#askedAt.set(renewal, this.#simulation.world.now)
  }

  onWritten(lease: number, at: number): void {
    this.#update(lease, (known) => ({ writtenAt: Math.max(known.writtenAt, at) }))
  }

  onToldExpired(lease: number): void {
    if (this.#leases.get(lease)?.endedAt !== Number.POSITIVE_INFINITY) return
    this.#simulation.report('Z3', `lease ${lease} has not ended, but its client was told so`)
  }

  readonly onNotice = (_run: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type === 'result' && notice.result.ok && notice.result.lease?.granted) {
      const { lease, timeoutMs } = notice.result.lease.granted
      this.#update(lease, () => ({ timeoutMs }))
    } else if (notice.type === 'lease' && notice.attachment === 0) {
      const { now } = this.#simulation.world
      this.#update(notice.lease, (known) => ({ endedAt: Math.min(known.endedAt, now) }))
    } else if (notice.type === 'leases-renewed') {
      const askedAt = this.#askedAt.get(notice.id) ?? Number.NEGATIVE_INFINITY
      for (const { lease } of notice.attachments) {
        this.#update(lease, (known) => ({ renewedAt: Math.max(known.renewedAt, askedAt) }))
      }
    }
  }

  #update(lease: number, change: (known: Known) => Partial<Known>): void {
    const never = Number.NEGATIVE_INFINITY
    const unknown = { timeoutMs: 0, renewedAt: never, writtenAt: never, endedAt: -never }
    const before = this.#leases.get(lease) ?? unknown
    const known = { ...before, ...change(before) }
    this.#leases.set(lease, known)
    const { timeoutMs, renewedAt, writtenAt, endedAt } = known
    const ended = (since: number) =>
      `lease ${lease} of ${timeoutMs} ms ended ${(endedAt - since).toFixed(0)} ms after`
    if (endedAt < renewedAt + timeoutMs / (1 + chronySlew)) {
      this.#simulation.report('Z3', `${ended(renewedAt)} a renewal`)
    }
    if (endedAt < writtenAt + (2 * timeoutMs) / 3) {
      this.#simulation.report('Z4', `${ended(writtenAt)} its client last heard from a gateway`)
    }
  }
}
