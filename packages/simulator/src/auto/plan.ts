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
  'hibernate',
  'late-disks',
  'reconfigure',
  'advance',
  'many-keys',
] as const
export type AutoFaultKind = (typeof autoFaultKinds)[number]

/**
 * - `wrong-list`: a wrong list starts a second cluster, and then the two meet.
 * - `useless-list`: the list fails, freezes or samples while all replicas reach each other.
 * - `dead-node`: a replica dies but stays listed, and the others are suspended or lose the list.
 */
export const endings = ['wrong-list', 'useless-list', 'dead-node'] as const
export type Ending = (typeof endings)[number]

export interface AutoPlan {
  readonly kind: ReplicaList['kind']
  readonly lagMs: number
  /** @default `lagMs` */
  readonly cacheMs?: number | undefined
  readonly replicas: number
  /** Whether an observer, which is not listed, holds a session too. */
  readonly hasObserver: boolean
  /** The mean time between two faults, and the kinds that occur. */
  readonly faultEveryMs: number
  readonly faults: readonly AutoFaultKind[]
  /** The trial that follows once the replicas have healed, if the list is an external one. */
  readonly ending?: Ending | undefined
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
    ending: world.pick(endings),
  }
}
