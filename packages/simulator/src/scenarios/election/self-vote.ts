/** A candidate's vote for itself. */
import type { Scenario } from '../scenario.ts'

/**
 * A candidate crashes before its own vote is durable, restarts, and votes for a rival in the same
 * term. If the lost vote had counted, the term could have two leaders (E1, E2). Guards two
 * mechanisms, either of which suffices: vote requests are sent from `#onPersisted` in election.ts,
 * and the cluster's outbox holds back messages of a term that is not durable.
 */
export const selfVoteNotDurable: Scenario = {
  name: 'the vote of a candidate for itself counts only when it is durable',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const [rival, candidate] = others
    script.slowDisk(candidate, 1e6)
    const requests = script.hold({ from: candidate, when: 'vote-request' })
    script.crash(leader)
    const stands = () => script.of(candidate).election.role === 'candidate'
    script.until('the top-ranked voter campaigns', stands, 1_000)
    const { term } = script.of(candidate).election
    // The rival times out waiting for it, and from then on asks before it campaigns.
    script.run(2 * script.simulation.plan.timing.roundMs + 10)
    script.check(requests.count === 0, 'it requests no vote before its own is durable')
    candidate.crash({ losesWrites: true })
    requests.drop()
    script.healDisk(candidate)
    candidate.start()
    script.check(script.of(candidate).election.term < term, 'it has forgotten its campaign')
    const again = script.hold({ from: candidate, when: 'pre-vote-request' })
    script.until('the rival leads', () => script.leader() === rival, 3_000)
    again.drop()
    script.check(script.of(rival).election.term === term, 'the rival leads the forgotten term')
    leader.start()
    script.conclude()
  },
}
