/** A joining peer abandons a cluster before it has received the log. */
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import { has } from '../state/orphaned-keys.ts'

const recoveredId = '91e0'.repeat(8)

/**
 * A joining peer has learned the leader of a term, but none of the log, when that leader and
 * another voter die permanently. The third voter never saw that term. It forces a recovery and
 * leads the same term number in the new cluster. Guards that the joining peer does not treat it as
 * a second leader of that term (`given-up` in election.ts).
 */
export const abandonedCluster: Scenario = {
  name: 'a peer abandons a cluster before it has the log, and joins another with the same term',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const [survivor, next] = others
    script.done(script.set(leader, '/a/1'))
    script.until('the survivor has the write', () => has(script, survivor, '/a/1'), 1_000)
    const joining = script.add({ hasBootstrap: false })
    script.isolate(survivor)
    const isLog = ({ type }: { type: string }) => type === 'append' || type === 'snapshot-chunk'
    // Commit nothing in the next leader's term, because the recovery would lose it.
    const logs = [leader, joining].map((to) => script.hold({ from: next, to, when: isLog }))
    script.transfer(leader, next)
    script.until('the transferee leads', () => script.leader() === next, 1_000)
    const { term } = script.of(next).election
    joining.start()
    const isHeard = () => script.of(joining).election.leader === next.id
    script.until('the joining peer knows the leader', isHeard, 10_000)
    script.crash(leader)
    script.crash(next)
    script.until(
      'the joining peer abandons the cluster',
      () => script.marks('cluster-given-up') > 0,
      30_000,
    )
    script.check(script.of(joining).election.leader === undefined, 'it has forgotten the leader')
    for (const log of logs) log.drop()
    script.heal()
    script.run(1_000)
    script.recover(survivor, recoveredId)
    script.until('the survivor leads', () => script.leader() === survivor, 5_000)
    script.check(script.of(survivor).election.term === term, 'the term is reused')
    script.until('the joining peer has the log', () => has(script, joining, '/a/1'), 20_000)
    script.check(script.of(joining).clusterId === recoveredId, 'it is in the new cluster')
    script.done(script.set(joining, '/a/2'))
    script.conclude()
  },
}

/**
 * All peers of a memory cluster restart in turn, faster than the new processes can become voters.
 * The new processes find a cluster without a majority, and then no cluster. Guards that they then
 * bootstrap one (cluster/src/status/local-status.ts) instead of waiting forever.
 */
export const restartedTooFast: Scenario = {
  name: 'all peers of a memory cluster restart faster than they can join',
  run: (begin) => {
    const script = begin({ expect: 3, voters: 3, store: 'memory' })
    const { leader, others } = script.bootstrap()
    // The leader needs a few milliseconds to notice the crashes. A peer that got its log meanwhile
    // would have joined.
    script.hold({
      from: leader,
      when: ({ type }) => type === 'append' || type === 'snapshot-chunk',
    })
    for (const [i, old] of [...others, leader].entries()) {
      script.crash(old)
      const restarted = script.start({ hasBootstrap: true })
      // The last old voter is still running when these two find the cluster.
      if (i === 1) {
        const isJoining = () => script.of(restarted).clusterId !== undefined
        script.until('the new peer has found the cluster', isJoining, 5_000)
        script.run(1_000)
      }
    }
    script.restartCheckers()
    script.until('they abandon the old cluster', () => script.marks('cluster-given-up') > 1, 30_000)
    script.settle()
    const [, , , first] = script.peers as SimulatedPeer[]
    script.checkWrite(first as SimulatedPeer)
    script.conclude()
  },
}

/**
 * Two of three voters lose their disks. Their replacements are waiting for a majority when the
 * third voter restarts. Guards that they do not bootstrap an empty cluster beside its data
 * (cluster/src/status/local-status.ts). The third voter is then recovered, and they join it.
 */
export const survivorRestarts: Scenario = {
  name: 'the last voter with a disk restarts while others wait to join it',
  run: (begin) => {
    const script = begin({ expect: 2, voters: 3, store: 'durable' })
    const initialVoters = [true, true, false].map((hasBootstrap) => script.add({ hasBootstrap }))
    for (const each of initialVoters) each.start()
    script.settle()
    const [survivor, ...lost] = initialVoters as [SimulatedPeer, ...SimulatedPeer[]]
    script.done(script.set(survivor, '/a/1'))
    for (const each of lost) script.crash(each)
    const others = script.startMany(2, { hasBootstrap: true })
    script.run(3_000)
    script.crash(survivor)
    script.until('they abandon the cluster', () => script.marks('cluster-given-up') > 1, 30_000)
    // A peer that never saw the cluster is willing to bootstrap with them.
    const fresh = script.start({ hasBootstrap: true })
    script.run(5_000)
    script.check(script.of(fresh).clusterId === undefined, 'no second cluster is bootstrapped')
    survivor.start()
    script.run(5_000)
    script.recover(survivor, recoveredId)
    script.until(
      'they have joined the survivor',
      () => others.every((one) => has(script, one, '/a/1')),
      20_000,
    )
    script.done(script.set(others[0] as SimulatedPeer, '/a/2'))
    script.conclude()
  },
}
