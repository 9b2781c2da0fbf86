/** A joiner dials the leader first, and loses nothing by that. Guards cluster/src/connections/leader-first.ts. */
import { decodeTags } from '@quorate/cluster'
import { lanTiming } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import { dispatch } from '../../process-run.ts'
import type { Scenario } from '../scenario.ts'
import type { Script, Setting } from '../script.ts'

const path = '/lock'
const maxTakeoverMs = 100

export const joinersThatWrite: readonly Scenario[] = [3, 30].map((size) => ({
  name: `a joiner beside ${size} peers writes over the leader's link alone, and links to all voters if it stays`,
  run: (begin) => {
    const { script, others } = running(begin, {}, size)
    // After a crowd's start, the leader invites joiners for a while. Those dial all voters in turn.
    script.run(lanTiming.sessionTimeoutMs)
    const joiner = script.start({ hasBootstrap: false })
    const isKnown = () => {
      script.check(script.of(joiner).missingVoters.length === 0, 'it misses no voter')
      return others.map((voter) => knows(script, voter, joiner))
    }
    script.checkWrite(joiner)
    script.run(500)
    script.check(!isKnown().includes(true), 'no follower has heard from it')
    script.until('all voters have', () => !isKnown().includes(false), 600)
  },
}))

export const joinerKilledWithLock: Scenario = {
  name: 'a joiner that is killed as soon as it has a lock loses it at once',
  run: (begin) => {
    for (const hasLifelines of [false, true]) {
      const { script, leader } = running(begin, { hasLifelines, isOneMachine: !hasLifelines })
      const joiner = joined(script)
      script.check(script.done(script.lock(joiner, path), 100).result?.ok === true, 'it has it')
      script.crash(joiner)
      script.run(maxTakeoverMs)
      script.check(script.of(leader).state.tree.get(path) === undefined, 'the lock is free')
    }
  },
}

export const joinerWithoutFollowers: Scenario = {
  name: 'a joiner that reaches only the leader still gets a lock',
  run: (begin) => {
    const { script, others } = running(begin)
    const joiner = joined(script)
    for (const voter of others) script.cutBothWays(joiner, voter)
    script.check(script.done(script.lock(joiner, path), 600).result?.ok === true, 'it has it')
    script.conclude()
  },
}

export const joinerInFailover: Scenario = {
  name: 'a joiner with only the link to the leader follows the next leader at once',
  run: (begin) => {
    for (const fault of ['crash', 'pause', 'transfer'] as const) {
      const { script, leader, others } = running(begin)
      const joiner = joined(script)
      const { session } = script.of(joiner).state
      if (fault === 'transfer') script.transfer(leader, others[0])
      else script[fault](leader)
      script.failover(leader, 1_000)
      script.checkWrite(joiner, '/a/2', maxTakeoverMs)
      script.check(script.of(joiner).state.session?.handle === session?.handle, 'its session lasts')
    }
  },
}

export const joinerWithoutLeader: Scenario = {
  name: 'a joiner that cannot dial the leader joins through a relay',
  run: (begin) => {
    const { script, leader } = running(begin)
    const joiner = script.add({ hasBootstrap: false })
    script.bar(joiner, leader)
    joiner.start()
    script.checkWrite(joiner, '/a/1', 4_000)
  },
}

export const joinerBesideMissingVoter: Scenario = {
  name: 'a joiner dials all voters if the leader misses one',
  run: (begin) => {
    const { script, leader, others } = running(begin, { isOneMachine: false })
    const [dead, live] = others
    script.crash(dead)
    script.until('the tag is withdrawn', () => !seesTag(script, live, leader), 300)
    const joiner = joined(script)
    script.check(String(script.of(joiner).missingVoters) === dead.id, 'it misses that voter too')
    script.until('the follower knows it', () => knows(script, live, joiner), 50)
  },
}

export const joinerThatAsksForReports: Scenario = {
  name: 'a joiner misses no voter while its postponed links open',
  run: (begin) => {
    const { script, others } = running(begin)
    const joiner = joined(script)
    dispatch(script.runOf(joiner), {
      type: 'ask-reports',
      id: 1,
      timeoutMs: 90,
      probesLinks: false,
    })
    const isLinked = () => {
      script.check(script.of(joiner).missingVoters.length === 0, 'it misses no voter')
      return others.every((voter) => knows(script, voter, joiner))
    }
    script.until('all voters know it', isLinked, 50)
  },
}

export const joinerThatStops: Scenario = {
  name: 'a joiner that stops sends the writes that waited for its links',
  run: (begin) => {
    const { script, leader } = running(begin)
    const joiner = joined(script)
    script.lock(joiner, path)
    script.set(joiner, '/a/2')
    script.leave(joiner)
    script.run(maxTakeoverMs)
    script.check(script.of(leader).state.tree.get('/a/2') !== undefined, 'the write is applied')
  },
}

export const tagAfterMissedVoter: Scenario = {
  name: 'a joiner finds no leader in gossip for a safety period after that has missed a voter',
  run: (begin) => {
    const { script, leader, others } = running(begin)
    const isTagged = () => seesTag(script, leader, leader)
    script.pause(others[0])
    script.until('the tag is withdrawn', () => !isTagged(), 2_000)
    script.resume(others[0])
    // The leader's clock may be 2% fast.
    script.check(script.until('the tag returns', isTagged, 7_000) >= 4_900, 'it does not flap')
  },
}

function running(
  begin: (setting?: Setting) => Script,
  setting: Setting = {},
  size = 3,
): ReturnType<Script['bootstrap']> & { script: Script } {
  const script = begin({ store: 'memory', ...setting })
  const voters = script.bootstrap()
  script.startMany(size - 3, { hasBootstrap: false })
  script.settle()
  const isTagged = () => script.peers.every((peer) => seesTag(script, peer, voters.leader))
  script.until('gossip names the leader', isTagged, 10_000)
  return { script, ...voters }
}

function joined(script: Script): SimulatedPeer {
  const joiner = script.start({ hasBootstrap: false })
  script.checkWrite(joiner)
  return joiner
}

function seesTag(script: Script, peer: SimulatedPeer, leader: SimulatedPeer): boolean {
  const member = script.of(peer).membership.get(leader.id)
  return member !== undefined && decodeTags(member.tags).isSteadyLeader === true
}

/** A learner registers over each link that it opens, and the voter then dials it too. */
function knows(script: Script, voter: SimulatedPeer, learner: SimulatedPeer): boolean {
  return script.of(voter).localStatus.learners.includes(learner.id)
}
