/** Hashes this peer's keys for as long as other peers ask. All requests share one scan. */
import type { Instant } from '@quorate/kernel'
import { KeysHash } from '@quorate/replicated-state'
import type { ClusterInput } from '../contract/cluster.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { HashReply } from '../wire/generated/admin.js'

/** Longer than the slowest round of `quorate doctor`. */
const idleMs = 12_000

/** How often the latest writes are hashed once the scan is done. */
const lookEveryMs = 10

type State = Pick<ClusterParts['state'], 'replica' | 'appliedIndex' | 'commitIndex'>

export class OwnHash implements Component {
  readonly routine = ['onInput'] as const
  readonly #state: State
  #hash: KeysHash | undefined
  #until: Instant = 0
  #workAt: Instant = 0

  constructor(state: State) {
    this.#state = state
  }

  answer(index: number, now: Instant): HashReply {
    const { replica, appliedIndex, commitIndex } = this.#state
    // A snapshot replaces the copy.
    if (this.#hash?.copy !== replica) this.#close()
    // Below the commit index, an entry may be half applied.
    if (this.#hash === undefined && appliedIndex > 0 && appliedIndex === commitIndex) {
      this.#hash = new KeysHash(replica)
      this.#hash.work()
      this.#workAt = now + 1
    }
    this.#until = now + idleMs
    const hash = this.#hash?.at(index)
    const { firstIndex = 0, isScanning = false } = this.#hash ?? {}
    return { index, firstIndex, isScanning, ...(hash !== undefined && { hash }) }
  }

  deadline(): Instant | undefined {
    return this.#hash && this.#workAt
  }

  /**
   * Hashes only on a tick, which comes once per event-loop iteration. A slice outlasts the pause
   * after it, so `work` would run one for each waiting message, and hold up the heartbeats.
   */
  onInput({ type }: ClusterInput, now: Instant): void {
    if (this.#hash === undefined || type !== 'tick' || now < this.#workAt) return
    this.#hash.work()
    this.#workAt = now + (this.#hash.hasWork ? 1 : lookEveryMs)
    if (this.#hash.isOutrun || now >= this.#until) this.#close()
  }

  #close(): void {
    this.#hash?.close()
    this.#hash = undefined
  }
}
