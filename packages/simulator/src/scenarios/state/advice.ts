/** Follows each message that gives steps for a recovery, word for word. One cluster must result. */
import { Histories } from '../../checkers/raft/histories.ts'
import type { SimulatedPeer } from '../../peer.ts'
import { dispatch } from '../../process-run.ts'
import { lan, openFleet, powerOff, startFirst } from '../fleet.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'
import { has } from './orphaned-keys.ts'

const recovered = '5ec0'.repeat(8)

/** Reads the peers' messages, and does only what they say. */
class Operator {
  readonly #script: Script
  readonly #histories: Histories
  readonly #messages = new Map<string, string[]>()

  constructor(script: Script) {
    this.#script = script
    this.#histories = new Histories(script.simulation)
    script.simulation.watch({
      onNotice: ({ name }, notice) => {
        if (notice.type === 'refused')
          this.#messages.set(name, [...(this.#messages.get(name) ?? []), notice.reason])
      },
    })
  }

  write(peer: SimulatedPeer): string {
    const path = this.#histories.write(this.#script.runOf(peer))
    this.#script.until(`${path} is written`, () => has(this.#script, peer, path), 15_000)
    this.#script.run(200)
    return path
  }

  messagesOf(peer: SimulatedPeer): readonly string[] {
    const stop = peer.divergedText === undefined ? [] : [peer.divergedText]
    return [...(this.#messages.get(peer.name) ?? []), ...stop]
  }

  /** Waits for a message that has all of these words in this order, and then takes their steps. */
  follow(peer: SimulatedPeer, steps: Record<string, () => unknown>): void {
    const hasSteps = (text: string) => {
      const places = Object.keys(steps).map((words) => text.indexOf(words))
      return places.every((place, i) => place > (places[i - 1] ?? -1))
    }
    const what = `${peer.name} says: ${Object.keys(steps).join(' … ')}`
    this.#script.until(what, () => this.messagesOf(peer).some(hasSteps), 15_000)
    for (const step of Object.values(steps)) step()
  }

  recoverIfLeaderless(peer: SimulatedPeer): void {
    this.#script.run(6_000)
    if (this.#script.leader() === undefined) this.#script.recover(peer, recovered)
    this.#script.until('a peer leads', () => this.#script.leader() !== undefined, 5_000)
  }

  checkOneCluster(path: string, peers = this.#script.peers): void {
    const script = this.#script
    const works = (peer: SimulatedPeer) => peer.run?.host.isSessionHeld && has(script, peer, path)
    script.until('all peers have a session and the chosen data', () => peers.every(works), 30_000)
    const latest = this.write(peers[0] as SimulatedPeer)
    script.until('all get a new write', () => peers.every((one) => has(script, one, latest)), 5_000)
    script.check(new Set(peers.map((one) => script.of(one).clusterId)).size === 1, 'one cluster')
  }
}

function rename(...peers: SimulatedPeer[]): void {
  for (const peer of peers) peer.loseDisk()
}

function start(...peers: SimulatedPeer[]): void {
  for (const peer of peers) peer.start()
}

function restart(script: Script, peer: SimulatedPeer): void {
  peer.crash()
  peer.start()
  script.settle(10_000)
}

function divergedError(kept: 'the leader' | 'the stopped peer'): Scenario {
  return {
    name: `advice: ERR_QUORATE_DIVERGED keeps the data of ${kept}`,
    run: (begin) => {
      const script = begin({ voters: 3 })
      const { leader: third, others } = script.bootstrap()
      const operator = new Operator(script)
      operator.write(third)
      const shared = script.of(third).state.tree.revision
      const images = others.map((peer) => [peer, peer.takeImage()] as const)
      const lost = operator.write(third)
      // Only a later entry records on the disk that this one was committed.
      operator.write(third)
      powerOff(third, ...others)
      for (const [peer, image] of images) peer.restoreImage(image)
      start(...others)
      operator.write(others[0])
      const restored = operator.write(others[0])
      const { name } = script.settle()
      third.start()
      script.until('it stops', () => third.run === undefined, 10_000)
      operator.follow(third, {
        [`both logs agree up to revision ${shared} (entry`]: () => {},
        [`that of ${name} at revision ${shared + 2} (entry`]: () => {},
      })
      if (kept === 'the leader') {
        operator.follow(third, {
          [`to keep the data of ${name}, rename this peer's storage directory`]: () =>
            rename(third),
          'and start it again': () => start(third),
        })
        return operator.checkOneCluster(restored)
      }
      operator.follow(third, {
        [`to keep this peer's data, stop ${name} and its followers`]: () => powerOff(...others),
        'rename their storage directories': () => rename(...others),
        'start all peers that stopped with this error': () => start(third),
        'run `quorate recover` for this one if no leader is elected': () =>
          operator.recoverIfLeaderless(third),
        'only then start the others': () => start(...others),
      })
      operator.checkOneCluster(lost)
    },
  }
}

export const divergedErrors = [divergedError('the leader'), divergedError('the stopped peer')]

export const rolledBackVoter: Scenario = {
  name: 'advice: a voter whose later starts are known joins on an empty directory',
  run: (begin) => {
    const script = begin({ voters: 3 })
    const { leader, others } = script.bootstrap()
    const [peer] = others
    const operator = new Operator(script)
    const image = peer.takeImage()
    for (let i = 0; i < 3; i++) restart(script, peer)
    const path = operator.write(leader)
    powerOff(peer)
    peer.restoreImage(image)
    peer.start()
    script.run(10_000)
    operator.follow(peer, {
      'if the others have a leader and this peer stays unready': () =>
        script.check(script.leader() !== undefined && !peer.run?.host.isSessionHeld, 'that is so'),
      'rename its storage directory': () => [powerOff(peer), rename(peer)],
      'restart with an empty directory': () => start(peer),
    })
    operator.checkOneCluster(path)
  },
}

export const healthyVoterBesideCopy: Scenario = {
  name: 'advice: a voter with a live session is not blamed for a restored copy of it',
  run: (begin) => {
    const script = begin({ voters: 3 })
    const { leader, others } = script.bootstrap()
    const [original, misled] = others
    const operator = new Operator(script)
    const path = operator.write(leader)
    // Only one voter meets the copy, and only while it cannot reach the original.
    const copy = original.clone(99)
    for (const peer of [leader, original]) script.cutBothWays(copy, peer)
    script.cutBothWays(original, misled)
    script.simulation.discovery.isSilent = false
    copy.start()
    script.run(8_000)
    powerOff(copy)
    script.heal()
    operator.follow(original, {
      'leave its directory as it is': () => {},
      'stop every copy': () => {},
      [`restart ${misled.name}`]: () => restart(script, misled),
    })
    operator.checkOneCluster(path)
    const messages = others.flatMap((peer) => operator.messagesOf(peer))
    script.check(
      !messages.some((text) => /empty directory/.test(text)),
      'no voter is to be emptied',
    )
  },
}

function twoEpochs(kept: 'the old majority' | 'the recovery'): Scenario {
  return {
    name: `advice: the warning about two epochs keeps ${kept}`,
    run: (begin) => {
      const script = begin({ voters: 3 })
      const { leader: lone, others } = script.bootstrap()
      const operator = new Operator(script)
      script.isolate(lone)
      script.run(6_000)
      script.recover(lone, recovered)
      const paths = [operator.write(others[0]), operator.write(lone)]
      script.heal()
      const [dropped, path = ''] = kept === 'the recovery' ? [others, paths[1]] : [[lone], paths[0]]
      operator.follow(others[0], {
        'may be that of a restored copy, so choose the one to keep': () => {},
        'stop all peers of the other': () => powerOff(...dropped),
        'rename their storage directories': () => rename(...dropped),
        'start them without the bootstrap option': () => {
          for (const _ of dropped) script.start({ hasBootstrap: false })
        },
      })
      operator.checkOneCluster(
        path,
        script.peers.filter(({ run }) => run !== undefined),
      )
    },
  }
}

export const twoEpochWarnings = [twoEpochs('the old majority'), twoEpochs('the recovery')]

export const restoredSoleDevice: Scenario = {
  name: 'advice: a restored sole voter on a LAN names the device to recover, and then the cluster to keep',
  run: (begin) => {
    const script = begin(lan)
    const first = startFirst(script)
    const learner = script.start({ hasBootstrap: false })
    script.settle()
    const operator = new Operator(script)
    const image = first.takeImage()
    restart(script, first)
    const path = operator.write(learner)
    powerOff(first, learner)
    first.restoreImage(image)
    first.start()
    operator.write(first)
    learner.start()
    operator.follow(first, {
      'run `quorate recover` for the device with the': () => operator.recoverIfLeaderless(learner),
    })
    operator.follow(first, {
      [`run: quorate keep ${recovered}`]: () =>
        dispatch(script.runOf(learner), { type: 'keep-cluster', cluster: recovered }),
    })
    operator.checkOneCluster(path)
  },
}

export const oldImageWithoutLeader: Scenario = {
  name: 'advice: an old image on a LAN names the recovery that it then joins',
  run: (begin) => {
    const script = begin(lan)
    const [first, second, third] = openFleet(script, 3)
    const operator = new Operator(script)
    const image = first.takeImage()
    for (let i = 0; i < 2; i++) restart(script, first)
    const path = operator.write(second)
    powerOff(first, third)
    first.restoreImage(image)
    first.start()
    operator.follow(first, {
      'if they cannot elect one, run `quorate recover` for the device with the latest data': () =>
        operator.recoverIfLeaderless(second),
    })
    operator.checkOneCluster(path, [first, second])
  },
}
