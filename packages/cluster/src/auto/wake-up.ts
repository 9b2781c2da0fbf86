import { earliest, type Instant } from '@quorate/kernel'

/** The first of these instants that is still to come; undefined if there is none. */
export function nextAfter(
  now: Instant,
  ...instants: readonly (Instant | undefined)[]
): Instant | undefined {
  let first: Instant | undefined
  for (const at of instants) {
    if (at !== undefined && at > now && at !== Number.POSITIVE_INFINITY) first = earliest(first, at)
  }
  return first
}
