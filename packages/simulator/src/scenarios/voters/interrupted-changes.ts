/**
 * A change of voters is slow, or its leader dies and a majority of both sets survives (V1). A peer
 * that is a learner in its own log never campaigns. If it had the best log and a candidate needed
 * its vote, no leader could be elected. These scenarios guard `lastToSendTo` in
 * replicated-state/src/replication/replication.ts.
 */
import type { SimulatedPeer } from '../../peer.ts'
import type { Message } from '../messages.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'
import { votersAt } from './voter-changes.ts'

/** In a random run, only the removed voter received its removal, and the others needed its vote. */
export const removalInterrupted: Scenario = {
  name: 'the leader dies while it reaches only the voter that it is removing',
  run: (begin) => {
    const script = begin({ expect: 5, voters: 5, store: 'memory' })
    const { leader, others } = script.bootstrap()
    const held = others.map((to) => ({ to, rule: script.hold({ to, when: carriesVoters(3) }) }))
    script.setVoterCount(leader, 3)
    script.until('the leader removes a second voter', () => countAt(script, leader) === 3, 5_000)
    const staying = votersAt(script, leader)
    for (const { to, rule } of held) if (!staying.includes(to.id)) rule.release()
    script.run(20)
    script.crash(leader)
    script.run(20)
    for (const { rule } of held.filter(({ to }) => staying.includes(to.id))) rule.drop()
    checkRecovery(script, others[0])
  },
}

/**
 * Only the first leader has the promotion of a learner. The next leader reaches only the learners
 * before it dies. The first leader then needs the vote of the learner that it promoted, and the
 * third voter needs the vote of the first leader.
 */
export const promotionInterrupted: Scenario = {
  name: 'a new leader dies while it reaches only a learner that the former leader promoted',
  run: (begin) => {
    const script = begin({ expect: 3, voters: 3, store: 'memory', hasPubsub: false })
    const { leader, others } = script.bootstrap()
    script.startTwoLearners()
    const promotion = script.hold({ from: leader, when: carriesVoters(4) })
    script.setVoterCount(leader, 5)
    script.until('the leader promotes a learner', () => countAt(script, leader) === 4, 5_000)
    const appends = [leader, ...others].map((to) => script.hold({ to, when: 'append' }))
    script.isolate(leader)
    const successor = () => others.find((peer) => peer === script.leader())
    script.until('another voter leads', () => successor() !== undefined, 5_000)
    script.run(20)
    script.crash(successor() as SimulatedPeer)
    script.run(20)
    for (const rule of [promotion, ...appends]) rule.drop()
    script.heal()
    checkRecovery(script, leader)
  },
}

/** A voter learns of its removal only after the commit, so it cannot register as a learner before. */
export const removalOnSlowDisks: Scenario = {
  name: 'a removed voter keeps its leader while slow disks delay the change',
  run: (begin) => {
    const script = begin({ expect: 5, voters: 5 })
    const { leader, others } = script.bootstrap()
    for (const peer of script.peers) script.slowDisk(peer, 2_500)
    script.setVoterCount(leader, 3)
    const isCommitted = () => {
      const follows = others.every((peer) => script.of(peer).election.leader === leader.id)
      script.check(follows, 'every peer knows the leader')
      return others.every((peer) => script.of(peer).state.committedVoters.length === 3)
    }
    script.until('all peers know the three voters', isCommitted, 30_000)
    for (const peer of script.peers) script.healDisk(peer)
    script.run(2_500)
    script.conclude()
  },
}

function checkRecovery(script: Script, peer: SimulatedPeer): void {
  script.until('a survivor leads', () => script.leader() !== undefined, 5_000)
  script.settle(10_000)
  script.checkWrite(peer)
  script.conclude()
}

function countAt(script: Script, peer: SimulatedPeer): number {
  return votersAt(script, peer).length
}

/** Selects the appends that carry a voter set of this size. */
function carriesVoters(count: number): (message: Message) => boolean {
  return (message) =>
    message.type === 'append' &&
    message.entries.some(
      ({ entry }) => entry.type === 'configuration' && entry.configuration.voters.length === count,
    )
}
