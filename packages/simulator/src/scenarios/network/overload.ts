/** Large clusters with slow members or too few cores. Overload must not cause further work. */
import { lanTiming, wanTiming } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import type { ProcessRun } from '../../process-run.ts'
import { Messaging } from '../../workload/messaging.ts'
import { coldStart, Processor } from '../../world/processor.ts'
import {
  awaitSessions,
  checkUndisturbed,
  grow,
  large,
  replicasOf,
  shareTwoCores,
  startReplicas,
} from '../large-clusters.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

/** Guards `isSecondHand` in membership/src/view/view.ts, and the detector's `LinkFallback`. */
export const stallDrawsFew: Scenario = {
  name: 'a stalled learner must accept only a few connections',
  run: (begin) => {
    const { script, learners } = grow(begin, 24)
    for (const learner of learners.slice(0, 3)) {
      const { process } = script.runOf(learner)
      const before = process.accepted
      script.pause(learner)
      script.run(1_000)
      script.resume(learner)
      script.run(1_000)
      const accepted = process.accepted - before
      script.check(accepted <= 6, `it accepts at most 6 (${accepted})`)
    }
    script.check(script.marks('suspicion-refuted') > 0, 'a stall was noticed')
  },
}

/** Guards the choice of relays and the meaning of a nack in membership/src/probe/detector.ts. */
export const mostVanish: Scenario = {
  name: 'when 27 of 30 members vanish, the survivors list them as dead within 10 s',
  run: (begin) => {
    const { script, learners } = grow(begin, 30, 3)
    for (const learner of learners) learner.crash({ losesPower: true })
    const isKnown = () =>
      script.simulation
        .runs()
        .every(({ host }) =>
          learners.every(({ id }) => host.cluster.membership.get(id)?.status === 'dead'),
        )
    script.check(script.simulation.until(isKnown, 10_000), 'all are dead everywhere')
  },
}

/** Guards `loadFactor` in membership/src/probe/detector.ts. */
export const allSlow: Scenario = {
  name: 'twenty peers that keep stalling send fewer datagrams',
  run: (begin) => {
    const { script, learners } = grow(begin, 20)
    const [before, dialsBefore] = [script.marks('datagram'), script.marks('dial')]
    for (const peer of learners) keepStalling(script, peer)
    script.run(12_000)
    const eachSecond = (script.marks('datagram') - before) / 20 / 12
    const dials = script.marks('dial') - dialsBefore
    script.check(dials <= 20, `few are dialled (${dials})`)
    script.check(eachSecond < 18, `each sends few datagrams a second (${eachSecond})`)
  },
}

/** Guards all that keeps overload from adding work, together. */
export const thirtyStart: Scenario = {
  name: 'thirty replicas that start together on two cores are as quick as with the timing of a WAN',
  run: (begin) => {
    const slowMs = startReplicas(begin, wanTiming).readyMs
    const { script, readyMs } = startReplicas(begin, lanTiming)
    script.check(readyMs <= 1.5 * slowMs, `${readyMs} ms are at most 1.5 times ${slowMs} ms`)
    script.run(6_000)
    checkUndisturbed(script)
  },
}

/** Guards the urgency of the dials in cluster/src/messages/messenger.ts and early-links.ts. */
const broadcastingStart = (what: string, catchesUp: boolean): Scenario => ({
  name: `thirty replicas that all ${what} from their first moment start on two cores`,
  run: (begin) => {
    const script = replicasOf(begin, lanTiming, 30)
    const messaging = new Messaging(script.simulation)
    const chatter = (run: ProcessRun) => {
      messaging.send(run, undefined)
      script.world.after(150, () => chatter(run))
    }
    const onStart = (run: ProcessRun) =>
      script.world.after(0, () => {
        messaging.take(run, true, catchesUp)
        chatter(run)
      })
    script.simulation.watch({ onStart })
    shareTwoCores(script)
    awaitSessions(script)
    script.run(6_000)
    checkUndisturbed(script)
    script.check(script.marks('app-message') > 0, 'broadcasts arrive')
  },
})

export const thirtyBroadcast: Scenario = broadcastingStart('broadcast', false)
export const thirtyCatchUp: Scenario = broadcastingStart('catch up and broadcast', true)

export const slowReceiver: Scenario = {
  name: 'a slow member of a large cluster gets all its broadcasts in few frames',
  run: (begin) => {
    const { script, learners } = grow(begin, 10)
    const [sender, receiver] = learners as [SimulatedPeer, SimulatedPeer]
    const messaging = new Messaging(script.simulation)
    const frames = () => script.marks(`frame ${sender.id} ${receiver.id}`)
    const broadcast = () => {
      for (let n = 0; n < 15; n++) {
        messaging.send(script.runOf(sender), undefined)
        script.run(100)
      }
    }
    messaging.take(script.runOf(receiver))
    script.run(500)
    broadcast()
    script.check(script.marks('app-message') === 15, 'a prompt member gets each at once')
    const before = frames()
    script.pause(receiver)
    broadcast()
    script.check(frames() - before <= 10, `few frames wait for it (${frames() - before})`)
    script.resume(receiver)
    script.until('the rest arrives', () => script.marks('app-message') === 30, 300)
  },
}

/** Guards cluster/src/load/join-wave.ts. */
export const votesMoveOnce: Scenario = {
  name: 'the votes move once when many replicas join together',
  run: (begin) => {
    const { script } = startReplicas(begin, wanTiming)
    script.run(8_000)
    const added = script.marks('voter-added')
    script.check(added <= 8, `the set grows to five, and three newcomers get votes (${added})`)
  },
}

export const twentyDevices: Scenario = {
  name: 'twenty devices that are powered on together on two cores form one cluster',
  run: (begin) => {
    const script = begin({ ...large, expect: 1, isOnLan: true })
    shareTwoCores(script)
    script.start({ hasBootstrap: true })
    script.startMany(19, { hasBootstrap: false })
    awaitSessions(script)
    script.run(6_000)
    checkUndisturbed(script)
  },
}

/** Guards `SimulatedProcess.shake`, the model of runtime/src/auth/handshake-turns.ts. */
export const costlyHandshakes: Scenario = {
  name: 'twenty peers with costly handshakes join five voters without an election',
  run: (begin) => {
    const script = begin({ ...large, expect: 5, store: 'memory' })
    script.bootstrap()
    const elections = script.marks('won')
    shareTwoCores(script, { ...coldStart, stepMs: 0.1, handshakeMs: 40 })
    script.startMany(20, { hasBootstrap: false })
    awaitSessions(script)
    script.run(6_000)
    checkUndisturbed(script, elections)
  },
}

/** Guards cluster/src/connections/dial-pacer.ts. */
export const spareLinks: Scenario = {
  name: 'new voters on a slow machine open their links to the learners one by one',
  run: (begin) => {
    const { script, learners } = grow(begin, 20, 3)
    shareTwoCores(script)
    const remaining = () => learners.filter(({ id, voters }) => !voters?.includes(id))
    const accepted = () => remaining().map((peer) => script.runOf(peer).process.accepted)
    script.setVoterCount(script.settle(), 5)
    script.until('there are five voters', () => remaining().length === 15, 5_000)
    script.run(500)
    const early = accepted().filter((count) => count > 3).length
    script.check(early <= 5, `few learners have been dialled after 500 ms (${early})`)
    const isLinked = () => accepted().every((count) => count >= 5)
    script.check(script.simulation.until(isLinked, 15_000), 'all have been dialled within 15 s')
  },
}

/** Guards `isPending` in cluster/src/connections/relay.ts. */
export const noRelayForHandshake: Scenario = {
  name: 'learners that wait for a slow leader do not dial each other in search of a relay',
  run: (begin) => {
    const script = begin({ ...large, expect: 1, voters: 1 })
    script.start({ hasBootstrap: true })
    script.settle()
    script.world.processor = new Processor(script.world, { cores: 2, stepMs: 0, handshakeMs: 160 })
    const learners = script.startMany(15, { hasBootstrap: false })
    awaitSessions(script)
    const accepted = learners.reduce((sum, peer) => sum + script.runOf(peer).process.accepted, 0)
    script.check(accepted <= 20, `they accept little but the leader's 15 links (${accepted})`)
  },
}

/** Guards the pause between polls in cluster/src/census/census.ts. */
export const slowAnswers: Scenario = {
  name: 'a replica polls less often when the others answer slowly',
  run: (begin) => {
    const script = replicasOf(begin, lanTiming, 10)
    const { topology, datagrams } = script.simulation
    let censusDatagrams = 0
    const portOf = datagrams.port.bind(datagrams)
    datagrams.port = (process) => ({
      send: (to, bytes) => {
        // Only the datagrams of the census begin with a zero.
        if (bytes[0] === 0) censusDatagrams++
        portOf(process).send(to, bytes)
      },
    })
    for (const from of script.peers)
      for (const to of script.peers) topology.slow(from.machine, to.machine, 200)
    script.until('all run', () => script.peers.every(({ run }) => run !== undefined), 2_000)
    // No replica can start a cluster while this one is silent, so the census goes on.
    script.pause(script.peers[0] as SimulatedPeer)
    script.run(4_000)
    const before = censusDatagrams
    script.run(5_000)
    // The best replica polls nine others, and eight answer.
    const eachSecond = (censusDatagrams - before) / 5 / 17
    script.check(
      eachSecond > 0.5 && eachSecond < 2,
      `each gets about one poll a second (${eachSecond})`,
    )
  },
}

/** Guards the longer deferral in cluster/src/auto/auto-member.ts. */
export const latePolls: Scenario = {
  name: 'overloaded replicas begin no census of their own if the polls of the best one are late',
  run: (begin) => {
    const script = replicasOf(begin, lanTiming, 10)
    const { datagrams } = script.simulation
    let pollers: Set<unknown> | undefined
    const portOf = datagrams.port.bind(datagrams)
    datagrams.port = (process) => ({
      send: (to, bytes) =>
        bytes[0] === 0 && pollers ? pollers.add(process) : portOf(process).send(to, bytes),
    })
    script.until('all run', () => script.peers.every(({ run }) => run !== undefined), 2_000)
    // No replica can start a cluster while this one is silent, so the census goes on.
    const [silent, ...others] = script.peers.toSorted((a, b) => (a.id < b.id ? 1 : -1))
    script.pause(silent as SimulatedPeer)
    for (const peer of others) keepStalling(script, peer)
    script.run(6_000)
    pollers = new Set()
    script.run(1_000)
    pollers.clear()
    script.run(4_000)
    script.check(pollers.size <= 2, `the worse ones wait (${pollers.size} poll)`)
  },
}

/** Guards the turns in cluster/src/auto/starter.ts. */
export const fewTakeCensus: Scenario = {
  name: 'replicas that miss the polls of the best one do not all begin a census together',
  run: (begin) => {
    const script = replicasOf(begin, lanTiming, 20)
    const { datagrams } = script.simulation
    const pollers = new Set<unknown>()
    const portOf = datagrams.port.bind(datagrams)
    datagrams.port = (process) => ({
      send: (to, bytes) =>
        bytes[0] === 0 ? pollers.add(process) : portOf(process).send(to, bytes),
    })
    script.until('all run', () => script.peers.every(({ run }) => run !== undefined), 2_000)
    script.run(800)
    pollers.clear()
    script.run(1_200)
    script.check(
      pollers.size > 0 && pollers.size <= 5,
      `the worse ones wait (${pollers.size} poll)`,
    )
    script.run(12_000)
    script.check(pollers.size === 20, `each has its turn (${pollers.size} poll)`)
  },
}

/** Guards the pause in membership/src/probe/link-fallback.ts, which small groups have too. */
export const fewSlow: Scenario = {
  name: 'seven learners that keep stalling do not all dial each other',
  run: (begin) => {
    const { script, learners } = grow(begin, 8, 1)
    const before = script.marks('dial')
    for (const peer of learners) keepStalling(script, peer)
    script.run(12_000)
    const dials = script.marks('dial') - before
    script.check(dials <= 14, `a third of their 42 links at most are dialled (${dials})`)
  },
}

function keepStalling(script: Script, peer: SimulatedPeer): void {
  const { world } = script
  script.pause(peer)
  world.after(world.between(350, 700), () => {
    script.resume(peer)
    world.after(world.between(500, 1_500), () => keepStalling(script, peer))
  })
}
