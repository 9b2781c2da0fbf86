/** Waits for real-world conditions, never for a fixed time. */

/** Generous, so that the same tests pass on a slow machine. */
const timeoutMs = 25_000

/**
 * For suites that start processes. It exceeds the timeout of `until`, whose error names the
 * condition.
 */
export const processTimeoutMs = 40_000

/** Resolves with the first value of `probe` that is neither undefined nor false. */
export async function until<T>(
  what: string,
  probe: () => T | undefined | false | Promise<T | undefined | false>,
): Promise<T> {
  const since = performance.now()
  for (;;) {
    const value = await probe()
    if (value !== undefined && value !== false) return value
    const waitedMs = performance.now() - since
    if (waitedMs > timeoutMs) throw new Error(`timed out waiting until ${what}`)
    // A long wait looks less often, because tests share the processor.
    await new Promise((resolve) => setTimeout(resolve, Math.min(50, Math.max(2, waitedMs / 20))))
  }
}
