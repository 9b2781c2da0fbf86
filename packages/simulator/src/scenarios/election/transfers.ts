/**
 * Leadership transfers under load, and with crashes or delayed messages at the worst moment. No
 * write may fail, and no two leases may overlap.
 */
import { datacenterTiming, lanTiming } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import type { Message } from '../messages.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

/** Waits for at least `minWrites` writes to be answered, and checks that none failed. */
type CheckWrites = (minWrites: number, withinMs: number) => void

/** Writes at the given peers every few milliseconds. */
function load(script: Script, peers: readonly SimulatedPeer[], forMs: number): CheckWrites {
  const writes: ReturnType<Script['set']>[] = []
  for (let at = 0; at < forMs; at += 4) {
    script.world.after(at, () => {
      const peer = peers[writes.length % peers.length] as SimulatedPeer
      if (peer.run !== undefined) writes.push(script.set(peer, `/a/${writes.length % 5}`))
    })
  }
  return (minWrites, withinMs) => {
    const areAnswered = () => writes.length >= minWrites && writes.every(({ result }) => result)
    script.until('all writes are answered', areAnswered, withinMs)
    const failed = writes.filter(({ result }) => result?.ok === false).length
    script.check(failed === 0, `${failed} of ${writes.length} writes failed`)
  }
}

/**
 * Guards the order of steps in `#onQuiesced` (election.ts), and that operations wait
 * (`#transferBuffer` in leader.ts).
 */
export const transferUnderLoad: Scenario = {
  name: 'a transfer under load fails no write',
  run: (begin) => {
    const script = begin({ expect: 5 })
    const { leader, others } = script.bootstrap()
    const checkWrites = load(script, script.peers, 400)
    script.run(100)
    const [target] = others
    script.transfer(leader, target)
    const gapMs = script.failover(leader, 200)
    script.check(script.leader() === target, 'the transferee leads although it ranks lowest')
    script.check(gapMs < 40, `a few round trips suffice; it took ${gapMs.toFixed(1)} ms`)
    checkWrites(100, 1_000)
    script.conclude()
  },
}

const steps = ['prepare', 'pre-vote', 'prepared', 'hand-over', 'vote-request', 'vote'] as const

/**
 * The transferee dies at each step of the transfer, from the first request to its campaign. If it
 * dies early, the old leader keeps its term. After the `hand-over` (TimeoutNow) message, a normal
 * election follows, because `yieldTo` in `#onQuiesced` expires.
 */
export const targetDies: readonly Scenario[] = steps.map((step) => ({
  name: `the target of a transfer dies at its ${step}`,
  run: (begin) => {
    const script = begin({ expect: 5 })
    const { leader, others } = script.bootstrap()
    const { term } = script.of(leader).election
    const [target] = others
    const checkWrites = load(script, [leader, ...others.slice(1)], 200)
    const held = script.hold({ when: step })
    script.run(50)
    script.transfer(leader, target)
    script.until(`there is a ${step}`, () => held.count > 0, 200)
    script.crash(target)
    held.release()
    script.until('there is a leader', () => script.leader() !== undefined, 1_000)
    const isEarly = step === 'prepare' || step === 'pre-vote'
    if (isEarly) {
      script.run(500)
      script.check(script.leader() === leader, 'the old leader still leads')
      script.check(script.of(leader).election.term === term, 'its term is unchanged')
    }
    checkWrites(50, 2_000)
    target.start()
    script.conclude()
  },
}))

/**
 * The leader dies while its `hand-over` message is in flight, and the message arrives (V1). No peer
 * has crash evidence, so the transferee wins because its vote requests lift the other voters'
 * minimum election timeout.
 */
export const leaderDiesAfterTimeoutNow: Scenario = {
  name: 'the leader dies after sending TimeoutNow',
  run: (begin) => {
    const script = begin({ expect: 5, linkBreakMs: 60_000 })
    const { leader, others } = script.bootstrap()
    const [target] = others
    const held = script.hold({ from: leader, when: 'hand-over' })
    script.transfer(leader, target)
    script.until('the leader sends TimeoutNow', () => held.count > 0, 200)
    script.check(script.leader() === undefined, 'its lease ends before the message arrives')
    leader.crash({ losesPower: true })
    held.release()
    const tookMs = script.until('the target leads', () => script.leader() === target, 300)
    script.check(
      tookMs < 40,
      `the transfer skips the election timeout; it took ${tookMs.toFixed(1)} ms`,
    )
    leader.start()
    script.conclude()
  },
}

/**
 * A `hand-over` message arrives twice, when its sender leads again in a later term (E3). Guards
 * that the message names its term, so the transferee does not campaign (`onMessage` in
 * transfer.ts).
 */
export const lateTimeoutNow: Scenario = {
  name: 'a late, duplicated TimeoutNow starts no election',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const [target] = others
    const held = script.hold({ from: leader, when: 'hand-over' })
    script.transfer(leader, target)
    script.until('the leader sends TimeoutNow', () => held.count > 0, 200)
    script.until('there is a leader again', () => script.leader() !== undefined, 1_000)
    const next = script.settle()
    const { term } = script.of(next).election
    held.deliverOne()
    held.release()
    script.run(1_000)
    script.check(script.leader() === next, 'the leader is unchanged')
    script.check(script.of(next).election.term === term, 'the term is unchanged')
    script.check(script.marks('hand-over-late') > 0, 'the message counted as late')
    script.conclude()
  },
}

/**
 * A transferee's vote requests arrive when another leader holds a lease in a later term and has
 * just been cut off from its follower (E3). Guards `releaseUpTo` in stickiness.ts: the end of an
 * earlier term says nothing about this lease.
 */
export const lateRequestsAfterTransfer: Scenario = {
  name: 'vote requests from an earlier transfer do not override the lease of a later leader',
  run: (begin) => {
    const script = begin({ linkBreakMs: 60_000 })
    const { leader, others } = script.bootstrap()
    const [target, third] = others
    const isFromTransfer = (message: Message) =>
      message.type === 'vote-request' && message.handedOver !== undefined
    const requests = script.hold({ from: target, to: third, when: isFromTransfer })
    const rest = script.hold({ from: target, to: leader, when: isFromTransfer })
    script.transfer(leader, target)
    script.until('the transferee campaigns', () => requests.count > 0, 200)
    // Keep the later term out of the logs, so that only its lease blocks the transferee.
    const appends = script.hold({ when: 'append' })
    script.isolate(target)
    script.failover(target, 2_000)
    const next = script.leader() as SimulatedPeer
    const follower = next === leader ? third : leader
    script.run(60)
    script.heal()
    script.cutBothWays(next, target)
    script.cutBothWays(next, follower)
    rest.release()
    requests.release()
    script.run(200)
    script.check(script.leader() === next, 'the later leader keeps its lease')
    appends.release()
    script.conclude()
  },
}

/**
 * The voter with the highest priority dies, returns, and leads again once it has caught up. No
 * further transfer follows. Guards `TransferPolicy.next`.
 */
export const priorityReturns: Scenario = {
  name: 'the highest priority takes over again after a restart',
  run: (begin) => {
    const script = begin({ priorities: [0, 5, 0] })
    for (let i = 0; i < 3; i++) script.start({ hasBootstrap: true })
    const [, best] = script.peers as [SimulatedPeer, SimulatedPeer, SimulatedPeer]
    script.until('the preferred voter leads', () => script.leader() === best, 5_000)
    script.settle()
    // A short leadership would count as a failed one.
    script.run(5_000)
    script.crash(best)
    script.failover(best, 1_000)
    const interimLeader = script.settle()
    for (let i = 0; i < 20; i++) script.done(script.set(interimLeader, '/a/1'))
    best.start()
    const checkWrites = load(script, [interimLeader], 2_000)
    script.until('the preferred voter leads again', () => script.leader() === best, 3_000)
    checkWrites(101, 3_000)
    const { term } = script.of(best).election
    script.run(3_000)
    script.check(script.of(best).election.term === term, 'no other voter takes over')
    script.conclude()
  },
}

/**
 * When the leader dies, only a voter with negative priority has the last committed entry. Only that
 * voter can be elected, and it transfers leadership once another has caught up. Guards that
 * `compareRanks` puts the log before priority, and `TransferPolicy.next`.
 */
export const interimLeader: Scenario = {
  name: 'a voter with negative priority and the only complete log leads, then transfers leadership',
  run: (begin) => {
    const script = begin({ priorities: [0, -1, 0] })
    for (let i = 0; i < 3; i++) script.start({ hasBootstrap: true })
    const [first, interimLeader, third] = script.peers as [
      SimulatedPeer,
      SimulatedPeer,
      SimulatedPeer,
    ]
    script.settle()
    const isOther = () => script.leader() === first || script.leader() === third
    script.until('another peer leads', isOther, 3_000)
    const leader = script.settle()
    const lagging = leader === first ? third : first
    script.run(5_000)
    const appends = script.hold({ from: leader, to: lagging, when: 'append' })
    script.done(script.set(leader, '/a/1'))
    script.crash(leader)
    appends.drop()
    script.until('the low-priority voter leads', () => script.leader() === interimLeader, 1_000)
    script.until('it has transferred leadership', () => script.leader() === lagging, 2_000)
    script.done(script.set(lagging, '/a/1'))
    leader.start()
    script.conclude()
  },
}

/**
 * A leader that stops gracefully transfers leadership first (`Shutdown`), so no write waits for an
 * election timeout.
 */
export const leaderLeaves: Scenario = {
  name: 'a leader that stops transfers leadership first',
  run: (begin) => {
    const script = begin({ expect: 5 })
    const { leader, others } = script.bootstrap()
    const checkWrites = load(script, others, 400)
    script.run(50)
    script.leave(leader)
    const gapMs = script.failover(leader, 500)
    script.check(gapMs < 40, `the change is immediate; it took ${gapMs.toFixed(1)} ms`)
    script.check(script.marks('step-down-transfer') === 1, 'the leader stepped down by a transfer')
    checkWrites(100, 1_000)
    script.conclude()
  },
}

/**
 * The old leader knows the disks' speed only from its last vote, which was written quickly. Guards
 * `awaitTransferee` in campaign-phase.ts: it must not campaign while the target writes its vote.
 */
export const transfersAfterDisksSlowDown: readonly Scenario[] = (
  [
    ['lan', lanTiming],
    ['datacenter', datacenterTiming],
  ] as const
).map(([preset, timing]) => ({
  name: `with ${preset}, a busy leader hands over on disks that have slowed to 50 ms since its election`,
  run: (begin) => {
    for (let seed = 1; seed <= 6; seed++) {
      const script = begin({ seed, timing, expect: seed % 3 === 0 ? 5 : 3 })
      const { leader, others } = script.bootstrap()
      const [target] = others
      const { term } = script.of(leader).election
      for (const peer of script.peers) script.slowDisk(peer, 50)
      for (let i = 0; i < 20 + seed; i++) {
        script.set(leader, `/a/${i % 3}`)
        script.run(11)
      }
      script.transfer(leader, target)
      script.failover(leader, 1_000)
      const isFirstBallot = script.of(target).election.term === term + 1
      script.check(script.leader() === target && isFirstBallot, `the target wins with seed ${seed}`)
    }
  },
}))
