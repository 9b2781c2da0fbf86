/** This peer's promises to stay idle while another replica tries to start a cluster. */
import type { Instant, PeerId } from '@quorate/kernel'
import { type ClusterName, isNewer, type ReplicaStatus } from '../wire/replica-status.ts'

export class IdlePromises {
  /** For each claimant, the end of the promise and the cluster that the claimant had then. */
  readonly #given = new Map<
    PeerId,
    { readonly until: Instant; readonly cluster: ClusterName | undefined }
  >()
  #until: Instant = Number.NEGATIVE_INFINITY

  get until(): Instant {
    return this.#until
  }

  give({ id, cluster }: ReplicaStatus, now: Instant, forMs: number): void {
    for (const [claimant, { until }] of this.#given) if (until <= now) this.#given.delete(claimant)
    const until = Math.max(now + forMs, this.#given.get(id)?.until ?? now)
    this.#given.set(id, { until, cluster })
    this.#until = Math.max(this.#until, until)
  }

  /** Ends the promises to those claimants that have since become voters of this newer cluster. */
  release(joined: ClusterName, voters: readonly PeerId[]): void {
    for (const voter of voters) {
      const given = this.#given.get(voter)
      const hasMoved = given?.cluster?.id !== joined.id && isNewer(joined, given?.cluster)
      if (hasMoved) this.#given.delete(voter)
    }
    this.#until = Math.max(...Array.from(this.#given.values(), ({ until }) => until))
  }
}
