/** Voters retire: they give up their votes and leave permanently (L4, V1). */
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import { agreeOn, votersAt } from './voter-changes.ts'

/**
 * The leader retires: it transfers leadership, its successor removes it, and no write is lost. The
 * others follow one by one, until one peer remains.
 */
export const leadersRetire: Scenario = {
  name: 'leaders retire one after another',
  run: (begin) => {
    const script = begin({ expect: 5, voters: 5, store: 'memory' })
    script.bootstrap()
    for (let left = 4; left >= 1; left--) {
      const leader = script.leader() as SimulatedPeer
      script.done(script.set(leader, '/a/1'))
      script.leave(leader, true)
      script.until('the leader has left', () => leader.run === undefined, 6_000)
      script.settle()
      agreeOn(script, left)
    }
    const [last] = script.simulation.runs()
    script.check(last?.host.cluster.state.tree.get('/a/1') !== undefined, 'the write is kept')
    script.conclude()
  },
}

/**
 * One of three voters is cut off, and another retires at about the time when the first is removed.
 * In a random run, the change relied on the retiring voter, which then left, so the remaining pair
 * never had a majority. Guards that the retiring voter waits for the next change
 * (cluster/src/shutdown/shutdown.ts), and that a leader relies on it for a shorter time
 * (cluster/src/autopilot/voter-planner.ts).
 */
export const lostWhileOneRetires: Scenario = {
  name: 'a voter retires while another is being removed',
  run: (begin) => {
    for (let afterMs = 1_900; afterMs <= 2_300; afterMs += 10) {
      const script = begin({ expect: 3, voters: 3, store: 'memory' })
      const { leader, others } = script.bootstrap()
      const [lost, retiring] = others
      script.isolate(lost)
      script.run(afterMs)
      script.leave(retiring, true)
      script.until('the retiring voter has left', () => retiring.run === undefined, 20_000)
      script.run(500)
      script.crash(lost)
      script.checkWrite(leader)
      script.conclude()
    }
  },
}

/**
 * Of five voters, one is cut off, one retires and one dies. The first is removed, and the retiring
 * voter is killed before it has left. In a random run, that left two live voters of four, forever.
 * Guards that a change that relies on a retiring voter is followed by the next change at once
 * (cluster/src/autopilot/voter-planner.ts).
 */
export const killedWhileItRetires: Scenario = {
  name: 'a retiring voter is killed while another is being removed',
  run: (begin) => {
    // A power loss looks like a cut. A voter with a proven crash is removed first.
    for (const losesPower of [true, false]) {
      const script = begin({ expect: 5, voters: 5, store: 'memory' })
      const { leader, others } = script.bootstrap()
      const [lost, retiring, dying] = others as [SimulatedPeer, SimulatedPeer, SimulatedPeer]
      script.isolate(lost)
      script.run(4_500)
      script.leave(retiring, true)
      dying.crash({ losesPower })
      const first = losesPower ? lost : dying
      const isRemoved = () => !votersAt(script, leader).includes(first.id)
      script.until('the first voter is removed', isRemoved, 2_500)
      script.run(20)
      script.crash(retiring)
      script.checkWrite(leader)
      script.heal()
      script.conclude()
    }
  },
}

/**
 * All voters retire at once, and only learners remain: their replacements, or a single peer. Guards
 * that the last voter passes its vote to a remaining peer before it leaves
 * (cluster/src/shutdown/shutdown.ts and voter-count-requests.ts). Otherwise no write could succeed
 * again.
 */
export const allVotersRetire: Scenario = {
  name: 'all voters retire, and learners remain',
  run: (begin) => {
    for (const [expect, staying, left] of [
      [3, 3, 3],
      [3, 1, 1],
      [1, 1, 1],
      [1, 2, 1],
    ] as const) {
      const script = begin({ expect, voters: expect, store: 'memory' })
      const voters = script.startMany(expect, { hasBootstrap: true })
      script.settle()
      const others = script.startMany(staying, { hasBootstrap: false })
      script.settle()
      script.done(script.set(script.leader() as SimulatedPeer, '/a/1'))
      for (const voter of voters) script.leave(voter, true)
      const areGone = () => voters.every(({ run }) => run === undefined)
      script.until('the voters have left', areGone, 6_000)
      agreeOn(script, left)
      script.settle()
      const [other] = others as [SimulatedPeer]
      script.checkWrite(other, '/a/2')
      script.check(script.of(other).state.tree.get('/a/1') !== undefined, 'the write is kept')
      script.conclude()
    }
  },
}

/**
 * The last voter of a memory cluster retires at about the time when another voter's replacement
 * joins. Guards that the new peer is promoted if it already has the log, even if it has
 * acknowledged nothing or arrived at the last moment (shutdown.ts and autopilot.ts in cluster/src).
 * Otherwise it would follow a cluster without voters forever, and the others could not bootstrap
 * with it.
 */
export const comesAtTheEnd: Scenario = {
  name: 'a peer joins while the last voter retires',
  run: (begin) => {
    for (let afterMs = 0; afterMs <= 400; afterMs += 10) {
      const script = begin({ expect: 2, voters: 3, store: 'memory' })
      const initialVoters = script.startMany(2, { hasBootstrap: true })
      const last = script.settle()
      const first = initialVoters.find((initialVoter) => initialVoter !== last) as SimulatedPeer
      script.leave(first, true)
      script.until('the first voter has left', () => first.run === undefined, 6_000)
      const [coming, next] = [1, 2].map(() => script.add({ hasBootstrap: true }))
      coming?.start()
      script.run(afterMs)
      script.leave(last, true)
      script.until('the last voter has left', () => last.run === undefined, 12_000)
      next?.start()
      // They may continue the cluster or bootstrap a new one. The checkers know only the first log.
      script.settle(15_000)
    }
  },
}

/**
 * One of two voters restarts while the other retires. Guards that the retiring voter disregards
 * only peers that will never return (cluster/src/shutdown/shutdown.ts). If it left at once, the
 * restarted voter would wait for it forever.
 */
export const retiresDuringRestart: Scenario = {
  name: 'a voter retires while the other one restarts',
  run: (begin) => {
    const script = begin({ expect: 3, voters: 3, store: 'durable' })
    const { leader, others } = script.bootstrap()
    const [first, restarting] = others
    script.leave(first, true)
    script.until('the first voter has left', () => first.run === undefined, 5_000)
    script.done(script.set(leader, '/a/1'))
    script.leave(restarting)
    script.until('the second voter is down', () => restarting.run === undefined, 5_000)
    script.leave(leader, true)
    script.run(2_000)
    restarting.start()
    script.settle()
    script.checkWrite(restarting, '/a/2')
    script.check(script.of(restarting).state.tree.get('/a/1') !== undefined, 'the write is kept')
    script.conclude()
  },
}

/**
 * The sole voter of a durable cluster retires and promotes two peers, one of which was asked to
 * retire a moment earlier. Guards that this peer waits until it is removed
 * (cluster/src/shutdown/shutdown.ts), and that a voter that has left is removed first
 * (voter-count-requests.ts). Otherwise it stays a voter, so both others are needed when one of them
 * leaves.
 */
export const promotedAsItRetires: Scenario = {
  name: 'a peer is promoted just as it retires',
  run: (begin) => {
    // With eight peers, its announcement does not always reach the leader first.
    const start = (seed: number) => {
      const script = begin({ seed, expect: 1, voters: 3 })
      const first = script.start({ hasBootstrap: true })
      script.settle()
      const others = script.startMany(7, { hasBootstrap: false })
      script.settle()
      script.leave(first, true)
      return { script, first, others }
    }
    for (const seed of [4, 7]) {
      const shown = start(seed)
      const votersOf = () => votersAt(shown.script, shown.first)
      const grownMs = shown.script.until(
        'there are three voters',
        () => votersOf().length === 3,
        5_000,
      )
      const taken = shown.others.findIndex(({ id }) => id === votersOf()[2])
      const { script, first, others } = start(seed)
      const [going] = others.splice(taken, 1) as [SimulatedPeer]
      script.run(grownMs - 1)
      script.leave(going, true)
      const areGone = () => first.run === undefined && going.run === undefined
      script.until('both have left', areGone, 6_000)
      script.settle()
      script.checkWrite(others[0] as SimulatedPeer)
      script.conclude()
    }
  },
}

/**
 * One of three memory voters retires, and another crashes at about the same time. A learner is
 * available throughout. Guards that the learner is promoted before the retiring voter is removed
 * (cluster/src/autopilot/next-change.ts). Otherwise there are two voters for a fifth of a second,
 * and a crash then loses the majority forever.
 */
export const crashWhileOneRetires: Scenario = {
  name: 'a voter crashes while a retiring voter is being replaced',
  run: (begin) => {
    for (let afterMs = 0; afterMs <= 500; afterMs += 20) {
      const script = begin({ expect: 3, voters: 3, store: 'memory' })
      const { leader, others } = script.bootstrap()
      script.start({ hasBootstrap: false })
      script.settle()
      const [retiring, crashing] = others
      script.leave(retiring, true)
      script.run(afterMs)
      script.crash(crashing)
      script.checkWrite(leader)
    }
  },
}

/**
 * Five peers bootstrap a memory cluster with three voters, and all but one learner retire at once.
 * Guards that the last voter waits for that learner, which has a session but has not yet asked it
 * for the log (cluster/src/autopilot/autopilot.ts). Otherwise it leaves a cluster without voters.
 */
export const staysAfterBootstrap: Scenario = {
  name: 'four of five peers retire right after the bootstrap',
  run: (begin) => {
    for (const seed of [1, 2, 3]) {
      const script = begin({ seed, expect: 3, store: 'memory' })
      const all = script.startMany(5, { hasBootstrap: true })
      const isIn = (one: SimulatedPeer) => script.of(one).state.session?.status === 'connected'
      script.until('all have joined', () => all.every(isIn), 5_000)
      const staying = all.find((one) => !votersAt(script, one).includes(one.id)) as SimulatedPeer
      const going = all.filter((one) => one !== staying)
      script.done(script.set(staying, '/a/1'))
      for (const one of going) script.leave(one, true)
      script.until('the four have left', () => going.every(({ run }) => run === undefined), 4_000)
      script.settle()
      script.check(script.of(staying).state.tree.get('/a/1') !== undefined, 'the write is kept')
      script.conclude()
    }
  },
}

/**
 * A member wants to join but cannot open a link, like a peer of an incompatible release. Guards
 * that the last voter does not wait for it, which would delay its stop by two session timeouts.
 */
export const neverLetIn: Scenario = {
  name: 'the last voter does not wait for a peer that cannot join',
  run: (begin) => {
    const script = begin({ expect: 1, store: 'memory' })
    const { leader } = script.bootstrap()
    const outsider = script.add({ hasBootstrap: false })
    script.bar(outsider, leader)
    script.bar(leader, outsider)
    outsider.start()
    script.run(2_000)
    const { membership, clusterId } = script.of(leader)
    script.check(membership.get(outsider.id)?.status === 'alive', 'the voter sees the new peer')
    script.check(script.of(outsider).clusterId === clusterId, 'the new peer wants to join')
    script.leave(leader, true)
    script.until('the voter is gone', () => leader.run === undefined, 1_000)
  },
}

/**
 * The only other peer stalls briefly, and is suspected when the sole voter retires. Guards that a
 * suspicion does not count as a death (cluster/src/autopilot/autopilot.ts). Otherwise the voter
 * leaves at once without passing on its vote.
 */
export const successorSuspected: Scenario = {
  name: 'the last voter waits for a peer that is only suspected',
  run: (begin) => {
    const script = begin({ expect: 1, store: 'memory' })
    const { leader } = script.bootstrap()
    const staying = script.start({ hasBootstrap: false })
    script.settle()
    script.done(script.set(leader, '/a/1'))
    script.pause(staying)
    const { membership } = script.of(leader)
    script.until(
      'the learner is suspected',
      () => membership.get(staying.id)?.status === 'suspect',
      2_000,
    )
    script.leave(leader, true)
    script.run(300)
    script.resume(staying)
    script.until('the voter is gone', () => leader.run === undefined, 5_000)
    script.settle()
    script.check(script.of(staying).state.tree.get('/a/1') !== undefined, 'the write is kept')
    script.conclude()
  },
}
