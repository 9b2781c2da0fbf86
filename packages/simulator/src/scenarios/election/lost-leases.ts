/** Guards election/src/leader/lost-leases.ts: only overload lengthens the election timeout. */
import type { SimulatedPeer } from '../../peer.ts'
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

function stallLeader(script: Script): void {
  const leader = script.settle()
  script.pause(leader)
  script.run(900)
  script.resume(leader)
  script.run(50)
}

/** Shows every peer signs of overload that cost no lease. */
function slowDown(script: Script): void {
  const isOverloaded = (peer: SimulatedPeer) =>
    script.of(peer).membership.isOverloaded(script.runOf(peer).process.clock.now())
  for (let n = 0; n < 40 && !script.peers.every(isOverloaded); n++) {
    for (const peer of script.peers) script.pause(peer)
    script.run(260)
    for (const peer of script.peers) script.resume(peer)
    script.run(130)
  }
  script.check(script.peers.every(isOverloaded), 'all find the cluster overloaded')
}
