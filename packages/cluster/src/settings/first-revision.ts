/**
 * The revision at which a cluster with `expect` starts in memory. It comes from the clock, so that the
 * fencing tokens exceed those of an earlier cluster that left no trace. The epoch stays 1, because a
 * clock epoch marks a cluster with `bootstrap: 'auto'`.
 */
import { clockRevision } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { decodeTags } from '../wire/tags.ts'

/** `others`: the other initial voters, as far as membership knows them. */
export function firstRevision(wallMs: number, others: readonly (Member | undefined)[]): number {
  // Release 0.10.0 ignores the revision in a proposal, and would start another log.
  const ignores = (other: Member | undefined) =>
    other === undefined || (decodeTags(other.tags).release ?? '0.10.').startsWith('0.10.')
  if (others.some(ignores)) return 0
  return clockRevision(wallMs)
}
