/** The measures against overload, each with the edit that removes it and the scenario that then fails. */
import {
  batchAtPreferredLeader,
  leaderBatches,
} from '../../src/scenarios/election/leader-batches.ts'
import { leaderKeepsStalling, starvedStart } from '../../src/scenarios/election/lost-leases.ts'
import * as crowds from '../../src/scenarios/network/crowds.ts'
import * as failover from '../../src/scenarios/network/large-failover.ts'
import * as outages from '../../src/scenarios/network/outages.ts'
import * as overload from '../../src/scenarios/network/overload.ts'
import * as silent from '../../src/scenarios/network/silent-links.ts'
import { runScenario, type Scenario } from '../../src/scenarios/scenario.ts'

const silentLinks = 'cluster/src/connections/silent-links.ts'

export const measures = [
  {
    name: 'a leader asks for more time after a lost lease',
    file: 'election/src/election.ts',
    find: 'this.#lostLeases.electionTimeoutMs(this.#now) ?? 0',
    replace: '0',
    scenario: leaderKeepsStalling,
  },
  {
    name: 'an overloaded start expects stalls',
    file: 'cluster/src/silence/silence.ts',
    find: 'isOverloaded && this.#isNew',
    replace: 'false',
    scenario: starvedStart,
  },
  {
    name: 'the precaution of an overloaded start ends',
    file: 'cluster/src/silence/silence.ts',
    find: ' && this.#isNew',
    replace: '',
    scenario: starvedStart,
  },
  {
    name: "a successor expects the stalls of the leader's work",
    file: 'election/src/leader/stalls.ts',
    find: 'if (ms !== undefined) this.baseline.onLost(leader, ms, until)',
    replace: '',
    scenario: leaderBatches[0],
  },
  {
    name: 'a preferred voter that has stalled as the leader follows for a while',
    file: 'cluster/src/autopilot/transfer-policy.ts',
    find: 'hasStalledAsLeader && !isBusier?.(peer)',
    replace: 'false',
    scenario: batchAtPreferredLeader,
  },
  {
    name: 'spare dials wait for a failover',
    file: 'cluster/src/load/load.ts',
    find: 'failoverTimeouts = 6',
    replace: 'failoverTimeouts = 0',
    scenario: crowds.invitedAfterCrash,
  },
  {
    name: 'spare dials wait for joiners',
    file: 'cluster/src/silence/silence.ts',
    find: 'load.isJoining ||',
    replace: '',
    scenario: overload.noRelayForHandshake,
  },
  {
    name: 'spare dials take turns',
    file: 'cluster/src/connections/dial-pacer.ts',
    find: "if (urgency === 'urgent') return",
    replace: "if (urgency !== 'needed') return",
    scenario: overload.spareLinks,
  },
  {
    name: 'votes wait for joiners',
    file: 'cluster/src/autopilot/voter-changes.ts',
    find: 'this.#parts.load.isJoining',
    replace: 'false',
    scenario: overload.votesMoveOnce,
  },
  {
    name: 'a voter is ready once it has its links',
    file: 'cluster/src/load/load.ts',
    find: 'now < this.linkingUntil &&',
    replace: 'false &&',
    scenario: failover.failoverAfterStart,
  },
  {
    name: 'retries are rarer in a large group',
    file: 'kernel/src/group-size.ts',
    find: 'maxRetryFactor = 4',
    replace: 'maxRetryFactor = 1',
    scenario: failover.thirtyFailOver,
  },
  {
    name: 'an update gets fewer rounds of gossip',
    file: 'membership/src/membership.ts',
    find: '!isLargeGroup(this.liveCount)) return gossip',
    replace: 'true) return gossip',
    scenario: failover.thirtyFailOver,
  },
  {
    name: 'common crash evidence is not sent at once',
    file: 'membership/src/membership.ts',
    find: 'if (isCommon) return',
    replace: '',
    scenario: failover.thirtyFailOver,
  },
  {
    name: 'a learner reports no crash',
    file: 'replicated-state/src/sessions/crash-reports.ts',
    find: 'if (isLearner || ',
    replace: 'if (',
    scenario: failover.thirtyFailOver,
  },
  {
    name: 'a crashed peer is redialled slowly',
    file: 'cluster/src/connections/links.ts',
    find: 'link.attempts = Math.ceil',
    replace: 'Math.ceil',
    scenario: failover.thirtyFailOver,
  },
  {
    name: 'a peer that hears no member is cut off',
    file: 'membership/src/probe/isolation.ts',
    find: 'this.#isAnswered || !this.#hasDatagrams',
    replace: 'true',
    scenario: outages.shortOutageOfFifteen,
  },
  {
    name: 'TCP gets time to recover before a link is redialled',
    file: silentLinks,
    find: 'if (hasCopies) return redialShare',
    replace: 'if (hasCopies) return 0',
    scenario: outages.shortOutageOfFifteen,
  },
  {
    name: 'a learner that is cut off leaves its idle links idle',
    file: 'cluster/src/silence/table.ts',
    find: 'ask: false',
    replace: 'ask: true',
    scenario: outages.cutOffHolder,
  },
  {
    name: 'a registration outlasts an outage',
    file: 'replicated-state/src/learners/learners.ts',
    find: 'now + registrationMs(this.#timing)',
    replace: 'now + 60 * this.#timing.heartbeatMs',
    scenario: crowds.thirtyInOutage,
  },
  {
    name: 'the census waits for the network',
    file: 'cluster/src/auto/starter.ts',
    find: 'this.#awaitsElection() ||',
    replace: '',
    scenario: outages.shortOutageOnHost,
  },
  {
    name: 'a silent link is redialled',
    file: silentLinks,
    find: 'mayRedial && isHeard',
    replace: 'false',
    scenario: silent.writesOverForgottenLinks,
  },
  {
    name: 'copies stand in for a link that is being redialled',
    file: silentLinks,
    find: "hasCopies ? 'bridging' :",
    replace: '',
    scenario: silent.slowRedial,
  },
  {
    name: 'copies end if a link stays silent',
    file: silentLinks,
    find: 'return heardSince + Math.max(',
    replace: 'return heardSince + 450_000 + Math.max(',
    scenario: silent.holderWithoutLinks[1],
  },
  {
    name: 'copies go on while another link works',
    file: silentLinks,
    find: 'this.#answeredAt = now',
    replace: 'void 0',
    scenario: silent.holdersWithOtherLinks,
  },
  {
    name: 'frames in one direction do not prolong the copies',
    file: silentLinks,
    find: 'this.#framedAt.set(from, now)',
    replace: 'this.#framedAt.set(from, (this.#answeredAt = now))',
    scenario: silent.holderThatCannotSend,
  },
  {
    name: 'copies end although another link works',
    file: silentLinks,
    find: 'linkedCopiesShare = 3',
    replace: 'linkedCopiesShare = 300',
    scenario: silent.holdersWithOtherLinks,
  },
  {
    name: 'a link without copies is redialled at once after an outage',
    file: silentLinks,
    find: 'if (!wasOutage)',
    replace: 'if (true)',
    scenario: silent.linksAlone[0],
  },
  {
    name: 'peers with an allow list send no copies',
    file: 'cluster/src/connections/frame-copies.ts',
    find: '!allowsCopies || ',
    replace: '',
    scenario: silent.linksAlone[0],
  },
  {
    name: 'entries are cut to fit a datagram',
    file: 'replicated-state/src/limits.ts',
    find: 'maxCopiedBytes = 700',
    replace: 'maxCopiedBytes = 7_000',
    scenario: silent.writesOverForgottenLinks,
  },
  {
    name: 'a leader that succeeds itself renews sessions at once',
    file: 'replicated-state/src/replicated-state.ts',
    find: 'this.#renewedIn === term - 1',
    replace: 'false',
    scenario: silent.outageWithLargeEntries,
  },
  {
    name: 'the link to a dead member is checked',
    file: 'cluster/src/connections/connections.ts',
    find: 'this.silentLinks.check(effect.member.id, now)',
    replace: '',
    scenario: silent.idleLinksAfterPartition,
  },
  {
    name: 'idle links are checked after one was silent',
    file: 'cluster/src/connections/connections.ts',
    find: 'this.#checkAll(now)\n    silence',
    replace: 'silence',
    scenario: outages.spareLinksAfterFirewall,
  },
  {
    name: 'a peer relies only on copies that it has seen pass',
    file: silentLinks,
    find: 'hasCopies: false,',
    replace: 'hasCopies: true,',
    scenario: silent.droppedCopies,
  },
  {
    name: 'late peers send no copies',
    file: silentLinks,
    find: 'silentMs < doubtMs(peer, now)',
    replace: 'false',
    scenario: silent.overloadedPeers,
  },
  {
    name: 'overloaded voters send no copies',
    file: 'cluster/src/connections/connections.ts',
    find: 'membership.isOverloaded(now) && !silence.isInOutage',
    replace: 'false',
    scenario: silent.overloadedPeers,
  },
  {
    name: 'membership slows down',
    file: 'membership/src/probe/detector.ts',
    find: 'maxPatience = 16',
    replace: 'maxPatience = 1',
    scenario: overload.allSlow,
  },
  {
    name: 'a slow member is not dialled',
    file: 'membership/src/probe/detector.ts',
    find: "status === 'alive' && !this.#fallback.isPaused(now)",
    replace: 'true',
    scenario: overload.fewSlow,
  },
  {
    name: 'a replica waits longer for a late poll',
    file: 'cluster/src/auto/auto-member.ts',
    find: 'factor = isWorse',
    replace: 'factor = false',
    scenario: overload.latePolls,
  },
  {
    name: 'a pending handshake needs no relay',
    file: 'cluster/src/connections/relay.ts',
    find: 'isPending?.(peer) !== true',
    replace: 'true',
    scenario: overload.noRelayForHandshake,
  },
  {
    name: 'polls wait for slow answers',
    file: 'cluster/src/census/census.ts',
    find: '!isLargeGroup(this.#targets.size + 1)',
    replace: 'true',
    scenario: overload.slowAnswers,
  },
  {
    name: 'replicas take the census in turns',
    file: 'cluster/src/auto/starter.ts',
    find: 'turnIntervals = 3',
    replace: 'turnIntervals = 0',
    scenario: overload.fewTakeCensus,
  },
  {
    name: 'the records of a wave travel in batches',
    file: 'membership/src/membership.ts',
    find: 'if (!this.#wave.isRunning(now)) return false',
    replace: 'return false',
    scenario: crowds.quietStart,
  },
  {
    name: 'learners wait for their invitation',
    file: 'cluster/src/connections/dial-policy.ts',
    find: 'return awaitsInvitation',
    replace: 'return false',
    scenario: crowds.invitedAfterCrash,
  },
  {
    name: 'a new leader invites its learners',
    file: 'cluster/src/connections/invitations.ts',
    find: '!isElected ||',
    replace: 'true ||',
    scenario: crowds.invitedAfterCrash,
  },
  {
    name: 'learners take turns for their spare links',
    file: 'cluster/src/load/load.ts',
    find: 'turnMs = 400',
    replace: 'turnMs = 0',
    scenario: crowds.fiftyStart,
  },
  {
    name: 'a large group shares its probes',
    file: 'membership/src/probe/detector.ts',
    find: 'isLargeGroup(size / 2)',
    replace: 'false',
    scenario: crowds.flatWork,
  },
  {
    name: 'broadcasts share frames',
    file: 'cluster/src/messages/check-timer.ts',
    find: 'maxCheckMs = 1_000',
    replace: 'maxCheckMs = 100',
    scenario: overload.thirtyBroadcast,
  },
  {
    name: 'broadcasts wait for a late receiver',
    file: 'cluster/src/messages/messenger.ts',
    find: 'run.isLate',
    replace: 'false',
    scenario: overload.slowReceiver,
  },
].map(({ name, scenario, ...edit }) => ({ name, scenario, edits: [edit] }))

/** Overload is a matter of chance, so this tries five seeds. */
export function firstFailure(scenario: Scenario): string | undefined {
  for (let seed = 1; seed <= 5; seed++) {
    const failure = runScenario(scenario, { seed })
    if (failure !== undefined) return failure
  }
  return undefined
}
