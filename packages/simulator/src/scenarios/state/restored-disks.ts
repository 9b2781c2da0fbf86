/** Disks that went back in time, and healthy peers that only look like that. Guards `cluster/history`. */
import { Histories } from '../../checkers/raft/histories.ts'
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
import { has } from './orphaned-keys.ts'

/** Takes images of some disks, and checks L5 from then on. */
class Restore {
  readonly #script: Script
  readonly #histories: Histories
  readonly #images: ReadonlyMap<SimulatedPeer, DiskImage>
  readonly #warned = new Set<string>()

  constructor(script: Script, ...imaged: SimulatedPeer[]) {
    this.#script = script
    this.#histories = new Histories(script.simulation)
    this.#images = new Map(imaged.map((peer) => [peer, peer.takeImage()]))
    script.simulation.watch({
      onNotice: ({ name }, notice) => {
        if (notice.type === 'replication-warning' && /tokens may have repeated/.test(notice.text))
          this.#warned.add(name)
      },
    })
  }

  /** Returns the path of the first key. */
  write(peer: SimulatedPeer, count: number): string {
    const script = this.#script
    const paths = Array.from({ length: count }, () => {
      const path = this.#histories.write(script.runOf(peer))
      script.until(`${path} is written`, () => has(script, peer, path), 15_000)
      return path
    })
    script.run(200)
    return paths[0] as string
  }

  startImages(): void {
    for (const [peer, image] of this.#images) {
      powerOff(peer)
      peer.restoreImage(image)
    }
    for (const peer of this.#images.keys()) peer.start()
  }

  checkWarned({ name }: SimulatedPeer): void {
    this.#script.check(this.#warned.has(name), `${name} has warned`)
  }
}

function changeLeader(script: Script, times: number): void {
  for (let i = 0; i < times; i++) {
    const leader = script.settle()
    const isTarget = (peer: SimulatedPeer) =>
      peer !== leader && peer.run && leader.voters?.includes(peer.id)
    script.transfer(leader, script.peers.find(isTarget) as SimulatedPeer)
    script.failover(leader, 3_000)
  }
}

function awaitStop(script: Script, ...peers: SimulatedPeer[]): void {
  script.until('they have stopped', () => peers.every(({ run }) => run === undefined), 10_000)
}

function checkHoldsBack(script: Script, peer: SimulatedPeer): void {
  checkStays(script, peer)
  const run = script.runOf(peer)
  script.check(!isLeading(run) && !run.host.isSessionHeld, `${peer.name} holds nothing`)
}

const recovered = '5ec0'.repeat(8)

/** `terms`: how many terms the lost history has begun since the images. */
function twoOfThree(log: 'shorter' | 'longer' | 'compacted', terms: number): Scenario {
  return {
    name: `peers that are ${terms} terms ahead stop for restored voters whose log is ${log}`,
    run: (begin) => {
      const script = begin({
        voters: 3,
        reemittedEntries: 4_096,
        keepEntries: log === 'compacted' ? 8 : 1_000,
      })
      const { leader: third, others } = script.bootstrap()
      const learner = script.start({ hasBootstrap: false })
      script.settle()
      const restore = new Restore(script, ...others)
      changeLeader(script, terms)
      const path = restore.write(third, 20)
      powerOff(third, learner)
      const ends = () => JSON.stringify([third, learner].map((one) => one.restoredState().log.last))
      const before = ends()
      restore.startImages()
      restore.write(others[0], log === 'shorter' ? 1 : 80)
      const leader = script.settle()
      const { term } = script.of(leader).election
      third.start()
      learner.start()
      awaitStop(script, third, learner)
      restore.checkWarned(leader)
      restore.write(leader, 1)
      script.check(script.of(leader).election.term === term, 'the leader was not deposed')
      script.check(ends() === before, 'both have kept their logs')
      powerOff(...others)
      third.start()
      script.recover(third, recovered)
      script.check(has(script, script.settle(), path), 'a recovery has the lost writes')
    },
  }
}

export const restoredLongerLog = twoOfThree('longer', 1)
export const restoredInOneTerm = twoOfThree('longer', 0)
export const restoredMajorities = [
  twoOfThree('shorter', 0),
  twoOfThree('shorter', 20),
  twoOfThree('compacted', 0),
  twoOfThree('compacted', 20),
]

export const learnerStaysOn: Scenario = {
  name: 'a running learner stops for restored voters whose later starts it has seen',
  run: (begin) => {
    const script = begin({ voters: 3 })
    const { leader, others } = script.bootstrap()
    const learner = script.start({ hasBootstrap: false })
    script.settle()
    const restore = new Restore(script, leader, ...others)
    for (const voter of [leader, ...others, leader, ...others]) {
      voter.crash()
      voter.start()
      script.settle()
    }
    restore.write(learner, 5)
    restore.startImages()
    awaitStop(script, learner)
  },
}

export const restoredMinority: Scenario = {
  name: 'a restored voter whose log is only shorter catches up',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const restore = new Restore(script, others[0])
    const path = restore.write(leader, 5)
    restore.startImages()
    script.until('it has the key', () => has(script, others[0], path), 5_000)
    script.check(script.marks('history-contradicted') === 0, 'no peer warns')
  },
}

export const longAbsence: Scenario = {
  name: 'a replaced leader with uncommitted entries returns after thirty terms',
  run: (begin) => {
    const script = begin({ keepEntries: 8 })
    const { leader } = script.bootstrap()
    script.isolate(leader)
    script.set(leader, '/a/2')
    script.run(50)
    powerOff(leader)
    script.heal()
    changeLeader(script, 30)
    leader.start()
    script.checkWrite(leader, '/a/1', 5_000)
  },
}

export const twoLeaders: Scenario = {
  name: 'an image of a sole voter stops for the larger cluster that has removed it',
  run: (begin) => {
    const script = begin({ expect: 1, voters: 3 })
    const first = startFirst(script)
    const restore = new Restore(script, first)
    const others = script.startMany(3, { hasBootstrap: false })
    script.until('three vote', () => first.voters?.length === 3, 20_000)
    script.leave(first, true)
    const isRemoved = () => others.every((peer) => peer.voters?.includes(first.id) === false)
    script.until('it is removed', isRemoved, 10_000)
    powerOff(first)
    script.run(20_000)
    restore.startImages()
    awaitStop(script, first)
    for (const peer of others) restore.write(peer, 1)
  },
}

export const imageLeadsFirst: Scenario = {
  name: 'voters that stopped for an image of a sole voter go on once that image is off',
  run: (begin) => {
    const script = begin({ expect: 1, voters: 3 })
    const first = startFirst(script)
    const restore = new Restore(script, first)
    const others = script.startMany(2, { hasBootstrap: false })
    script.until('three vote', () => first.voters?.length === 3, 20_000)
    const path = restore.write(first, 5)
    powerOff(...others)
    restore.startImages()
    for (const peer of others) {
      peer.start()
      awaitStop(script, peer)
    }
    powerOff(first)
    for (const peer of others) peer.start()
    script.check(has(script, script.settle(), path), 'they have their data')
  },
}

function shopOfTwo(second: 'stays on' | 'starts late'): Scenario {
  return {
    name: `a restored sole voter holds back for a device that ${second}`,
    run: (begin) => {
      const script = begin(lan)
      const first = startFirst(script)
      const learner = script.start({ hasBootstrap: false })
      script.settle()
      const restore = new Restore(script, first)
      const isLate = second === 'starts late'
      if (isLate) {
        first.crash()
        first.start()
      }
      const path = restore.write(learner, 20)
      if (isLate) powerOff(learner)
      restore.startImages()
      if (isLate) {
        restore.write(first, 2)
        learner.start()
      }
      for (const peer of [first, learner]) checkHoldsBack(script, peer)
      restore.checkWarned(first)
      script.recover(learner, recovered)
      restore.write(learner, 1)
      script.check(has(script, learner, path), 'the recovery has the lost writes')
      // Its own writes have an index and a term that the recovered log has too.
      if (isLate) checkHoldsBack(script, first)
      else awaitRejoin(script, first, 'recovered')
    },
  }
}

export const shopsOfTwo = [shopOfTwo('stays on'), shopOfTwo('starts late')]

export const imageBeforeRecovery: Scenario = {
  name: 'an image that knows the recovered device joins it, unless an earlier run of it has written',
  run: (begin) => {
    for (const hasWritten of [false, true]) {
      const script = begin(lan)
      const first = startFirst(script)
      const learner = script.start({ hasBootstrap: false })
      script.settle()
      const restore = new Restore(script, first)
      for (let i = 0; i < 7; i++) {
        first.crash()
        first.start()
        restore.write(first, 3)
        script.settle(15_000)
      }
      if (hasWritten) script.isolate(first)
      restore.startImages()
      if (hasWritten) {
        restore.write(first, 2)
        first.crash()
        script.heal()
        first.start()
      }
      checkHoldsBack(script, first)
      script.recover(learner, recovered)
      if (hasWritten) checkHoldsBack(script, first)
      else awaitRejoin(script, first, 'old-image')
    }
  },
}

export const outvotedDevice: Scenario = {
  name: 'a device sets its data aside once most of its voters follow another history',
  run: (begin) => {
    const script = begin(lan)
    const [first, second, third] = openFleet(script, 3)
    const restore = new Restore(script, first, second)
    restore.write(third, 5)
    powerOff(third)
    restore.startImages()
    const path = restore.write(first, 2)
    restore.write(second, 1)
    third.start()
    awaitRejoin(script, third, 'diverged')
    script.check(has(script, third, path), "it has the leader's data")
  },
}

export const deviceBesideOneVoter: Scenario = {
  name: 'a device keeps its data while only one of its three voters follows another history',
  run: (begin) => {
    const script = begin(lan)
    const first = startFirst(script)
    const image = first.takeImage()
    const [second, third] = addDevices(script, 2) as [SimulatedPeer, SimulatedPeer]
    const restore = new Restore(script)
    restore.write(second, 5)
    powerOff(first, second, third)
    script.run(15_000)
    first.restoreImage(image)
    first.start()
    restore.write(first, 2)
    // With two blank devices, the image is no sole voter, and so goes on leading.
    script.startMany(2, { hasBootstrap: false })
    script.until('three vote', () => first.voters?.length === 3, 20_000)
    restore.write(first, 1)
    second.start()
    checkHoldsBack(script, second)
    script.check(script.of(second).isSuperseded, 'it has met the leader')
  },
}

function deviceFromBench(devices: 1 | 3): Scenario {
  return {
    name: `a device with the log of an image takes no part in a cluster of ${devices}`,
    run: (begin) => {
      const script = begin(lan)
      const first = startFirst(script)
      const image = first.takeImage()
      if (devices > 1) addDevices(script, devices - 1)
      script.checkWrite(first)
      powerOff(...script.peers)
      const restore = new Restore(script, ...script.peers)
      first.restoreImage(image)
      first.start()
      const blank = script.start({ hasBootstrap: false })
      restore.write(blank, 5)
      powerOff(blank)
      restore.startImages()
      restore.write(first, 1)
      blank.start()
      checkHoldsBack(script, blank)
      script.check(/quorate recover/.test(script.of(blank).waitReason ?? ''), 'it says what to do')
      script.check(first.voters?.includes(blank.id) === false, 'it has no vote')
      restore.write(first, 1)
      script.check(script.of(blank).isSuperseded, 'it would refuse a recovery')
      powerOff(...script.peers.filter((peer) => peer !== blank))
      script.until('it would accept one', () => !script.of(blank).isSuperseded, 6_000)
    },
  }
}

export const devicesFromBench = [deviceFromBench(1), deviceFromBench(3)]
