/** Waiting that ends early: when a signal aborts, or when the session expires. */
import { onAbort } from '@quorate/peer'
import type { RecipeState } from '../arguments.ts'

export { unlessAborted } from '@quorate/peer/stateless'

/**
 * Runs `ask` with a signal that aborts when `signal` does, or when the current session expires. Use
 * it for requests that are pointless without the session: in a minority they would wait for ever.
 *
 * Stopping the peer does not abort that signal. A stopping peer still answers earlier requests, and
 * rejects the rest.
 */
export async function unlessExpired<T>(
  { session }: RecipeState,
  signal: AbortSignal | undefined,
  ask: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const either = new AbortController()
  const { signal: ended } = session
  const giveUp = () => either.abort(signal?.reason)
  const expire = () => {
    if (session.status !== 'closed') either.abort(ended.reason)
  }
  const unsubscribes = [signal && onAbort(signal, giveUp), onAbort(ended, expire)]
  try {
    if (signal?.aborted) giveUp()
    if (ended.aborted) expire()
    return await ask(either.signal)
  } finally {
    for (const unsubscribe of unsubscribes) unsubscribe?.()
  }
}
