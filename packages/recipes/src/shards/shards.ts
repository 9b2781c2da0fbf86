/**
 * Splits work into a fixed number of shards, and spreads them evenly over the peers that run them.
 * `member.ts` explains why a shard never has two owners, and `join.ts` why two counts never mix.
 */

import type { AbortOptions, MessageHandler } from '@quorate/peer'
import { requireFields } from '@quorate/peer/stateless'
import { checkNoMore, checkPeer, requireWhole } from '../arguments.ts'
import { JobReporter } from '../jobs/reporter.ts'
import { recipePath } from '../names/recipe-keys.ts'
import type { KeyPeer } from '../peer/key-peer.ts'
import type { OwnedShard } from './context.ts'
import { shardOfKey } from './hash.ts'
import { countAt, decodeOwner, maxCount, shardPath } from './keys.ts'
import { handleRequests, requestOwner, type ShardRequest } from './requests.ts'
import { runShards } from './run-shards.ts'

export interface ShardsOptions {
  /** The number of shards, from 1 to 4,096. All peers must pass the same. */
  readonly count: number
  /**
   * The count that a deploy replaces. While other peers still run with it, `run` waits for the last
   * of them to stop, instead of rejecting.
   */
  readonly previousCount?: number | undefined
}

/** The peer that owns a shard. */
export interface ShardOwner {
  readonly id: string
  readonly name: string
}

export interface Shards {
  readonly count: number
  /**
   * Calls `fn` for each shard that this peer owns, now or later. `fn` must work until its signal
   * aborts; the shard moves only when it has ended, or the session has. If `fn` returns or throws
   * earlier, this peer warns, keeps the shard, and calls it again after a growing delay.
   *
   * An abort of `signal`, a drain or a stop of the peer aborts the signals of all calls. When they
   * have ended, `run` rejects with the signal's reason or ERR_QUORATE_STOPPED; after a drain, it
   * does so when the peer stops. These rejections never count as unhandled.
   *
   * @throws QuorateError ERR_QUORATE_COUNT if other peers run these shards with another count
   */
  run: (fn: (owned: OwnedShard) => unknown, options?: AbortOptions) => Promise<never>
  /**
   * Returns the shard of a key: the first four bytes of its SHA-256, big-endian, modulo `count`.
   * A string is hashed as UTF-8. The result is the same in every process and release.
   */
  shardOf: (key: string | Uint8Array) => number
  /**
   * Returns the peer that owns the key's shard, or undefined while it has no owner. It reads this
   * copy, which may lag, so use it for routing only. It follows the count that the owners use.
   */
  ownerOf: (key: string | Uint8Array) => ShardOwner | undefined
  /**
   * Answers `request` for the shards that `run` owns on this peer. `fn` starts only while the shard is
   * held, and a move waits for it. So does the signal of the shard's function, for up to 10 s. The
   * value and the result are JSON.
   *
   * @throws QuorateError as `peer.messages.handle`
   */
  handle: <Value = unknown>(fn: (value: Value, request: ShardRequest) => unknown) => MessageHandler
  /**
   * Resolves with the result of the handler at the owner of the key's shard. It waits for an owner,
   * and follows a move. The handler runs at most once.
   *
   * @throws as `peer.messages.request`
   */
  request: <Reply = unknown>(
    key: string | Uint8Array,
    value: unknown,
    options?: AbortOptions,
  ) => Promise<Reply>
}

/** Returns the cluster-wide shards with this name. A peer takes part only by calling `run`. */
export function shards(peer: KeyPeer, name: string, options: ShardsOptions): Shards
export function shards(
  peer: KeyPeer,
  name: string,
  options: ShardsOptions,
  ...extra: unknown[]
): Shards {
  checkPeer(peer)
  checkNoMore('shards(peer, name, options)', extra)
  requireFields(undefined, options, ['count', 'previousCount'])
  const { count, previousCount } = options
  requireWhole('count', count, 1, maxCount)
  if (previousCount !== undefined) requireWhole('previousCount', previousCount, 1, maxCount)
  const folder = recipePath('shards', name)
  const settings = { peer, name, folder, count, previousCount, time: peer.jobs.time }
  return {
    count,
    run: (fn, runOptions = {}) =>
      runShards({ ...settings, fn, reporter: new JobReporter(peer, 'shards', name) }, runOptions),
    handle: (fn) => handleRequests(settings, fn as Parameters<typeof handleRequests>[1]),
    request: (key, value, requestOptions = {}) =>
      requestOwner(settings, key, value, requestOptions) as Promise<never>,
    shardOf: (key) => shardOfKey(key, count),
    ownerOf(key) {
      const { local } = peer.state
      const shard = shardOfKey(key, countAt(local, folder) ?? count)
      return decodeOwner(local.get(shardPath(folder, shard))?.value)?.peer
    },
  }
}
