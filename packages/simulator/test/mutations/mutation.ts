/** A row of the mutation tables: a bug, the invariant that it violates, and a run that shows it. */
import type { Invariant } from '../../src/checkers/invariants.ts'
import type { FaultKind, Plan } from '../../src/faults/plan.ts'
import type { Scenario } from '../../src/scenarios/scenario.ts'

export interface Edit {
  /** Relative to `packages/`. */
  readonly file: string
  /** Must occur in the file exactly once. */
  readonly find: string
  readonly replace: string
}

export interface Mutation {
  readonly invariant: Invariant
  /** Describes the bug. */
  readonly name: string
  readonly edits: readonly Edit[]
  /** Overrides the drawn plan of three voters, so that one run in five or more shows the bug. */
  readonly plan?: Partial<Plan>
  /** Runs instead of a plan, for a bug that random faults rarely reach. */
  readonly scenario?: Scenario
  /** Other invariants that the bug unavoidably violates. A comment on the row says why. */
  readonly alsoSeenBy?: readonly Invariant[]
}

/** Enables only these faults, each with its mean interval in milliseconds. */
export function faults(...kinds: readonly (readonly [FaultKind, number])[]): Partial<Plan> {
  return { faultEveryMs: new Map(kinds) }
}

/** A cluster of this many peers, which all vote. */
export function voters(count: number): Partial<Plan> {
  return { peers: count, expect: count, candidates: count, voters: count }
}

/** A shorter run, for violations that show only at the end. */
export const short = { safetyMs: 16_000 } as const satisfies Partial<Plan>
