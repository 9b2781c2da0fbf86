/** Injected bugs in `bootstrap: 'auto'`. */

import type { AutoFaultKind, AutoPlan } from '../../../src/auto/plan.ts'
import type { Plan } from '../../../src/faults/plan.ts'
import {
  observerOfDelistedLeader,
  unequalReplicasRecover,
} from '../../../src/scenarios/bootstrap/replaced-clusters.ts'
import type { Mutation } from '../mutation.ts'

function replicas(count: number, faultEveryMs: number, ...faults: AutoFaultKind[]): Partial<Plan> {
  const list = { kind: 'external', lagMs: 500, endsWithWrongList: false } as const
  const auto = { ...list, replicas: count, hasObserver: false, faultEveryMs, faults }
  return { auto, store: 'memory', safetyMs: 20_000 }
}

/** One replica and an observer, which may be stalled or cut off when the replica is replaced. */
function observed(kind: AutoPlan['kind'], fault: AutoFaultKind): Partial<Plan> {
  const plan = replicas(1, 12_000, fault)
  return { ...plan, auto: plan.auto && { ...plan.auto, kind, hasObserver: true } }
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
    scenario: observerOfDelistedLeader,
  },
  {
    invariant: 'A1',
    name: 'a replica that has seen no cluster bootstraps without waiting',
    edits: [
      {
        file: 'cluster/src/auto/starter.ts',
        find: 'if (joiners === undefined || ',
        replace: 'if (joiners === undefined) return this.#member.sightings.hasSeenCluster\nif (',
      },
    ],
    plan: observed('fixed', 'restart'),
  },
  {
    invariant: 'A1',
    name: 'a bootstrap on one host ignores a silent observer',
    edits: [
      {
        file: 'cluster/src/auto/listing.ts',
        find: 'this.#joiners = joiners',
        replace: 'this.#joiners = []',
      },
    ],
    plan: observed('host', 'restart'),
  },
  {
    invariant: 'A1',
    name: 'a leader grants an observer more than its own lease',
    edits: [
      {
        file: 'cluster/src/auto/listing.ts',
        find: 'Math.min(this.confirmedUntil - now, ownTimeoutMs)',
        replace: 'ownTimeoutMs',
      },
    ],
    scenario: observerOfDelistedLeader,
  },
  {
    invariant: 'A2',
    name: 'an automatic epoch ignores the clock',
    edits: [{ file: 'kernel/src/epoch.ts', find: 'Math.floor(wallMs), ', replace: '' }],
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
    scenario: unequalReplicasRecover,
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
    plan: replicas(4, 8_000, 'restart'),
  },
]
