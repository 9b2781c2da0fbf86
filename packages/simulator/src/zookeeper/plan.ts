/** What a seed decides for a run with ZooKeeper's clients. */
import type { World } from '../world/world.ts'

export interface ZooKeeperPlan {
  readonly clients: number
  /** The mean time between two faults. */
  readonly faultEveryMs: number
}

export function drawZooKeeperPlan(world: World): ZooKeeperPlan {
  return { clients: world.pick([2, 3, 4, 5]), faultEveryMs: world.between(500, 3_500) }
}
