/** The result of one seed under one mutation. */
import type { Mutation } from './mutation.ts'

export interface Verdict {
  readonly seed: number
  /** The first violation with all checkers enabled. */
  readonly seen: Seen | null
  /**
   * If the row's own checker reported first: the violation with that checker disabled, then with
   * the next reporting checker disabled too, and so on.
   */
  readonly otherwise: readonly Seen[]
}

export interface Seen {
  /** An invariant, `fatal` if a peer found its own bug, or `thrown` if the simulation threw. */
  readonly invariant: string
  readonly text: string
}

/**
 * Whether the row's invariant is violated, and only its checker and those that the row names notice
 * anything during the whole run.
 */
export function isShown(
  { invariant, alsoSeenBy = [] }: Mutation,
  { seen, otherwise }: Verdict,
): boolean {
  const others = new Set(otherwise.map((one) => one.invariant))
  return seen?.invariant === invariant && others.symmetricDifference(new Set(alsoSeenBy)).size === 0
}
