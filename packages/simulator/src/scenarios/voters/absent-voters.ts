/** A new feature is first used while a peer lacks it, or a voter is off. Guards cluster/src/admin. */
import { lanTiming, type PeerId } from '@quorate/kernel'
import { futureFeature } from '../../faults/presets.ts'
import type { SimulatedPeer } from '../../peer.ts'
import { dispatch } from '../../process-run.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

/** Asks for the feature, and returns the peers that lack it. */
function enable(
  script: Script,
  peer: SimulatedPeer,
  withinMs = 1_000,
  meanwhile = () => {},
): string {
  let lacking: readonly PeerId[] | undefined
  script.simulation.watch({
    onNotice: (run, notice) => {
      if (notice.type === 'settings-answer' && run === peer.run) lacking = notice.lacking
    },
  })
  dispatch(script.runOf(peer), {
    type: 'change-settings',
    id: 1,
    change: { feature: futureFeature },
  })
  meanwhile()
  script.until('the request is answered', () => lacking !== undefined, withinMs)
  return String(lacking)
}

function restart(script: Script, stopped: readonly SimulatedPeer[]): void {
  for (const peer of script.peers) peer.crash({ losesPower: true })
  for (const peer of stopped) peer.start()
  script.settle(10_000)
}

function bootstrapWithEarlierVoter(script: Script): {
  earlier: SimulatedPeer
  others: [SimulatedPeer, SimulatedPeer]
} {
  const earlier = script.add({ hasBootstrap: true })
  earlier.setup = { timing: lanTiming, isEarlier: true }
  earlier.start()
  const others = script.startMany(2, { hasBootstrap: true }) as [SimulatedPeer, SimulatedPeer]
  script.settle()
  return { earlier, others }
}

export const featureAfterUpgrade: Scenario = {
  name: 'a feature is enabled only after the last peer is upgraded, and then refuses the earlier release',
  run: (begin) => {
    const script = begin()
    const { earlier, others } = bootstrapWithEarlierVoter(script)
    script.check(enable(script, others[0]) === earlier.id, 'the answer names the earlier peer')
    script.check(!script.of(others[0]).settings.features.includes(futureFeature), 'it is off')
    script.crash(earlier)
    earlier.start()
    script.settle()
    script.run(1_000)
    script.check(enable(script, others[0]) === '', 'the feature is enabled')
    const late = script.add({ hasBootstrap: false })
    late.setup = { timing: lanTiming, isEarlier: true }
    late.start()
    script.until('it is refused', () => script.marks('earlier-release-refused') === 1, 3_000)
    script.conclude()
  },
}

export const featureAfterLeaving: Scenario = {
  name: 'a feature is not enabled while the last peer of the earlier release is still leaving',
  run: (begin) => {
    const script = begin()
    const { leader } = script.bootstrap()
    const earlier = script.add({ hasBootstrap: false })
    earlier.setup = { timing: lanTiming, isEarlier: true }
    earlier.start()
    script.settle()
    script.leave(earlier)
    const hasLeft = () => script.of(leader).membership.get(earlier.id)?.status === 'left'
    script.until('it has announced its leave', hasLeft, 3_000)
    script.check(enable(script, leader, 2_000) === '', 'the feature is enabled')
    script.check(earlier.run === undefined, 'the earlier peer had ended by then')
    script.check(script.marks('earlier-release-refused') === 0, 'it has not seen the feature')
    script.conclude()
  },
}

export const featureBesideUnknownVoter: Scenario = {
  name: 'a request for a feature waits for a voter of unknown release, and holds up no write',
  run: (begin) => {
    const script = begin()
    const { earlier, others } = bootstrapWithEarlierVoter(script)
    restart(script, others)
    const write = () => script.checkWrite(others[0], '/a/1', 200)
    script.check(enable(script, others[0], 10_000, write) === earlier.id, 'the wait ends')
    script.check(enable(script, others[0], 100) === earlier.id, 'the next request does not wait')
    earlier.start()
    script.settle()
    script.run(1_000)
    script.check(enable(script, others[0]) === '', 'the upgraded voter supports it')
    script.conclude()
  },
}

export const featuresAfterRestart: Scenario = {
  name: 'a feature is enabled after two of three voters have restarted',
  run: (begin) => {
    const script = begin()
    const { leader: away, others } = script.bootstrap()
    restart(script, others)
    script.check(enable(script, others[1]) === '', 'the feature is enabled')
    away.start()
    script.conclude()
  },
}

export const featureAfterForgetting: Scenario = {
  name: 'a feature is enabled in memory after membership has forgotten a voter',
  run: (begin) => {
    const script = begin({ store: 'memory' })
    const { leader, others } = script.bootstrap()
    others[0].crash()
    const { membership } = script.of(leader)
    script.until('it is forgotten', () => membership.get(others[0].id) === undefined, 120_000)
    script.check(enable(script, leader) === '', 'the feature is enabled')
  },
}

export const featureOfNewcomer: Scenario = {
  name: 'a peer that has never met an absent voter enables a feature',
  run: (begin) => {
    const script = begin()
    const { others } = script.bootstrap()
    restart(script, others)
    const newcomer = script.start({ hasBootstrap: false })
    script.settle()
    script.check(enable(script, newcomer) === '', 'the feature is enabled')
  },
}

export const downgradeBehindBack: Scenario = {
  name: 'a voter that has missed a downgrade does not trust what it remembers',
  run: (begin) => {
    const script = begin({ expect: 5 })
    const { leader, others } = script.bootstrap()
    const [stale, downgraded] = others
    script.crash(stale)
    script.crash(downgraded)
    downgraded.setup = { timing: lanTiming, isEarlier: true }
    downgraded.start()
    script.settle()
    script.checkWrite(leader)
    const staying = script.peers.filter((peer) => peer !== downgraded)
    restart(script, staying)
    const lacking = enable(script, stale, 11_000)
    script.check(lacking === downgraded.id, 'the refusal names the downgraded voter')
  },
}
