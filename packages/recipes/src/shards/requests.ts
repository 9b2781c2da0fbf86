/**
 * Sends requests to the owner of a key's shard, over `peer.messages`.
 *
 * Safety: the caller's copy may lag, so the receiver decides. It starts the handler only while it
 * holds the shard, and releases the shard only when the handler has ended. The caller tries again
 * only if the handler certainly did not run.
 */
import { createHash } from 'node:crypto'
import type { AbortOptions, MessageContext, MessageHandler, RequestError } from '@quorate/peer'
import {
  areTooMany,
  checkedSize,
  jsonFormat,
  requestError,
  requireRule,
} from '@quorate/peer/stateless'
import { checkOptions } from '../arguments.ts'
import { backoffAfter } from '../jobs/backoff.ts'
import { policies } from '../jobs/policy.ts'
import { PeerCache } from '../peer/peer-cache.ts'
import { eitherSignal } from '../waiting/either-signal.ts'
import { Waiter } from '../waiting/waiter.ts'
import type { OwnedShard, ShardsContext } from './context.ts'
import { shardOfKey } from './hash.ts'
import { countAt, decodeOwner, shardPath } from './keys.ts'
import { type Nesting, taskOf } from './task.ts'

/** The second argument of the handler of a shard's requests. */
export interface ShardRequest extends OwnedShard, MessageContext {
  readonly key: string | Uint8Array
  /**
   * Aborts when the shard is lost, the caller aborts or is gone, a drain reaches its deadline, or the
   * peer stops. A move does not abort it, but waits.
   */
  readonly signal: AbortSignal
}

type Settings = Pick<ShardsContext, 'peer' | 'name' | 'folder' | 'count'>

interface Envelope {
  readonly shard: number
  readonly count: number
  readonly key: string | { readonly base64: string }
  readonly nesting?: Nesting | undefined
  readonly value?: unknown
}

/** Null if the receiver does not own the shard. Only a nested request gets `isOverdue`. */
type Reply = { readonly value?: unknown; readonly isOverdue?: true } | null

/** The pauses between attempts while the shard's key does not change. */
const backoff = { firstMs: 10, maxMs: 500 }
const { graceMs } = policies.shards

/** The requests of each peer that wait for an owner or its reply. */
const pendingOf = new PeerCache<{ requests: number; bytes: number }>('shardRequests')

/** For each call of a handler, tells the nesting of the requests that it makes. */
const nestings = new PeerCache<WeakMap<object, () => Nesting>>('shardNestings')
const nestingsOf = ({ peer }: Settings) => nestings.get(peer.state, '', () => new WeakMap())

export function handleRequests(
  settings: Settings,
  fn: (value: unknown, request: ShardRequest) => unknown,
): MessageHandler {
  const { peer, name, folder } = settings
  requireRule('fn', fn, typeof fn === 'function', 'a function')
  const calls = nestingsOf(settings)
  return settings.peer.messages.json.handle<Envelope>(topicOf(name), async (envelope, context) => {
    const { shard, count, key, value, nesting } = envelope
    const task = taskOf(peer, folder, shard)
    if (nesting && task?.isOverdue) return { isOverdue: true } satisfies Reply
    const end = task?.count === count ? task.beginRequest(nesting) : undefined
    if (task === undefined || end === undefined) return null
    const [call] = peer.jobs.enclosing()
    if (call) calls.set(call, () => (task.isStopping ? 'blocking' : (nesting ?? 'nested')))
    let either: ReturnType<typeof eitherSignal> | undefined
    let hasEnded = false
    const request: ShardRequest = {
      key: typeof key === 'string' ? key : new Uint8Array(Buffer.from(key.base64, 'base64')),
      shard,
      from: context.from,
      fencingToken: task.fencingToken,
      get signal() {
        either ??= hasEnded ? undefined : eitherSignal(context.signal, task.lostSignal)
        return either?.signal ?? context.signal
      },
      get isHeld() {
        return !hasEnded && task.check()
      },
    }
    try {
      return { value: await fn(value, request) } satisfies Reply
    } finally {
      hasEnded = true
      either?.release()
      end()
    }
  })
}

export async function requestOwner(
  settings: Settings,
  givenKey: string | Uint8Array,
  value: unknown,
  options: AbortOptions,
): Promise<unknown> {
  checkOptions(options)
  const topic = topicOf(settings.name)
  // The caller may change its objects before there is an owner.
  const key = givenKey instanceof Uint8Array ? new Uint8Array(givenKey) : givenKey
  const valueField = value === undefined ? '' : `,"value":${jsonFormat.encode(topic, value)}`
  // `shardOfKey` refuses a key of another type.
  const bytes = checkedSize(topic, valueField) + (Number(key?.length) || 0)
  const pending = pendingOf.get(settings.peer.state, '', () => ({ requests: 0, bytes: 0 }))
  if (areTooMany(pending.requests + 1, pending.bytes + bytes))
    throw requestError({ topic, to: "the shard's owner" }, 'overloaded', 'not-applied')
  pending.requests++
  pending.bytes += bytes
  try {
    return await sendToOwner(settings, { topic, key, valueField }, options)
  } finally {
    pending.requests--
    pending.bytes -= bytes
  }
}

async function sendToOwner(
  settings: Settings,
  { topic, key, valueField }: { topic: string; key: string | Uint8Array; valueField: string },
  options: AbortOptions,
): Promise<unknown> {
  const { peer, folder } = settings
  const { state } = peer
  const { signal } = options
  const { text } = settings.peer.messages
  const { time, enclosing } = peer.jobs
  const [call] = enclosing()
  const nestingNow = call && nestingsOf(settings).get(call)
  const waiter = new Waiter({ state, signal, ...(nestingNow && { time }) })
  // A blocking request may keep a lost shard from getting an owner.
  let lateAt = Infinity
  for (let attempts = 1; ; attempts++) {
    const nesting = call?.isRunning ? nestingNow?.() : undefined
    lateAt = nesting === 'blocking' ? Math.min(lateAt, time.dateNow() + graceMs) : Infinity
    const count = countAt(state.local, folder) ?? settings.count
    const shard = shardOfKey(key, count)
    const path = shardPath(folder, shard)
    const owner = decodeOwner(state.local.get(path)?.value)?.peer.id
    // After an abort or a stop, `request` sends nothing, and rejects with the right outcome.
    if (owner !== undefined || signal?.aborted || waiter.hasPeerStopped) {
      const sentKey =
        typeof key === 'string' ? key : { base64: Buffer.from(key).toString('base64') }
      const address = JSON.stringify({ shard, count, key: sentKey, nesting } satisfies Envelope)
      const reply = await text
        .request(owner ?? peer.id, topic, `${address.slice(0, -1)}${valueField}}`, options)
        .then((json): Reply => JSON.parse(json), nullIfMoving)
      if (reply?.isOverdue) break
      if (reply !== null) return reply.value
    }
    if (time.dateNow() >= lateAt) break
    await waiter.wait({ paths: [path], afterMs: backoffAfter(attempts, backoff) })
  }
  throw requestError({ topic, to: "the shard's owner" }, 'moving', 'not-applied')
}

function nullIfMoving(error: Partial<RequestError>): null {
  const reason = error.outcome === 'not-applied' ? error.data?.reason : undefined
  if (reason === 'draining' || reason === 'gone') return null
  throw error
}

/** A topic has at most 128 bytes, and a name may have more. */
function topicOf(name: string): string {
  const isShort = Buffer.byteLength(name) <= 100 && name.isWellFormed()
  if (isShort) return `quorate/shards/${name}`
  return `quorate/shards#${createHash('sha256').update(name, 'utf16le').digest('hex')}`
}
