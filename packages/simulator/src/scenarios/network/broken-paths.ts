/**
 * The path between two peers is broken in one or both directions, but a third reaches both (S2,
 * V1).
 */
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

/** The first peer is preferred as the leader. */
const priorities = [5, 0, 0]

/**
 * The path between the leader and a follower is cut for half a minute, and then heals. Guards
 * relaying through the third peer, and returning to the direct path
 * (cluster/src/connections/relay.ts). Without them, the follower would lose its session and its
 * locks.
 */
export const cutFromTheLeader: Scenario = {
  name: 'a follower is cut off from the leader only',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const [cutOff, between] = others
    const lock = script.done(script.lock(cutOff, '/lock'))
    script.check(lock.result?.ok === true, 'it has the lock')
    const { term } = script.of(leader).election
    const session = script.of(cutOff).state.session?.id.number
    script.cutBothWays(leader, cutOff)
    keepWriting(script, 30)
    const isAsBefore = () =>
      script.of(leader).election.term === term &&
      script.of(cutOff).state.session?.id.number === session
    script.check(isAsBefore(), 'the term and the session are unchanged')
    script.heal()
    script.run(5_000)
    // The relay is no longer needed.
    script.isolate(between)
    writesAll(script, [leader, cutOff])
    script.check(isAsBefore(), 'the term and the session are unchanged')
    script.conclude()
  },
}

/** A new learner cannot reach the leader. Guards relaying for a peer that has no log yet. */
export const joinsWithoutTheLeader: Scenario = {
  name: 'a peer joins without reaching the leader',
  run: (begin) => {
    for (const hasPubsub of [true, false]) {
      const script = begin({ hasPubsub })
      const { leader } = script.bootstrap()
      const joining = script.add({ hasBootstrap: false })
      script.cutBothWays(leader, joining)
      joining.start()
      script.settle(5_000)
      const session = script.of(joining).state.session?.id.number
      keepWriting(script, 20)
      script.check(script.of(joining).state.session?.id.number === session, 'its session survives')
      script.conclude()
    }
  },
}

/**
 * A learner cannot reach the only voter, but another learner reaches both. Guards that it asks
 * peers to which it has no link, and that they dial it (`#askFurther` in
 * cluster/src/connections/relay.ts). A learner keeps links only to voters, so it would otherwise
 * stay cut off forever.
 */
export const cutFromTheOnlyVoter: Scenario = {
  name: 'a learner is cut off from the only voter',
  run: (begin) => {
    for (const others of [2, 6]) {
      const script = begin({ expect: 1, voters: 1 })
      const voter = script.start({ hasBootstrap: true })
      script.settle()
      const learners = script.startMany(others, { hasBootstrap: false })
      script.settle()
      const [cutOff] = learners as [SimulatedPeer]
      const between = learners.at(-1)
      script.cutBothWays(voter, cutOff)
      for (const other of learners) {
        if (other !== cutOff && other !== between) script.cutBothWays(other, cutOff)
      }
      script.run(10_000)
      keepWriting(script, 20)
      script.conclude()
    }
  },
}

/**
 * Cuts one direction between the leader and a follower. As in TCP, the links stay open for long.
 */
function oneWay(toFollower: boolean): Scenario {
  return {
    name: toFollower
      ? 'a follower does not hear the leader, which hears it'
      : 'a leader does not hear a follower, which hears it',
    run: (begin) => {
      // A real link is closed after this much silence (runtime/src/links/stall-detector.ts).
      const script = begin({ linkBreakMs: 9_000 })
      const { leader, others } = script.bootstrap()
      const [cutOff] = others
      const lock = script.done(script.lock(cutOff, '/lock'))
      script.check(lock.result?.ok === true, 'it has the lock')
      const session = script.of(cutOff).state.session?.id.number
      if (toFollower) script.cut(leader, cutOff)
      else script.cut(cutOff, leader)
      script.run(8_000)
      script.check(script.of(cutOff).state.session?.id.number === session, 'its session survives')
      writesAll(script)
      script.conclude()
    },
  }
}

export const oneWayToFollower = oneWay(true)
export const oneWayToLeader = oneWay(false)

/** The leader restarts from its disk while a follower can reach it only through a relay. */
export const restartedBehindRelay: Scenario = {
  name: 'a leader that restarts behind a broken path leads again',
  run: (begin) => {
    const { script, preferred, cutOff } = ledByThePreferred(begin({ priorities }))
    script.cutBothWays(preferred, cutOff)
    script.run(3_000)
    writesAll(script)
    script.crash(preferred)
    script.run(1_000)
    preferred.start()
    script.until('the preferred voter leads', () => script.leader() === preferred, 20_000)
    script.run(2_000)
    const follows = () => script.of(cutOff).election.leader === preferred.id
    script.until('the cut-off voter follows it', follows, 5_000)
    writesAll(script)
    script.conclude()
  },
}

/** As above, but the others have crash evidence, and the path breaks before the peer is back. */
export const returnsBehindRelay: Scenario = {
  name: 'a crashed peer returns behind a broken path',
  run: (begin) => {
    const { script, preferred, cutOff } = ledByThePreferred(begin({ priorities }))
    script.crash(preferred)
    script.run(1_000)
    script.cutBothWays(preferred, cutOff)
    preferred.start()
    script.run(10_000)
    writesAll(script)
    script.conclude()
  },
}

/**
 * As above, but a firewall blocks only one side's connections, so the restarted peer is heard
 * before a relay to it is requested. Guards `seenAlive` in connections/boots.ts. Without it, crash
 * evidence against the previous run blocks every relay to the new run, and one of the two peers has
 * no leader for as long as the firewall stays.
 */
export const returnsBehindFirewall: Scenario = {
  name: 'a crashed peer returns behind a firewall that blocks one other peer',
  run: (begin) => {
    for (const barred of [1, 2]) {
      const { script, preferred } = ledByThePreferred(begin({ priorities, linkBreakMs: 9_000 }))
      script.crash(preferred)
      script.run(1_000)
      script.bar(script.peers[barred] as SimulatedPeer, preferred)
      preferred.start()
      script.run(10_000)
      writesAll(script)
      script.conclude()
    }
  },
}

/** As above, but the cut-off peer is a learner, which hears of the restart only through gossip. */
export const returnsUnknown: Scenario = {
  name: 'a crashed peer leads again and a learner cannot reach it',
  run: (begin) => {
    const script = begin({ priorities })
    script.bootstrap()
    const [preferred] = script.peers as [SimulatedPeer]
    const learner = script.start({ hasBootstrap: false })
    script.settle()
    script.until('the preferred voter leads', () => script.leader() === preferred, 10_000)
    script.crash(preferred)
    script.run(1_000)
    script.cutBothWays(preferred, learner)
    preferred.start()
    script.until('the preferred voter leads', () => script.leader() === preferred, 20_000)
    script.run(10_000)
    writesAll(script)
    script.conclude()
  },
}

/**
 * A voter restarts from its disk, and its packets do not reach the leader. It hears from the leader
 * before it knows that member, so it cannot attribute a reply that comes through the third peer.
 * Guards `restate` in membership/src/join/unverified-peers.ts. Without it, the voter has no leader
 * and no relay to it for half a minute.
 */
export const returnsUnheard: Scenario = {
  name: 'a restarted voter that cannot send to the leader rejoins quickly',
  run: (begin) => {
    for (const seed of [2, 3, 4, 6, 8, 9]) {
      const script = begin({ seed, linkBreakMs: 9_000 })
      const { leader, others } = script.bootstrap()
      const [returning] = others
      script.crash(returning)
      script.cut(returning, leader)
      script.run(20)
      returning.start()
      const hasSession = () => script.of(returning).state.session !== undefined
      script.until('it has a session', hasSession, 2_000)
      writesAll(script)
    }
  },
}

/**
 * A cut hides a peer's crash from two of three voters. The peer restarts from its disk on another
 * port and takes a lock. Then the voters see the old links close, and find the old port closed.
 * Guards that this evidence is not applied to the current run (`#isLatestRun` in
 * connections/links.ts), which would release the lock.
 */
export const movedBehindCut: Scenario = {
  name: 'crash evidence for an earlier run arrives after the restart',
  run: (begin) => {
    const script = begin({ linkBreakMs: 9_000 })
    const { others } = script.bootstrap()
    const holder = script.start({ hasBootstrap: false })
    script.settle()
    for (const voter of others) script.cutBothWays(holder, voter)
    script.crash(holder)
    holder.move()
    holder.start()
    script.run(4_000)
    const lock = script.done(script.lock(holder, '/e/lock'))
    script.check(lock.result?.ok === true, 'it has the lock')
    const session = script.of(holder).state.session?.id.number
    script.heal()
    script.run(2_000)
    script.check(script.of(holder).state.session?.id.number === session, 'its session survives')
    script.conclude()
  },
}

/** Every initial voter must send its acceptance to all others, but two cannot reach each other. */
export const bootstrapAroundACut: Scenario = {
  name: 'two of the initial voters cannot reach each other',
  run: (begin) => {
    for (const pair of [0, 1, 2]) {
      const script = begin()
      for (let i = 0; i < 3; i++) script.add({ hasBootstrap: true })
      const [a, b] = script.peers.filter((_, i) => i !== pair) as [SimulatedPeer, SimulatedPeer]
      script.cutBothWays(a, b)
      for (const peer of script.peers) peer.start()
      script.settle(10_000)
      writesAll(script)
      script.conclude()
    }
  },
}

function ledByThePreferred(script: Script) {
  script.bootstrap()
  const [preferred, cutOff] = script.peers as [SimulatedPeer, SimulatedPeer]
  script.until('the preferred voter leads', () => script.leader() === preferred, 10_000)
  return { script, preferred, cutOff }
}

function writesAll(script: Script, peers = script.peers): void {
  for (const peer of peers) script.checkWrite(peer)
}

function keepWriting(script: Script, seconds: number): void {
  for (let second = 0; second < seconds; second++) {
    writesAll(script)
    script.run(1_000)
  }
}
