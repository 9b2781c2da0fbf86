/**
 * The releases of tickets that this peer knows of before they commit. Only locks, semaphores and
 * elections use them: reads and watches show a ticket until its deletion is applied.
 */
import { supports } from '@quorate/cluster'
import { parentOf } from '@quorate/replicated-state'
import type { ClusterView } from '../contract/view.ts'
import type { Requests } from '../operations/requests.ts'
import type { EphemeralKeys } from './ephemeral-keys.ts'

export class TicketReleases {
  /** Whether the last read has shown that the leader has a release that this peer lacks. */
  isBehind = false
  readonly #cluster: ClusterView
  readonly #requests: Requests
  /** By the path of a ticket or its folder. */
  readonly #listeners = new Map<string, Set<() => void>>()
  readonly #onSent = new Map<string, () => void>()
  readonly #keys: EphemeralKeys
  /** The last answer of `#isSupported`, and what it depends on. */
  #support: { members: object; sessions: object; changes: number; holds: boolean } | undefined

  constructor(cluster: ClusterView, requests: Requests, keys: EphemeralKeys) {
    this.#keys = keys
    this.#cluster = cluster
    this.#requests = requests
  }

  /** The tickets that are in this peer's copy, although their owners have given them up. */
  get paths(): ReadonlySet<string> {
    return this.#cluster.state.replica.released
  }

  /**
   * Deletes this peer's own ticket, which it must have stopped using. Resolves at the commit. It may
   * call `onSent` before that, when other peers can rely on the release.
   */
  async delete(path: string, signal: AbortSignal, onSent: () => void): Promise<void> {
    this.#onSent.set(path, onSent)
    const flag = this.#isSupported() && ({ isRelease: true } as const)
    try {
      await this.#keys.operate({ type: 'delete', path, ...flag }, signal)
    } finally {
      this.#onSent.delete(path)
    }
  }

  /** Call it after a `sync`. Resolves when `paths` has each release that had ended before that. */
  async catchUp(signal: AbortSignal | undefined): Promise<void> {
    if (this.isBehind) await this.#requests.confirm(signal, { isOfReleases: true })
  }

  /** Calls `listener` when the ticket at `path`, or one directly below it, joins `paths`. */
  on(path: string, listener: () => void): void {
    this.#listeners.set(path, (this.#listeners.get(path) ?? new Set()).add(listener))
  }

  off(path: string, listener: () => void): void {
    const listeners = this.#listeners.get(path)
    if (listeners?.delete(listener) && listeners.size === 0) this.#listeners.delete(path)
  }

  onReleased(paths: readonly string[]): void {
    // On a busy lock, the former holder's new ticket and the next one's release then share a message.
    if (this.#listeners.size > 0) this.#requests.gatherUntilIdle()
    for (const path of paths)
      for (const watched of [path, parentOf(path)])
        for (const listener of this.#listeners.get(watched) ?? []) listener()
  }

  onSent(path: string): void {
    const onSent = this.#onSent.get(path)
    this.#onSent.delete(path)
    onSent?.()
  }

  /**
   * A peer of 0.11.0 would still show a holder whose release has ended. It applies the entry alike, so
   * the feature is never enabled, and such a peer can still join.
   */
  #isSupported(): boolean {
    const { membership, state } = this.#cluster
    const [last, members, { sessions }] = [this.#support, membership.members(), state]
    const { changes } = sessions
    if (last?.members === members && last.sessions === sessions && last.changes === changes)
      return last.holds
    const peers = Array.from(sessions.alive(), ({ id }) => membership.get(id.peer))
    const holds = peers.every((member) => supports(member, 'early-release'))
    this.#support = { members, sessions, changes, holds }
    return holds
  }
}
