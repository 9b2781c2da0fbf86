/** Disks whose syncs take longer than the election timeout, but stay below the hung-disk limit. */
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

const syncTimesMs = [500, 2_000, 4_900]

/** Submits writes until one succeeds: a write fails if its session expired during the election. */
function writeEventually(script: Script, peer: SimulatedPeer, withinMs: number): void {
  let write = script.set(peer, '/a/1')
  const isWritten = () => {
    if (write.result?.ok === false) write = script.set(peer, '/a/1')
    return write.result?.ok === true
  }
  script.until('a write succeeds', isWritten, withinMs)
}

function failover(
  syncMs: number,
  slow: 'every voter' | 'the voter that does not campaign',
): Scenario {
  return {
    name: `the leader crashes while ${slow} takes ${syncMs} ms to sync`,
    run: (begin) => {
      const script = begin()
      const { leader, others } = script.bootstrap()
      const { term } = script.of(leader).election
      for (const peer of slow === 'every voter' ? others : [others[0]])
        script.slowDisk(peer, syncMs)
      script.crash(leader)
      script.until('a survivor leads', () => script.leader() !== undefined, 1_500 + 2 * syncMs)
      const elected = script.of(others[0]).election.term
      // A candidate with a fast disk learns from its first ballot how long a slow voter takes.
      script.check(elected <= term + 2, 'two terms were enough')
      writeEventually(script, others[0], 500 + 6 * syncMs)
      script.check(script.of(others[0]).election.term === elected, 'the leader is stable')
      leader.start()
      script.conclude()
    },
  }
}

function bootstrap(syncMs: number, slowPeers: number): Scenario {
  return {
    name: `a cluster bootstraps while ${slowPeers} of 3 peers take ${syncMs} ms to sync`,
    run: (begin) => {
      const script = begin()
      for (let i = 0; i < 3; i++) {
        const peer = script.add({ hasBootstrap: true })
        if (i < slowPeers) script.slowDisk(peer, syncMs)
        peer.start()
      }
      writeEventually(script, script.settle(5_000 + 20 * syncMs), 500 + 3 * syncMs)
      script.conclude()
    },
  }
}

/**
 * A transfer to a voter with a slow disk takes several syncs, and other voters may campaign in the
 * meantime and win. In a random run, each winner then started another transfer at once. Guards the
 * wait for slow targets in cluster/src/autopilot/transfer-policy.ts.
 */
const slowPreferredVoter: Scenario = {
  name: 'a new leader serves writes before it transfers to a preferred voter with a slow disk',
  run: (begin) => {
    const script = begin({ priorities: [0, 0, 1] })
    const { other, preferred } = ledByPreferredVoter(script)
    script.slowDisk(preferred, 2_000)
    script.done(script.set(other, '/a/1'))
    script.run(2_500)
    const before = script.marks('hand-over-taken')
    script.isolate(preferred)
    script.failover(preferred, 5_000)
    script.heal()
    script.run(20_000)
    const takeovers = script.marks('hand-over-taken')
    script.check(takeovers === before, `no transfer in ten syncs, not ${takeovers - before}`)
    writeEventually(script, other, 500)
    script.healDisk(preferred)
    script.until('the preferred voter leads again', () => script.leader() === preferred, 30_000)
    script.conclude()
  },
}

/** Guards that a peer withdraws its report of a slow disk, even if the cluster writes no more. */
const preferredVoterAfterStall: Scenario = {
  name: 'a preferred voter leads again soon after a single stalled write',
  run: (begin) => {
    const script = begin({ priorities: [0, 0, 1] })
    const { preferred } = ledByPreferredVoter(script)
    script.slowDisk(preferred, 5)
    script.set(preferred, '/a/1')
    script.run(2)
    script.pause(preferred)
    script.run(4_000)
    script.resume(preferred)
    script.check(![undefined, preferred].includes(script.leader()), 'another voter leads')
    script.until('the preferred voter leads again', () => script.leader() === preferred, 7_000)
    script.conclude()
  },
}

/** Bootstraps, and lets the third peer lead for so long that it gets no backoff when it stops. */
function ledByPreferredVoter(script: Script): { other: SimulatedPeer; preferred: SimulatedPeer } {
  script.bootstrap()
  const [other, , preferred] = script.peers as [SimulatedPeer, SimulatedPeer, SimulatedPeer]
  script.until('the preferred voter leads', () => script.leader() === preferred, 5_000)
  script.run(5_000)
  return { other, preferred }
}

export const slowDisks: readonly Scenario[] = [
  ...syncTimesMs.flatMap((syncMs) => [
    failover(syncMs, 'every voter'),
    failover(syncMs, 'the voter that does not campaign'),
    bootstrap(syncMs, 1),
    bootstrap(syncMs, 2),
    bootstrap(syncMs, 3),
  ]),
  slowPreferredVoter,
  preferredVoterAfterStall,
]
