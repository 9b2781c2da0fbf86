/** Devices on a LAN are flashed, lent and lost. Guards the cluster's lan/fleet.ts. */
import { lanTiming, type Timing } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import { awaitRejoin, openFleet, powerOff } from '../fleet.ts'
import type { Scenario } from '../scenario.ts'
import type { Script, Setting } from '../script.ts'

const lan = { isOnLan: true, expect: 3, voters: 3 } as const
const later = { hasBootstrap: false }
const hourMs = 3_600_000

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

/** A cluster that is 300 times slower, so that a day has as few heartbeats as five minutes. */
const slowness = 300
const slowTiming = Object.fromEntries(
  Object.entries(lanTiming).map(([name, ms]) => [name, name.endsWith('Ms') ? ms * slowness : ms]),
) as unknown as Timing

/** Returns five voters, and the warnings about missing ones. */
function openSlowShop(begin: (setting: Setting) => Script): [Script, string[]] {
  const script = begin({ ...lan, expect: 5, voters: 5, timing: slowTiming })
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

export const visitorsLoseVotes: Scenario = {
  name: 'voters that are missing for a day of running time are removed',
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
    // The nights add two days on the wall clock, and nothing to the running time.
    for (const openHours of [11, 11]) {
      powerOff(...own)
      script.run(24 * hourMs)
      switchOn(script, own)
      script.run(openHours * hourMs)
      script.check(hasVoters(5), 'the visitors keep their votes for a day')
    }
    script.run(3 * hourMs)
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
