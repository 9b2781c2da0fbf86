/** Devices on a LAN are flashed, lent and lost. Guards the cluster's lan/fleet.ts. */
import { StoredRunningTime } from '@quorate/cluster/internal/wire/generated/stored.js'
import { lanTiming, type Timing } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import { awaitRejoin, openFleet, powerOff } from '../fleet.ts'
import type { Scenario } from '../scenario.ts'
import type { Script, Setting } from '../script.ts'

const lan = { isOnLan: true, expect: 3, voters: 3 } as const
const later = { hasBootstrap: false }
const hourMs = 3_600_000
const dayMs = 24 * hourMs

function stop(script: Script, peer: SimulatedPeer): void {
  script.leave(peer)
  script.until(`${peer.name} has stopped`, () => peer.run === undefined, 10_000)
}

/** Waits until the leader has committed a voter set with the new identity in place of the old one. */
function awaitSubstitution(script: Script, former: string, peer: SimulatedPeer): void {
  const hasVote = () => {
    const voters = script.leader()?.run?.host.cluster.state.committedVoters ?? []
    return voters.includes(peer.id) && !voters.includes(former)
  }
  script.until(`${peer.name} has the vote of ${former}`, hasVote, 8_000)
}

export const flashedOneByOne = (['stopped', 'unplugged'] as const).map(
  (how): Scenario => ({
    name: `a cluster outlives three devices that are ${how} and flashed one by one`,
    run: (begin) => {
      const script = begin(lan)
      const { leader, others } = script.bootstrap()
      // It has caught up long before, and must not get the vote in the substitute's stead.
      const spare = script.start(later)
      script.checkWrite(script.settle())
      for (const peer of [leader, ...others]) {
        const former = peer.id
        if (how === 'stopped') stop(script, peer)
        else peer.crash({ losesPower: true })
        peer.loseDisk()
        peer.start()
        script.run(4_500)
        script.check(spare.voters?.includes(former) === true, 'the vote stays for a safety period')
        awaitSubstitution(script, former, peer)
      }
      script.checkWrite(script.settle())
    },
  }),
)

export const substituteAfterRestarts: Scenario = {
  name: 'a flashed device gets its vote although all devices restart meanwhile',
  run: (begin) => {
    const script = begin(lan)
    const [flashed] = script.bootstrap().others
    const former = flashed.id
    stop(script, flashed)
    flashed.loseDisk()
    flashed.start()
    script.settle()
    powerOff(...script.peers)
    for (const peer of script.peers) peer.start()
    script.settle(8_000)
    awaitSubstitution(script, former, flashed)
  },
}

export const substituteAfterRejoin: Scenario = {
  name: 'a device that has set its damaged data aside takes over its old vote',
  run: (begin) => {
    const script = begin({ ...lan, expect: 1 })
    const [damaged] = openFleet(script, 3)
    const former = damaged.id
    stop(script, damaged)
    damaged.damageDisk()
    damaged.start()
    awaitRejoin(script, damaged, 'damaged')
    awaitSubstitution(script, former, damaged)
  },
}

export const noSubstitutes: Scenario = {
  name: 'a stopped voter keeps its vote from a stranger and from a namesake that has met it',
  run: (begin) => {
    const script = begin(lan)
    const [voter] = script.bootstrap().others
    // The namesake first joins while the voter is off, but then meets it.
    stop(script, voter)
    const namesake = script.simulation.addPeer(voter.name, false, 'scenario')
    namesake.start()
    script.settle()
    voter.start()
    script.settle()
    script.run(1_000)
    namesake.crash()
    stop(script, voter)
    namesake.start()
    script.start(later)
    script.run(15_000)
    script.check(script.marks('voter-removed') === 0, 'the voter keeps its vote')
  },
}

function startPi(script: Script, hasBootstrap: boolean): SimulatedPeer {
  const peer = script.add({ hasBootstrap })
  peer.hostName = 'raspberrypi'
  peer.start()
  return peer
}

export const sharedHostName: Scenario = {
  name: 'a shared host name gives a visitor no vote, and a flashed device still gets its own',
  run: (begin) => {
    const script = begin(lan)
    const tills = [startPi(script, true), startPi(script, true), startPi(script, true)] as const
    const [broken, other, off] = tills
    script.checkWrite(script.settle())
    stop(script, off)
    const visitor = startPi(script, false)
    script.run(10_000)
    script.check(other.voters?.includes(off.id) === true, 'the stopped device keeps its vote')
    powerOff(visitor, broken, other)
    for (const peer of [other, off]) peer.start()
    script.checkWrite(script.settle(8_000))
    const former = broken.id
    broken.loseDisk()
    broken.start()
    awaitSubstitution(script, former, broken)
  },
}

/** A cluster that is 300 times slower, so that a day has as few heartbeats as five minutes. */
const slowness = 300
const slowTiming = Object.fromEntries(
  Object.entries(lanTiming).map(([name, ms]) => [name, name.endsWith('Ms') ? ms * slowness : ms]),
) as unknown as Timing

/** Returns five voters, and the warnings about missing ones. */
function openSlowShop(begin: (setting: Setting) => Script, voters = 5): [Script, string[]] {
  const script = begin({ ...lan, expect: 5, voters, timing: slowTiming })
  const warnings: string[] = []
  script.simulation.watch({
    onNotice: ({ name }, notice) => {
      if (notice.type === 'replication-warning') warnings.push(`${name}: ${notice.text}`)
    },
  })
  script.simulation.discovery.isSilent = true
  switchOn(
    script,
    Array.from({ length: 5 }, () => script.add({ hasBootstrap: true })),
  )
  script.run(hourMs / 2)
  script.check(script.leader()?.voters?.length === 5, 'five devices vote')
  return [script, warnings]
}

function switchOn(script: Script, devices: readonly SimulatedPeer[]): void {
  for (const peer of devices) peer.start()
  script.run(1_000)
  const processes = script.simulation.runs().map(({ process }) => process)
  const addresses = processes.map(({ address }) => address)
  for (const process of processes) script.simulation.discovery.list(process, addresses)
}

/** Switches the devices off, as if they had missed each absent voter for this much running time. */
function closeAfterAbsence(devices: readonly SimulatedPeer[], ms: number): void {
  powerOff(...devices)
  for (const peer of devices) {
    peer.editValue('running-time', (bytes) => {
      const counted = StoredRunningTime.decode(bytes)
      for (const absence of counted.absences) absence.ms = ms
      return StoredRunningTime.encode(counted)
    })
  }
}

export const partTimeDevices = [
  { absence: 'a weekend', days: 3, target: 5 },
  { absence: 'two weeks with a target of seven', days: 14, target: 7 },
].map(
  ({ absence, days, target }): Scenario => ({
    name: `part-time devices open the shop after ${absence}`,
    run: (begin) => {
      const [script] = openSlowShop(begin, target)
      const fullTime = script.peers.slice(0, 3)
      powerOff(...script.peers.slice(3))
      script.run(hourMs)
      closeAfterAbsence(fullTime, days * dayMs)
      switchOn(script, fullTime)
      script.run(1.5 * hourMs)
      powerOff(...fullTime)
      const morning = script.peers.slice(2)
      switchOn(script, morning)
      script.run(hourMs)
      const isOpen = morning.every(({ run }) => run?.host.isSessionHeld)
      script.check(isOpen, 'three of five devices have sessions')
    },
  }),
)

export const oneSpareOneVote: Scenario = {
  name: 'part-time devices lose only one vote to one spare device',
  run: (begin) => {
    const [script] = openSlowShop(begin)
    const partTime = script.peers.slice(3)
    powerOff(...partTime)
    script.run(3 * hourMs)
    const spare = script.add(later)
    switchOn(script, [spare])
    script.run(hourMs / 2)
    const voters = script.leader()?.voters ?? []
    script.check(voters.includes(spare.id), 'the spare device votes')
    script.check(
      partTime.filter(({ id }) => voters.includes(id)).length === 1,
      'one keeps its vote',
    )
  },
}

export const borrowedTillsReturned: Scenario = {
  name: 'a shop that follows the warning about two returned tills tolerates a failure again',
  run: (begin) => {
    const [script, warnings] = openSlowShop(begin)
    const own = script.peers.slice(0, 3) as [SimulatedPeer, SimulatedPeer, SimulatedPeer]
    powerOff(...script.peers.slice(3))
    script.run(2 * hourMs)
    const count = /run `quorate voters (\d+)`/.exec(warnings[0] ?? '')?.[1]
    script.check(count === '3', `the warning names the command: ${warnings[0]}`)
    script.setVoterCount(own[0], Number(count))
    script.run(hourMs / 2)
    powerOff(own[0])
    script.run(2 * hourMs)
    script.check(script.leader() !== undefined, 'two of three tills go on')
    script.check(!warnings.at(-1)?.includes('quorate voters'), 'fewer voters would not help them')
  },
}

export const visitorsLoseVotes: Scenario = {
  name: 'voters that are missing for two weeks of running time are removed',
  run: (begin) => {
    const [script, warnings] = openSlowShop(begin)
    const [own, visitors] = [script.peers.slice(0, 3), script.peers.slice(3)]
    const hasVoters = (count: number) => own.every(({ voters }) => voters?.length === count)
    powerOff(...visitors)
    script.run(hourMs)
    script.check(warnings.length === 0, 'no device warns in the first hour')
    script.run(hourMs)
    const isNaming = (text: string) => /one more failure.*: (p4, p5|p5, p4);/.test(text)
    script.check(warnings.length === 3 && warnings.every(isNaming), 'each device warns once')
    closeAfterAbsence(own, 14 * dayMs - 2 * hourMs)
    // A closed day adds nothing to the running time.
    script.run(dayMs)
    switchOn(script, own)
    script.run(1.5 * hourMs)
    script.check(hasVoters(5), 'the visitors keep their votes for two weeks')
    script.run(1.5 * hourMs)
    script.check(hasVoters(3), 'the visitors have lost their votes')
    powerOff(...own.splice(0, 1))
    script.run(2 * hourMs)
    script.check(hasVoters(3) && script.leader() !== undefined, 'two of three voters go on')
    script.check(
      /1 of its 3 voters for an hour: p1;/.test(warnings.at(-1) ?? ''),
      'they name the third',
    )
  },
}
