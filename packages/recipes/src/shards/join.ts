/**
 * Creates a member's key, together with the folder that fixes the count.
 *
 * Safety: the folder is a container, so it exists for as long as any member or shard key does. A
 * member joins only in a transaction that creates the folder, or finds it unchanged with the same
 * count. Shards of two counts therefore never have owners at the same time.
 */
import { randomUUID } from 'node:crypto'
import { encodeEntry, pathOfAttempt } from '../ephemeral/entry.ts'
import { removeIfMade } from '../ephemeral/take-ticket.ts'
import { Ticket } from '../ephemeral/ticket.ts'
import { shardCountError } from '../errors.ts'
import { lastName } from '../keys/child-names.ts'
import { capacityRetryMs, isCapacityError } from '../keys/outcomes.ts'
import { refuseIfStopped, throwUnlessExpired } from '../peer/end-of-peer.ts'
import { pauseOn } from '../waiting/pause.ts'
import { untilTrue } from '../waiting/until-true.ts'
import type { ShardsContext } from './context.ts'
import { countAt, encodeCount, isConflict } from './keys.ts'

export interface JoinOptions {
  readonly signal: AbortSignal
  /** Only a first join rejects another count. Later the application no longer expects an error. */
  readonly isFirst: boolean
}

/**
 * Returns the member's key, in this session or a later one. A call that is aborted leaves no key.
 *
 * @throws QuorateError ERR_QUORATE_COUNT, ERR_QUORATE_STOPPED; or the reason of `signal`
 */
export async function join(context: ShardsContext, options: JoinOptions): Promise<Ticket> {
  const { peer, time, reporter } = context
  const { signal } = options
  for (;;) {
    signal.throwIfAborted()
    await refuseIfStopped(peer, signal)
    try {
      await untilOpen(context, options)
      const ticket = await createMember(context, signal)
      if (ticket !== undefined) return ticket
    } catch (error) {
      signal.throwIfAborted()
      if (isCapacityError(error)) {
        reporter.warnLimited('write', 'this peer cannot join, and keeps trying', { err: error })
        await pauseOn(time, capacityRetryMs, signal)
      } else if (!isConflict(error)) await throwUnlessExpired(peer, error, signal)
    }
  }
}

/** Whether this peer's copy shows the caller's count, or no key at all. */
function isOpen({ peer, folder, count }: ShardsContext): boolean {
  const { local } = peer.state
  if (local.get(folder) !== undefined) return countAt(local, folder) === count
  // If an operator deleted the folder alone, the keys below it are of an unknown count.
  return lastName(local, folder) === undefined
}

async function untilOpen(context: ShardsContext, { signal, isFirst }: JoinOptions): Promise<void> {
  const { peer, name, folder, count, previousCount, reporter } = context
  await peer.state.sync({ signal })
  if (isOpen(context)) return
  const actual = countAt(peer.state.local, folder)
  if (actual === undefined) {
    const text = `other code has changed ${folder}; this peer waits until it and the keys below it are deleted`
    reporter.warnLimited('blocked', text)
  } else if (actual !== previousCount) {
    const err = shardCountError(name, count, actual)
    if (isFirst) throw err
    reporter.warnLimited('blocked', 'this peer takes no shard while others use another count', {
      err,
    })
  }
  await untilTrue(peer, folder, { signal, holds: () => isOpen(context) })
}

/** Returns undefined if the folder or the peer's id changed, or the session ended meanwhile. */
async function createMember(
  context: ShardsContext,
  signal: AbortSignal,
): Promise<Ticket | undefined> {
  const { peer, folder, count } = context
  const { id, state } = peer
  if (!isOpen(context)) return undefined
  const attempt = randomUUID()
  const transaction = state.transaction()
  const existing = state.local.get(folder)
  if (existing === undefined) transaction.create(folder, encodeCount(count), { container: true })
  else transaction.check(folder, { revision: existing.revision })
  const kind = { ephemeral: true, sequential: true }
  transaction.create(`${folder}/member-`, encodeEntry(peer, attempt, null), kind)
  try {
    const { keys, revision } = await transaction.commit({ signal })
    const paths = keys.slice(1).map(({ path }) => path)
    const ticket = new Ticket(peer, paths, revision)
    if (ticket.status === 'valid' && peer.id === id) return ticket
    ticket.abandon()
    return undefined
  } catch (error) {
    void removeIfMade(state, error, () => pathOfAttempt(state.local, folder, attempt))
    throw error
  }
}
