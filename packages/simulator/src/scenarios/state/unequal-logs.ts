/** Leaders that crash while the logs or the commit indexes of the voters differ. */
import type { SimulatedPeer } from '../../peer.ts'
import type { Message } from '../messages.ts'
import type { Scenario } from '../scenario.ts'

/** Selects the appends that only announce a commit. */
function hasNoEntries(message: Message): boolean {
  return message.type === 'append' && message.entries.length === 0
}

/**
 * The voter with the higher priority lacks a committed entry (E4). Guards `isElectable` in
 * voter-set.ts. The winner crashes before it replicates, so a wrong winner overwrites nothing.
 */
export const preferredVoterLags: Scenario = {
  name: 'a voter of higher priority that lacks a committed entry is not elected',
  run: (begin) => {
    const script = begin({ priorities: [0, 1, 2] })
    script.bootstrap()
    const [complete, lagging, leader] = script.peers as [
      SimulatedPeer,
      SimulatedPeer,
      SimulatedPeer,
    ]
    script.until('the highest priority leads', () => script.leader() === leader, 10_000)
    script.settle()
    const missed = script.hold({ to: lagging, when: 'append' })
    script.checkWrite(leader)
    const unsent = script.hold({ when: 'append' })
    script.crash(leader)
    const isElected = (peer: SimulatedPeer) => script.of(peer).election.role === 'leader'
    script.until('a voter is elected', () => isElected(complete) || isElected(lagging), 2_000)
    script.crash(isElected(complete) ? complete : lagging)
    script.run(10)
    missed.drop()
    unsent.drop()
    leader.start()
    script.conclude()
  },
}

/**
 * The next leader puts other entries at the same indexes (L1), and the restarted leader must not
 * take its own for committed (L2). The lost operations are sent again, so only the logs differ.
 */
export const leaderReturnsWithLostEntries: Scenario = {
  name: 'a leader restarts with two entries that no other voter has',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const appends = script.hold({ when: 'append' })
    for (const path of ['/absent/1', '/absent/2']) {
      script.write(others[0], () => ({ type: 'delete', path }))
      script.run(10)
    }
    script.crash(leader)
    appends.drop()
    script.checkWrite(script.settle())
    leader.start()
    script.conclude()
  },
}

/**
 * The old leader has acknowledged a write, but the new one does not know that it is committed (S4;
 * Raft §6.4). Guards `isReady` in replication/leader.ts.
 */
export const readsAtNewLeader: Scenario = {
  name: 'a new leader answers no read before it has committed an entry',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const missed = script.hold({ to: others[0], when: 'append' })
    const commits = script.hold({ when: hasNoEntries })
    script.checkWrite(leader)
    const appends = script.hold({ when: 'append' })
    script.crash(leader)
    script.until('another peer leads', () => script.leader() !== undefined, 2_000)
    const reads = others.map((peer) => script.read(peer, '/a/1'))
    script.run(200)
    for (const held of [missed, commits, appends]) held.drop()
    script.conclude()
    script.check(
      reads.every(({ returnedAt }) => returnedAt !== undefined),
      'the reads are answered',
    )
  },
}

/** Guards `commitTo` in replicated-state/src/log/store.ts (L2). */
export const followerKnowsMore: Scenario = {
  name: 'a follower knows of a later commit than its new leader',
  run: (begin) => {
    const script = begin({ expect: 5 })
    const { leader, others } = script.bootstrap()
    const best = others.at(-1) as SimulatedPeer
    const commits = script.hold({ to: best, when: hasNoEntries })
    script.checkWrite(leader)
    script.run(100)
    const commitAt = (peer: SimulatedPeer) => script.of(peer).state.commitIndex
    script.check(commitAt(best) < commitAt(others[0]), 'the next leader has missed the commit')
    script.crash(leader)
    commits.drop()
    script.check(script.settle() === best, 'the top-ranked voter leads')
    script.conclude()
  },
}

/** Guards the append without entries in replication/replication.ts (L4). */
export const lastWriteOfLeader: Scenario = {
  name: 'followers learn of the last commit although no entry follows it',
  run: (begin) => {
    const script = begin()
    script.startMany(3, { hasBootstrap: true })
    script.until('a peer leads', () => script.leader() !== undefined, 5_000)
    const leader = script.leader() as SimulatedPeer
    // These writes outlast those of `conclude`, so that only the last commit has no later entry.
    for (let i = 1; i <= 10; i++) script.world.after(200 * i, () => script.set(leader, '/a/1'))
    script.conclude()
  },
}
