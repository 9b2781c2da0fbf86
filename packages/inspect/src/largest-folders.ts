/** What fills a nearly full store. */
import { performance } from 'node:perf_hooks'
import type { Peer } from '@quorate/peer'
import {
  type FolderUsage,
  findLargestFolders,
  internalsOf,
  nearlyFullShare,
  storeBytesOf,
} from '@quorate/peer/internal'
import { Pacer } from './pacer.ts'

/** A scan reads every key, so its result serves for this long. */
const maxAgeMs = 60_000

export class LargestFolders {
  /** The result of the last finished scan; empty while the store is less than 80% full. */
  latest: readonly FolderUsage[] = []
  readonly #peer: Peer
  readonly #pacer = new Pacer()
  #scan:
    | { readonly startedAt: number; readonly result: Promise<readonly FolderUsage[]> }
    | undefined

  constructor(peer: Peer) {
    this.#peer = peer
  }

  /** Reads this peer's copy in slices, unless a recent scan has. */
  async find(): Promise<readonly FolderUsage[]> {
    const state = internalsOf(this.#peer)?.copies.own()
    if (state === undefined || storeBytesOf(state) < nearlyFullShare * state.limits.storeBytes) {
      this.#scan = undefined
      this.latest = []
      return this.latest
    }
    const now = performance.now()
    if (this.#scan === undefined || now >= this.#scan.startedAt + maxAgeMs) {
      this.#scan = { startedAt: now, result: findLargestFolders(state, () => this.#pacer.pace()) }
    }
    this.latest = await this.#scan.result
    return this.latest
  }
}
