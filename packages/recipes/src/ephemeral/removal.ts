/** Removes a contender's key, either directly or through the end of its session. */
import { OperationAbandonedError } from 'quorate'
import type { RecipeState } from '../arguments.ts'
import { isRefusal } from '../values/outcomes.ts'
import { pause } from '../waiting/pause.ts'

/** The retry delay when reads are rejected too. */
const retryMs = 100

/**
 * Resolves when the key is deleted or its session has ended. Takes no signal, because a key that is
 * not removed would stay held for as long as the process runs.
 */
export async function removeKey(state: RecipeState, path: string): Promise<void> {
  for (;;) {
    try {
      await state.delete(path)
      return
    } catch (error) {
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

/** Removes the key in the background, for a caller that no longer waits. */
export function abandonKey(state: RecipeState, path: string): void {
  // Any other refusal comes from another version's rule. The key then ends with the session.
  removeKey(state, path).catch(() => {})
}

/** An operation without a signal is abandoned only when its session ends or the peer stops. */
function isGone(error: unknown): boolean {
  if (error instanceof OperationAbandonedError) return true
  return isRefusal(error, 'ERR_QUORATE_KEY_MISSING', 'ERR_QUORATE_STOPPED')
}

function isOverloaded(error: unknown): boolean {
  return isRefusal(error, 'ERR_QUORATE_OVERLOADED')
}
