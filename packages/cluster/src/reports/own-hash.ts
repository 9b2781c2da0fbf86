/** Hashes this peer's keys for as long as other peers ask. All requests share one scan. */
import type { Instant } from '@quorate/kernel'
import { KeysHash } from '@quorate/replicated-state'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { HashReply } from '../wire/generated/admin.js'

/** Longer than the slowest round of `quorate doctor`. */
const idleMs = 12_000

/** A write is no news, so the component has to look for changes. */
const lookEveryMs = 10

type State = Pick<ClusterParts['state'], 'replica' | 'appliedIndex' | 'commitIndex'>

export class OwnHash implements Component {
  readonly #state: State
  #hash: KeysHash | undefined
  #until: Instant = 0
  #workAt: Instant = 0

  constructor(state: State) {
    this.#state = state
  }

  answer(index: number, now: Instant): HashReply {
    const { replica, appliedIndex, commitIndex } = this.#state
    // Below the commit index, an entry may be half applied.
    if (appliedIndex > 0 && appliedIndex === commitIndex) this.#hash ??= new KeysHash(replica)
    this.#until = now + idleMs
    this.work(now)
    const hash = this.#hash?.at(index)
    const { firstIndex = 0, isScanning = false } = this.#hash ?? {}
    return { index, firstIndex, isScanning, ...(hash !== undefined && { hash }) }
  }

  deadline(): Instant | undefined {
    return this.#hash && this.#workAt
  }

  work(now: Instant): void {
    const hash = this.#hash
    if (hash === undefined) return
    // A snapshot replaces the replica. The next request starts again.
    const isReplaced = hash.replica !== this.#state.replica
    if (now < this.#workAt && !isReplaced) return
    if (isReplaced || hash.isOutrun || now >= this.#until) {
      hash.close()
      this.#hash = undefined
    } else hash.work()
    this.#workAt = now + (hash.hasWork ? 1 : lookEveryMs)
  }
}
