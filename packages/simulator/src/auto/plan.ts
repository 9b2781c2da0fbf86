/** What a seed decides for a run of replicas with `bootstrap: 'auto'`. */
import type { ReplicaList } from '@quorate/kernel'
import type { World } from '../world/world.ts'

export const autoFaultKinds = [
  'scale-up',
  'scale-down',
  'restart',
  'lose-hosts',
  'replace-all',
  'pause',
  'suspend',
  'partition',
  'delist',
  'list-outage',
  'reconfigure',
  'advance',
  'many-keys',
] as const
export type AutoFaultKind = (typeof autoFaultKinds)[number]

export interface AutoPlan {
  readonly kind: ReplicaList['kind']
  readonly lagMs: number
  readonly replicas: number
  /** Whether an observer, which is not listed, holds a session too. */
  readonly hasObserver: boolean
  /** The mean time between two faults, and the kinds that occur. */
  readonly faultEveryMs: number
  readonly faults: readonly AutoFaultKind[]
  /** Whether the run ends with a wrong list, which splits the replicas into two clusters. */
  readonly endsWithWrongList: boolean
}

export function drawAutoPlan(world: World): AutoPlan {
  const draw = world.random.next()
  return {
    kind: draw < 0.7 ? 'external' : draw < 0.88 ? 'host' : 'fixed',
    lagMs: world.pick([0, 500, 2_000, 5_000]),
    replicas: world.pick([1, 2, 3, 4, 5, 6]),
    hasObserver: world.chance(0.4),
    faultEveryMs: world.between(2_000, 14_000),
    faults: autoFaultKinds.filter(() => world.chance(0.6)),
    endsWithWrongList: world.chance(0.3),
  }
}
