/** Waits for a condition on this peer's copy by watching the keys that it depends on. */

import type { WatchOptions } from '@quorate/peer'
import type { RecipePeer } from '../arguments.ts'
import { stoppedError } from '../errors.ts'
import { Waiter } from './waiter.ts'

/**
 * Resolves when `holds` returns true. Checks now and after each change to the key or its children,
 * or with `recursive` to any descendant.
 *
 * @throws QuorateError ERR_QUORATE_STOPPED; or the reason of `signal`
 */
export async function untilTrue(
  { state }: RecipePeer,
  path: string,
  options: Pick<WatchOptions, 'recursive' | 'signal'> & { readonly holds: () => boolean },
): Promise<void> {
  const { holds, recursive = false, signal } = options
  signal?.throwIfAborted()
  const waiter = new Waiter({ state, signal, isContinuous: true })
  try {
    while (!holds()) {
      if (waiter.hasPeerStopped) throw stoppedError(undefined)
      await waiter.wait({ paths: [path], recursive })
      signal?.throwIfAborted()
    }
  } finally {
    waiter.close()
  }
}
