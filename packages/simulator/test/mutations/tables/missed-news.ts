/** Bugs that keep news from a component. Other news soon hides each of them from all other checkers. */
import { faults, type Mutation } from '../mutation.ts'

const calm = { ...faults(), safetyMs: 3_000 }

export const newsMutations: readonly Mutation[] = [
  {
    invariant: 'P1',
    name: 'a component needs heartbeats, but does not ask for routine events',
    edits: [
      {
        file: 'cluster/src/connections/keep-alive-carrier.ts',
        find: "routine: ['onElection'],",
        replace: '',
      },
    ],
    plan: calm,
  },
  {
    invariant: 'P1',
    name: 'the autopilot does not say when its next review is due',
    edits: [
      {
        file: 'cluster/src/autopilot/autopilot.ts',
        find: 'this.#planner.schedule.dueAt(now)',
        replace: 'undefined',
      },
    ],
    plan: calm,
  },
]
