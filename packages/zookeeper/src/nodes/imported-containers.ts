/**
 * Deletes imported containers once they have been used again. An import leaves out ephemeral nodes,
 * and so empties the parent of every lock and latch. It gives such a container the longest time to live,
 * which copies of every release apply alike. Ending that container is therefore left to the gateways.
 */
import type { Instant } from '@quorate/kernel'
import { maxTtlMs, type NodeRecord, type Operation } from '@quorate/replicated-state'
import type { GatewayContext } from '../connections/context.ts'
import { containerScanEveryMs, recordsPerScanStep, sweepEveryMs } from '../limits.ts'

/** A deletion counts as this many records. */
const deletionCost = 64

export class ImportedContainers {
  /** When `step` has work. */
  dueAt: Instant | undefined
  readonly #context: GatewayContext
  #scan: Iterator<NodeRecord> | undefined
  /** The containers that the last and the current scan found empty, with their last child's revision. */
  #emptyBefore = new Map<string, number>()
  #empty = new Map<string, number>()

  constructor(context: GatewayContext) {
    this.#context = context
  }

  /** Looks at some of the records, if that is due. */
  step(now: Instant): void {
    this.dueAt ??= now + containerScanEveryMs
    if (now < this.dueAt) return
    const { copy, options } = this.#context
    if (options.peer.isSessionHeld && copy.tree.nextExpiry !== undefined) {
      this.#scan ??= copy.records.walk()
      this.dueAt = now + sweepEveryMs
      if (!this.#continue(this.#scan)) return
    }
    this.#scan = undefined
    this.#emptyBefore = this.#empty
    this.#empty = new Map()
    this.dueAt = now + containerScanEveryMs
  }

  /** Returns whether the scan has ended. */
  #continue(scan: Iterator<NodeRecord>): boolean {
    for (let left = recordsPerScanStep; left > 0 && !this.#context.isFull; left--) {
      const { done, value: record } = scan.next()
      if (done === true) return true
      // A restored zxid lasts until a child is created or deleted.
      const isUsed = record.lingers === 'container' && record.zxids?.childrenChanged === undefined
      if (isUsed && this.#deleteIfIdle(record)) left -= deletionCost
    }
    return false
  }

  #deleteIfIdle({ path, childrenChanged }: NodeRecord): boolean {
    const { tree } = this.#context.copy
    const key = tree.get(path)
    if (key?.ttlMs !== maxTtlMs || tree.hasChildren(path)) return false
    this.#empty.set(path, childrenChanged)
    if (this.#emptyBefore.get(path) !== childrenChanged) return false
    // If it is refused, a client has used the container, or another gateway has deleted it.
    this.#context.submit(deletionOf(path, key.revision), () => {})
    return true
  }
}

/**
 * Deletes a key unless it has changed or has a child. Only the creation of an ephemeral key is refused
 * because of a child, so the transaction creates one and deletes it again.
 */
export function deletionOf(path: string, revision: number): Operation {
  return {
    type: 'transaction',
    steps: [
      { type: 'check-revision', path, revision },
      { type: 'delete', path },
      { type: 'create', path, value: new Uint8Array(0), ephemeral: true },
      { type: 'delete', path },
    ],
  }
}
