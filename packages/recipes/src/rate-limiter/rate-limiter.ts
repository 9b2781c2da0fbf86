/**
 * A rate limiter for the whole cluster: no window of `perMs` has more than `count` grants.
 *
 * A peer reserves grants in batches. A batch is a numbered TTL key that states its size. A peer that
 * must wait long first holds a ticket, an ephemeral key that becomes a batch of the same number and
 * size in one transaction. The log assigns the numbers.
 *
 * Safety rests on two rules.
 *
 * 1. A batch issues at most `count` grants, minus the sizes of the keys with lower numbers. The
 *    copy that has applied the batch has also applied the creation of those keys. What it has not
 *    applied can only free grants.
 * 2. A key counts every grant of its batch for `perMs` of true time. Its peer closes the batch, waits
 *    that long by its monotonic clock plus the drift bound, and then deletes the key. Before that, it
 *    only subtracts what it did not grant, or moves the size to a key with a lower number. If the peer
 *    sets no timer (`spent-keys.ts`), stops or fails, the TTL deletes the key, never early. It covers
 *    `perMs` plus the batch's validity. The validity starts before the write is sent, and each grant
 *    checks it (`batch.ts`). A batch is not ephemeral, because its grants must outlast the session.
 *
 * Take any window, and the last grant in it of the batch with the highest number. By rule 2, the
 * keys with lower numbers then counted all grants of the other batches in the window. By rule 1,
 * that batch issued no more than the rest. No peer compares its clock with another's, or needs the
 * age of a key. A leader change only delays a TTL.
 *
 * A changed limit: rule 1 leaves out a batch of a longer window once this peer has seen its key
 * unchanged for the batch's validity plus its own `perMs`. All grants of that batch are then outside
 * this peer's window. The key stays, so the peers with the longer window still count it.
 *
 * Fairness: a peer has one ticket or open batch at a time, and its next one goes to the back. So the
 * peers take turns, with batches of the same maximum size. While the rate is used up, each peer also
 * spreads its fair share over the window, and a peer that has more than an equal share skips its
 * turns until its batch fits (`demand.ts`). Both only delay a reservation, so rules 1 and 2 hold.
 */
import type { AbortOptions } from '@quorate/peer'
import { requireFields } from '@quorate/peer/stateless'
import { checkNoMore, checkOptions, checkPeer, requireWhole } from '../arguments.ts'
import { recipePath } from '../names/recipe-keys.ts'
import type { KeyPeer } from '../peer/key-peer.ts'
import { peerTables } from '../peer/peer-cache.ts'
import { Issuer } from './issuer.ts'
import { sharedSync } from './shared-sync.ts'

export interface RateLimiterOptions {
  /** The most grants in any window, across all peers: 1 to 1,000,000,000. */
  readonly count: number
  /** The length of the window in milliseconds: 1 ms to 366 days. */
  readonly perMs: number
}

/** A grant is used up when it is issued, so there is nothing to release. */
export interface RateLimiter {
  /**
   * Waits for one grant. The calls of one peer are served in order. An aborted call uses no grant.
   *
   * @throws QuorateError ERR_QUORATE_STOPPED, ERR_QUORATE_STORE_FULL; or the reason of `signal`
   */
  readonly acquire: (options?: AbortOptions) => Promise<void>
  /**
   * Takes one grant, or returns false if all are used, reserved, or due to earlier waiters. It waits
   * for the cluster's answer, but not for a grant to become free.
   *
   * @throws what `acquire` throws, and QuorateError ERR_QUORATE_DISK_FULL, ERR_QUORATE_OVERLOADED
   */
  readonly tryAcquire: (options?: AbortOptions) => Promise<boolean>
}

const maxCount = 1_000_000_000
const maxPerMs = 366 * 24 * 3_600_000

/** The issuers that have calls or writes. All handles of one limit on a peer share one. */
const issuersOf = peerTables<Issuer>()

/**
 * Limits how often all peers together do something. A handle holds nothing, so you may create one
 * for each call.
 *
 * @throws QuorateError ERR_QUORATE_OPTION
 */
export function rateLimiter(peer: KeyPeer, name: string, options: RateLimiterOptions): RateLimiter
export function rateLimiter(
  peer: KeyPeer,
  name: string,
  options: RateLimiterOptions,
  ...extra: unknown[]
): RateLimiter {
  checkPeer(peer)
  checkNoMore('rateLimiter(peer, name, options)', extra)
  const folder = recipePath('rate-limiters', name)
  requireFields(undefined, options, ['count', 'perMs'])
  const { count, perMs } = options
  requireWhole('count', count, 1, maxCount)
  requireWhole('perMs', perMs, 1, maxPerMs)

  const issuers = issuersOf(peer.state)
  const id = `${count}/${perMs}${folder}`
  const issuer = (): Issuer => {
    const limit = { id, name, folder, count, perMs }
    const found = issuers.get(id) ?? new Issuer(peer, limit, () => issuers.delete(id))
    issuers.set(id, found)
    return found
  }
  const isGrantedAtOnce = (call: AbortOptions): boolean => {
    checkOptions(call)
    call.signal?.throwIfAborted()
    return issuers.get(id)?.grantAtOnce() === true
  }
  return {
    async acquire(call = {}) {
      if (!isGrantedAtOnce(call)) await issuer().request({ canWait: true, signal: call.signal })
    },
    async tryAcquire(call = {}) {
      if (isGrantedAtOnce(call)) return true
      // A refusal must not rest on keys that are already deleted.
      await sharedSync(peer.state, call.signal)
      call.signal?.throwIfAborted()
      return await issuer().request({ canWait: false, signal: call.signal })
    },
  }
}
