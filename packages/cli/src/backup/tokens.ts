/**
 * Chooses the counters that a cluster needs before it takes over a backup's data.
 *
 * The old cluster kept issuing tokens after the backup, so the next epoch is needed to be above
 * them all. That epoch may have been used too: by a recovery, or by an earlier restore of the same
 * file. The tokens therefore also count a `clockRevision`.
 */
import {
  clockEpoch,
  clockRevision,
  epochAbove,
  isClockEpoch,
  nextEpoch,
  revisionIn,
  tokenOf,
} from '@quorate/kernel'
import type { AdvanceOptions, Cursor } from '@quorate/peer'
import type { Header } from './format.ts'

/** Half of the revisions that an epoch may add. The rest is left to count on. */
const maxRise = 2n ** 47n

export interface Takeover {
  readonly header: Pick<Header, 'clusterId' | 'epoch' | 'revision' | 'sequence'>
  /** The position and sequence number of the cluster that is restored to. */
  readonly target: Cursor & { readonly sequence: number }
  /** A fencing token that all later ones must exceed. */
  readonly aboveToken: bigint | undefined
  readonly nowMs: number
  /**
   * Whether only the tokens that count revisions must rise, as zxids do. The epoch then stays if it can,
   * because a new one ends all leases and ZooKeeper sessions. @default false
   */
  readonly keepsEpoch?: boolean
}

/** Returns undefined if the cluster's counters are high enough as they are. */
export function countersFor(takeover: Takeover): AdvanceOptions | undefined {
  const { header, target, aboveToken = -1n } = takeover
  const { sequence } = header
  const ofBackup = firstUnusedToken(takeover)
  const token = ofBackup > aboveToken ? ofBackup : aboveToken + 1n
  // Compare with the start of the epoch, because the leader's token does not count revisions.
  if (tokenOf(target.epoch, 0) >= token) {
    return target.sequence >= sequence ? undefined : { sequence }
  }
  // The cluster keeps its kind of epoch.
  if (isClockEpoch(target.epoch)) return { epoch: epochAbove(token, target.epoch), sequence }
  const revision = token - tokenOf(target.epoch, 0)
  if (takeover.keepsEpoch === true && revision - BigInt(target.revision) < maxRise) {
    const isReached = target.revision >= revision && target.sequence >= sequence
    return isReached ? undefined : { revision: Number(revision), sequence }
  }
  // The leader's token counts terms, which start again, so only a later epoch puts it above a token.
  const first = ofBackup + (ofBackup > 0n && isClockEpoch(header.epoch) ? 2n ** 48n : 0n)
  // The target's revision cannot fall. With a higher epoch, it would pass the start of a later restore.
  const ownEpoch = Math.max(Number((first - BigInt(target.revision)) >> 48n) + 1, target.epoch)
  const epoch = Math.max(ownEpoch, epochAbove(aboveToken, target.epoch))
  return { epoch, revision: Math.max(Number(first - tokenOf(ownEpoch, 0)), 0), sequence }
}

/** A token above all that the backup's cluster may have issued, unless the target knows them. */
function firstUnusedToken({ header, target, nowMs }: Takeover): bigint {
  const { clusterId, epoch, revision } = header
  // A cluster that has run on since the backup has issued all those tokens itself.
  if (target.cluster === clusterId && target.revision >= revision) return 0n
  if (!isClockEpoch(epoch)) {
    return tokenOf(nextEpoch(epoch), Math.max(clockRevision(nowMs), revision))
  }
  // Such a cluster recovers by itself, so it may have begun an epoch at any time until now.
  const latest = clockEpoch(nowMs, epoch)
  return tokenOf(latest, revisionIn(latest, revision))
}
