/** Guards election/src/leader/lost-leases.ts: only overload lengthens the election timeout. */
import { lanTiming } from '@quorate/kernel'
import { checkStallingLeader } from '../../checkers/raft/stalling-leader.ts'
import type { SimulatedPeer } from '../../peer.ts'
import { dispatch } from '../../process-run.ts'
import { LeaderWork } from '../../workload/leader-work.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

export const leaderKeepsStalling: Scenario = {
  name: 'three peers keep one leader although its work stalls whichever leads',
  run: (begin) => {
    const script = begin()
    overload(script)
    const elections = script.marks('won')
    for (let n = 0; n < 20; n++) stallLeader(script)
    script.check(script.marks('won') === elections, 'there is no further election')
    script.run(8_000)
    const leader = script.settle()
    script.pause(leader)
    script.failover(leader, 600)
    script.conclude()
  },
}

export const overloadedLeaderCutOff: Scenario = {
  name: 'an overloaded leader that is cut off is replaced before any other session ends',
  run: (begin) => {
    const script = begin()
    const leader = overload(script)
    const others = script.peers.filter((peer) => peer !== leader)
    const sessions = () => others.map((peer) => script.of(peer).state.session?.handle).join()
    const before = sessions()
    script.isolate(leader)
    script.failover(leader, 2_000)
    script.run(5_000)
    script.check(sessions() === before, 'the others keep their sessions')
    script.conclude()
  },
}

export const overloadedLeaderCrashes: Scenario = {
  name: 'an overloaded leader that crashes is replaced at once',
  run: (begin) => {
    const script = begin()
    const leader = overload(script)
    script.crash(leader)
    script.failover(leader, 150)
  },
}

export const excessCalls: Scenario = {
  name: 'a leader with excess calls keeps its lease through a stall, and is replaced if it hangs',
  run: (begin) => {
    const script = begin()
    script.bootstrap()
    const leader = script.settle()
    const others = script.peers.filter((peer) => peer !== leader)
    const sessions = () => others.map((peer) => script.of(peer).state.session?.handle).join()
    const [elections, before] = [script.marks('won'), sessions()]
    const report = (peers: readonly SimulatedPeer[]) => {
      for (const peer of peers) dispatch(script.runOf(peer), { type: 'excess-calls' })
      script.run(300)
    }
    report(others)
    script.check(script.marks('lease-lengthened') === 0, 'the calls of followers change nothing')
    report([leader])
    stallLeader(script)
    script.check(script.marks('won') === elections, 'there is no election')
    report(script.peers)
    script.pause(leader)
    script.failover(leader, 2_000)
    script.run(5_000)
    script.check(sessions() === before, 'the others keep their sessions')
    script.conclude()
  },
}

export const starvedStart: Scenario = {
  name: 'the first leader of overloaded peers outlasts a stall, but has the usual timeout 3 s later',
  run: (begin) => {
    const script = begin()
    const leader = startOverloaded(script)
    stallLeader(script)
    script.check(script.leader() === leader && script.marks('won') === 1, 'it still leads')
    for (let n = 0; n < 14; n++) stallAll(script)
    script.pause(leader)
    script.failover(leader, 600)
    script.conclude()
  },
}

export const starvedLeaderHangs: Scenario = {
  name: 'the first leader of overloaded peers is replaced within 2 s if it hangs',
  run: (begin) => {
    const script = begin()
    const leader = startOverloaded(script)
    script.pause(leader)
    script.failover(leader, 2_000)
    script.conclude()
  },
}

export const leaderFallsSick: Scenario = {
  name: 'a leader whose pauses keep growing gives way to a healthy voter',
  run: (begin) => {
    const script = begin()
    script.bootstrap()
    script.run(3_000)
    checkStallingLeader(script.simulation)
    script.conclude()
  },
}

export const stallingVoters: Scenario[] = [
  {
    name: 'a sick leader stays if no other voter can do its work',
    run: (begin) => {
      const script = begin()
      const { leader } = script.bootstrap()
      new LeaderWork(script.simulation, (one) => (one === leader ? 'active' : 'never'))
      script.run(1_000)
      throttle(script, leader, 1_200, 300, 0)
      script.run(20_000)
      const elections = script.marks('won')
      script.run(20_000)
      script.check(
        script.leader() === leader && script.marks('won') === elections,
        'it leads steadily',
      )
    },
  },
  {
    name: 'a sick leader gives way once the stalls that came with the leadership have doubled',
    run: (begin) => {
      const script = begin()
      script.bootstrap()
      stallLeader(script)
      const end = throttle(script, script.settle(), 260, 400, 0)
      script.run(12_000)
      end()
      script.run(300)
      checkStallingLeader(script.simulation)
    },
  },
  {
    name: 'a sick leader gives way although it stalled once when it took over',
    run: (begin) => {
      const script = begin()
      script.bootstrap()
      stallLeader(script)
      const leader = script.settle()
      script.pause(leader)
      script.run(260)
      script.resume(leader)
      script.run(20_000)
      script.check(script.leader() === leader, 'one stall does not cost the leadership')
      outlastLease(script, leader)
      script.check(script.leader() !== leader, 'it no longer leads')
    },
  },
  {
    name: 'a leader stays if its stalls came with the leadership, also after a long calm',
    run: (begin) => {
      const script = begin()
      script.bootstrap()
      stallLeader(script)
      const leader = script.settle()
      const end = throttle(script, leader, 260, 400, 0)
      script.run(5_000)
      end()
      script.run(90_000)
      outlastLease(script, leader)
      script.check(script.leader() === leader, 'the next batch does not move the leadership')
    },
  },
  {
    name: 'a leader without work gives way to a healthy voter, and not to a sick one',
    run: (begin) => {
      const script = begin()
      const { leader, others } = script.bootstrap()
      const [sick, healthy] = others
      new LeaderWork(script.simulation, () => 'active')
      const end = throttle(script, sick, 500, 1_000, 0)
      script.run(3_700)
      end()
      dispatch(script.runOf(leader), { type: 'leader-work', status: 'none' })
      script.failover(leader, 3_000)
      script.check(script.leader() === healthy, 'the healthy voter leads')
    },
  },
  {
    name: 'a leader whose pauses outlast only its lease gives way to a healthy voter',
    run: (begin) => {
      const script = begin()
      script.bootstrap()
      checkStallingLeader(script.simulation, 0.86)
    },
  },
  {
    name: 'a sick leader gives way where sessions are too short for a longer election timeout',
    run: (begin) => {
      const script = begin({ timing: { ...lanTiming, sessionTimeoutMs: 1_000 } })
      script.bootstrap()
      checkStallingLeader(script.simulation)
      script.conclude()
    },
  },
  {
    name: 'a second leader that falls sick later gives way too',
    run: (begin) => {
      const script = begin()
      script.bootstrap()
      checkStallingLeader(script.simulation)
      checkStallingLeader(script.simulation)
    },
  },
  {
    name: 'a voter that was sick before it led does not keep the leadership',
    run: (begin) => {
      const script = begin()
      const { leader, others } = script.bootstrap()
      const [sick] = others
      throttle(script, sick, 900, 600, 0)
      script.run(6_000)
      script.simulation.until(() => !script.runOf(sick).process.isPaused, 2_000)
      script.transfer(leader, sick)
      script.until('it leads', () => script.leader() === sick, 500)
      script.until('a healthy voter leads', () => (script.leader() ?? sick) !== sick, 3_000)
    },
  },
  ...[0, 100].map(
    (shiftMs): Scenario => ({
      name: `five replicas that are throttled ${shiftMs === 0 ? 'in' : 'out of'} step keep one leader, until it alone stalls`,
      run: (begin) => {
        const script = begin({ expect: 5 })
        script.bootstrap()
        const sessions = () =>
          script.peers.map((one) => script.of(one).state.session?.handle).join()
        script.run(1_000)
        const before = sessions()
        const ends = script.peers.map((one, n) => throttle(script, one, 320, 200, n * shiftMs))
        script.until('it asks for more time', () => script.marks('lease-lengthened') > 0, 20_000)
        const elections = script.marks('won')
        script.run(30_000)
        script.check(script.marks('won') === elections, 'there is no further election')
        script.check(sessions() === before, 'all keep their sessions')
        for (const end of ends) end()
        script.run(600)
        checkStallingLeader(script.simulation)
      },
    }),
  ),
]

/** Pauses the peer again and again, from `afterMs` on. Returns a function that ends this. */
function throttle(
  script: Script,
  peer: SimulatedPeer,
  pauseMs: number,
  runMs: number,
  afterMs: number,
): () => void {
  const { world } = script
  let isOver = false
  const pause = (): void => {
    if (isOver) return
    script.pause(peer)
    world.after(pauseMs, () => script.resume(peer))
    world.after(pauseMs + runMs, pause)
  }
  world.after(afterMs, pause)
  return () => {
    isOver = true
  }
}

type Fault = (script: Script, leader: SimulatedPeer) => void

const faults: Readonly<Record<string, Fault>> = {
  'crashes among slow peers': (script, leader) => {
    slowDown(script)
    script.crash(leader)
    script.failover(leader, 1_000)
    leader.start()
  },
  'transfers among slow peers': (script, leader) => {
    slowDown(script)
    script.transfer(leader, script.peers.find((peer) => peer !== leader) as SimulatedPeer)
    script.failover(leader, 1_000)
  },
  partitions: (script, leader) => {
    script.isolate(leader)
    script.run(800)
    script.heal()
  },
  'single pauses': (script) => {
    stallLeader(script)
    script.run(6_000)
  },
}

export const noOverload: Scenario[] = Object.entries(faults).map(([name, fault]) => ({
  name: `${name} never lengthen the election timeout`,
  run: (begin) => {
    const script = begin()
    script.bootstrap()
    for (let n = 0; n < 5; n++) fault(script, script.settle())
    script.settle()
    script.check(script.marks('won') > 5, 'each fault has caused an election')
    script.check(script.marks('lease-lengthened') === 0, 'no leader has asked for more time')
  },
}))

/** Stalls the leaders until one asks for more time, and returns that one. */
function overload(script: Script): SimulatedPeer {
  script.bootstrap()
  for (let n = 0; n < 6 && script.marks('lease-lengthened') === 0; n++) stallLeader(script)
  script.check(script.marks('lease-lengthened') > 0, 'a leader asks for more time')
  return script.settle()
}

/** Returns the first leader of three peers that were overloaded before they had one. */
function startOverloaded(script: Script): SimulatedPeer {
  const peers = script.startMany(3, { hasBootstrap: true })
  const ballots = peers.map((from) => script.hold({ from, when: 'pre-vote-request' }))
  slowDown(script)
  for (const held of ballots) held.drop()
  return script.settle()
}

function stallLeader(script: Script): void {
  const leader = script.settle()
  script.pause(leader)
  script.run(900)
  script.resume(leader)
  script.run(50)
}

/** Shows every peer signs of overload that cost no lease. */
export function slowDown(script: Script): void {
  const isOverloaded = (peer: SimulatedPeer) =>
    script.of(peer).membership.isOverloaded(script.runOf(peer).process.clock.now())
  for (let n = 0; n < 40 && !script.peers.every(isOverloaded); n++) stallAll(script)
  script.check(script.peers.every(isOverloaded), 'all find the cluster overloaded')
}

function stallAll(script: Script): void {
  for (const peer of script.peers) script.pause(peer)
  script.run(260)
  for (const peer of script.peers) script.resume(peer)
  script.run(130)
}

/** Stalls the leader repeatedly, and then for just longer than its lease. */
function outlastLease(script: Script, leader: SimulatedPeer): void {
  const end = throttle(script, leader, 260, 400, 0)
  script.run(3_200)
  end()
  throttle(script, leader, 344, 300, 100)
  script.run(15_000)
}
