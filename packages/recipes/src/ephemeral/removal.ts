/** Removes a contender's key, either directly or through the end of its session. */
import { OperationAbandonedError, onAbort } from '@quorate/peer'
import type { RecipePeer, RecipeState } from '../arguments.ts'
import { isRefusal } from '../keys/outcomes.ts'
import { pause } from '../waiting/pause.ts'

/** The retry delay when reads are rejected too. */
const retryMs = 100

/**
 * Resolves when the key is deleted or its session has ended. Takes no signal, because a key that is
 * not removed would stay held for as long as the process runs.
 *
 * `owner` is the id of the session that owns the key. The deletion is never sent in a later session:
 * that one may be in another cluster, where another contender has a key of the same name.
 * `onSent` is for `releaseKey`.
 */
export async function removeKey(
  state: RecipeState,
  path: string,
  owner?: string,
  onSent?: () => void,
): Promise<void> {
  for (;;) {
    if (owner !== undefined && !isHeld(state, owner))
      return void removeIfRenewed(state, path, owner)
    const signal = owner === undefined ? undefined : state.session.signal
    try {
      return await deleteUnless(state, path, signal, onSent)
    } catch (error) {
      if (signal?.aborted === true) continue
      if (isGone(error)) return
      if (!isOverloaded(error)) throw error
    }
    // Too many operations are pending. A read returns once the earlier ones are answered.
    try {
      await state.sync()
    } catch (error) {
      if (isGone(error)) return
      if (!isOverloaded(error)) throw error
      await pause(retryMs)
    }
  }
}

/**
 * Like `removeKey` for this peer's own key in a wait queue, which it must have stopped using. It may
 * resolve before the commit, once the next waiter can go on. A drain still waits for the commit.
 */
export function releaseKey(
  { state, jobs }: RecipePeer,
  path: string,
  owner: string,
): Promise<void> {
  return new Promise((resolve, reject) => {
    let endJob: (() => void) | undefined
    const onSent = () => {
      endJob = jobs.begin('')
      resolve()
    }
    void removeKey(state, path, owner, onSent)
      .then(resolve, reject)
      .then(() => endJob?.())
  })
}

/** Removes the key in the background, for a caller that no longer waits. */
export function abandonKey(state: RecipeState, path: string, owner?: string): void {
  // Any other refusal comes from another version's rule. The key then ends with the session.
  removeKey(state, path, owner).catch(() => {})
}

/** Shares the recipes' one listener on the session, also if the peer is from another copy of the package. */
async function deleteUnless(
  state: RecipeState,
  path: string,
  ended?: AbortSignal,
  onSent?: () => void,
): Promise<void> {
  const controller = new AbortController()
  const stopListening = ended && onAbort(ended, () => controller.abort(ended.reason))
  try {
    if (onSent === undefined) await state.delete(path, { signal: controller.signal })
    else await state.releases.delete(path, controller.signal, onSent)
  } finally {
    stopListening?.()
  }
}

function isHeld({ session }: RecipeState, owner: string): boolean {
  return session.id === owner && session.isHeld
}

/** A session that seems to have expired may have been renewed at the last moment, and keep its key. */
async function removeIfRenewed(state: RecipeState, path: string, owner: string): Promise<void> {
  while (state.session.id === owner && state.session.status !== 'closed') {
    if (state.session.isHeld) return abandonKey(state, path, owner)
    // A read waits for a leader, so this does not poll during a long outage.
    await state.sync().catch(() => {})
    if (state.session.id === owner && !state.session.isHeld) await pause(retryMs)
  }
}

/** An operation without a signal is abandoned only when its session ends or the peer stops. */
function isGone(error: unknown): boolean {
  if (error instanceof OperationAbandonedError) return true
  return isRefusal(error, 'ERR_QUORATE_KEY_MISSING', 'ERR_QUORATE_STOPPED')
}

function isOverloaded(error: unknown): boolean {
  return isRefusal(error, 'ERR_QUORATE_OVERLOADED')
}
