/** The voter set changes while peers die, return and are cut off (C1, E1, E4, L4, V1). */
import type { SimulatedPeer } from '../../peer.ts'
import type { Message } from '../messages.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

/** How long a leader waits before replacing a memory voter, plus the time to detect its failure. */
const replacedMs = 15_000

/** A leader waits longer for a voter with a disk. */
const replacedWithDiskMs = 45_000

/**
 * A cluster grows from one voter to five as peers join, always in pairs: two peers have one voter,
 * and three peers have three. Then the target changes at run time, and all peers agree. Guards the
 * pairing and the order of changes (cluster/src/autopilot/next-change.ts).
 */
export const growth: Scenario = {
  name: 'voters grow from one to five, in pairs',
  run: (begin) => {
    const script = begin({ expect: 1, voters: 5, store: 'memory' })
    script.start({ hasBootstrap: true })
    script.settle()
    for (const voters of [1, 3, 3, 5, 5, 5]) {
      script.start({ hasBootstrap: false })
      script.settle()
      agreeOn(script, voters)
      script.run(1_000)
      agreeOn(script, voters)
    }
    script.setVoterCount(script.peers.at(-1) as SimulatedPeer, 3)
    agreeOn(script, 3)
    script.setVoterCount(script.peers.at(-1) as SimulatedPeer, 7)
    agreeOn(script, 7)
    script.conclude()
  },
}

/**
 * A sole voter promotes learners, and the first of them has died unnoticed. In a random run, that
 * learner was promoted alone, so the cluster never had a majority again. Guards that two are
 * promoted at once.
 */
export const growthWhileOneDies: Scenario = {
  name: 'a sole voter promotes two learners while one of them dies',
  run: (begin) => {
    const script = begin({ expect: 1, voters: 5, store: 'memory' })
    const { first, others } = followed(script)
    const held = others.map((to) => script.hold({ from: first, to, when: carriesVoters }))
    script.until('the voter set has grown', () => votersAt(script, first).length > 1, 5_000)
    const taken = votersAt(script, first)[1]
    script.crash(others.find(({ id }) => id === taken) as SimulatedPeer)
    for (const each of held) each.drop()
    script.checkWrite(first)
    script.conclude()
  },
}

/**
 * A sole voter loses power while it is still writing the promotion of two learners, and restarts as
 * the only voter. Guards that the two have not heard of the change, because they would be a
 * majority without it (`lastToSend` in replicated-state/src/replication/replication.ts).
 */
export const growthForgotten: Scenario = {
  name: 'a sole voter crashes before a promotion is durable',
  run: (begin) => {
    const script = begin({ expect: 1, voters: 5 })
    const { first } = followed(script)
    script.slowDisk(first, 1e6)
    script.until('the voter set has grown', () => votersAt(script, first).length === 3, 5_000)
    script.run(20)
    first.crash({ losesWrites: true })
    script.healDisk(first)
    script.run(1_500)
    script.check(script.leader() === undefined, 'there is no leader without it')
    first.start()
    agreeOn(script, 3)
    script.conclude()
  },
}

/**
 * As above, with a write in flight that the learners receive over their links. They have stored it,
 * and the sole voter has not, when it starts to write their promotion. Guards that their
 * acknowledgements do not commit the write, because the sole voter restarts alone and without it
 * (`committedIndex` in replicated-state/src/replication/commit.ts).
 */
export const growthWithWriteUnderWay: Scenario = {
  name: 'a sole voter loses a write that the learners it is promoting have stored',
  run: (begin) => {
    const script = begin({ expect: 1, voters: 5, hasPubsub: false })
    const { first } = followed(script)
    script.until('both follow', () => script.of(first).state.sessions.size === 3, 5_000)
    script.slowDisk(first, 1e6)
    while (votersAt(script, first).length === 1) {
      script.set(first, '/a/1')
      script.run(5)
    }
    script.run(100)
    first.crash({ losesWrites: true })
    script.healDisk(first)
    first.start()
    agreeOn(script, 3)
    script.conclude()
  },
}

/**
 * The voter set shrinks from two to one, and the leader loses power before it has stored the
 * change. In a random run, the other peer had received the change, so it stopped voting and rejected the
 * leader's shorter log. Guards that a change of voters is replicated only after the leader has
 * stored it (`lastToSend` in replicated-state/src/replication/replication.ts).
 */
export const shrinkingForgotten: Scenario = {
  name: 'one of two voters crashes before its removal of the other is durable',
  run: (begin) => {
    const script = begin({ expect: 3, voters: 3 })
    const { leader } = script.bootstrap()
    script.setVoterCount(leader, 1)
    const areTwo = () => script.of(leader).state.committedVoters.length === 2
    script.until('two peers vote', areTwo, 5_000)
    script.slowDisk(leader, 1e6)
    script.until('the leader removes one', () => votersAt(script, leader).length === 1, 5_000)
    script.run(50)
    leader.crash({ losesWrites: true })
    script.healDisk(leader)
    leader.start()
    agreeOn(script, 1)
    script.conclude()
  },
}

/**
 * The peers of a cluster of seven are killed one by one, with time to heal in between. The cluster
 * works as long as learners can replace voters, and then as long as a majority of the five voters
 * lives.
 */
export const oneAfterAnother: Scenario = {
  name: 'the peers of a cluster of seven are killed one after another',
  run: (begin) => {
    const script = begin({ expect: 5, voters: 5, store: 'memory' })
    script.bootstrap()
    for (let i = 0; i < 2; i++) script.start({ hasBootstrap: false })
    script.settle()
    script.run(2_000)
    for (let living = 7; living > 3; living--) {
      const victim = script.leader() as SimulatedPeer
      script.crash(victim)
      script.settle()
      script.run(replacedMs)
      script.checkWrite(script.leader() as SimulatedPeer)
    }
    script.conclude()
  },
}

/**
 * A leader dies with a change of voters that no other peer has. The next leader makes a different
 * change, and then the first returns with its own. This is Raft's bug of two concurrent changes
 * (Ongaro 2015). Guards that a leader makes no change before it has committed an entry of its own
 * term.
 */
export const uncommittedChange: Scenario = {
  name: 'a change of voters is not committed when its leader dies',
  run: (begin) => {
    const script = begin({ expect: 3, voters: 5 })
    const { leader, others } = script.bootstrap()
    const held = others.map((to) => script.hold({ from: leader, to, when: carriesVoters }))
    for (let i = 0; i < 2; i++) script.start({ hasBootstrap: false })
    script.until(
      'the leader has appended a change',
      () => script.of(leader).state.configuration?.voters.length === 4,
      5_000,
    )
    script.crash(leader)
    for (const each of held) each.drop()
    script.until('another peer leads', () => script.leader() !== undefined, 5_000)
    agreeOn(script, 3)
    leader.start()
    agreeOn(script, 5)
    script.conclude()
  },
}

/**
 * The target drops from three voters to one just after a voter has lost power unnoticed. The intermediate set of two needs both its voters. Guards that the voter heard from
 * least recently is removed first.
 */
export const shrinkingAfterDeath: Scenario = {
  name: 'the voters shrink to one just after one of three has died',
  run: (begin) => {
    for (const place of [0, 1]) {
      const script = begin({ expect: 3, voters: 3, store: 'memory' })
      const { leader, others } = script.bootstrap()
      const inOrder = votersAt(script, leader).filter((id) => id !== leader.id)
      const victim = others.find(({ id }) => id === inOrder[place]) as SimulatedPeer
      script.isolate(victim)
      script.run(60)
      script.setVoterCount(leader, 1)
      script.until('one peer votes', () => votersAt(script, leader).length === 1, 10_000)
      script.crash(victim)
      script.heal()
      script.conclude()
    }
  },
}

/**
 * Of five voters, one has been dead for a while and another is stalled. The target is lowered
 * briefly, and a third voter dies after the first removal. In a random run, the stalled voter was
 * removed, which left two dead voters of four forever. Guards that the voter that has been gone
 * longest is removed first (cluster/src/autopilot/next-change.ts).
 */
export const shrinkingWhileOneStalls: Scenario = {
  name: 'the voters shrink while one is dead and another is stalled',
  run: (begin) => {
    for (const isFirst of [true, false]) {
      const script = begin({ expect: 5, voters: 5, store: 'memory' })
      const { leader, others } = script.bootstrap()
      const inOrder = votersAt(script, leader)
        .map((id) => others.find((peer) => peer.id === id))
        .filter((peer) => peer !== undefined)
      const [one, another, dying] = inOrder as [SimulatedPeer, SimulatedPeer, SimulatedPeer]
      const [dead, still] = isFirst ? [one, another] : [another, one]
      // A power loss leaves no crash evidence.
      dead.crash({ losesPower: true })
      script.run(1_000)
      script.pause(still)
      script.run(3_500)
      script.setVoterCount(leader, 3)
      script.until('one voter is removed', () => votersAt(script, leader).length === 4, 2_000)
      script.setVoterCount(leader, 5)
      script.crash(dying)
      script.run(1_000)
      script.resume(still)
      script.settle(10_000)
      script.checkWrite(leader)
      script.conclude()
    }
  },
}

/**
 * The target is lowered while a minority's disks hang unnoticed, because those peers still
 * acknowledge heartbeats. Guards that they are removed first (`firstToRemove` in
 * cluster/src/autopilot/ranking.ts). Removing a healthy voter would leave no majority that
 * can store anything.
 */
export const shrinkingWhileDisksHang: Scenario = {
  name: 'the voters shrink while disks hang',
  run: (begin) => {
    for (const [expect, hanging] of [
      [3, 0],
      [3, 1],
      [5, 0],
    ] as const) {
      const script = begin({ expect, voters: expect })
      const { leader, others } = script.bootstrap()
      for (let n = 0; n < (expect - 1) / 2; n++) {
        script.slowDisk(others[hanging + n] as SimulatedPeer, 1e6)
      }
      script.setVoterCount(leader, 1)
      agreeOn(script, 1)
      script.checkWrite(leader)
    }
  },
}

/**
 * A peer sends its request for a target number of voters twice. The second copy arrives after
 * another peer has requested a different number. Guards that a request applies only on top of the
 * configuration that its sender knew (`onSetVoterCount` in replication/leader.ts).
 */
export const lateVoterCountRequest: Scenario = {
  name: 'a late duplicate of a request for a number of voters changes nothing',
  run: (begin) => {
    const script = begin({ expect: 3, voters: 3 })
    const { leader, others } = script.bootstrap()
    const wanted = () => script.of(leader).state.configuration?.seats
    const held = script.hold({ from: others[0], when: 'set-seats' })
    script.setVoterCount(others[0], 7)
    script.until('it has asked twice', () => held.count === 2, 1_000)
    held.deliverOne()
    script.until('the first target applies', () => wanted() === 7, 1_000)
    script.setVoterCount(others[1], 5)
    script.until('the second target applies', () => wanted() === 5, 1_000)
    script.run(50)
    held.release()
    script.run(1_000)
    script.check(wanted() === 5, 'the late duplicate is ignored')
    script.conclude()
  },
}

/**
 * A voter that was cut off is removed and replaced. It returns with its old voter set, but does not
 * campaign forever. It follows as a learner without disrupting the leader.
 */
export const removedVoterReturns: Scenario = {
  name: 'a removed voter returns without disrupting the leader',
  run: (begin) => {
    const script = begin({ expect: 3, voters: 3 })
    const { others } = script.bootstrap()
    const [removed] = others
    script.start({ hasBootstrap: false })
    script.settle()
    script.isolate(removed)
    const isReplaced = () => !votersAt(script, script.leader()).includes(removed.id)
    script.until('the voter is replaced', isReplaced, replacedWithDiskMs)
    agreeOn(script, 3, [removed])
    const leader = script.leader() as SimulatedPeer
    const { term } = script.of(leader).election
    script.heal()
    const knows = () => !votersAt(script, removed).includes(removed.id)
    script.until('it knows that it was removed', knows, 10_000)
    script.settle()
    script.check(script.leader() === leader, 'the leader is unchanged')
    script.check(script.of(leader).election.term === term, 'the term is unchanged')
    script.conclude()
  },
}

/**
 * Of five voters, one stalls and one loses power. A third loses power just before the stalled one
 * is removed. In a random run, the change relied on that third voter, which left two live voters
 * of four, although the stalled one would have made three of five. Guards that the leader hears
 * once more from the voters that a change relies on before proposing it
 * (cluster/src/autopilot/voter-planner.ts).
 */
export const lostWhileOneIsRemoved: Scenario = {
  name: 'a voter loses power just before another is removed',
  run: (begin) => {
    const play = (crashAt: number) => {
      const script = begin({ expect: 5, voters: 5, store: 'memory' })
      const { leader, others } = script.bootstrap()
      const [still, lost, dying] = others as [SimulatedPeer, SimulatedPeer, SimulatedPeer]
      script.start({ hasBootstrap: false })
      script.settle()
      script.pause(still)
      script.run(4_000)
      lost.crash({ losesPower: true })
      const isRemoved = () => !votersAt(script, leader).includes(still.id)
      script.until(
        'the voter is removed or the crash is due',
        () => isRemoved() || script.now >= crashAt,
        5_000,
      )
      if (isRemoved()) return script.now
      dying.crash({ losesPower: true })
      script.run(2_000)
      script.resume(still)
      script.settle(10_000)
      script.checkWrite(leader)
      script.conclude()
      return script.now
    }
    const removedAt = play(Number.POSITIVE_INFINITY)
    for (const beforeMs of [2, 13, 40]) play(removedAt - beforeMs)
  },
}

/**
 * A voter stays stopped for longer than membership remembers its graceful leave, and a learner
 * could replace it. Guards that the leader remembers that it intends to return (`onMember` in
 * cluster/src/autopilot/peer-facts.ts), and does not remove it like a crashed voter.
 */
export const stoppedForLong: Scenario = {
  name: 'a voter stays stopped for longer than its graceful leave is remembered',
  run: (begin) => {
    // Five voters keep a spare, so the leader is not pressed.
    const script = begin({ expect: 5 })
    const { leader, others } = script.bootstrap()
    const [stopped] = others
    script.start({ hasBootstrap: false })
    script.settle()
    script.leave(stopped)
    const isForgotten = () => script.of(leader).membership.get(stopped.id) === undefined
    script.until('membership has forgotten it', isForgotten, 70_000)
    script.run(2_000)
    script.check(votersAt(script, leader).includes(stopped.id), 'it is still a voter')
    stopped.start()
    script.conclude()
  },
}

/** Bootstraps a cluster of one, and starts two peers that it does not know yet. */
function followed(script: Script): { first: SimulatedPeer; others: SimulatedPeer[] } {
  const first = script.start({ hasBootstrap: true })
  script.settle()
  const others = script.startMany(2, { hasBootstrap: false })
  return { first, others }
}

function carriesVoters(message: Message): boolean {
  return (
    message.type === 'append' &&
    message.entries.some(
      ({ entry }) => entry.type === 'configuration' && entry.configuration.voters.length > 1,
    )
  )
}

/** Returns the latest voter set in the peer's log. */
export function votersAt(script: Script, peer: SimulatedPeer | undefined): readonly string[] {
  if (peer?.run === undefined) return []
  return script.of(peer).state.configuration?.voters ?? []
}

/** Waits until all running peers have committed the same set of `count` voters. */
export function agreeOn(
  script: Script,
  count: number,
  except: readonly SimulatedPeer[] = [],
): void {
  const hasAgreed = () => {
    const peers = script.peers.filter((peer) => peer.run !== undefined && !except.includes(peer))
    const sets = peers.map((peer) => script.of(peer).state.committedVoters.join())
    return new Set(sets).size === 1 && sets[0]?.split(',').length === count
  }
  script.until(`all peers agree on ${count} voters`, hasAgreed, replacedMs)
}
