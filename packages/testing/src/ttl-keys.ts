/**
 * Expires the TTL keys of a test cluster across a jump. The leader measures their time with its own
 * clock, which a jump does not move.
 */
import type { RealTimer } from '@quorate/peer'
import type { JobClock } from './job-clock.ts'
import type { TestPeer } from './test-peer.ts'

export class TtlKeys {
  readonly #clock: JobClock
  readonly #leader: () => TestPeer | undefined
  /** By expiry and path, because a `set` renews a key, and an addition does not. */
  #timers = new Map<string, RealTimer>()
  #readAt: number | undefined

  constructor(clock: JobClock, leader: () => TestPeer | undefined) {
    this.#clock = clock
    this.#leader = leader
  }

  /**
   * Sets a timer for each TTL key that has none. Call it before each jump. Returns whether it has set
   * one: the leader's clock must then move first, so that a `set` after the jump gets a later expiry.
   */
  track(): boolean {
    const leader = this.#leader()
    if (leader === undefined) return false
    const { tree, time } = leader.copy()
    if (tree.revision === this.#readAt) return false
    this.#readAt = tree.revision
    const previous = this.#timers
    this.#timers = new Map()
    const folders = tree.nextExpiry === undefined ? [] : ['']
    const { local } = leader.peer.state
    let hasNew = false
    // Iterating over an array also visits what is added meanwhile.
    for (const folder of folders) {
      for (const name of local.children(folder || '/').names) {
        const path = `${folder}/${name}`
        folders.push(path)
        const { expiresAt } = local.get(path) ?? {}
        if (expiresAt === undefined) continue
        const id = `${expiresAt}${path}`
        const expire = () => this.#expire(id, path, expiresAt)
        this.#timers.set(id, previous.get(id) ?? this.#clock.setTimer(expiresAt - time, expire))
        if (!previous.delete(id)) hasNew = true
      }
    }
    for (const timer of previous.values()) this.#clock.clearTimer(timer)
    return hasNew
  }

  #expire(id: string, path: string, expiresAt: number): void {
    this.#timers.delete(id)
    this.#readAt = undefined
    const state = this.#leader()?.peer.state
    const key = state?.local.get(path)
    // The key may have been renewed or deleted meanwhile.
    if (key?.expiresAt !== expiresAt) return
    state?.delete(path, { ifRevision: key.revision }).catch(() => {})
  }
}
