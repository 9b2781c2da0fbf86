/** Detects that a peer has stopped, from the end of its watches. */
import { OperationAbandonedError } from '@quorate/peer'
import type { RecipePeer } from '../arguments.ts'
import { stoppedError } from '../errors.ts'
import { isSessionsEnd } from '../keys/outcomes.ts'
import { Waiter } from '../waiting/waiter.ts'

const watchedPath = '/recipes/end-of-peer'

/**
 * Resolves when the peer has stopped, and rejects with the reason of `signal`. Writes to the
 * watched key are ignored.
 */
export async function endOfPeer(
  { state }: RecipePeer,
  signal: AbortSignal | undefined,
): Promise<void> {
  // With this peer's own cursor, the watch does not ask for a cluster. Gossip needs none.
  for await (const _ of state.watch(watchedPath, { from: state.cursor, signal }));
}

/** Like `pauseOn(jobs.time, …)`, but also ends when the peer stops, so that its timer keeps no process alive. */
export async function pauseUntilStop(
  { state, jobs }: RecipePeer,
  ms: number,
  signal: AbortSignal,
): Promise<void> {
  await new Waiter({ state, time: jobs.time, signal }).wait({ paths: [watchedPath], afterMs: ms })
}

/**
 * If the peer is stopping, waits until it has left the cluster; otherwise resolves at once. Call
 * this before reporting an error caused by the stop. An uncaught error ends the process, and a peer
 * that exits before leaving counts as crashed and remains a voter. Rejects with the reason of
 * `signal`.
 */
export async function untilLeft(peer: RecipePeer, signal: AbortSignal | undefined): Promise<void> {
  if (peer.state.session.status === 'closed') await endOfPeer(peer, signal)
}

/**
 * Rejects if the peer is stopping, because there will be no session in which to create a key.
 *
 * @throws QuorateError ERR_QUORATE_STOPPED, once the peer has left; or the reason of `signal`
 */
export async function refuseIfStopped(
  peer: RecipePeer,
  signal: AbortSignal | undefined,
  cause?: unknown,
): Promise<void> {
  if (peer.state.session.status !== 'closed') return
  await untilLeft(peer, signal)
  throw stoppedError(cause)
}

/** Resolves if a write failed only because its session expired, so that the next one can retry it. */
export async function throwUnlessExpired(
  peer: RecipePeer,
  error: unknown,
  signal: AbortSignal | undefined,
): Promise<void> {
  if (!(error instanceof OperationAbandonedError)) throw error
  signal?.throwIfAborted()
  await refuseIfStopped(peer, signal, error)
  if (!isSessionsEnd(error)) throw error
}
