/** Handlers with `catchUp` (D1): what they get after an absence, and what that costs the others. */
import type { SimulatedPeer } from '../../peer.ts'
import { Messaging } from '../../workload/messaging.ts'
import { grow } from '../large-clusters.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

/** Three voters that catch up. One follower broadcasts, and the other is about to be away. */
function catchingUp(script: Script) {
  const { leader, others } = script.bootstrap()
  const [sender, receiver] = others
  const messaging = new Messaging(script.simulation)
  for (const peer of script.peers) messaging.take(script.runOf(peer), true, true)
  script.run(2_000)
  const told = { count: 0 }
  script.simulation.watch({
    onNotice: ({ id }, notice) => {
      if (notice.type !== 'messages-lost' || notice.only === 'plain') return
      if (id === receiver.id && notice.from === sender.id) told.count++
    },
  })
  const broadcast = (forMs: number, size = 200, everyMs = 200) => {
    for (let ms = 0; ms < forMs; ms += everyMs) {
      messaging.send(script.runOf(sender), undefined, size)
      script.run(everyMs)
    }
  }
  const awaitCatchUp = (givenUp = 0) => {
    const isDone = () => messaging.catchUps.missingAt(script.runOf(receiver)) === 0
    script.until('the receiver has caught up', isDone, 60_000)
    const count = script.marks('app-message-given-up')
    script.check(count === givenUp, `${givenUp} messages were given up (${count})`)
  }
  return { leader, sender, receiver, messaging, told, broadcast, awaitCatchUp }
}

export const stalledReceiver: Scenario = {
  name: 'catchUp gives a stalled receiver every broadcast, and its other handlers no late one',
  run: (begin) => {
    const script = begin()
    const { receiver, told, broadcast, awaitCatchUp } = catchingUp(script)
    script.pause(receiver)
    broadcast(15_000)
    script.resume(receiver)
    broadcast(1_000)
    awaitCatchUp()
    script.conclude()
    script.check(told.count === 0, 'the handler with catchUp is told of no loss')
    script.check(script.marks('app-message-lost') > 50, 'the other handlers have missed them')
  },
}

export const partitionedReceiver: Scenario = {
  name: 'catchUp gives a receiver every broadcast after a partition of almost a minute',
  run: (begin) => {
    const script = begin()
    const { receiver, broadcast, awaitCatchUp } = catchingUp(script)
    script.isolate(receiver)
    broadcast(59_000, 50_000)
    script.heal()
    awaitCatchUp()
    script.conclude()
  },
}

export const breakingLink: Scenario = {
  name: 'catchUp keeps the order over a link that keeps breaking',
  run: (begin) => {
    const script = begin({ linkBreakMs: 100 })
    const { sender, receiver, broadcast } = catchingUp(script)
    for (let i = 0; i < 10; i++) {
      script.cutBothWays(sender, receiver)
      broadcast(300, 3_000, 20)
      script.heal()
      broadcast(100 * i, 3_000, 20)
    }
    script.conclude()
    script.check(script.marks('app-message-repeated') > 0, 'broadcasts were repeated')
  },
}

export const unrepeatedSend: Scenario = {
  name: 'catchUp reports a lost one-way message, and does not repeat it',
  run: (begin) => {
    const script = begin({ linkBreakMs: 100 })
    const { sender, receiver, messaging, broadcast, awaitCatchUp } = catchingUp(script)
    script.cutBothWays(sender, receiver)
    messaging.send(script.runOf(sender), receiver.id, 200, true)
    broadcast(400)
    script.heal()
    awaitCatchUp(1)
    script.conclude()
  },
}

export const overflowingBacklog: Scenario = {
  name: 'catchUp reports the broadcasts beyond 32 MiB, and delivers the rest',
  run: (begin) => {
    const script = begin()
    const { receiver, broadcast, awaitCatchUp } = catchingUp(script)
    script.pause(receiver)
    script.run(5_000)
    broadcast(8_000, 1e6)
    script.resume(receiver)
    awaitCatchUp(7)
    script.conclude()
  },
}

export const lateReturn: Scenario = {
  name: 'catchUp keeps nothing for a receiver that stays away',
  run: (begin) => {
    const script = begin()
    const { receiver, broadcast, awaitCatchUp } = catchingUp(script)
    script.pause(receiver)
    script.run(5_000)
    broadcast(1_000)
    script.run(80_000)
    script.resume(receiver)
    broadcast(200)
    awaitCatchUp(5)
    script.conclude()
  },
}

export const restartedReceiver: Scenario = {
  name: 'catchUp gives a new run nothing that was kept for the earlier one',
  run: (begin) => {
    const script = begin()
    const { receiver, messaging, broadcast, awaitCatchUp } = catchingUp(script)
    script.pause(receiver)
    broadcast(8_000)
    script.crash(receiver)
    receiver.start()
    script.until('the receiver runs', () => receiver.run !== undefined, 1_000)
    messaging.take(script.runOf(receiver), true, true)
    script.run(1)
    broadcast(2_000)
    awaitCatchUp()
    script.conclude()
    script.check(script.marks('app-message-repeated') === 0, 'nothing was repeated')
  },
}

/**
 * Two restarted peers have forgotten their incarnations, so the records that a paused third one
 * still has override theirs until they refute them. Guards `#highestBoot` in member-run.ts.
 */
export const staleRecord: Scenario = {
  name: 'catchUp keeps its broadcasts although a record of an earlier run returns',
  run: (begin) => {
    const script = begin()
    const { leader, sender, receiver, messaging, broadcast, awaitCatchUp } = catchingUp(script)
    messaging.take(script.runOf(leader), false)
    // Each change of its handlers raises the receiver's incarnation. The last record has none.
    for (let i = 0; i <= 20; i++) {
      messaging.take(script.runOf(receiver), i % 2 === 1)
      script.run(100)
    }
    const incarnation = () => script.of(sender).membership.get(receiver.id)?.incarnation ?? 0
    const stale = incarnation()
    script.pause(leader)
    // Without a frame, the sender knows the new run only from gossip.
    script.stallLinks(sender, receiver)
    script.stallLinks(receiver, sender)
    for (const peer of [sender, receiver]) script.crash(peer)
    for (const peer of [sender, receiver]) peer.start()
    script.run(1_000)
    messaging.take(script.runOf(receiver), true, true)
    script.run(2_000)
    for (const peer of [leader, sender]) script.cutBothWays(peer, receiver)
    broadcast(12_000)
    script.check(incarnation() < stale, 'the new run has a lower incarnation')
    script.resume(leader)
    script.until('the old record has returned', () => incarnation() >= stale, 10_000)
    script.run(500)
    script.heal()
    script.run(3_000)
    broadcast(200)
    awaitCatchUp()
    script.conclude()
  },
}

export const evidenceOfEarlierRun: Scenario = {
  name: 'catchUp keeps its broadcasts although the sender has crash evidence of an earlier run',
  run: (begin) => {
    const script = begin()
    const { sender, receiver, messaging, broadcast, awaitCatchUp } = catchingUp(script)
    script.crash(receiver)
    script.until('it has evidence', () => script.of(sender).hasCrashed(receiver.id), 2_000)
    // A link to the new run, or a relay after a second, would withdraw the evidence.
    script.bar(sender, receiver)
    script.bar(receiver, sender)
    receiver.start()
    messaging.take(script.runOf(receiver), true, true)
    script.run(500)
    script.isolate(receiver)
    broadcast(15_000)
    script.check(script.of(sender).hasCrashed(receiver.id), 'it still has the evidence')
    script.heal()
    script.run(3_000)
    broadcast(200)
    awaitCatchUp()
    script.conclude()
  },
}

export const frozenNeighbour: Scenario = {
  name: 'catchUp for a frozen receiver delays no other receiver',
  run: (begin) => {
    const script = begin()
    const { leader, receiver, messaging, broadcast, awaitCatchUp } = catchingUp(script)
    const broadcastPromptly = (forMs: number) => {
      for (let ms = 0; ms < forMs; ms += 10) {
        broadcast(10, 20_000, 10)
        const waiting = messaging.catchUps.missingAt(script.runOf(leader))
        script.check(waiting <= 5, `a healthy receiver is at most 50 ms behind (${waiting})`)
      }
    }
    broadcast(500, 20_000, 10)
    script.pause(receiver)
    broadcastPromptly(4_000)
    script.resume(receiver)
    broadcastPromptly(1_000)
    awaitCatchUp()
  },
}

export const busySender: Scenario = {
  name: 'catchUp ends although the sender keeps a long queue on a slow network',
  run: (begin) => {
    const script = begin({ linkBreakMs: 100 })
    const { sender, receiver, messaging, awaitCatchUp } = catchingUp(script)
    script.simulation.topology.limitBandwidth(200)
    messaging.flood(script.runOf(sender), 500_000, 16 * 2 ** 20)
    script.run(500)
    // Acknowledgements still pass, or a full window could keep all broadcasts from being lost.
    script.cut(sender, receiver)
    script.run(300)
    script.heal()
    script.until('80 MB are sent', () => messaging.sent.length > 160, 60_000)
    messaging.stop()
    awaitCatchUp()
    script.check(script.marks('app-message-repeated') > 0, 'broadcasts were repeated')
  },
}

export const earlyLinks: Scenario = {
  name: 'catchUp opens the links between its members before their first message, and no others',
  run: (begin) => {
    const { script, learners: all } = grow(begin, 11)
    const [plain, ...learners] = all
    const messaging = new Messaging(script.simulation)
    messaging.take(script.runOf(plain as SimulatedPeer))
    for (const peer of learners) messaging.take(script.runOf(peer), true, true)
    script.run(15_000)
    const before = script.marks('dial')
    for (const peer of learners) messaging.send(script.runOf(peer), undefined)
    script.run(1_000)
    const dials = script.marks('dial') - before
    script.check(dials === 2 * learners.length, `only the other learner needs links (${dials})`)
  },
}
