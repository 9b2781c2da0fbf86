/**
 * What a seed decides before the run starts: the cluster size, the store, and which faults occur
 * how often. Every seed omits some faults (swarm testing: Groce et al., ISSTA 2012), because a
 * fault that is always present hides bugs that appear only without it.
 */
import type { Algorithm } from '@quorate/election'
import { lanTiming, seededRandom, type Timing } from '@quorate/kernel'
import { defaultLimits, type Feature, features } from '@quorate/replicated-state'
import { type AutoPlan, drawAutoPlan, isAutoSeed } from '../auto/plan.ts'
import type { DiskKind } from '../world/disk.ts'
import type { World } from '../world/world.ts'
import { drawZooKeeperPlan, isZooKeeperSeed, type ZooKeeperPlan } from '../zookeeper/plan.ts'

export const faultKinds = [
  'weather',
  'cut-one-way',
  'isolate',
  'partition',
  'crash',
  'power-off',
  'several',
  'pause',
  'absence',
  'suspend',
  'clock',
  'clock-step',
  'slow-disk',
  'full-disk',
  'disk-loss',
  'torn-write',
  'slow-link',
  'link-break',
  'leave',
  'set-voters',
  'transfer',
  'reconfigure',
] as const
export type FaultKind = (typeof faultKinds)[number]

/** These faults use separate random sources, so that they do not affect the rest of the seed. */
const ofOwnSource: readonly FaultKind[] = [
  'transfer',
  'full-disk',
  'disk-loss',
  'torn-write',
  'several',
  'absence',
  'reconfigure',
]

export interface Plan {
  readonly peers: number
  /** The number of initial voters. */
  readonly expect: number
  /** The target number of voters. */
  readonly voters: number
  /** The number of peers with the `bootstrap` option: `expect`, or a few more. */
  readonly candidates: number
  readonly store: DiskKind
  readonly keepEntries: number
  /** The number of keys that a snapshot writes or reads per event-loop iteration. */
  readonly keysPerTurn: number
  /** The approximate size of the parts in which a large snapshot is stored. */
  readonly partBytes: number
  /** A restart applies the entries that its log marks as committed, except this many at the end. */
  readonly retoldEntries: number
  /** The limit on the total size of all keys. In a fifth of the seeds the store sometimes fills. */
  readonly storeBytes: number
  /** Whether peers have a pubsub port. False in a third of the seeds. */
  readonly hasGossip: boolean
  /** Whether a restarted peer listens on a new port. True in a third of the seeds with disks. */
  readonly isMoving: boolean
  /**
   * The share of closed links whose data still arrives, up to a minute late. Above 0 in a quarter
   * of the seeds.
   */
  readonly leftBehind: number
  /**
   * Whether a process exits as soon as it has left, and may restart at once. True in a quarter of
   * the seeds.
   */
  readonly endsAtOnce: boolean
  /** Whether peers are behind gateways and declare it. Only scripted scenarios set this. */
  readonly isForwarded: boolean
  /**
   * Whether initial voters look for an existing cluster first. Set it when one may exist; otherwise
   * it only delays the start.
   */
  readonly looksAround: boolean
  /**
   * Whether the run ends by starting new peers while all others stall. True in a quarter of the
   * seeds.
   */
  readonly scalesUpDuringStall: boolean
  /** Decides which voter campaigns first: bully in half of the seeds, ring in the others. */
  readonly algorithm: Algorithm
  /** Priorities in peer order. Missing ones are 0, and in half of the seeds all are missing. */
  readonly priorities: readonly number[]
  readonly timing: Timing
  /**
   * The features that the peers support. Gossiping them changes every trace, so there are none
   * unless the run needs them.
   */
  readonly features?: readonly Feature[] | undefined
  /**
   * The share of process runs that take the shortcuts which the first release lacks. They change
   * every trace, so there are none before `firstReconfiguringSeed`.
   */
  readonly shortcutShare?: number | undefined
  /** If set, the run has replicas with `bootstrap: 'auto'`, and faults and checkers of its own. */
  readonly auto?: AutoPlan | undefined
  /** If set, the run has ZooKeeper's clients, and faults and checkers of its own. */
  readonly zookeeper?: ZooKeeperPlan | undefined
  /** How long faults occur. */
  readonly safetyMs: number
  /** How long the cluster has to recover after the faults end. */
  readonly livenessMs: number
  /** The mean time between two operations across the cluster. */
  readonly operationEveryMs: number
  /** The mean time between two faults of each kind. A kind that is not listed never occurs. */
  readonly faultEveryMs: ReadonlyMap<FaultKind, number>
  /** If set, the run ends with a failover on disks that take this long to sync. */
  readonly slowSyncMs?: number | undefined
  /** How long a stalled link lasts before it breaks. */
  readonly linkBreakMs: number
}

export const bounds = {
  /** The time after the last fault in which operations must complete and crashes be detected. */
  livenessMs: 12_000,
  operationMs: 10_000,
} as const

/**
 * A leader waits six session timeouts for a voter with a disk. With this shorter timeout, a voter
 * that has lost its disk or stalls for long is replaced during the faults, so that another one can
 * be lost.
 */
const soonReplaced = {
  timing: { ...lanTiming, sessionTimeoutMs: 1_500 },
  livenessMs: 20_000,
} as const satisfies Partial<Plan>

/** From this seed on, the timing and limits change during the run. */
export const firstReconfiguringSeed = 1_000_000

/** Draws a plan from the seed. `changes` overrides the drawn values. */
export function drawPlan(world: World, changes: Partial<Plan> = {}): Plan {
  const auto = isAutoSeed(world.seed) ? drawAutoPlan(world.seed) : undefined
  const shortcutShare = drawShortcutShare(world.seed)
  const drawn = { ...drawWhole(world), shortcutShare, ...(auto && { auto }), ...changes }
  if (drawn.auto !== undefined) {
    const store = seededRandom(world.seed ^ 0xa0d15c).next() < 0.2 ? 'durable' : 'memory'
    return { ...drawn, store, features, looksAround: true, ...changes }
  }
  // A caller that chooses the faults asks for the usual kind of run.
  const hasClients = isZooKeeperSeed(world.seed) && changes.faultEveryMs === undefined
  const zookeeper = drawn.zookeeper ?? (hasClients ? drawZooKeeperPlan(world.seed) : undefined)
  if (zookeeper !== undefined) {
    const size = { peers: 3, expect: 3, voters: 3, candidates: 3 }
    const { storeBytes } = defaultLimits
    return { ...drawn, ...size, store: 'durable', storeBytes, features, zookeeper, ...changes }
  }
  const plan = drawn.faultEveryMs.has('reconfigure') ? { features, ...drawn } : drawn
  const isReplaced = plan.faultEveryMs.has('disk-loss') || plan.faultEveryMs.has('absence')
  return isReplaced ? { ...plan, ...soonReplaced, ...changes } : plan
}

function drawWhole(world: World): Plan {
  const peers = 5 + Math.floor(world.between(0, 3))
  const expect = world.chance(0.5) ? 3 : 5
  const spare = Math.min(peers, 2 * expect - 1) - expect
  const faultEveryMs = new Map<FaultKind, number>()
  const isQuiet = world.chance(0.08)
  for (const kind of faultKinds) {
    if (ofOwnSource.includes(kind)) continue
    if (!isQuiet && world.chance(0.45)) faultEveryMs.set(kind, world.between(1_500, 12_000))
  }
  const leading = drawLeading(world.seed)
  if (!isQuiet && leading.transferEveryMs !== undefined) {
    faultEveryMs.set('transfer', leading.transferEveryMs)
  }
  const fullDisk = seededRandom(world.seed ^ 0xf0111)
  if (!isQuiet && fullDisk.next() < 0.45) {
    faultEveryMs.set('full-disk', 1_500 + 10_500 * fullDisk.next())
  }
  const plan: Plan = {
    peers,
    expect,
    voters: world.pick([3, 5, 5, 7]),
    candidates: expect + Math.floor(world.between(0, spare + 1)),
    store: world.chance(0.7) ? 'durable' : 'memory',
    keepEntries: world.pick([10, 50, 8_192]),
    keysPerTurn: Math.ceil(4 * seededRandom(world.seed ^ 0x5a95).next()),
    partBytes: [64, 256, 1_048_576][world.seed % 3] ?? 64,
    retoldEntries: [0, 0, 5, 4_096][world.seed % 4] ?? 0,
    storeBytes: drawStoreBytes(world.seed),
    // A separate random source, so that it does not affect the rest of the seed.
    hasGossip: seededRandom(world.seed ^ 0x6055).next() >= 1 / 3,
    // These also use separate sources.
    isMoving: seededRandom(world.seed ^ 0x90c7).next() < 1 / 3,
    leftBehind: seededRandom(world.seed ^ 0x1e7df0).next() < 0.25 ? 0.7 : 0,
    endsAtOnce: seededRandom(world.seed ^ 0x2e099a).next() < 0.25,
    isForwarded: false,
    looksAround: false,
    scalesUpDuringStall: seededRandom(world.seed ^ 0x5ca1e).next() < 0.25,
    algorithm: leading.algorithm,
    priorities: leading.priorities,
    timing: lanTiming,
    safetyMs: 48_000,
    livenessMs: bounds.livenessMs,
    operationEveryMs: world.between(60, 160),
    faultEveryMs,
    linkBreakMs: world.between(500, 15_000),
  }
  const several = seededRandom(world.seed ^ 0x3e2c8e)
  if (!isQuiet && several.next() < 0.2) {
    faultEveryMs.set('several', 3_000 + 12_000 * several.next())
  }
  const absence = seededRandom(world.seed ^ 0x4e03e4)
  if (!isQuiet && absence.next() < 0.15) {
    faultEveryMs.set('absence', 3_000 + 12_000 * absence.next())
  }
  const diskLoss = seededRandom(world.seed ^ 0xd15c)
  if (!isQuiet && plan.store === 'durable' && diskLoss.next() < 0.45) {
    faultEveryMs.set('disk-loss', 1_500 + 10_500 * diskLoss.next())
  }
  const torn = seededRandom(world.seed ^ 0x702e)
  if (!isQuiet && plan.store === 'durable' && torn.next() < 0.4) {
    faultEveryMs.set('torn-write', 1_000 + 5_000 * torn.next())
  }
  if (world.seed >= firstReconfiguringSeed) {
    faultEveryMs.set('reconfigure', 1_000 + 7_000 * seededRandom(world.seed ^ 0x2ec0f).next())
  }
  const slowSync = seededRandom(world.seed ^ 0x510e5)
  // From 200 ms to just below the hung-disk limit, evenly on a logarithmic scale.
  return slowSync.next() < 0.3 ? { ...plan, slowSyncMs: 200 * 24.5 ** slowSync.next() } : plan
}

function drawShortcutShare(seed: number): number {
  if (seed < firstReconfiguringSeed) return 0
  return seededRandom(seed ^ 0x5c07).next() < 1 / 3 ? 0.5 : 1
}

function drawStoreBytes(seed: number): number {
  const random = seededRandom(seed ^ 0x5708e)
  return random.next() < 0.2 ? 4_000 + Math.floor(10_000 * random.next()) : defaultLimits.storeBytes
}

/** Uses a separate random source, so that it does not affect the rest of the seed. */
function drawLeading(
  seed: number,
): Pick<Plan, 'algorithm' | 'priorities'> & { readonly transferEveryMs: number | undefined } {
  const random = seededRandom(seed ^ 0xe1ec)
  const algorithm = random.next() < 0.5 ? 'bully' : 'ring'
  const areEqual = random.next() < 0.5
  const priorities = Array.from({ length: 7 }, () => Math.floor(5 * random.next()) - 2)
  const transferEveryMs = random.next() < 0.45 ? 1_500 + 10_500 * random.next() : undefined
  return { algorithm, priorities: areEqual ? [] : priorities, transferEveryMs }
}
