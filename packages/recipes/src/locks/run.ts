/** Runs a function while a resource is held, and releases the resource however the function ends. */
import type { AbortOptions } from 'quorate'
import { checkOptions } from '../arguments.ts'
import type { Held } from '../ephemeral/held.ts'
import { requireRule } from '../errors.ts'
import { warnOf } from '../warning.ts'

export function checkRun(fn: unknown, options: AbortOptions): void {
  requireRule('fn', fn, typeof fn === 'function', 'a function, as in run(fn, { signal })')
  checkOptions(options)
}

/**
 * `signal` cancels only the wait for the resource. It is often a deadline for that wait, and a
 * release under a running function would let a second holder in.
 */
export async function runHolding<Result>(
  acquire: (options: AbortOptions) => Promise<Held>,
  fn: (held: Held) => Result,
  options: AbortOptions,
): Promise<Awaited<Result>> {
  checkRun(fn, options)
  for (;;) {
    const held = await acquire(options)
    try {
      // A process that was paused right after the grant may have lost it already.
      if (held.isHeld) return await fn(held)
    } finally {
      await settleRelease(held.release())
    }
  }
}

/** Waits for a release, whose failure must not replace the outcome of the function. */
export async function settleRelease(release: Promise<void>): Promise<void> {
  try {
    await release
  } catch (error) {
    warnOf('a release failed, so other peers wait until the session of this peer ends', error)
  }
}
