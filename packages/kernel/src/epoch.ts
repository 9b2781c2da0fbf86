/**
 * Epochs and the fencing tokens built from them. A cluster that was bootstrapped with `expect` counts
 * its epochs from 1. With `bootstrap: 'auto'`, an epoch is the wall-clock time at which it began, in
 * milliseconds, so that it exceeds the epochs of earlier clusters that left no trace.
 */

/** No counted epoch comes near this value. As a time, it lies in February 1970. */
const minClockEpoch = 2 ** 32

/** The least step between two clock epochs. It leaves a billion tokens for revisions that were lost. */
const clockEpochStep = 1_000

/** 1 January 2020. */
const revisionOriginMs = 1_577_836_800_000

/** No revision that was counted from 0 comes near this value. */
const minClockRevision = 2 ** 49

/** The highest revision that a cluster may start from or be raised to. It leaves space to keep counting. */
export const maxFirstRevision = 2 ** 52

/** The highest counted epoch whose tokens fit a signed BIGINT, with space for 2^47 more revisions. */
export function maxCountedEpoch(revision: number): number {
  return 2 ** 15 - Math.floor(revision / 2 ** 47)
}

/**
 * A revision above all that a cluster with an earlier `clockRevision` has reached: one thread cannot
 * apply 2,048 changes in a millisecond. It lasts until 2080.
 */
export function clockRevision(wallMs: number): number {
  const sinceMs = Math.max(Math.floor(wallMs - revisionOriginMs), 0)
  return Math.min(minClockRevision + sinceMs * 2_048, maxFirstRevision)
}

/**
 * The revision from which a cluster goes on in `epoch`. A `clockRevision` would put the tokens of a
 * clock epoch days ahead of the clock, and so of the next cluster's. It therefore jumps to
 * `maxFirstRevision`, which `tokenOf` counts as 0.
 */
export function revisionIn(epoch: number, revision: number): number {
  const jumps = isClockEpoch(epoch) && revision >= minClockRevision
  return jumps ? Math.max(revision, maxFirstRevision) : revision
}

export function isClockEpoch(epoch: number): boolean {
  return epoch >= minClockEpoch
}

/** The epoch of a forced recovery, which reads no clock. */
export function nextEpoch(epoch: number): number {
  return epoch + (isClockEpoch(epoch) ? clockEpochStep : 1)
}

/** The clock epoch that begins at `wallMs`. It exceeds `latest` even if that clock is behind. */
export function clockEpoch(wallMs: number, latest: number): number {
  return Math.max(Math.floor(wallMs), minClockEpoch, latest + clockEpochStep)
}

/**
 * The clock epoch whose tokens begin where this epoch's do. `advance` can take a counted one far.
 * Given the cluster's revision, it also covers the jump of `revisionIn`.
 */
export function asClockEpoch(epoch: number, revision = 0): number {
  const jumps = !isClockEpoch(epoch) && revision >= minClockRevision
  return Number(tokenOf(epoch, jumps ? maxFirstRevision : 0) >> 20n)
}

/**
 * Combines an epoch with a count within it, a revision or a term, into a fencing token.
 *
 * The token fits a signed BIGINT: up to `maxCountedEpoch`, and with clock epochs until the year 2248.
 * A counted epoch leaves 2^48 counts, and a clock epoch 2^20 for each millisecond. No cluster adds that
 * many to its first revision, so a later epoch's tokens start above every token of an earlier one.
 */
export function tokenOf(epoch: number, count: number): bigint {
  if (!isClockEpoch(epoch)) return ((BigInt(epoch) - 1n) << 48n) + BigInt(count)
  return (
    (BigInt(epoch) << 20n) + BigInt(count < minClockRevision ? count : count - maxFirstRevision)
  )
}

/** The first epoch whose tokens all exceed `token`. It is a clock epoch if `current` is one. */
export function epochAbove(token: bigint, current: number): number {
  return isClockEpoch(current) ? Number(token >> 20n) + 1 : Number(token >> 48n) + 2
}
