/** Warns when the store is nearly full, and again when it is full. Each warning names what fills it. */
import type { Clock, Instant } from '@quorate/kernel'
import type { ClusterView } from '../contract/view.ts'
import {
  describeFolders,
  type FolderUsage,
  findLargestFolders,
  nearlyFullShare,
  storeBytesOf,
} from './store-usage.ts'

const checkIntervalMs = 1_000
/** The last write that fits rarely fills the store exactly. */
const fullShare = 0.99
/** The warnings repeat only after the store was below this part of its limit, and a minute has passed. */
const relievedShare = 0.7
const minRepeatMs = 60_000

export interface StoreWarningFields {
  readonly bytes: number
  readonly limit: number
  readonly largest: readonly FolderUsage[]
}

export class StoreWarning {
  readonly #clock: Clock
  readonly #cluster: Pick<ClusterView, 'state' | 'settings'>
  readonly #warn: (fields: StoreWarningFields, text: string) => void
  /** The threshold of the last warning; 0 if the store has been relieved since. */
  #warnedShare = 0
  #warnedAt: Instant = Number.NEGATIVE_INFINITY
  #cancel: () => void = () => {}
  #isStopped = false

  constructor(
    { clock, cluster }: { clock: Clock; cluster: Pick<ClusterView, 'state' | 'settings'> },
    warn: (fields: StoreWarningFields, text: string) => void,
  ) {
    this.#clock = clock
    this.#cluster = cluster
    this.#warn = warn
    this.#scheduleCheck()
  }

  stop(): void {
    this.#isStopped = true
    this.#cancel()
  }

  #scheduleCheck(): void {
    this.#cancel = this.#clock.setTimer(this.#clock.now() + checkIntervalMs, () => {
      this.#scheduleCheck()
      this.#check()
    })
  }

  #check(): void {
    const { state } = this.#cluster
    const [bytes, limit] = [storeBytesOf(state), state.limits.storeBytes]
    const now = this.#clock.now()
    if (bytes < relievedShare * limit && now >= this.#warnedAt + minRepeatMs) this.#warnedShare = 0
    const reached = bytes >= fullShare * limit ? fullShare : nearlyFullShare
    if (bytes < reached * limit || reached <= this.#warnedShare) return
    this.#warnedShare = reached
    this.#warnedAt = now
    void this.#report(bytes, limit)
  }

  async #report(bytes: number, limit: number): Promise<void> {
    // After `stop`, the scan is never resumed.
    const pause = () =>
      new Promise<void>((resume) => {
        if (!this.#isStopped) this.#clock.soon(resume)
      })
    const largest = await findLargestFolders(this.#cluster.state, pause)
    if (this.#isStopped) return
    const usage = `the store is ${Math.floor((100 * bytes) / limit)}% full, mostly with ${describeFolders(largest)}`
    const advice = 'delete keys or queue items, or raise limits.storeBytes with peer.reconfigure()'
    const text = `${usage}; at the limit, writes are refused; ${advice}`
    this.#warn({ bytes, limit, largest }, text)
  }
}
