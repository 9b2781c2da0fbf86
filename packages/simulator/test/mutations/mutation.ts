/** A row of the mutation tables: a bug, the invariant that it violates, and seeds that show it. */
import type { Invariant } from '../../src/checkers/invariants.ts'
import type { FaultKind, Plan } from '../../src/faults/plan.ts'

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
  /** Tried in order until one shows the violation. `pin.ts` finds them. */
  readonly seeds: readonly number[]
  /** Overrides the drawn plan, so that the seeds reliably reach the bug. */
  readonly plan?: Partial<Plan>
  /** Other invariants that the bug unavoidably violates. A comment on the row says why. */
  readonly alsoSeenBy?: readonly Invariant[]
}

/** The files that hold the rows. */
export const tableFiles = [
  './tables/all.ts',
  './tables/auto.ts',
  './tables/bootstrap.ts',
  './tables/election.ts',
  './tables/keys.ts',
  './tables/state.ts',
  './tables/disks.ts',
  './tables/reconfiguration.ts',
  './tables/crash-evidence.ts',
  './tables/zookeeper.ts',
] as const

/** Enables only these faults, each with its mean interval in milliseconds. */
export function faults(...kinds: readonly (readonly [FaultKind, number])[]): Partial<Plan> {
  return { faultEveryMs: new Map(kinds) }
}

/** A shorter run, for violations that show only at the end. */
export const short = { safetyMs: 16_000 } as const satisfies Partial<Plan>
