/** Most voters of an automatic cluster on one host end (cluster/src/autopilot/dead-majority.ts). */
import { addressAt } from '../../auto/orchestrator.ts'
import { drawAutoPlan } from '../../auto/plan.ts'
import { LeaderLeases } from '../../checkers/raft/leader-leases.ts'
import type { SimulatedPeer } from '../../peer.ts'
import { SimulatedList } from '../../world/replica-list.ts'
import { World } from '../../world/world.ts'
import type { Scenario } from '../scenario.ts'
import type { Script, Setting } from '../script.ts'

type Others = [SimulatedPeer, SimulatedPeer, ...SimulatedPeer[]]

interface Circumstances {
  readonly kind?: 'host' | 'external'
  /** How long the first replica runs before the others start. */
  readonly aloneMs?: number
}

/** Replicas that all vote. The first one leads. */
class Replicas {
  readonly script: Script
  readonly list: SimulatedList
  readonly leader: SimulatedPeer
  readonly others: Others
  readonly #term: number
  readonly #clusterId: string | undefined
  readonly #sessions = new Map<SimulatedPeer, number | undefined>()

  constructor(
    begin: (setting?: Setting) => Script,
    count: number,
    { kind = 'host', aloneMs = 0, ...setting }: Setting & Circumstances = {},
  ) {
    const auto = { ...drawAutoPlan(new World(1)), kind, lagMs: 0, faults: [] }
    const script = begin({ auto, store: 'memory', voters: count, ...setting })
    this.script = script
    this.list = new SimulatedList(script.world, auto)
    script.simulation.list = this.list
    script.simulation.watch(new LeaderLeases(script.simulation))
    this.leader = this.start()
    script.settle(60_000)
    script.run(aloneMs)
    this.#term = script.of(this.leader).election.term
    this.#clusterId = script.of(this.leader).clusterId
    this.others = Array.from({ length: count - 1 }, () => this.start()) as Others
    script.until('all replicas vote', () => this.voterCount === count, 10_000)
    script.settle()
    for (const peer of script.peers) this.#sessions.set(peer, script.of(peer).state.session?.handle)
  }

  get voterCount(): number {
    return this.script.of(this.leader).state.committedVoters.length
  }

  start(): SimulatedPeer {
    const peer = this.script.add({ hasBootstrap: true })
    this.list.add(addressAt(peer))
    peer.start()
    return peer
  }

  /** With `losesPower` the sockets stay silent, so only the list shows the end. */
  kill(peers: readonly SimulatedPeer[], losesPower = false): void {
    for (const peer of peers) {
      peer.crash({ losesPower })
      this.list.remove(addressAt(peer))
    }
  }

  /** Checks that the leader has gone on, and that these peers have their first sessions. */
  checkUninterrupted(...survivors: readonly SimulatedPeer[]): void {
    const { script, leader } = this
    script.until('the leader is the only voter', () => this.voterCount === 1, 3_000)
    script.run(2 * script.simulation.plan.timing.sessionTimeoutMs)
    script.check(script.leader() === leader, 'the first replica leads')
    script.check(script.of(leader).election.term === this.#term, 'there was no election')
    for (const peer of [leader, ...survivors]) {
      const { state, clusterId, election } = script.of(peer)
      const isSame = clusterId === this.#clusterId && election.leader === leader.id
      script.check(isSame, `${peer.name} is in the same cluster`)
      const isKept = state.session?.handle === this.#sessions.get(peer)
      script.check(isKept && script.runOf(peer).host.isSessionHeld, `${peer.name} has its session`)
    }
  }

  checkNoShrink(): void {
    this.script.run(3_000)
    this.script.check(this.script.marks('voters-shrunk') === 0, 'no leader has gone on alone')
  }
}

export const leaderOutlivesVoters: Scenario = {
  name: 'a leader on one host goes on when both other voters crash, and the voters grow again',
  run: (begin) => {
    const replicas = new Replicas(begin, 3)
    replicas.kill(replicas.others)
    replicas.checkUninterrupted()
    replicas.start()
    replicas.start()
    replicas.script.until('three replicas vote', () => replicas.voterCount === 3, 3_000)
  },
}

export const minoritySurvives: Scenario = {
  name: 'a surviving voter keeps its session when its leader goes on alone',
  run: (begin) => {
    const replicas = new Replicas(begin, 5)
    const [survivor, early, ...late] = replicas.others
    replicas.kill([early])
    // Membership has forgotten the first voter by the time that the others end.
    replicas.script.run(120_000)
    replicas.kill(late)
    replicas.checkUninterrupted(survivor)
  },
}

export const survivorIsPaused: Scenario = {
  name: 'a voter that was paused while its leader went on alone follows it afterwards',
  run: (begin) => {
    const replicas = new Replicas(begin, 5)
    const [survivor, ...lost] = replicas.others
    replicas.script.pause(survivor)
    replicas.script.run(1_000)
    replicas.kill(lost)
    replicas.script.run(1_000)
    replicas.script.resume(survivor)
    replicas.checkUninterrupted(survivor)
  },
}

export const registryProves: Scenario = {
  name: 'a leader goes on when only the registry of its host shows that the voters have ended',
  run: (begin) => {
    const replicas = new Replicas(begin, 3)
    replicas.kill(replicas.others, true)
    replicas.checkUninterrupted()
  },
}

export const votersStop: Scenario = {
  name: 'a leader on one host goes on when both other voters stop without giving up their votes',
  run: (begin) => {
    const replicas = new Replicas(begin, 3)
    for (const peer of replicas.others) replicas.script.leave(peer)
    replicas.checkUninterrupted()
  },
}

export const changeUncommitted: Scenario = {
  name: 'a leader goes on alone while the addition of a voter is uncommitted',
  run: (begin) => {
    const replicas = new Replicas(begin, 3, { voters: 5 })
    const { script, leader, others } = replicas
    const learners = [replicas.start()]
    script.settle()
    learners.push(replicas.start())
    script.until('a learner is promoted', () => leader.voters?.length === 4, 3_000)
    script.check(replicas.voterCount === 3, 'the change is uncommitted')
    replicas.kill([...others, ...learners])
    replicas.checkUninterrupted()
  },
}

export const firstChangeUncommitted: Scenario = {
  name: 'a sole voter goes on alone when the two replicas that it adds end before they store that',
  run: (begin) => {
    const replicas = new Replicas(begin, 1, { voters: 5 })
    const { script, leader } = replicas
    const workers = [replicas.start(), replicas.start()]
    script.until('both are promoted', () => leader.voters?.length === 3, 3_000)
    replicas.kill(workers)
    script.until('the leader goes on alone', () => leader.voters?.length === 1, 1_000)
    replicas.checkUninterrupted()
  },
}

export const removalUncommitted: Scenario = {
  name: 'a leader goes on alone when one voter ends while the removal of the other is uncommitted',
  run: (begin) => {
    const replicas = new Replicas(begin, 3)
    const { script, leader } = replicas
    const [retiring, ending] = replicas.others
    script.leave(retiring, true)
    script.until('the first is removed', () => leader.voters?.length === 2, 3_000)
    replicas.kill([ending])
    replicas.checkUninterrupted()
  },
}

export const transferUnderWay: Scenario = {
  name: 'a leader that goes on alone ends its transfer to a surviving voter',
  run: (begin) => {
    const replicas = new Replicas(begin, 5)
    const { script, leader } = replicas
    const [target, ...lost] = replicas.others
    const answer = script.hold({ from: target, when: 'prepared' })
    script.transfer(leader, target)
    script.until('the target is ready', () => script.marks('transfer-ready') > 0, 100)
    replicas.kill(lost)
    script.until('the leader is the only voter', () => replicas.voterCount === 1, 100)
    answer.release()
    replicas.checkUninterrupted(target)
  },
}

/** A build's workers load the machine, so that they or the leader stall, and then they exit. */
export const lateJoinersStall: readonly Scenario[] = (['they', 'the leader'] as const).map(
  (who) => ({
    name: `a leader on one host outlives replicas that joined late, although ${who} stalled before they ended`,
    run: (begin) => {
      const replicas = new Replicas(begin, 3, { aloneMs: 6_000 })
      const { script, leader, others } = replicas
      for (const peer of who === 'they' ? others : [leader]) script.pause(peer)
      script.run(2_000)
      replicas.kill(others)
      if (who !== 'they') script.resume(leader)
      replicas.checkUninterrupted()
    },
  }),
)

export const lateJoinersStallAtOnce: Scenario = {
  name: 'a leader on one host outlives replicas that stall just as they get their votes',
  run: (begin) => {
    const replicas = new Replicas(begin, 1, { aloneMs: 6_000, voters: 5 })
    const { script, leader } = replicas
    const workers = [replicas.start(), replicas.start()]
    script.until('both are promoted', () => leader.voters?.length === 3, 3_000)
    for (const peer of workers) script.pause(peer)
    script.run(1_500)
    replicas.kill(workers)
    script.until('the leader goes on alone', () => leader.voters?.length === 1, 1_000)
    replicas.checkUninterrupted()
  },
}

export const votersEndAtOnce: Scenario = {
  name: 'a leader on one host outlives replicas that end just as they get their votes, with only the registry as proof',
  run: (begin) => {
    const replicas = new Replicas(begin, 1, { voters: 5 })
    const { script, leader, list } = replicas
    const first = replicas.start()
    script.settle()
    const second = replicas.start()
    const answer = script.hold({ from: second, when: 'append-ack' })
    script.run(200)
    // A busy leader can need a third of a second for a reading.
    list.outages.add(leader.machine)
    answer.release()
    script.until('both are promoted', () => leader.voters?.length === 3, 3_000)
    replicas.kill([first, second], true)
    list.outages.clear()
    script.until('the leader goes on alone', () => leader.voters?.length === 1, 1_000)
    replicas.checkUninterrupted()
  },
}

export const longLeaseEnds: Scenario = {
  name: 'replicas that joined late replace a leader that hangs without losing their sessions',
  run: (begin) => {
    const { script, leader, others } = new Replicas(begin, 3, { aloneMs: 6_000 })
    const sessions = () => others.map((peer) => script.of(peer).state.session?.handle).join()
    const before = sessions()
    script.pause(leader)
    script.failover(leader, 2_700)
    script.run(5_000)
    script.check(sessions() === before, 'both have their first sessions')
  },
}

export const lateJoinersSettle: Scenario = {
  name: 'a leader that hangs is replaced as fast as ever once no replica is a late joiner',
  run: (begin) => {
    const { script, leader } = new Replicas(begin, 3, { aloneMs: 6_000 })
    script.run(125_000)
    script.pause(leader)
    script.failover(leader, 600)
  },
}

export const lateJoinersSeeCrash: Scenario = {
  name: 'replicas that joined late replace a leader that crashes at once',
  run: (begin) => {
    const replicas = new Replicas(begin, 3, { aloneMs: 6_000 })
    replicas.kill([replicas.leader])
    replicas.script.failover(replicas.leader, 200)
  },
}

export const longLeaseIsPromised: Scenario = {
  name: 'replicas that joined late elect no leader while one that is cut off has its long lease',
  run: (begin) => {
    const { script, leader } = new Replicas(begin, 3, { aloneMs: 6_000 })
    script.isolate(leader)
    script.run(2_000)
    script.check(script.leader() === leader, 'the first replica still has its lease')
    script.failover(leader, 1_000)
  },
}

export const votersOnlyStall: Scenario = {
  name: 'a leader does not go on alone while the other voters are only paused',
  run: (begin) => {
    const replicas = new Replicas(begin, 3)
    for (const peer of replicas.others) replicas.script.pause(peer)
    replicas.checkNoShrink()
  },
}

export const leaseHasEnded: Scenario = {
  name: 'a deposed leader does not go on alone when its successors end',
  run: (begin) => {
    const replicas = new Replicas(begin, 3)
    const { script, leader, others } = replicas
    script.isolate(leader)
    script.failover(leader, 3_000)
    replicas.kill(others)
    replicas.checkNoShrink()
  },
}

export const leaderStallsBeyondLease: Scenario = {
  name: 'a leader without late joiners does not go on alone after a stall beyond its usual lease',
  run: (begin) => {
    const replicas = new Replicas(begin, 3)
    const { script, leader, others } = replicas
    script.pause(leader)
    replicas.kill(others)
    script.run(600)
    script.resume(leader)
    replicas.checkNoShrink()
  },
}

export const otherClustersWait: readonly Scenario[] = (
  [
    ['with disks', { store: 'durable' }],
    ['on several hosts', { kind: 'external' }],
  ] as const
).map(([which, setting]) => ({
  name: `an automatic leader ${which} does not go on alone`,
  run: (begin) => {
    const replicas = new Replicas(begin, 3, setting)
    replicas.kill(replicas.others)
    replicas.checkNoShrink()
  },
}))
