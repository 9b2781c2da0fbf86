/** Machines with disks come and go within the promise of V5. Guards the cluster's autopilot/conditions.ts. */
import { decodeTags } from '@quorate/cluster'
import { economyTiming, lanTiming } from '@quorate/kernel'
import { addressAt } from '../../auto/orchestrator.ts'
import { isReady } from '../../checkers/raft/replacements.ts'
import { MachineHistory } from '../../faults/machine-history.ts'
import {
  type Begin,
  collectWarnings,
  type Started,
  withAuto,
  withExpect,
} from '../../faults/operated-cluster.ts'
import type { SimulatedPeer } from '../../peer.ts'
import { dispatch } from '../../process-run.ts'
import { LeaderWork } from '../../workload/leader-work.ts'
import type { Scenario } from '../scenario.ts'
import type { Setting } from '../script.ts'
import { reconfigure } from '../timing/datacenter.ts'

/** Starts three replicas, and then adds the others one at a time. */
function grown(started: Started, replicas: number): Started & { readonly history: MachineHistory } {
  const { script, operator, peers } = started
  while (peers.length < replicas) {
    const added = operator.add()
    operator.checker.awaitReady(added)
    peers.push(added)
  }
  script.run(1_000)
  return { ...started, history: new MachineHistory(script.simulation, operator) }
}

function start(begin: Begin, replicas: number, setting: Setting = {}) {
  return grown(withExpect(begin, setting), replicas)
}

function votersOf({ script, operator }: Started): SimulatedPeer[] {
  return script.peers.filter(({ id }) => operator.checker.voters.includes(id))
}

export const randomHistories = (
  [
    ['expect and three voters', (begin) => start(begin, 4, { voters: 3 })],
    ['expect and five voters', (begin) => start(begin, 5)],
    ['a lagging list', (begin) => grown(withAuto(begin, 3), 4)],
    [
      'zones and slow heartbeats',
      (begin) => start(begin, 4, { zones: ['a', 'b', 'c'], timing: economyTiming }),
    ],
  ] satisfies [string, (begin: Begin) => ReturnType<typeof start>][]
).map(
  ([name, setUp]): Scenario => ({
    name: `a random history of machines keeps the majority, with ${name}`,
    run: (begin) => {
      const { script, history } = setUp(begin)
      history.play(16)
      script.check(script.marks('machine-departed') >= 3, 'machines have gone')
      script.settle(15_000)
    },
  }),
)

export const scaleIn = (['stop', 'power'] as const).map(
  (how): Scenario => ({
    name: `seven machines scale in to three, oldest first, by ${how}`,
    run: (begin) => {
      const { script, peers, history } = start(begin, 7)
      for (const peer of peers.slice(0, 4)) {
        history.depart(peer, how)
        history.run(10_000)
      }
      script.checkWrite(script.settle())
      script.check(history.checker.removals === 2, 'only as many votes move as there are learners')
    },
  }),
)

export const backToBackStops: Scenario = {
  name: 'a stopping voter stays until a learner has its vote, and no longer',
  run: (begin) => {
    const started = start(begin, 5, { voters: 3 })
    const { script, history } = started
    const stopWithin = (peer: SimulatedPeer, withinMs: number) => {
      history.depart(peer, 'stop')
      script.until(`${peer.name} has stopped`, () => peer.run === undefined, withinMs)
    }
    const [first, second, third] = votersOf(started) as Started['peers']
    stopWithin(first, 2_500)
    history.depart(second, 'power')
    history.run(10_000)
    // No learner is left to wait for.
    stopWithin(third, 1_000)
    script.checkWrite(script.settle())
  },
}

export const warmPool: Scenario = {
  name: 'a learner that returns with its disk waits for the vote of a lost voter',
  run: (begin) => {
    const { script, operator, peers, history } = start(begin, 4)
    const warm = peers[3] as SimulatedPeer
    operator.switchOff(warm, 'stop')
    history.depart(peers[1], 'power')
    warm.start()
    operator.checker.awaitReady(warm)
    history.depart(peers[2], 'power')
    history.run(1_000)
    script.checkWrite(script.settle())
  },
}

export const refreshBesideDrains: Scenario = {
  name: 'the voter set does not grow on machines that are draining',
  run: (begin) => {
    const started = start(begin, 3)
    const { script, operator, peers, history } = started
    const warnings = collectWarnings(script)
    for (const old of peers) {
      operator.checker.awaitReady(operator.add())
      history.depart(old, 'drain', { afterMs: 8_000 })
      history.run(500)
    }
    history.run(15_000)
    const voters = votersOf(started)
    script.check(
      voters.length === 3 && voters.every(({ run }) => run),
      'the three new machines vote',
    )
    script.check(warnings.length === 0, `no replica warns: ${warnings[0]}`)
  },
}

export const drainingLeaderWithWork: Scenario = {
  name: 'a draining leader pauses its work and gives up its vote, also in the last phase of a seed',
  run: (begin) => {
    const { script, operator, peers } = start(begin, 4, { voters: 3 })
    new LeaderWork(script.simulation, () => 'active')
    script.simulation.unwatchAll(['V5'])
    dispatch(script.runOf(peers[0]), { type: 'draining', isDraining: true })
    script.until('its vote has moved', () => !operator.checker.voters.includes(peers[0].id), 4_000)
  },
}

export const longAfterDrain: Scenario = {
  name: 'a new replica takes the vote of a voter that has drained long before it stops',
  run: (begin) => {
    const { script, operator, peers } = start(begin, 3)
    for (const isDraining of [true, false])
      dispatch(script.runOf(peers[1]), { type: 'draining', isDraining })
    script.run(20_000)
    operator.checker.awaitReady(operator.add())
    script.check(!operator.checker.voters.includes(peers[1].id), 'it has no vote')
  },
}

export const onlyVotingReplicas: Scenario = {
  name: 'a peer that may not vote in an automatic cluster never counts as a replica',
  run: (begin) => {
    const { script, peers, history } = grown(withAuto(begin, 3), 3)
    script.simulation.discovery.isSilent = false
    const guest = script.simulation.addPeer('guest', false)
    guest.start()
    history.depart(peers[1], 'kill')
    history.run(35_000)
    script.check(isReady(guest), 'the peer has joined')
    script.check(!history.checker.mayGo(peers[2]), 'no second voter may go')
  },
}

export const leavingLeader: Scenario = {
  name: 'a leader that stays marked for deletion gives up the leadership and its vote, whatever its priority',
  run: (begin) => {
    const { script, operator, peers, stage } = withAuto(begin, 3, { priorities: [9] })
    const [leader] = peers
    stage.list.ending.add(addressAt(leader))
    const added = operator.add()
    operator.checker.awaitReady(added)
    script.run(15_000)
    script.check(!operator.checker.voters.includes(leader.id), 'it has no vote')
    script.check(operator.checker.voters.length === 3, 'three voters are left')
  },
}

export const peersWithoutBootstrap: Scenario = {
  name: 'a peer without bootstrap takes a vote early once it has stayed, also under a leader that is new',
  run: (begin) => {
    const { script, operator, peers, history } = start(begin, 3)
    const guest = operator.add(false)
    history.run(30_000)
    for (const peer of peers) {
      peer.crash()
      peer.start()
      script.settle()
    }
    history.depart(peers[1], 'stop')
    history.run(3_000)
    script.check(operator.checker.voters.includes(guest.id), 'it votes')
  },
}

/** Its safety period is 2 s, and that of the default is 5 s. */
const fastTiming = { ...lanTiming, sessionTimeoutMs: 2_000 }

export const stayedUnderFasterTiming: Scenario = {
  name: 'a peer without bootstrap counts after six periods of a faster timing than it joined with',
  run: (begin) => {
    const { script, operator, peers, history } = start(begin, 3, { voters: 3 })
    const guest = operator.add(false)
    operator.checker.awaitReady(guest)
    history.run(100)
    reconfigure(script, peers[0], fastTiming)
    history.run(6 * fastTiming.sessionTimeoutMs)
    const tags = script.of(peers[0]).membership.get(guest.id)?.tags
    script.check(tags !== undefined && decodeTags(tags).hasStayed === true, 'the leader counts it')
    for (const peer of peers.slice(1)) {
      script.check(history.checker.mayGo(peer), `${peer.name} may go`)
      history.depart(peer, 'power')
      history.run(2 * operator.checker.periodMs)
    }
    script.checkWrite(script.settle())
  },
}

export const scriptUnderSlowerTiming: Scenario = {
  name: 'a peer without bootstrap takes no vote early because it joined with a faster timing',
  run: (begin) => {
    const setting = { voters: 3, timing: fastTiming }
    const { script, operator, peers, history } = start(begin, 3, setting)
    const guest = operator.add(false)
    operator.checker.awaitReady(guest)
    reconfigure(script, peers[0], lanTiming)
    history.run(2 * operator.checker.periodMs)
    history.depart(peers[1], 'stop')
    history.run(2 * operator.checker.periodMs)
    script.check(!operator.checker.voters.includes(guest.id), 'it has no vote')
  },
}

/** The restart comes before, during and after the removal. */
export const returnDuringRemoval: Scenario = {
  name: 'another voter may go as soon as a voter that returned during its removal is ready',
  run: (begin) => {
    for (const offMs of [4_700, 5_200, 5_400, 5_600, 5_800, 6_300]) {
      const { script, operator, peers } = start(begin, 4)
      peers[1].crash({ losesPower: true })
      script.run(offMs)
      peers[1].start()
      script.until('it is ready', () => isReady(peers[1]), 5_000)
      operator.switchOff(peers[2], 'power')
      script.checkWrite(script.settle())
    }
  },
}

export const fiveVotersRestart: Scenario = {
  name: 'a rolling restart of five voters beside learners moves no vote',
  run: (begin) => {
    const { script, operator, peers, history } = start(begin, 7)
    for (const [i, peer] of peers.entries()) {
      operator.switchOff(peer, i % 2 === 0 ? 'stop' : 'power')
      history.run(8_000)
      peer.start()
      script.until(`${peer.name} is ready`, () => isReady(peer), 3_000)
    }
    script.check(script.marks('voter-removed') === 0, 'every voter keeps its vote')
  },
}

export const stoppedTogether: Scenario = {
  name: 'a cluster whose machines stop at about the same time moves no vote, and does not wait',
  run: (begin) => {
    const { script, peers } = start(begin, 4)
    for (const peer of peers) {
      script.leave(peer)
      script.run(150)
    }
    script.until('all have stopped', () => peers.every(({ run }) => !run), 2_500)
    script.check(script.marks('voter-removed') + script.marks('voter-added') === 0, 'no vote moves')
  },
}
