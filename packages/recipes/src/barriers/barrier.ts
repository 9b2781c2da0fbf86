/**
 * A barrier that blocks callers until a peer opens it, and stays open until a peer closes it.
 *
 * Safety: the barrier is open exactly while its key exists. `wait` first catches up with all
 * acknowledged writes, so it never passes a barrier that was closed before the call. Closing does
 * not affect callers that have already passed. The key is not tied to a session, so the barrier
 * stays open if the peer that opened it dies.
 */

import type { AbortOptions } from '@quorate/peer'
import { checkNoMore, checkOptions, checkPeer, type RecipePeer } from '../arguments.ts'
import { unlessRefused } from '../keys/outcomes.ts'
import { recipePath } from '../names/recipe-keys.ts'
import { untilTrue } from '../waiting/until-true.ts'

export interface Barrier {
  /** Lets all current and future waiters pass. Does nothing if already open. */
  open: (options?: AbortOptions) => Promise<void>
  /** Makes later calls to `wait` block. Does nothing if already closed. */
  close: (options?: AbortOptions) => Promise<void>
  /**
   * Resolves when the barrier is open.
   *
   * @throws QuorateError ERR_QUORATE_STOPPED; or the reason of `signal`
   */
  wait: (options?: AbortOptions) => Promise<void>
  /** Returns whether the barrier is open, as up to date as `state.get`. */
  isOpen: (options?: AbortOptions) => Promise<boolean>
}

/** Returns the cluster-wide barrier with this name. */
export function barrier(peer: RecipePeer, name: string): Barrier
export function barrier(peer: RecipePeer, name: string, ...extra: unknown[]): Barrier {
  checkPeer(peer)
  checkNoMore('barrier(peer, name)', extra)
  const { state } = peer
  const path = recipePath('barriers', name)
  const isOpen = () => state.local.get(path) !== undefined
  return {
    async open(options = {}) {
      checkOptions(options)
      const create = () => state.create(path, new Uint8Array(), options)
      await unlessRefused(create, options, 'ERR_QUORATE_KEY_EXISTS')
    },
    async close(options = {}) {
      checkOptions(options)
      const remove = () => state.delete(path, options)
      await unlessRefused(remove, options, 'ERR_QUORATE_KEY_MISSING')
    },
    async wait(options = {}) {
      checkOptions(options)
      await state.sync(options)
      await untilTrue(peer, path, { holds: isOpen, signal: options.signal })
    },
    async isOpen(options = {}) {
      checkOptions(options)
      await state.sync(options)
      return isOpen()
    },
  }
}
