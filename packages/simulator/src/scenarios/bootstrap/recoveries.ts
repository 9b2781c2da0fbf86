/** Forced recovery of a cluster from the state of one peer. */
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'
import { has } from '../state/orphaned-keys.ts'
import { votersAt } from '../voters/voter-changes.ts'

const recoveredId = '5ec0'.repeat(8)

/** Returns the epoch and revision, in the order in which fencing compares them. */
function pairAt(script: Script, peer: SimulatedPeer): readonly [number, number] {
  const { epoch, revision } = script.of(peer).watches.cursor
  return [epoch, revision]
}

/** Collects the refusals that peers report. */
function refusalsIn(script: Script): { readonly name: string; readonly reason: string }[] {
  const refusals: { name: string; reason: string }[] = []
  script.simulation.watch({
    onNotice: ({ name }, notice) => {
      if (notice.type === 'refused') refusals.push({ name, reason: notice.reason })
    },
  })
  return refusals
}

/**
 * Two of three voters die, one permanently. A recovery does nothing while there is a leader.
 * Afterwards the third voter recovers with its whole log, including an entry that was never
 * acknowledged, and new peers join and become voters. The voter that returns with its disk belongs
 * to the old cluster: it reports that, never leads, and changes nothing (E1, L2, C1; S5 checks
 * epoch and revision).
 */
export const recovered: Scenario = {
  name: 'a cluster is recovered from one of three voters',
  run: (begin) => {
    const script = begin({ keepEntries: 4 })
    const refusals = refusalsIn(script)
    const { leader, others } = script.bootstrap()
    const [survivor, returning] = others
    script.done(script.set(leader, '/a/1'))
    script.done(script.lock(returning, '/e/lock'))
    script.until('the survivor has the lock key', () => has(script, survivor, '/e/lock'), 1_000)
    script.recover(survivor, recoveredId)
    script.run(100)
    script.check(
      script.of(survivor).clusterId !== recoveredId,
      'no recovery while there is a leader',
    )

    script.crash(returning)
    const acks = script.hold({ from: survivor, to: leader, when: 'append-ack' })
    script.set(leader, '/a/2')
    const index = script.of(leader).state.log.last.index
    script.until(
      'the survivor has the entry',
      () => script.of(survivor).state.log.last.index >= index,
      1_000,
    )
    script.check(!has(script, survivor, '/a/2'), 'the entry is not committed')
    script.crash(leader)
    acks.drop()
    script.until(
      'there is no leader',
      () => script.of(survivor).election.leader === undefined,
      1_000,
    )
    script.run(1_000)
    const before = pairAt(script, survivor)
    script.recover(survivor, recoveredId)
    script.until('the survivor leads', () => script.leader() === survivor, 1_000)
    script.done(script.set(survivor, '/a/3'))
    for (const path of ['/a/1', '/a/2', '/a/3']) script.check(has(script, survivor, path), path)
    const after = pairAt(script, survivor)
    script.check(after[0] === before[0] + 1 && after[1] > before[1], 'epoch and revision grow')
    script.until('the old session ends', () => !has(script, survivor, '/e/lock'), 8_000)

    returning.start()
    script.until(
      'both report a refusal',
      () => new Set(refusals.map(({ name }) => name)).size > 1,
      5_000,
    )
    const reported = refusals.find(({ name }) => name === returning.name)
    script.check(
      reported?.reason.includes('joins that one only after a restart') === true,
      'what to do',
    )
    const joined = script.startMany(2, { hasBootstrap: false })
    script.until('the new peers vote', () => votersAt(script, survivor).length === 3, 20_000)
    script.check(!votersAt(script, survivor).includes(returning.id), 'the old voter does not vote')
    for (const peer of joined) {
      script.check(script.of(peer).clusterId === recoveredId, 'they joined the latest epoch')
      script.check(pairAt(script, peer)[0] === after[0], 'they know the new epoch')
    }
    script.check(
      script.of(returning).clusterId !== recoveredId,
      'the old voter stays in its cluster',
    )
    script.check(script.of(returning).election.role !== 'leader', 'the old voter does not lead')
    script.done(script.set(joined[0] as SimulatedPeer, '/a/4'))
    script.check(!has(script, returning, '/a/4'), 'the old voter gets no new writes')
    script.crash(returning)
    script.check(script.marks('log-compacted') > 0, 'there are snapshots')
    for (const peer of [survivor, ...joined]) {
      const [epoch, revision] = pairAt(script, peer)
      script.crash(peer)
      peer.start()
      script.settle()
      script.check(pairAt(script, peer)[0] === epoch, 'the epoch is on disk')
      script.check(pairAt(script, peer)[1] >= revision, 'the revision is on disk')
    }
    script.conclude()
  },
}

/**
 * New peers are already waiting when the survivor recovers. If the first entries that it sent
 * belonged to the old cluster, they would bind the peers to it forever. Guards that they receive
 * the earlier state only through a snapshot taken after the recovery (`begunAt` in
 * replicated-state/src/log/log.ts).
 */
export const recoveredForWaiting: Scenario = {
  name: 'a cluster is recovered while new peers wait',
  run: (begin) => {
    for (const keepEntries of [4, 8_192]) {
      const script = begin({ keepEntries })
      const { leader, others } = script.bootstrap()
      const [survivor, other] = others
      for (let n = 0; n < 40; n++) script.done(script.set(leader, `/a/${n}`))
      script.until('the survivor has the writes', () => has(script, survivor, '/a/39'), 1_000)
      script.crash(leader)
      script.crash(other)
      const waiting = script.startMany(2, { hasBootstrap: false })
      script.run(3_000)
      script.slowDisk(survivor, 40)
      script.recover(survivor, recoveredId)
      script.until('the new peers vote', () => votersAt(script, survivor).length === 3, 20_000)
      for (const peer of waiting) {
        script.until('the peer has joined', () => script.of(peer).clusterId === recoveredId, 5_000)
        script.check(has(script, peer, '/a/39'), 'it has the recovered writes')
      }
      script.conclude()
    }
  },
}

/**
 * The recovering peer dies during the recovery's disk write. However much was written, it restarts
 * either in the old cluster, where it can be recovered again, or in the new one, where it
 * continues.
 */
export const diesRecovering: Scenario = {
  name: 'a peer dies while it recovers',
  run: (begin) => {
    for (const [afterMs, losesWrites] of [
      [0.06, true],
      [0.06, false],
      [30, true],
      [70, true],
    ] as const) {
      const script = begin()
      const { leader, others } = script.bootstrap()
      const [survivor, other] = others
      script.done(script.set(leader, '/a/1'))
      script.until('the survivor has the write', () => has(script, survivor, '/a/1'), 1_000)
      script.crash(leader)
      script.crash(other)
      script.run(2_000)
      script.slowDisk(survivor, 40)
      script.recover(survivor, recoveredId)
      script.run(afterMs)
      survivor.crash({ losesWrites })
      script.healDisk(survivor)
      survivor.start()
      script.run(2_000)
      const isNew = script.of(survivor).clusterId === recoveredId
      script.check(
        votersAt(script, survivor).length === (isNew ? 1 : 3),
        'the voters match the cluster id',
      )
      // As in production, every attempt uses a new id.
      if (!isNew) script.recover(survivor, '2bd0'.repeat(8))
      script.until('the survivor leads', () => script.leader() === survivor, 1_000)
      script.check(script.of(survivor).watches.cursor.epoch === 2, 'the epoch has advanced')
      script.done(script.set(survivor, '/a/2'))
      script.check(has(script, survivor, '/a/1'), 'the old write is kept')
      script.conclude()
    }
  },
}

/**
 * All voters of a memory cluster are gone, and one of two learners forces a recovery. The other
 * learner stays in the old cluster, reports that, and receives nothing. A restarted peer has
 * forgotten everything, so it joins as a new peer.
 */
export const recoveredByLearner: Scenario = {
  name: 'a learner recovers its cluster',
  run: (begin) => {
    const script = begin({ store: 'memory' })
    const refusals = refusalsIn(script)
    const { leader, others } = script.bootstrap()
    const [learner, bystander] = script.startTwoLearners()
    script.done(script.set(leader, '/a/1'))
    script.until('the learner has the write', () => has(script, learner, '/a/1'), 1_000)
    for (const voter of [leader, ...others]) script.crash(voter)
    script.until(
      'there is no leader',
      () => script.of(learner).election.leader === undefined,
      1_000,
    )
    script.run(1_000)
    const [, revision] = pairAt(script, learner)
    script.recover(learner, recoveredId)
    script.until('the learner leads', () => script.leader() === learner, 1_000)
    script.check(has(script, learner, '/a/1'), 'the old write is kept')
    script.done(script.set(learner, '/a/2'))
    script.check(pairAt(script, learner)[1] > revision, 'revisions keep growing')
    const isTold = () => refusals.some(({ name }) => name === bystander.name)
    script.until('the other learner reports a refusal', isTold, 3_000)
    script.run(2_000)
    script.check(!has(script, bystander, '/a/2'), 'it gets no new writes')
    script.check(script.of(bystander).clusterId !== recoveredId, 'it stays in the old cluster')
    script.crash(bystander)
    for (const peer of [bystander, leader, ...others]) peer.start()
    script.until('three peers vote', () => votersAt(script, learner).length === 3, 20_000)
    script.settle()
    script.conclude()
  },
}
