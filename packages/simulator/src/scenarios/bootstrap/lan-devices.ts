/** Devices with disks and `host: 'lan'`, of which the first has `expect: 1`. Guards `LanSearch`. */
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

const lan = { isOnLan: true, expect: 1, voters: 5 } as const
const first = { hasBootstrap: true }
const later = { hasBootstrap: false }

function startFirst(script: Script): SimulatedPeer {
  script.start(first)
  return script.settle(6_000)
}

function awaitVoters(script: Script, count: number): SimulatedPeer {
  script.settle(10_000)
  script.until(`${count} devices vote`, () => script.leader()?.voters?.length === count, 3_000)
  return script.settle()
}

/** All devices lose power, and return at new addresses. */
function cutPower(script: Script): void {
  for (const peer of script.peers) peer.crash({ losesPower: true })
  for (const peer of script.peers) {
    peer.move()
    peer.start()
  }
  script.checkWrite(script.settle(8_000))
}

export const growingFleet: Scenario = {
  name: 'a LAN grows from one device to twenty, through failovers and power cuts',
  run: (begin) => {
    const script = begin(lan)
    script.checkWrite(startFirst(script))
    cutPower(script)
    for (const voters of [1, 3, 3, 5]) {
      script.start(later)
      const leader = awaitVoters(script, voters)
      if (voters > 1) {
        leader.crash({ losesPower: true })
        script.failover(leader, 1_500)
      }
      cutPower(script)
    }
    script.startMany(15, later)
    awaitVoters(script, 5)
    cutPower(script)
    for (const peer of script.peers) script.checkWrite(peer)
  },
}

export const identicalFleets = [1, 3].map(
  (expect): Scenario => ({
    name: `five devices that start together with expect ${expect} form one cluster`,
    run: (begin) => {
      const script = begin({ ...lan, expect })
      script.startMany(5, first)
      awaitVoters(script, 5)
      script.startMany(3, first)
      script.settle(2_000)
      cutPower(script)
    },
  }),
)

export const firstBesideStalled: Scenario = {
  name: 'a repeated first start waits for a stalled device',
  run: (begin) => {
    const script = begin(lan)
    const voter = startFirst(script)
    script.pause(voter)
    script.start(first)
    script.run(12_000)
    script.resume(voter)
    script.settle()
  },
}

export const firstBesideLearner: Scenario = {
  name: 'a repeated first start that has met only a learner waits for the voters',
  run: (begin) => {
    const script = begin(lan)
    const voter = startFirst(script)
    const learner = script.start(later)
    script.settle()
    script.crash(voter)
    const repeated = script.start(first)
    script.run(15_000)
    script.crash(learner)
    script.run(15_000)
    script.check(repeated.voters === undefined, 'it has started no cluster')
    voter.start()
    script.settle(8_000)
  },
}

export const fleetBesideLearner: Scenario = {
  name: 'three new devices that have met only a learner wait for the voters',
  run: (begin) => {
    const script = begin({ ...lan, expect: 3 })
    const voters = script.startMany(3, first)
    script.settle()
    script.start(later)
    script.settle()
    for (const voter of voters) script.crash(voter)
    script.startMany(3, first)
    script.run(15_000)
    script.check(script.leader() === undefined, 'they have started no cluster')
    for (const voter of voters) voter.start()
    script.checkWrite(script.settle(10_000))
  },
}

export const fleetWithLateAnswer: Scenario = {
  name: 'three new devices wait a second for an answer',
  run: (begin) => {
    const script = begin({ ...lan, expect: 3 })
    const devices = script.startMany(3, first)
    script.run(1_100)
    script.check(script.marks('founding-proposed') === 0, 'they are still searching')
    script.settle(1_500)
    for (const device of devices) script.checkWrite(device)
  },
}

export const interruptedSearches = (['a change of address', 'a stall', 'an outage'] as const).map(
  (fault): Scenario => ({
    name: `the search of a first start goes on after ${fault}`,
    run: (begin) => {
      const script = begin(lan)
      const peer = script.start(first)
      if (fault === 'a stall') script.pause(peer)
      script.run(4_500)
      if (fault === 'a stall') script.resume(peer)
      else if (fault === 'an outage') peer.reportOffline()
      else peer.changeAddress()
      script.run(4_500)
      script.check(peer.voters === undefined, 'it is still searching')
      script.settle(1_500)
    },
  }),
)

export const twoFirsts: Scenario = {
  name: 'two first starts out of reach warn when they meet, and a third starts no cluster',
  run: (begin) => {
    // The checkers assume one cluster.
    const script = begin(lan)
    script.simulation.unwatchAll([])
    const warned = new Set<string>()
    script.simulation.watch({
      onNotice: ({ name }, notice) => {
        if (notice.type === 'refused' && /rename their storage/.test(notice.reason))
          warned.add(name)
      },
    })
    script.cutBothWays(script.start(first), script.start(first))
    script.run(6_000)
    script.heal()
    script.until('both warn', () => warned.size === 2, 5_000)
    script.start(first)
    script.run(8_000)
    script.check(script.marks('founding-installed') === 2, 'there is no third cluster')
  },
}

export const retiredDevices: Scenario = {
  name: 'devices that leave one by one hand the cluster to the last',
  run: (begin) => {
    const script = begin(lan)
    startFirst(script)
    script.startMany(3, later)
    awaitVoters(script, 3)
    for (const peer of script.peers.slice(0, -1)) {
      script.leave(peer, true)
      script.until('it has left', () => peer.run === undefined, 10_000)
      const leader = script.settle()
      script.check(leader.voters?.includes(peer.id) === false, 'it has no vote')
      script.checkWrite(leader)
    }
  },
}

export const priorityOnLan: Scenario = {
  name: 'a device with a disk leads for its priority without the bootstrap option',
  run: (begin) => {
    const script = begin({ ...lan, priorities: [0, 5] })
    startFirst(script)
    const preferred = script.start(later)
    script.until('it leads', () => script.leader() === preferred, 8_000)
  },
}
