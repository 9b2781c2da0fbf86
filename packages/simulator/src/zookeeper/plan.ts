/** What a seed decides for a run with ZooKeeper's clients. */
import { seededRandom } from '@quorate/kernel'

export interface ZooKeeperPlan {
  readonly clients: number
  /** The mean time between two faults. */
  readonly faultEveryMs: number
}

/** From this seed on, every eighth run has ZooKeeper's clients. */
const firstSeed = 1_000_000

export function isZooKeeperSeed(seed: number): boolean {
  return seed >= firstSeed && seed % 8 === 6
}

export function drawZooKeeperPlan(seed: number): ZooKeeperPlan {
  const random = seededRandom(seed ^ 0x2181)
  return { clients: 2 + Math.floor(4 * random.next()), faultEveryMs: 500 + 3_000 * random.next() }
}
