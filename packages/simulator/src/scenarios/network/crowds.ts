/** Many peers start at once. A waiting peer must stay idle, and the leader sets the pace. */
import { lanTiming } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import { coldFailover } from '../../world/processor.ts'
import { checkUndisturbed, countTraffic, replicasOf, shareTwoCores } from '../large-clusters.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'
import { workOf } from '../work-by-size.ts'

export const flatWork: Scenario = {
  name: "a learner's work grows far more slowly than the cluster",
  run: (begin) => {
    const [few, many] = [workOf(begin, 30), workOf(begin, 100)]
    const script = begin()
    const growth = many.start.learner / few.start.learner
    script.check(growth <= 1.8, `its start takes at most 1.8 times the steps (${growth})`)
    for (const { rest } of [few, many])
      script.check(rest.learner < 10, `it rests with under 10 steps a second (${rest.learner})`)
  },
}

/** Guards the hub in membership/src/gossip, and cluster/src/connections/invitations.ts. */
export const quietStart: Scenario = {
  name: 'thirty replicas on a slow machine start with few datagrams and dials',
  run: (begin) => {
    const script = replicasOf(begin, lanTiming, 30)
    countTraffic(script)
    shareTwoCores(script, { cores: 2, stepMs: 1, handshakeMs: 40 })
    const hasSession = ({ run }: SimulatedPeer) => run?.host.isSessionHeld === true
    script.until('all have sessions', () => script.peers.every(hasSession), 15_000)
    const [datagrams, dials] = [script.marks('datagram'), script.marks('dial')]
    script.check(datagrams <= 30 * 160, `each sends at most 160 datagrams (${datagrams / 30})`)
    script.check(dials <= 75, `each dials the leader about once, and it dials each (${dials})`)
    awaitReady(script)
    checkUndisturbed(script)
  },
}

/** Guards `sparesFrom` in cluster/src/load/load.ts. */
export const fiftyStart: Scenario = {
  name: 'fifty replicas start on two cores, and keep their leader while they open their spare links',
  run: (begin) => {
    const script = replicasOf(begin, lanTiming, 50)
    shareTwoCores(script, { cores: 2, stepMs: 0.7, handshakeMs: 30 })
    awaitReady(script)
    script.run(8_000)
    checkUndisturbed(script)
  },
}

export const invitedAfterCrash: Scenario = {
  name: 'twenty replicas that have links only to their leader keep their sessions if it crashes',
  run: (begin) => {
    const script = replicasOf(begin, lanTiming, 20)
    shareTwoCores(script, { ...coldFailover, handshakeMs: 30 })
    awaitReady(script)
    script.crash(script.settle())
    script.settle(3_000)
    script.run(5_000)
    script.check(script.marks('session-lost') === 0, 'no session was lost')
  },
}

export const evidenceAfterCrowd: Scenario = {
  name: 'each of thirty replicas leaves crash evidence 20 s after their start',
  run: (begin) => {
    const script = replicasOf(begin, lanTiming, 30)
    shareTwoCores(script)
    const hasSession = ({ run }: SimulatedPeer) => run?.host.isSessionHeld === true
    script.until('all have sessions', () => script.peers.every(hasSession), 15_000)
    script.run(20_000)
    const leader = script.settle()
    // The highest id has the last turn.
    const learners = script.peers.filter(({ id }) => !leader.voters?.includes(id))
    const last = learners.reduce((a, b) => (a.id > b.id ? a : b))
    script.crash(last)
    script.until('its session ends', () => !script.of(leader).state.sessions.of(last.id), 300)
  },
}

/** Guards `isBacklogged` in membership/src/probe/detector.ts. */
export const thirtyInOutage: Scenario = {
  name: 'thirty replicas on a slow machine keep their sessions through an outage of 2 s',
  run: (begin) => {
    const script = replicasOf(begin, lanTiming, 30, { linkBreakMs: 9_000 })
    shareTwoCores(script, { ...coldFailover, stepMs: 0.6 })
    awaitReady(script)
    script.run(15_000)
    script.simulation.links.backsOffLikeLinux = true
    for (const peer of script.peers) script.isolate(peer)
    script.run(2_000)
    script.heal()
    script.run(6_000)
    script.check(script.marks('session-lost') === 0, 'no session was lost')
  },
}

function awaitReady(script: Script): void {
  const isReady = () => script.peers.every((peer) => peer.run && script.of(peer).isReady)
  script.check(script.simulation.until(isReady, 40_000, 50), 'all are ready')
}
