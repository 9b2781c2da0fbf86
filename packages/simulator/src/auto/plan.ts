/** What a seed decides for a run of replicas with `bootstrap: 'auto'`. */
import { type ReplicaList, seededRandom } from '@quorate/kernel'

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

/** From this seed on, every fourth run has automatic replicas. */
const firstSeed = 1_000_000

export function isAutoSeed(seed: number): boolean {
  return seed >= firstSeed && seed % 4 === 3
}

export function drawAutoPlan(seed: number): AutoPlan {
  const random = seededRandom(seed ^ 0xa070)
  const draw = random.next()
  return {
    kind: draw < 0.7 ? 'external' : draw < 0.88 ? 'host' : 'fixed',
    lagMs: [0, 500, 2_000, 5_000][Math.floor(4 * random.next())] ?? 0,
    replicas: 1 + Math.floor(6 * random.next()),
    hasObserver: random.next() < 0.4,
    faultEveryMs: 2_000 + 12_000 * random.next(),
    faults: autoFaultKinds.filter(() => random.next() < 0.6),
    endsWithWrongList: random.next() < 0.3,
  }
}
