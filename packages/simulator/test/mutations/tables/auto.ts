/** Injected bugs in `bootstrap: 'auto'`. */
import type { AutoFaultKind } from '../../../src/auto/plan.ts'
import type { Plan } from '../../../src/faults/plan.ts'
import type { Mutation } from '../mutation.ts'

function replicas(count: number, faultEveryMs: number, ...faults: AutoFaultKind[]): Partial<Plan> {
  const list = { kind: 'external', lagMs: 500, endsWithWrongList: false } as const
  const auto = { ...list, replicas: count, hasObserver: false, faultEveryMs, faults }
  return { auto, store: 'memory', safetyMs: 20_000 }
}

export const autoMutations: readonly Mutation[] = [
  {
    invariant: 'A1',
    name: 'a replica that has once been listed counts as listed forever',
    edits: [
      {
        file: 'cluster/src/auto/listing.ts',
        find: 'if (this.#isExact) return Number.POSITIVE_INFINITY',
        replace: 'return Number.POSITIVE_INFINITY',
      },
    ],
    seeds: [8, 13],
    plan: replicas(4, 12_000, 'lose-hosts'),
  },
  {
    invariant: 'A2',
    name: 'an automatic epoch ignores the clock',
    edits: [{ file: 'kernel/src/epoch.ts', find: 'Math.floor(wallMs), ', replace: '' }],
    seeds: [1, 2],
    plan: replicas(4, 12_000, 'replace-all'),
  },
  {
    invariant: 'A3',
    name: 'the replica with the worst log recovers',
    edits: [
      {
        file: 'cluster/src/auto/status.ts',
        find: 'a.last.index > b.last.index',
        replace: 'a.last.index < b.last.index',
      },
    ],
    seeds: [4],
    plan: replicas(7, 6_000, 'restart', 'pause'),
  },
  {
    invariant: 'A4',
    name: 'a voter counts as present although another identity answers at its address',
    edits: [
      {
        file: 'cluster/src/auto/sightings.ts',
        find: "status === undefined && listing.kind !== 'host'",
        replace: "listing.kind !== 'host'",
      },
    ],
    seeds: [5, 9],
    plan: replicas(4, 8_000, 'restart'),
  },
]
