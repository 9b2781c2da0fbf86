/**
 * Majorities of a voter set. They always count the configured voters, never just the live ones. Any
 * two majorities of one set share a voter, and every safety property depends on that.
 */
import type { PeerId } from './ids.ts'

/** The smallest number of voters that is a majority of `size`. */
export function majority(size: number): number {
  return Math.floor(size / 2) + 1
}

/** The state of a ballot. It is `lost` as soon as a majority of grants is impossible. */
export type Tally = 'pending' | 'won' | 'lost'

/** Counts the answers of `voters` and ignores all others. */
export function tally(answers: ReadonlyMap<PeerId, boolean>, voters: readonly PeerId[]): Tally {
  let granted = 0
  let refused = 0
  for (const voter of voters) {
    const answer = answers.get(voter)
    if (answer === true) granted++
    else if (answer === false) refused++
  }
  const needed = majority(voters.length)
  if (granted >= needed) return 'won'
  return voters.length - refused < needed ? 'lost' : 'pending'
}
