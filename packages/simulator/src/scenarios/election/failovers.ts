/** How fast and how reliably a failed leader is replaced. */
import type { Scenario } from '../scenario.ts'

/**
 * The leader of three voters is killed. The other two have equal logs and ask for each other's
 * vote, and the first ballots are lost (V1). Guards that a lost ballot is retried after a bounded
 * backoff (`rest` in campaign-phase.ts).
 */
export const equalSurvivors: Scenario = {
  name: 'two survivors with equal logs, and the first ballots are lost',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const isBallot = new Set(['pre-vote', 'vote', 'answer'])
    const ballots = script.hold({ when: ({ type }) => isBallot.has(type) })
    script.crash(leader)
    script.run(500)
    script.check(ballots.count > 2, 'both have campaigned')
    ballots.drop()
    script.until('a survivor leads', () => script.leader() !== undefined, 1_500)
    script.done(script.set(others[0], '/a/1'))
    script.conclude()
  },
}

/**
 * With crash evidence, a leader is replaced at once. Without it, E3 requires waiting for the
 * minimum election timeout (stickiness). Guards `#onCrashed` in election.ts and `heard` in
 * stickiness.ts.
 */
export const crashAndPause: Scenario = {
  name: 'a crashed leader is replaced in tens of milliseconds, a paused one after the minimum election timeout',
  run: (begin) => {
    const script = begin({ expect: 5 })
    const { leader: first } = script.bootstrap()
    const { electionTimeoutMs, heartbeatMs } = script.simulation.plan.timing
    script.crash(first)
    const crashMs = script.until('another peer leads', () => script.leader() !== undefined, 2_000)
    script.check(
      crashMs < 60,
      `crash evidence makes failover immediate; it took ${crashMs.toFixed(0)} ms`,
    )
    const second = script.settle()
    script.pause(second)
    const pauseMs = script.failover(second, 2_000)
    const longest = electionTimeoutMs * 1.5
    script.check(
      pauseMs > electionTimeoutMs - 2 * heartbeatMs,
      `failover waits for the timeout; it took ${pauseMs.toFixed(0)} ms`,
    )
    script.check(
      pauseMs < longest,
      `failover soon follows the timeout; it took ${pauseMs.toFixed(0)} ms`,
    )
    script.resume(second)
    first.start()
    script.conclude()
  },
}

/**
 * The gateway in front of a live leader stops forwarding. It closes the links to the leader and
 * refuses new ones, just as the kernel of a dead process does (E3). Guards `isForwarded` in the
 * cluster's links.ts.
 */
export const gatewayRefuses: Scenario = {
  name: 'a gateway refuses connections to a live leader',
  run: (begin) => {
    const script = begin({ isForwarded: true })
    const { leader } = script.bootstrap()
    const { electionTimeoutMs, heartbeatMs } = script.simulation.plan.timing
    script.shutGateway(leader)
    const tookMs = script.failover(leader, 2_000)
    script.check(
      tookMs > electionTimeoutMs - 2 * heartbeatMs,
      `failover waits for the timeout; it took ${tookMs.toFixed(0)} ms`,
    )
    script.conclude()
  },
}

/**
 * The leader dies while the top-ranked voter lacks its last entry. That voter has crash evidence
 * and campaigns at once, without a pre-vote. The other voter refuses and is elected in the next
 * term (E4, L4). Operations submitted meanwhile travel with the votes and are applied once (S3).
 * Guards `#challenge` and `#holdBack` in voter.ts, and `#candidateBuffer` in replicated-state.ts.
 */
export const bestLacksAnEntry: Scenario = {
  name: 'the voter that campaigns at once on crash evidence lacks the last entry',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const [other, best] = others
    const entries = script.hold({ from: leader, to: best, when: 'append' })
    script.checkWrite(other)
    script.crash(leader)
    entries.drop()
    const meanwhile = [script.set(other, '/a/2'), script.set(best, '/a/3')]
    const tookMs = script.until('the other voter leads', () => script.leader() === other, 1_000)
    script.check(
      tookMs < 60,
      `failover skips the election timeout; it took ${tookMs.toFixed(0)} ms`,
    )
    for (const write of meanwhile) script.done(write)
    leader.start()
    script.conclude()
  },
}
