/** Elections that no voter can win for a while (E1, E2, E5, V1). */
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'

/** Guards `tally` in kernel/src/quorum.ts. The links stay open, so both halves campaign. */
export const fourSplitInHalves: Scenario = {
  name: 'neither half of four voters elects a leader',
  run: (begin) => {
    const script = begin({ expect: 4, voters: 5, linkBreakMs: 60_000 })
    const { leader, others } = script.bootstrap()
    for (const peer of [leader, others[0]]) {
      for (const other of others.slice(1)) script.cutBothWays(peer, other)
    }
    script.run(1_500)
    script.check(script.leader() === undefined, 'no peer has a lease')
    script.conclude()
  },
}

/** Guards `rest` in campaign-phase.ts: the wait after a lost ballot ends. */
export const allBallotsLost: Scenario = {
  name: 'voters campaign again after all of them have lost a ballot',
  run: (begin) => {
    const script = begin()
    script.bootstrap()
    const lost = script.hold({ when: ({ type }) => type === 'beat' || type === 'pre-vote' })
    script.run(2_000)
    script.check(script.leader() === undefined, 'no peer has a lease')
    lost.drop()
    script.conclude()
  },
}

/** Guards `defer` in campaign-phase.ts: the wait for the ring token ends. */
export const ringTokensLost: Scenario = {
  name: 'voters elect a leader although every ring token is lost',
  run: (begin) => {
    const script = begin({ algorithm: 'ring' })
    const { leader, others } = script.bootstrap()
    const tokens = others.map((from) => script.hold({ from, when: 'token' }))
    // A crash would be evidence, on which voters campaign without a token.
    script.pause(leader)
    script.until('both voters pass a token', () => tokens.every(({ count }) => count > 0), 1_000)
    script.run(1_000)
    script.crash(leader)
    script.conclude()
  },
}

/** Guards the pre-vote in campaign.ts: without it, the voter would raise its term on its own. */
export const voterMissesHeartbeats: Scenario = {
  name: 'a voter that misses heartbeats for a while follows the same leader again',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const { term } = script.of(leader).election
    const missed = script.hold({ from: leader, to: others[0], when: () => true })
    script.run(1_500)
    missed.drop()
    script.conclude()
    script.check(script.of(others[0]).election.term === term, 'the term is unchanged')
  },
}

/**
 * One voter campaigns, and the other learns its term from a refused pre-vote. So the vote that
 * follows needs a write although the term is durable (E2). Guards `sendWhenDurable` in term-store.ts.
 */
export const termBeforeVote: Scenario = {
  name: 'a voter enters a term before it is asked for its vote',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const { term } = script.of(leader).election
    const requests = script.hold({ when: 'vote-request' })
    script.crash(leader)
    const hasEntered = (peer: SimulatedPeer) => script.of(peer).election.durableTerm > term
    script.until('both voters store the next term', () => others.every(hasEntered), 1_000)
    requests.release()
    script.conclude()
  },
}

/** Guards the check of the term in `onVoteRequest` of voter.ts (E5). */
export const outdatedVoteRequest: Scenario = {
  name: 'a vote request arrives a term late',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const { term } = script.of(leader).election
    const requests = script.hold({ when: 'vote-request' })
    script.crash(leader)
    const isAhead = (peer: SimulatedPeer) => script.of(peer).election.durableTerm > term + 1
    script.until('both voters are two terms ahead', () => others.every(isAhead), 3_000)
    requests.deliverOne()
    script.run(10)
    requests.drop()
    script.conclude()
  },
}
