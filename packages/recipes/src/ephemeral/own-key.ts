/**
 * Describes a sequential ephemeral key that this peer creates in its current session.
 *
 * Safety: a caller that aborts during creation does not learn the key's name. The value contains
 * the attempt id, so the key can be found and removed. A key created in a session that has already
 * ended is discarded.
 */
import { randomUUID } from 'node:crypto'
import { OperationAbandonedError } from 'quorate'
import type { RecipePeer, RecipeState } from '../arguments.ts'
import { OwnKey } from '../locks/ticket.ts'
import { isSessionsEnd } from '../values/outcomes.ts'
import { refuseIfStopped } from '../waiting/end-of-peer.ts'
import { abandonOwnKey } from './removal.ts'

export interface OwnKeyRequest {
  readonly folder: string
  /** The prefix of the key's name. */
  readonly mode: string
  /** Builds the key's value, which must contain the unique attempt id. */
  readonly value: (attempt: string) => Uint8Array
  /** Returns the path of this attempt's key, if this replica has it. */
  readonly find: (attempt: string) => string | undefined
}

/**
 * Creates the key. Returns undefined if the session ended meanwhile; the caller can retry in the
 * next session. If `signal` aborts, rejects with its reason and leaves no key.
 *
 * @throws QuorateError ERR_QUORATE_STOPPED when the peer stops, and what `state.create` throws
 */
export async function makeOwnKey(
  peer: RecipePeer,
  { folder, mode, value, find }: OwnKeyRequest,
  signal: AbortSignal | undefined,
): Promise<OwnKey | undefined> {
  const { state } = peer
  await refuseIfStopped(peer, signal)
  const attempt = randomUUID()
  const options = { ephemeral: true, sequential: true, signal }
  let ownKey: OwnKey
  try {
    const created = await state.create(`${folder}/${mode}-`, value(attempt), options)
    ownKey = new OwnKey(peer, mode, created)
  } catch (error) {
    if (!(error instanceof OperationAbandonedError)) throw error
    void removeIfMade(state, error, () => find(attempt))
    signal?.throwIfAborted()
    await refuseIfStopped(peer, signal, error)
    if (isSessionsEnd(error)) return undefined
    throw error
  }
  if (ownKey.status === 'stands') return ownKey
  abandonOwnKey(state, ownKey.path)
  return undefined
}

/** Removes the key of an abandoned operation if it was applied. `find` returns its path. */
export async function removeIfMade(
  state: RecipeState,
  abandoned: OperationAbandonedError,
  find: () => string | undefined,
): Promise<void> {
  if ((await abandoned.settled) === 'not-applied') return
  const path = find()
  if (path !== undefined) abandonOwnKey(state, path)
}
