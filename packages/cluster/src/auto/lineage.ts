/** Remembers which cluster this peer's data comes from, and tells the application of a replacement. */
import type { StepContext } from '../routing/step-context.ts'
import type { ClusterName, ReplacedNotice, ReplicaStatus } from '../wire/replica-status.ts'

export class Lineage {
  origin: ReplicaStatus['origin']
  #replaced: ReplacedNotice | undefined

  onRecovered(former: ClusterName | undefined, revision: number): void {
    if (former !== undefined) this.origin = { id: former.id, revision }
  }

  /** If a second replacement comes before the first was reported, the report covers both. */
  onReplaced(former: ClusterName | undefined, revision: number): void {
    if (former === undefined) return
    const keptRevision = this.origin?.id === former.id ? this.origin.revision : 0
    this.#replaced = {
      type: 'replaced',
      previous: this.#replaced?.previous ?? { cluster: former.id, epoch: former.epoch, revision },
      keptRevision: Math.min(keptRevision, this.#replaced?.keptRevision ?? keptRevision),
    }
  }

  report(context: StepContext): void {
    if (this.#replaced !== undefined) context.push(this.#replaced)
    this.#replaced = undefined
  }
}
