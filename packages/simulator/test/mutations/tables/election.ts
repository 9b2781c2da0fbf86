/**
 * Further injected bugs in the election: safety (E1 to E5), liveness (V1, V2) and leadership transfer.
 * `all.ts` explains the rows.
 */

import { idleLeaderGivesWay } from '../../../src/scenarios/election/idle-leaders.ts'
import {
  followerCrashesDuringLease,
  lateAcknowledgements,
  leaderKeepsALearner,
} from '../../../src/scenarios/election/lease-overlaps.ts'
import { restartedVoter } from '../../../src/scenarios/election/leases-and-elections.ts'
import {
  allBallotsLost,
  outdatedVoteRequest,
  ringTokensLost,
  termBeforeVote,
  voterMissesHeartbeats,
} from '../../../src/scenarios/election/lost-ballots.ts'
import {
  leaderFallsSick,
  overloadedLeaderCutOff,
} from '../../../src/scenarios/election/lost-leases.ts'
import { preferredVoterLags } from '../../../src/scenarios/state/unequal-logs.ts'
import { learnerOutranksVoters } from '../../../src/scenarios/voters/priorities.ts'
import { faults, type Mutation, short, voters } from '../mutation.ts'

const election = 'election/src/election.ts'
const voterSet = 'election/src/voting/voter-set.ts'
const leadership = 'election/src/leader/leader-lease.ts'
const campaignPhase = 'election/src/campaign/campaign-phase.ts'
const stickiness = 'election/src/voting/stickiness.ts'
const transfer = 'election/src/leader/transfer.ts'
const voter = 'election/src/voting/voter.ts'

export const electionMutations: readonly Mutation[] = [
  {
    invariant: 'V1',
    name: 'a ballot ends before slow disks have stored the votes',
    edits: [
      { file: campaignPhase, find: 'const writesPerVote = 3', replace: 'const writesPerVote = 0' },
    ],
    plan: { ...faults(), ...voters(5), store: 'durable', slowSyncMs: 1_500, safetyMs: 3_000 },
  },
  {
    invariant: 'E2',
    name: 'a vote is sent before it is durable',
    edits: [
      {
        file: 'election/src/voting/term-store.ts',
        find: 'if (this.isDurable) this.#outbox.send(to, message)',
        replace: 'if (this.term > 0) this.#outbox.send(to, message)',
      },
    ],
    scenario: termBeforeVote,
  },
  {
    invariant: 'E3',
    name: 'the lease starts when the acknowledgement arrives',
    edits: [
      {
        file: leadership,
        find: '    if (!this.#voterSet.follows(from) || !this.#acknowledge(from, round, echoedMs)) return\n    this.#emitConfirmed()',
        replace:
          '    this.#sentAt[round % windowRounds] = now\n    if (!this.#voterSet.follows(from) || !this.#acknowledge(from, round, echoedMs)) return\n    this.#emitConfirmed()',
      },
    ],
    scenario: lateAcknowledgements,
  },
  {
    invariant: 'E3',
    name: 'an overloaded leader counts on a longer promise than its voters have repeated',
    edits: [
      // The voters behave like those of 0.1.0.
      {
        file: 'election/src/election.ts',
        find: 'const { term, round, electionTimeoutMs } = heartbeat',
        replace: 'const { term, round } = heartbeat, electionTimeoutMs = undefined',
      },
      { file: leadership, find: 'long?.needsEcho ?', replace: 'false ?' },
    ],
    scenario: overloadedLeaderCutOff,
  },
  {
    invariant: 'E3',
    name: 'a voter votes while a lease may depend on its acknowledgement',
    edits: [
      {
        file: voter,
        find: '    if (protects(now)) return this.#holdBack(from, request, now)\n',
        replace: '',
      },
      {
        file: voter,
        find: 'const isOpen = term > terms.term && !protects(now)',
        replace: 'const isOpen = term > terms.term',
      },
    ],
    scenario: restartedVoter,
  },
  {
    invariant: 'E3',
    name: 'a voter waits only a quarter of the election timeout before it votes again',
    edits: [
      {
        file: stickiness,
        find: 'this.promise(now + this.#periodMs)',
        replace: 'this.promise(now + this.#periodMs / 4)',
      },
      // A heartbeat also names the timeout.
      {
        file: election,
        find: 'this.#stickiness.promise(now + electionTimeoutMs)',
        replace: 'this.#stickiness.promise(now + electionTimeoutMs / 4)',
      },
    ],
    scenario: lateAcknowledgements,
  },
  {
    invariant: 'E3',
    name: 'evidence that any peer crashed cancels the election timeout',
    edits: [
      {
        file: stickiness,
        find: '    if (this.#leader !== peer) return false\n',
        replace: '',
      },
    ],
    scenario: followerCrashesDuringLease,
  },
  {
    invariant: 'E3',
    name: 'acknowledgements from learners extend the lease',
    edits: [
      {
        file: leadership,
        find: 'for (const voter of this.#voterSet.voters) {\n      if (voter === this.#id) continue',
        replace:
          'for (const voter of this.#acknowledged.keys()) {\n      if (voter === this.#id) continue',
      },
    ],
    scenario: leaderKeepsALearner,
  },
  {
    invariant: 'E3',
    name: 'a leader keeps its lease during a transfer until it hears of the new leader',
    edits: [
      {
        file: election,
        find: '    this.#becomeFollower(this.term)\n    this.#campaignPhase.yieldTo(target, now)\n',
        replace: '',
      },
    ],
    plan: { ...faults(['transfer', 400], ['slow-link', 300]), safetyMs: 9_000 },
  },
  {
    invariant: 'E4',
    name: 'voters elect a candidate of higher priority although its log lacks entries',
    edits: [
      {
        file: voterSet,
        find: 'const difference = comparePositions(last, this.last)',
        replace:
          'const difference = (this.#priorities.get(candidate) ?? 0) > (this.#priorities.get(this.#id) ?? 0) ? 1 : comparePositions(last, this.last)',
      },
      {
        file: 'election/src/campaign/rank.ts',
        find: '  if (byLog !== 0) return byLog\n',
        replace: '',
      },
    ],
    scenario: preferredVoterLags,
  },
  {
    invariant: 'V1',
    name: 'a voter that passed the ring token or deferred to another waits forever',
    edits: [
      {
        file: campaignPhase,
        find: "this.#phase = { name: 'deferred', to, until: now + 2 * this.#roundMs }",
        replace: "this.#phase = { name: 'deferred', to, until: now + 1e9 }",
      },
    ],
    scenario: ringTokensLost,
  },
  {
    invariant: 'V1',
    name: 'a candidate that missed a majority never campaigns again',
    edits: [
      {
        file: campaignPhase,
        find: "this.#phase = { name: 'resting', until: now + ms * this.#jitter() }",
        replace: "this.#phase = { name: 'resting', until: now + 1e9 * this.#jitter() }",
      },
    ],
    scenario: allBallotsLost,
  },
  {
    invariant: 'L4',
    name: 'a candidate skips the pre-vote, and peers are not told that their term is outdated',
    edits: [
      {
        file: 'election/src/campaign/campaign.ts',
        find: "if (result === 'won') this.#becomeCandidate()",
        replace: "if (result !== 'lost') this.#becomeCandidate()",
      },
      {
        file: 'election/src/voting/term-store.ts',
        find: '    if (term >= this.durableTerm) return\n',
        replace: '    if (term >= 0) return\n',
      },
    ],
    // A peer that is left alone in a higher term follows no leader, and completes no operation.
    alsoSeenBy: ['V1'],
    scenario: voterMissesHeartbeats,
  },
  {
    invariant: 'V1',
    name: 'a leadership transfer never starts, and writes stay paused',
    edits: [
      {
        file: 'replicated-state/src/replication/leader.ts',
        find: 'this.lagOf(target) !== 0) return',
        replace: 'this.lagOf(target) !== -1) return',
      },
      {
        file: transfer,
        find: "if (outcome === 'behind') this.#options.outbox.push({ type: 'quiesce', target: undefined })",
        replace: '',
      },
    ],
    plan: { ...faults(['transfer', 1_000]), ...short },
  },
  {
    invariant: 'E5',
    name: 'a voter returns to the older term of a vote request',
    edits: [
      {
        file: voter,
        find: '    if (term < terms.term) return terms.answerStale(from, term)\n',
        replace: '',
      },
      {
        file: voter,
        find: 'if (term > terms.term || this.#isFree()) vote(term, from)',
        replace: 'if (term !== terms.term || this.#isFree()) vote(term, from)',
      },
      {
        file: 'election/src/voting/term-store.ts',
        find: "    assert(term >= this.term, 'a term never goes back at a peer')\n",
        replace: '',
      },
      {
        file: 'election/src/voting/term-store.ts',
        find: 'term > this.term || this.vote === undefined || this.vote === vote,',
        replace: 'term !== this.term || this.vote === undefined || this.vote === vote,',
      },
      {
        file: 'replicated-state/src/replicated-state.ts',
        find: "    assert(term >= this.#outbox.term, 'terms never go back')\n",
        replace: '',
      },
    ],
    scenario: outdatedVoteRequest,
  },
  {
    invariant: 'E2',
    name: 'a candidate does not store its vote for itself',
    edits: [
      {
        file: election,
        find: 'this.#terms.accept(this.term + 1, this.#id)',
        replace: 'this.#terms.accept(this.term + 1, undefined)',
      },
    ],
    plan: { safetyMs: 3_000 },
  },
  {
    invariant: 'V2',
    name: 'the choice of voters ignores priority',
    edits: [
      {
        file: 'cluster/src/autopilot/voter-planner.ts',
        find: 'heedsPriority ? view.claimants?.find(keepsUp) : undefined',
        replace: 'undefined',
      },
    ],
    scenario: learnerOutranksVoters,
  },
  {
    invariant: 'V2',
    name: 'a leader without work stays',
    edits: [
      {
        file: 'cluster/src/autopilot/transfer-policy.ts',
        find: 'its === own && isBusier(peer)',
        replace: 'false',
      },
    ],
    scenario: idleLeaderGivesWay,
  },
  {
    invariant: 'V4',
    name: 'a sick leader lengthens the election timeout',
    edits: [
      {
        file: 'election/src/leader/stalls.ts',
        find: 'healthy.length >= majority(voters.length)',
        replace: 'false',
      },
    ],
    scenario: leaderFallsSick,
  },
]
