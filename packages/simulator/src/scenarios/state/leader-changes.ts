/** What a change of leader does to sessions, with `timing: 'datacenter'` and no crash evidence (S2). */
import { datacenterTiming } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import { calm } from '../../world/topology.ts'
import type { Scenario } from '../scenario.ts'
import type { Script, Setting } from '../script.ts'
import { has } from './orphaned-keys.ts'

type Begin = (setting?: Setting) => Script

const { sessionTimeoutMs, heartbeatMs } = datacenterTiming

function beginInDatacenter(begin: Begin, setting: Setting = {}): Script {
  const script = begin({ timing: datacenterTiming, isForwarded: true, ...setting })
  script.simulation.topology.weather = { ...calm, delayMs: 1 }
  return script
}

/** Guards `formerContactAt` in replicated-state/src/replication/leader.ts. */
export const holderThatLed: Scenario = {
  name: 'a holder that led is replaced as fast as any other',
  run: (begin) => {
    for (const holders of [['follower'], ['leader'], ['leader', 'follower']]) {
      const script = beginInDatacenter(begin, { expect: 5 })
      const { leader, others } = script.bootstrap()
      const [follower, waiter] = others
      const peerOf = (role: string) => (role === 'leader' ? leader : follower)
      for (const role of holders) script.done(script.lock(peerOf(role), `/e/${role}`))
      script.run(500)
      for (const role of holders) script.isolate(peerOf(role))
      const areFree = () => holders.every((role) => !has(script, waiter, `/e/${role}`))
      script.until(
        `the locks of ${holders.join(' and ')} are free`,
        areFree,
        sessionTimeoutMs + heartbeatMs,
      )
      script.conclude()
    }
  },
}

/**
 * The next leader loses contact long before the old one does, which goes on renewing its own session
 * through the third voter. `beforeElection` runs when the old leader has been cut off from both.
 */
function renewThroughThirdVoter(
  begin: Begin,
  beforeElection: (script: Script, third: SimulatedPeer) => void,
): void {
  const script = beginInDatacenter(begin)
  const { leader, others } = script.bootstrap()
  const [third, next] = others
  script.done(script.lock(leader, '/e/lock'))
  script.run(100)
  const rivalry = script.hold({ from: third, when: 'pre-vote-request' })
  script.cutBothWays(leader, next)
  script.run(400)
  script.isolate(leader)
  beforeElection(script, third)
  script.until('the voter that lost contact first leads', () => script.leader() === next, 3_000)
  rivalry.drop()
  script.until('the lock is free', () => !has(script, next, '/e/lock'), 2 * sessionTimeoutMs)
  script.conclude()
}

/** Guards `latestAt` in election/src/voting/leader-contact.ts. */
export const renewalsThroughOthers: Scenario = {
  name: 'the old leader renews its session without the next leader',
  run: (begin) => renewThroughThirdVoter(begin, () => {}),
}

/** Guards that a vote without a report leaves no bound, in leader-contact.ts. */
export const renewalsForgotten: Scenario = {
  name: 'the only voter that knew of the last renewals restarts',
  run: (begin) =>
    renewThroughThirdVoter(begin, (script, third) => {
      script.crash(third)
      third.start()
    }),
}

interface Trouble {
  readonly syncMs?: number
  readonly losesBallot?: boolean
}

/** Kills or freezes the leader of three or five voters and two learners, during a write. */
function keepsSessions(name: string, { syncMs, losesBallot }: Trouble): Scenario {
  return {
    name: `a change of leader costs no other peer its session, with ${name}`,
    run: (begin) => {
      for (const seed of [1, 2, 3, 4]) {
        const script = beginInDatacenter(begin, { seed, expect: seed % 2 === 0 ? 5 : 3 })
        const { leader, others } = script.bootstrap()
        const survivors = [...others, ...script.startTwoLearners()]
        const sessions = () => survivors.map((peer) => script.of(peer).state.session?.handle).join()
        const before = sessions()
        if (syncMs !== undefined) for (const peer of script.peers) script.slowDisk(peer, syncMs)
        script.run(script.world.between(100, 200))
        script.set(others[0], '/a/1')
        script.run(script.world.between(0, 5))
        const votes = losesBallot ? script.hold({ when: 'vote' }) : undefined
        const lostBallots = script.marks('vote-split')
        if (seed <= 2) script.crash(leader)
        else script.pause(leader)
        const isLost = () => script.marks('vote-split') > lostBallots
        if (votes !== undefined) script.until('a ballot is lost', isLost, sessionTimeoutMs)
        votes?.drop()
        script.run(1.5 * sessionTimeoutMs)
        script.check(sessions() === before, `all other sessions last, with seed ${seed}`)
      }
    },
  }
}

export const sessionsOutlastElections: readonly Scenario[] = [
  keepsSessions('syncs of 50 ms', { syncMs: 50 }),
  keepsSessions('a lost ballot', { losesBallot: true }),
  keepsSessions('slow syncs and a lost ballot', { syncMs: 50, losesBallot: true }),
]
