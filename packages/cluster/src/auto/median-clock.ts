/** The time from which an epoch starts, so that one wrong clock among three replicas does no harm. */
import type { Instant } from '@quorate/kernel'
import type { Finding } from '../census/census.ts'

/**
 * The median of this replica's wall clock and those in the answers. Of two in the middle it is the later,
 * because a clock that was never set is behind by years.
 */
export function medianWallMs(ownMs: number, findings: readonly Finding[], now: Instant): number {
  const others = findings.flatMap(({ status, askedAt }) => {
    if (!status?.wallMs) return []
    // The other clock was read at some time since the poll. If it can agree with this one, it does.
    return Math.min(Math.max(ownMs, status.wallMs), status.wallMs + (now - askedAt))
  })
  const clocks = [ownMs, ...others].sort((a, b) => a - b)
  return clocks[clocks.length >> 1] ?? ownMs
}
