/** Disks are lost permanently, each with its peer's identity (L4, V1). */
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'

/** How long a leader waits for a voter with a disk, plus the time to replace that voter. */
const replacedMs = 45_000

/**
 * Three voters lose their disks in turn and restart empty, until no disk that took the first write
 * remains. Guards that each lost voter is removed and the new peer replaces it
 * (cluster/src/autopilot/voter-planner.ts). Otherwise the losses would destroy the cluster.
 */
export const everyDiskLost: Scenario = {
  name: 'every disk is lost, one after another',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    script.done(script.set(leader, '/a/1'))
    for (const peer of [leader, ...others]) {
      const lost = peer.id
      script.loseDisk(peer)
      peer.start()
      const votersOf = (one: SimulatedPeer) => script.of(one).state.committedVoters
      const isReplaced = () =>
        script.peers.every((one) => {
          const voters = votersOf(one)
          return voters.length === 3 && voters.includes(peer.id) && !voters.includes(lost)
        })
      script.until('it votes under its new id', isReplaced, replacedMs)
    }
    for (const peer of script.peers) {
      const read = script.read(peer, '/a/1')
      script.until('the read completes', () => read.returnedAt !== undefined, 1_000)
      script.check(read.seen !== undefined, 'the write is still there')
    }
    script.conclude()
  },
}

/**
 * A voter loses its disk, and the other two transfer leadership more often than a leader waits for
 * a lost voter. In the second run both have restarted and never saw
 * the lost voter. Guards that a leader counts from when it first missed the member, not from its
 * election (cluster/src/autopilot/voter-planner.ts).
 */
export const lostUnderManyLeaders: Scenario = {
  name: 'a voter with a lost disk is replaced although leaders change often',
  run: (begin) => {
    for (const areRestarted of [false, true]) {
      const script = begin()
      const { leader, others } = script.bootstrap()
      const [losing, second] = others
      script.loseDisk(losing)
      const restarted = areRestarted ? [leader, second] : []
      for (const peer of restarted) script.crash(peer)
      for (const peer of restarted) peer.start()
      // A peer with `bootstrap` would have the lost voter replaced early.
      const learner = script.start({ hasBootstrap: false })
      for (let leadership = 0; leadership < 4; leadership++) {
        const leading = script.settle(10_000)
        script.transfer(leading, leading === leader ? second : leader)
        script.run(replacedMs / 4)
        script.check(script.leader() !== leading, 'leadership has moved')
      }
      const { committedVoters } = script.of(leader).state
      script.check(committedVoters.includes(learner.id), 'the learner votes')
      script.conclude()
    }
  },
}

/**
 * The sole voter retires just after a learner has gone permanently silent. Guards
 * that it hears from its successor once more (cluster/src/autopilot/voter-planner.ts), so that it
 * does not promote the dead learner.
 */
export const successorLost: Scenario = {
  name: 'a sole voter does not promote a learner that has just lost power',
  run: (begin) => {
    for (let run = 0; run < 8; run++) {
      const script = begin({ expect: 1, voters: 1 })
      const { leader } = script.bootstrap()
      const learners = [script.add({ hasBootstrap: false }), script.add({ hasBootstrap: false })]
      for (const learner of learners) learner.start()
      script.settle()
      script.run(1_000 + 25 * run)
      if (run % 2 === 1) learners.reverse()
      const [dying, staying] = learners as [SimulatedPeer, SimulatedPeer]
      dying.crash({ losesPower: true })
      script.leave(leader, true)
      script.until('the live learner leads', () => script.leader() === staying, 5_000)
      script.until('the voter is gone', () => leader.run === undefined, 5_000)
      script.checkWrite(staying)
    }
  },
}

/**
 * A peer is cut off for a long time and declares all others dead. One of them crashes as the cut
 * heals, and the peer becomes leader. Guards that its own time without a leader does not count as
 * the crashed voter's absence (voter-count-requests.ts).
 */
export const missedWhileCutOff: Scenario = {
  name: 'a leader that was cut off waits the full time for a voter with a disk',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const [cutOff, crashing] = others
    script.isolate(cutOff)
    script.run(35_000)
    script.crash(crashing)
    script.heal()
    script.start({ hasBootstrap: false })
    if (script.settle(20_000) === leader) script.transfer(leader, cutOff)
    script.run(20_000)
    script.check(script.leader() === cutOff, 'the cut-off peer leads')
    const { committedVoters } = script.of(cutOff).state
    script.check(committedVoters.includes(crashing.id), 'the crashed peer is still a voter')
  },
}
