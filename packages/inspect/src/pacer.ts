/** Keeps the reads of the dashboard and the metrics from delaying the peer, which shares their event loop. */
import { performance } from 'node:perf_hooks'
import { realTime } from '@quorate/peer'
import type { CopyView } from './outage/copy-view.ts'

/** What a view needs to read the copy. It awaits `pace` before each small step. */
export interface Reading {
  readonly peer: CopyView
  readonly pace: () => Promise<void>
}

/** All requests together work for this long, and then pause for as long. */
const sliceMs = 4

export class Pacer {
  #slice: { readonly endsAt: number; readonly next: Promise<void> } | undefined

  /** Resolves when the caller may take another step. Rejects once `signal` has aborted. */
  async pace(signal?: AbortSignal): Promise<void> {
    while (this.#slice !== undefined && performance.now() >= this.#slice.endsAt) {
      await this.#slice.next
    }
    signal?.throwIfAborted()
    if (this.#slice !== undefined) return
    const { promise, resolve } = Promise.withResolvers<void>()
    this.#slice = { endsAt: performance.now() + sliceMs, next: promise }
    realTime.setTimeout(() => {
      this.#slice = undefined
      resolve()
    }, 2 * sliceMs)
  }
}
