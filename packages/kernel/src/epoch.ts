/**
 * Epochs and the fencing tokens built from them. A cluster that was bootstrapped with `expect` counts
 * its epochs from 1. With `bootstrap: 'auto'`, an epoch is the wall-clock time at which it began, in
 * milliseconds, so that it exceeds the epochs of earlier clusters that left no trace.
 */

/** No counted epoch comes near this value. As a time, it lies in February 1970. */
const minClockEpoch = 2 ** 32

/** The least step between two clock epochs. It leaves a billion tokens for revisions that were lost. */
const clockEpochStep = 1_000

/** The highest counted epoch whose tokens fit a signed BIGINT. */
export const maxCountedEpoch = 2 ** 15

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

/** The clock epoch whose tokens begin where this epoch's do. `advance` can take a counted one far. */
export function asClockEpoch(epoch: number): number {
  return Number(tokenOf(epoch, 0) >> 20n)
}

/**
 * Combines an epoch with a count within it, a revision or a term, into a fencing token.
 *
 * The token fits a signed BIGINT: with counted epochs for 32,768 recoveries and 2^48 revisions, and
 * with clock epochs until the year 2248. A clock epoch leaves 2^20 counts for each millisecond, which
 * no cluster uses up, so a later epoch starts above every token of an earlier one.
 */
export function tokenOf(epoch: number, count: number): bigint {
  const base = isClockEpoch(epoch) ? BigInt(epoch) << 20n : (BigInt(epoch) - 1n) << 48n
  return base + BigInt(count)
}

/** The first epoch whose tokens all exceed `token`. It is a clock epoch if `current` is one. */
export function epochAbove(token: bigint, current: number): number {
  return isClockEpoch(current) ? Number(token >> 20n) + 1 : Number(token >> 48n) + 2
}
