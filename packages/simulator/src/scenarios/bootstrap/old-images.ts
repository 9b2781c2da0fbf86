/** Devices on a LAN that start from an old image of their disk, and those that only seem to. Guards `OldImage`. */
import { LeaderLeases } from '../../checkers/raft/leader-leases.ts'
import type { DiskImage, SimulatedPeer } from '../../peer.ts'
import { isLeading } from '../../process-run.ts'
import {
  addDevices,
  awaitRejoin,
  checkStays,
  lan,
  openFleet,
  powerOff,
  startFirst,
} from '../fleet.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'
import { has } from '../state/orphaned-keys.ts'

/** An image has forgotten the terms in which its peer has spoken. */
const setting = { ...lan, without: ['E5'] } as const

function restart(script: Script, peer: SimulatedPeer): void {
  powerOff(peer)
  peer.start()
  script.settle(10_000)
}

function restore(peer: SimulatedPeer, image: DiskImage): void {
  powerOff(peer)
  peer.restoreImage(image)
}

/** With no further restart, the restored run has the boot counter of the run that it has forgotten. */
function restoredCard(when: 'alone' | 'among three', restarts: number): Scenario {
  return {
    name: `an image of a device ${when} rejoins after ${restarts} further restarts`,
    run: (begin) => {
      const script = begin(setting)
      const first = when === 'alone' ? startFirst(script) : openFleet(script, 3)[0]
      const image = first.takeImage()
      restart(script, first)
      if (when === 'alone') addDevices(script, 2)
      for (let i = 0; i < restarts; i++) restart(script, first)
      script.checkWrite(first, '/a/2')
      restore(first, image)
      script.settle(3_000)
      first.start()
      awaitRejoin(script, first, 'old-image')
      script.check(has(script, first, '/a/2'), 'it has the data')
      script.conclude()
    },
  }
}

export const restoredCards = [
  restoredCard('alone', 0),
  restoredCard('alone', 2),
  restoredCard('among three', 0),
  restoredCard('among three', 2),
]

/** Without a heartbeat that ends its old term, only the answers to its polls keep it from leading (E3). */
export const imageOfSoleVoter: Scenario = {
  name: 'an image of a sole voter holds back before the leader has a link to it',
  run: (begin) => {
    const script = begin(setting)
    const first = startFirst(script)
    const image = first.takeImage()
    restart(script, first)
    const others = addDevices(script, 2)
    restore(first, image)
    script.settle(3_000)
    // A second leader breaks the log's invariants too, which the other scenarios check.
    script.simulation.unwatchAll(['E3'])
    script.simulation.watch(new LeaderLeases(script.simulation))
    for (const other of others) script.stallLinks(other, first)
    first.start()
    script.run(3_000)
    script.heal()
    awaitRejoin(script, first, 'old-image')
  },
}

/** The image is of a running device, and no later term begins, so only the voters have changed. */
export const imageBesideLeaderless: Scenario = {
  name: 'an image of a sole voter holds back for a later configuration',
  run: (begin) => {
    const script = begin(setting)
    const first = startFirst(script)
    const image = first.takeImage()
    const [second, third] = addDevices(script, 2) as [SimulatedPeer, SimulatedPeer]
    powerOff(second, third)
    restore(first, image)
    second.start()
    first.start()
    checkStays(script, first)
    script.check(script.leader() === undefined, 'no device leads')
    third.start()
    awaitRejoin(script, first, 'old-image')
    script.conclude()
  },
}

export const imageBesideLearner: Scenario = {
  name: 'an image of a sole voter holds back for a later term, until an operator recovers',
  run: (begin) => {
    const script = begin(setting)
    const first = startFirst(script)
    const image = first.takeImage()
    const learner = script.start({ hasBootstrap: false })
    script.settle()
    restart(script, first)
    script.checkWrite(learner, '/a/2')
    restore(first, image)
    first.start()
    checkStays(script, first)
    script.check(script.leader() === undefined, 'no device leads')
    script.check(/quorate recover/.test(script.of(first).waitReason ?? ''), 'it says what to do')
    script.recover(learner, '5ec0'.repeat(8))
    awaitRejoin(script, first, 'recovered')
    script.check(has(script, first, '/a/2'), 'it has the data')
  },
}

export const imageBeforeRecordedTerms: Scenario = {
  name: 'an image that is five terms old joins a recovery by itself, unless it has led since',
  run: (begin) => {
    for (const hasLed of [false, true]) {
      const script = begin(setting)
      const first = startFirst(script)
      const image = first.takeImage()
      const learner = script.start({ hasBootstrap: false })
      script.settle()
      for (let i = 0; i < 5; i++) restart(script, first)
      script.checkWrite(learner, '/a/2')
      restore(first, image)
      if (hasLed) {
        // An image that leads repeats a term, which the other checkers would report.
        script.simulation.unwatchAll([])
        script.isolate(first)
      }
      first.start()
      if (hasLed) script.until('it leads', () => script.leader() === first, 10_000)
      script.heal()
      checkStays(script, first)
      script.recover(learner, '5ec0'.repeat(8))
      if (hasLed) checkStays(script, first)
      else awaitRejoin(script, first, 'old-image')
      script.check(has(script, first, '/a/2') !== hasLed, 'it has the later write if it rejoined')
    }
  },
}

/** The image and the second device lack a write, and would be a majority (E4). */
export const imageAsMajority: Scenario = {
  name: 'an image of a voter casts no vote after a power cut',
  run: (begin) => {
    const script = begin(setting)
    const [first, second, third] = openFleet(script, 3)
    const image = first.takeImage()
    restart(script, first)
    powerOff(second)
    script.checkWrite(third, '/a/2', 8_000)
    powerOff(third)
    restore(first, image)
    second.start()
    first.start()
    checkStays(script, first)
    third.start()
    awaitRejoin(script, first, 'old-image')
    script.check(has(script, first, '/a/2'), 'it has the data')
    script.conclude()
  },
}

export const imageAlone: Scenario = {
  name: 'an image that has led while all others were off stops when they return',
  run: (begin) => {
    const script = begin(setting)
    const first = startFirst(script)
    const image = first.takeImage()
    const others = addDevices(script, 2)
    powerOff(...others)
    restore(first, image)
    // This is the stated limit: the log has two versions now.
    script.simulation.unwatchAll([])
    const run = first.start()
    script.until('it leads', () => isLeading(run), 1_500)
    for (const peer of others) peer.start()
    script.until('it has stopped', () => !isLeading(run) && !run.host.isSessionHeld, 1_000)
    awaitRejoin(script, first, 'old-image')
  },
}

export const soundSoleVoter: Scenario = {
  name: 'a sound sole voter listens for 1.2 s, and then leads',
  run: (begin) => {
    const script = begin(lan)
    const first = startFirst(script)
    script.start({ hasBootstrap: false })
    script.settle()
    for (const stallMs of [0, 3_000]) {
      powerOff(first)
      const run = first.start()
      script.run(10)
      script.pause(first)
      script.run(stallMs)
      script.resume(first)
      const tookMs = script.until('it leads', () => isLeading(run), 1_300)
      script.check(tookMs > 1_000, `it has listened, for ${tookMs} ms`)
      script.checkWrite(script.settle(2_000))
    }
    script.conclude()
  },
}

/** If the learner had got that change of the target, the voter would take itself for an old image. */
export const lostConfiguration: Scenario = {
  name: 'a sole voter leads after a crash has undone its latest configuration',
  run: (begin) => {
    const script = begin(lan)
    const first = startFirst(script)
    const learner = script.start({ hasBootstrap: false })
    script.settle()
    script.stallDisk(first, 300)
    script.setVoterCount(first, 3)
    script.run(200)
    first.crash({ losesPower: true, losesWrites: true })
    first.start()
    script.checkWrite(learner, '/a/1', 5_000)
  },
}
