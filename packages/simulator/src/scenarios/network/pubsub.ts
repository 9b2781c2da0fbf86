/** Replication to learners over pubsub. */
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

/**
 * No published message arrives (V1, S3), so learners get the missing entries over their link within
 * two heartbeats. Guards the leader's progress query to learners (learner-feed.ts).
 */
export const withoutPubsub: Scenario = {
  name: 'learners without pubsub',
  run: (begin) => {
    const script = begin()
    const { leader } = script.bootstrap()
    const learner = script.start({ hasBootstrap: false })
    script.settle()
    switchToPubsub(script, leader, 1)
    const gossip = script.hold({ isPubsub: true, when: 'append' })
    const taken = script.marks('gossip-taken')
    const { state } = script.of(learner)
    for (let i = 0; i < 10; i++) {
      script.done(script.set(leader, `/a/${i}`))
      const isThere = () => state.tree.get(`/a/${i}`) !== undefined
      script.until('the learner has the write', isThere, 200)
      // Wait until the leader returns to pubsub, which then fails again.
      script.run(i < 5 ? 0 : 1_100)
    }
    const waited = script.now
    script.done(script.set(learner, '/b/1'))
    script.check(script.now - waited < 200, 'its own write takes little more than two heartbeats')
    script.check(gossip.count > 0, 'something was published')
    script.check(script.marks('gossip-taken') === taken, 'no published message was applied')
    gossip.drop()
    script.conclude()
  },
}

/**
 * A published batch arrives after its publisher has lost leadership (E5, L1). A learner that knows
 * the new term ignores it and sends no stale-term reply. A learner that does not know yet applies
 * it, which is safe because it was committed. Guards the term check (`isLate` in cluster.ts).
 */
export const staleGossip: Scenario = {
  name: 'a stale pubsub batch',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const knowing = script.start({ hasBootstrap: false })
    const unknowing = script.start({ hasBootstrap: false })
    script.settle()
    switchToPubsub(script, leader, 2)
    const late = [knowing, unknowing].map((to) =>
      script.hold({ from: leader, to, isPubsub: true, when: 'append' }),
    )
    script.done(script.set(leader, '/a/1'))
    script.until('the batch is published', () => late.every(({ count }) => count > 0), 500)
    for (const peer of script.peers) if (peer !== unknowing) script.cutBothWays(peer, unknowing)
    script.crash(leader)
    script.failover(leader, 2_000)
    const { election, state } = script.of(knowing)
    const { term } = script.of(others[0]).election
    script.until('a learner knows the new term', () => election.term === term, 1_000)
    script.run(300)
    const before = { index: state.log.last.index, answers: script.marks('stale-answered') }
    const dropped = script.marks('message-of-other-term')
    late[0]?.release()
    script.run(0.1)
    script.check(script.marks('message-of-other-term') > dropped, 'the batch has an old term')
    script.check(state.log.last.index === before.index, 'it changes nothing')
    script.check(script.marks('stale-answered') === before.answers, 'it gets no stale-term reply')
    const other = script.of(unknowing)
    script.check(other.election.term < term, 'the other learner is in the old term')
    script.check(other.state.tree.get('/a/1') === undefined, 'it lacks the write')
    late[1]?.release()
    script.run(0.1)
    script.check(other.state.tree.get('/a/1') !== undefined, 'it applies the committed batch')
    leader.start()
    script.conclude()
  },
}

/** A learner that has just joined stays on its link for ten heartbeats, and switches at a write. */
function switchToPubsub(script: Script, leader: SimulatedPeer, learners: number): void {
  script.run(1_100)
  script.checkWrite(leader, '/b/0')
  script.run(300)
  const before = script.marks('gossip-taken')
  script.checkWrite(leader, '/b/0')
  script.run(300)
  script.check(script.marks('gossip-taken') - before === learners, 'the learners use pubsub')
}
