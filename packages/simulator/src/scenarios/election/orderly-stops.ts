/** The leader stops while disks stall. Guards cluster/src/shutdown/succession.ts. */
import {
  datacenterTiming,
  lanTiming,
  localTiming,
  safetyPeriodOf,
  wanTiming,
} from '@quorate/kernel'
import { Stage } from '../../auto/stage.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script, Setting } from '../script.ts'

type Begin = Parameters<Scenario['run']>[0]

interface Cluster {
  readonly script: Script
  readonly leader: SimulatedPeer
  readonly others: readonly SimulatedPeer[]
}

const presets = { lan: lanTiming, local: localTiming, wan: wanTiming }

/** Every write takes this long, so the stalls begin before the probe and before each later write. */
const writeMs = 4
const stallStartsMs = [0, 2, 6, 10, 14, 18, 22]

function expected(begin: Begin, setting: Setting = {}): Cluster {
  const script = begin({ timing: datacenterTiming, ...setting })
  script.startMany(script.simulation.plan.expect, { hasBootstrap: true })
  const leader = script.settle(60_000)
  script.run(2 * script.simulation.plan.timing.heartbeatMs)
  return { script, leader, others: script.peers.filter((peer) => peer !== leader) }
}

function automatic(begin: Begin): Cluster {
  const { script, replicas } = new Stage(begin, {
    store: 'durable',
    timing: datacenterTiming,
    lagMs: 0,
  })
  return { script, leader: replicas[0] as SimulatedPeer, others: replicas.slice(1) }
}

/** Stops the leader, and returns how long that took. V3: no other peer loses its session. */
function stopLeader({ script, leader, others }: Cluster, retires: boolean): number {
  const { simulation } = script
  const { timing } = simulation.plan
  simulation.watch({
    onNotice: (run, notice) => {
      if (notice.type !== 'session' || notice.status !== 'expired' || run.id === leader.id) return
      simulation.report('V3', `the orderly stop of ${leader.name} cost ${run.name} its session`)
    },
  })
  const startedAt = script.now
  script.leave(leader, retires)
  while (leader.run !== undefined) {
    script.check(script.now - startedAt < 6 * safetyPeriodOf(timing), 'the stop keeps its bound')
    script.run(timing.roundMs)
  }
  const tookMs = script.now - startedAt
  script.run(timing.sessionTimeoutMs)
  script.check(
    others.some((peer) => peer === script.leader()),
    'a successor leads',
  )
  return tookMs
}

/** Lets these disks hang for longer than a session lasts, from `startMs` after the stop. */
function stopDuringStall(
  cluster: Cluster,
  stalled: readonly SimulatedPeer[],
  startMs: number,
  retires: boolean,
): void {
  const { script } = cluster
  const stallMs = 1.5 * script.simulation.plan.timing.sessionTimeoutMs
  for (const peer of script.peers) script.slowDisk(peer, writeMs)
  for (const peer of stalled) script.world.after(startMs, () => script.stallDisk(peer, stallMs))
  stopLeader(cluster, retires)
}

/** Stalls each largest minority of neighbouring voters, which may include the leader, at each moment. */
function sweep(
  name: string,
  start: (begin: Begin) => Cluster,
  voters: number,
  startsMs = stallStartsMs,
): Scenario {
  return {
    name: `a stop of the leader costs no session when a minority of disks stalls: ${name}`,
    run: (begin) => {
      for (const retires of [false, true]) {
        for (const startMs of startsMs) {
          for (let first = 0; first < voters; first++) {
            const cluster = start(begin)
            const ring = [...cluster.others, cluster.leader, ...cluster.others]
            stopDuringStall(cluster, ring.slice(first, first + (voters - 1) / 2), startMs, retires)
          }
        }
      }
    },
  }
}

export const stopWithStalledDisk = sweep('3 voters', expected, 3)

export const otherStalledStops: readonly Scenario[] = [
  sweep('5 voters', (begin) => expected(begin, { expect: 5 }), 5, [0, 2, 6]),
  sweep('automatic replicas', automatic, 3, [2]),
  ...(['lan', 'local', 'wan'] as const).map((name) =>
    sweep(name, (begin) => expected(begin, { timing: presets[name] }), 3, [0, 2]),
  ),
]

export const stopWithSlowFollowers: Scenario = {
  name: 'a stopping leader renews sessions until one of its slow followers has recovered',
  run: (begin) => {
    for (const retires of [false, true]) {
      // The last write is so long that the followers report their disks as hung.
      for (const slowMs of [600, 300, 6_000]) {
        const cluster = expected(begin)
        const { script, leader, others } = cluster
        for (const peer of others) {
          script.slowDisk(peer, slowMs)
          script.world.after(5_900, () => script.healDisk(peer))
        }
        let meanwhile: SimulatedPeer | undefined
        script.world.after(5_900, () => {
          meanwhile = script.leader()
        })
        script.check(stopLeader(cluster, retires) < 8_000, 'the stop ends soon after the recovery')
        script.check(meanwhile === leader, 'the leader has stayed until then')
      }
    }
  },
}

export const stopWithSuspectFollower: Scenario = {
  name: 'a stopping leader waits for a successor although a follower is suspect for a moment',
  run: (begin) => {
    const cluster = expected(begin)
    const { script, leader } = cluster
    const [paused] = cluster.others as [SimulatedPeer]
    script.pause(paused)
    const isSuspect = () => script.of(leader).membership.get(paused.id)?.status === 'suspect'
    script.until('the leader suspects the follower', isSuspect, 600)
    script.world.after(100, () => script.resume(paused))
    stopDuringStall(cluster, [paused], 0, false)
  },
}

export const boundedStop: Scenario = {
  name: 'a stopping leader waits for hung disks no longer than six safety periods',
  run: (begin) => {
    for (const retires of [false, true]) {
      for (const count of [1, 2]) {
        const { script, leader, others } = expected(begin, { timing: lanTiming })
        for (const peer of others.slice(0, count)) script.stallDisk(peer, 60_000)
        script.leave(leader, retires)
        script.run(6 * safetyPeriodOf(lanTiming))
        script.check(leader.run === undefined, 'the leader has stopped')
      }
    }
  },
}

export const quickStops: Scenario = {
  name: 'an ordinary stop of the leader, and a stop of all peers, are quick',
  run: (begin) => {
    for (const expect of [3, 5]) {
      const healthy = expected(begin, { expect })
      healthy.script.check(stopLeader(healthy, false) < 500, 'an ordinary stop is quick')
      for (const [stalled, withinMs] of [
        [0, 500],
        [1, 500],
        [expect - 1, 3_500],
      ] as const) {
        const { script, others } = expected(begin, { expect })
        for (const peer of others.slice(0, stalled)) script.stallDisk(peer, 60_000)
        for (const peer of script.peers) script.leave(peer)
        script.run(withinMs)
        script.check(script.simulation.runs().length === 0, `all stop with ${stalled} hung disks`)
      }
    }
  },
}
