/** The preset `datacenter` detects failures sooner than `lan`, and waits as long for all else. */
import { datacenterTiming, lanTiming, type Timing } from '@quorate/kernel'
import { Stage } from '../../auto/stage.ts'
import { invariants } from '../../checkers/invariants.ts'
import type { SimulatedPeer } from '../../peer.ts'
import { dispatch } from '../../process-run.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'
import { has } from '../state/orphaned-keys.ts'

const presets = { lan: lanTiming, datacenter: datacenterTiming } as const
type Preset = keyof typeof presets

/** Returns the peers that keep the change from being made. */
export function reconfigure(
  script: Script,
  peer: SimulatedPeer,
  timing: Timing,
): readonly string[] {
  let lacking: readonly string[] | undefined
  script.simulation.watch({
    onNotice: (_, notice) => {
      if (notice.type === 'settings-answer') lacking ??= notice.lacking
    },
  })
  const change = { feature: 'reconfigure', timing } as const
  dispatch(script.runOf(peer), { type: 'change-settings', id: 1, change })
  script.until('the change is answered', () => lacking !== undefined, 2_000)
  return lacking ?? []
}

/** The replacement has never heard of the earlier cluster, so only its options tell it how long to wait. */
function replacesAutomatically(earlier: Preset, later: Preset, changedTo?: Preset): Scenario {
  const change = changedTo === undefined ? '' : ` that has just changed to ${changedTo}`
  return {
    name: `a replica with ${later} waits for the locks of a cluster with ${earlier}${change}`,
    run: (begin) => {
      const timing = presets[earlier]
      const stage = new Stage(begin, { timing, replicas: 1, lagMs: 0, hasObserver: true })
      const { script } = stage
      const [old] = stage.replicas as [SimulatedPeer]
      if (changedTo !== undefined) reconfigure(script, old, presets[changedTo])
      stage.delist(old)
      const next = stage.run.orchestrator.add()
      next.setup = { timing: presets[later] }
      script.isolate(next)
      script.until('the replacement leads', () => stage.leads(next), 10_000)
      script.run(1_000)
    },
  }
}

/** Guards `safetyPeriodOf` in the waits of cluster/src/auto. */
export const datacenterReplacesLan = replacesAutomatically('lan', 'datacenter')

export const otherReplacements: readonly Scenario[] = [
  replacesAutomatically('datacenter', 'lan'),
  replacesAutomatically('datacenter', 'datacenter', 'lan'),
  replacesAutomatically('lan', 'datacenter', 'datacenter'),
]

/** Guards the wait of cluster/src/bootstrap/rebootstrap-guard.ts. */
export const datacenterVotersReplaceLan: Scenario = {
  name: 'new voters with datacenter wait for a lock of a cluster with lan, whose holder is cut off',
  run: (begin) => {
    const script = begin({ store: 'memory', without: invariants })
    const { leader, others } = script.bootstrap()
    const holder = script.start({ hasBootstrap: false })
    script.settle()
    script.done(script.lock(holder, '/e/lock'))
    for (const voter of [leader, ...others]) voter.crash({ losesPower: true })
    const voters = [1, 2, 3].map(() => script.add({ hasBootstrap: true }))
    for (const voter of voters) {
      voter.setup = { timing: datacenterTiming }
      voter.start()
    }
    const isSeen = () => voters.every((one) => script.of(one).membership.get(holder.id))
    script.until('the new peers see the holder', isSeen, 1_000)
    script.isolate(holder)
    script.until('a new cluster is bootstrapped', () => script.leader() !== undefined, 20_000)
    script.check(!script.runOf(holder).host.isSessionHeld, 'the earlier lock has ended')
  },
}

export const slowListsWithDatacenter: readonly Scenario[] = [1, 3].map((replicas) => ({
  name: `a cluster of ${replicas} with datacenter goes on while its list is slow, and when it then fails`,
  run: (begin) => {
    const stage = new Stage(begin, { timing: datacenterTiming, replicas, lagMs: 0 })
    const { script, list } = stage
    stage.run.steadiness.isDue = true
    for (const delayMs of [2_500, 3_200, 6_000]) {
      list.delayMs = delayMs
      script.run(12_000)
    }
    for (const { machine } of stage.replicas) list.outages.add(machine)
    script.run(12_000)
  },
}))

/** No census is complete beside a silent replica, so the permit rests on the readings alone. */
export const slowListBesideSilentReplica: Scenario = {
  name: 'a cluster with datacenter goes on while its list is slow and a replica is silent',
  run: (begin) => {
    const stage = new Stage(begin, { timing: datacenterTiming, replicas: 3, lagMs: 0 })
    const { script, list } = stage
    stage.replicas.at(-1)?.crash({ losesPower: true })
    stage.run.steadiness.isDue = true
    list.delayMs = 2_500
    script.run(20_000)
  },
}

/** Guards `onSession` in cluster/src/auto/leadership/leadership-guard.ts. */
export const epochSurvivesShortGap: Scenario = {
  name: 'replicas with disks and datacenter keep their epoch through seconds without a list or a leader',
  run: (begin) => {
    const stage = new Stage(begin, { timing: datacenterTiming, store: 'durable', lagMs: 0 })
    const { script, list, replicas } = stage
    for (const { machine } of replicas) list.outages.add(machine)
    script.run(10_000)
    const raised = script.marks('auto-epoch-raised')
    for (const replica of replicas) script.isolate(replica)
    replicas[0]?.crash({ losesPower: true })
    script.run(2_000)
    script.heal()
    script.settle(10_000)
    script.check(script.marks('auto-epoch-raised') === raised, 'the epoch is unchanged')
  },
}

/** Guards `onSession` too. A keep-alive's answer can name a timeout that the follower's log lacks. */
export const grantAheadOfLog: Scenario = {
  name: 'replicas with disks raise their epoch after a gap, although one had a grant of lan and a log of datacenter',
  run: (begin) => {
    const stage = new Stage(begin, { timing: datacenterTiming, store: 'durable', lagMs: 0 })
    const { script, replicas } = stage
    const [leader, current, behind] = replicas as [SimulatedPeer, SimulatedPeer, SimulatedPeer]
    const appends = script.hold({ to: behind, when: 'append' })
    reconfigure(script, leader, lanTiming)
    const { clock } = script.runOf(behind).process
    const hasLongGrant = () =>
      (script.of(behind).state.session?.deadline ?? 0) > clock.now() + 4_000
    script.until('the follower has a grant of lan', hasLongGrant, 1_000)
    leader.crash({ losesPower: true })
    stage.delist(...replicas)
    const replacement = stage.run.orchestrator.add()
    for (const peer of [current, behind]) script.isolate(peer)
    appends.drop()
    script.until('the replacement leads', () => stage.leads(replacement), 7_000)
    script.run(200)
    script.crash(replacement)
    stage.delist(replacement)
    script.heal()
    stage.relist(current, behind)
    stage.expectHealing()
    script.check(script.marks('auto-limit-reached') === 0, 'no limit was needed as an excuse')
  },
}

/** A replacement waits for the period in its options, however long the cluster's sessions have become. */
export const gapWithinLongSessions: Scenario = {
  name: 'replicas with disks raise their epoch after a gap that their reconfigured sessions outlast',
  run: (begin) => {
    const stage = new Stage(begin, { store: 'durable', lagMs: 0 })
    const { script, list, replicas } = stage
    reconfigure(script, replicas[0] as SimulatedPeer, { ...lanTiming, sessionTimeoutMs: 15_000 })
    for (const { machine } of replicas) list.outages.add(machine)
    script.run(10_000)
    const raised = script.marks('auto-epoch-raised')
    for (const replica of replicas) script.isolate(replica)
    script.run(8_000)
    script.heal()
    script.settle(10_000)
    script.check(script.marks('auto-epoch-raised') > raised, 'the epoch is raised')
  },
}

export const presetChanges: Scenario = {
  name: 'a lock stays through changes between lan and datacenter, and moves as the latest preset says',
  run: (begin) => {
    const script = begin({ linkBreakMs: 60_000 })
    const { leader, others } = script.bootstrap()
    const [holder] = others
    const isFree = () => !has(script, leader, '/e/lock')
    const moveLock = () => {
      script.isolate(holder)
      return script.until('the lock is free', isFree, 7_000)
    }
    const takeLock = () => {
      script.heal()
      script.settle(15_000)
      script.done(script.lock(holder, '/e/lock'))
    }
    takeLock()
    for (const timing of [datacenterTiming, lanTiming, datacenterTiming]) {
      reconfigure(script, holder, timing)
      script.run(6_000)
      script.check(!isFree(), 'the lock stays')
    }
    script.check(moveLock() < 1_200, 'with datacenter, the lock moves in about a second')
    takeLock()
    reconfigure(script, leader, lanTiming)
    script.run(500)
    reconfigure(script, leader, datacenterTiming)
    script.check(moveLock() > 4_000, 'a grant under lan runs to its end')
    script.conclude()
  },
}

/** Guards the waits of cluster/src/autopilot/voter-planner.ts. */
export const missingVoterWaits: readonly Scenario[] = (
  [
    ['memory', 5_000],
    ['durable', 30_000],
  ] as const
).map(([store, waitMs]) => ({
  name: `with datacenter, a missing ${store} voter loses its session at once and its vote as with lan`,
  run: (begin) => {
    // Five voters keep a spare, so the leader is not pressed.
    const script = begin({ store, timing: datacenterTiming, expect: 5 })
    const { leader, others } = script.bootstrap()
    script.startTwoLearners()
    const [{ id }] = others
    const { state } = script.of(leader)
    const lostAt = script.now
    others[0].crash({ losesPower: true })
    script.until('its session ends', () => state.sessions.of(id) === undefined, 1_200)
    // The leader measures the wait on its own clock, which may be fast.
    script.run(lostAt + waitMs * (1 - datacenterTiming.driftBound) - script.now)
    script.check(state.committedVoters.includes(id), `it still votes after ${waitMs} ms`)
    script.until('it is replaced', () => !state.committedVoters.includes(id), 2_000)
  },
}))

/** The steps of a bootstrap and of a transfer are measured in rounds, which are shorter than on a LAN. */
export const transfersOnSlowDisks: Scenario = {
  name: 'with datacenter, a cluster bootstraps and a busy leader hands over on disks that take 50 ms',
  run: (begin) => {
    for (const seed of [1, 2, 3, 4, 5, 6]) {
      const script = begin({ seed, timing: datacenterTiming })
      for (let i = 0; i < 3; i++) script.slowDisk(script.add({ hasBootstrap: true }), 50)
      for (const peer of script.peers) peer.start()
      const leader = script.settle()
      const target = script.peers.find((peer) => peer !== leader) as SimulatedPeer
      for (let i = 0; i < 20 + seed; i++) {
        script.set(leader, `/a/${i % 3}`)
        script.run(11)
      }
      script.transfer(leader, target)
      script.until('the target leads', () => script.leader() === target, 1_000)
    }
  },
}
