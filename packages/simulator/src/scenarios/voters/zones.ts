/** The votes spread over zones (V6). Guards the cluster's autopilot/zones.ts. */
import { checkZones } from '../../checkers/raft/zones.ts'
import type { Begin } from '../../faults/operated-cluster.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script, Setting } from '../script.ts'

const threeZones = ['a', 'b', 'c']

/** The first five replicas vote. */
function start(begin: Begin, replicas: number, setting: Setting): Script {
  const script = begin({ expect: 5, ...setting })
  script.bootstrap()
  script.startMany(replicas - 5, { hasBootstrap: true })
  script.settle(10_000)
  return script
}

function votersOf(script: Script): SimulatedPeer[] {
  const voters = script.settle(10_000).voters ?? []
  return script.peers.filter(({ id, run }) => run !== undefined && voters.includes(id))
}

/** In memory, other replicas come back in place of those that are lost. */
function fail(script: Script, zone: string, offMs: number): void {
  const off = script.peers.filter((peer) => peer.zone === zone && peer.run !== undefined)
  for (const peer of off) peer.crash({ losesPower: true })
  script.run(offMs)
  script.checkWrite(script.settle())
  if (script.simulation.plan.store === 'durable') for (const peer of off) peer.start()
  else {
    const added = [...off, ...off, ...off].map(() => script.add({ hasBootstrap: true }))
    for (const peer of added.filter((one) => one.zone === zone)) peer.start()
  }
}

export const secondOutage = (['durable', 'memory'] as const).map(
  (store): Scenario => ({
    name: `nine replicas survive the outage of one zone after another: ${store}`,
    run: (begin) => {
      const script = start(begin, 9, { zones: threeZones, store })
      for (const zone of ['a', 'b']) {
        checkZones(script.simulation)
        fail(script, zone, 40_000)
        script.settle(10_000)
      }
      checkZones(script.simulation)
      script.run(0)
    },
  }),
)

export const crowdedStart = [false, true].map(
  (isOnLan): Scenario => ({
    name: `votes that began in one zone spread over three${isOnLan ? ' on a LAN' : ''}`,
    run: (begin) => {
      const script = start(begin, 8, { zones: [...'aaaaabbc'], isOnLan })
      checkZones(script.simulation)
      script.run(10_000)
      script.check(votersOf(script).length === 5, 'five vote')
    },
  }),
)

export const flappingZone: Scenario = {
  name: 'a zone that keeps failing waits longer for its vote',
  run: (begin) => {
    const script = start(begin, 7, { zones: [...'abcbcbc'] })
    const returns: boolean[] = []
    for (let i = 0; i < 4; i++) {
      fail(script, 'a', 33_000)
      script.run(12_000)
      returns.push(votersOf(script).some(({ zone }) => zone === 'a'))
    }
    script.check(returns.join() === 'true,false,false,false', `it votes only at first: ${returns}`)
  },
}

/** The zones of the voters are 3/2/0, and the only learner is in the third. */
export const slowCandidate: Scenario = {
  name: 'a replica with a slow disk takes the vote for its zone once',
  run: (begin) => {
    const script = start(begin, 6, { zones: [...'aaabbc'] })
    script.slowDisk(script.peers[5] as SimulatedPeer, 300)
    checkZones(script.simulation)
    script.check(script.marks('voter-removed') === 1, 'one vote moves')
  },
}

export const flappingLinks: Scenario = {
  name: 'a zone whose links keep stalling waits longer for its vote, although its replica stays a member',
  run: (begin) => {
    const script = begin({ zones: [...'abca'] })
    const { leader } = script.bootstrap()
    script.start({ hasBootstrap: true })
    const flapping = script.peers.find(
      (peer) => peer !== leader && peer.zone !== 'a',
    ) as SimulatedPeer
    for (let i = 0; i < 10; i++) {
      script.run(6_000)
      for (const other of script.peers.filter((peer) => peer !== flapping)) {
        script.stallLinks(flapping, other)
        script.stallLinks(other, flapping)
      }
      script.run(7_000)
      script.heal()
    }
    const moves = script.marks('voter-removed')
    script.check(moves >= 2 && moves <= 8, `ten outages move few votes (${moves})`)
  },
}

export const noZoneSwap = (
  [
    ['there are no zones', {}],
    ['the learners have no zone', { zones: [...'aaaaa', '', ''] }],
    ['the voters have no zone', { zones: ['', '', '', '', '', 'a', 'b'] }],
    ['the voters have a higher priority', { zones: [...'aaaaabc'], priorities: [1, 1, 1, 1, 1] }],
    ['no other zone has two votes fewer', { zones: [...'aaabbab'] }],
  ] satisfies [string, Setting][]
).map(
  ([cause, setting]): Scenario => ({
    name: `no vote moves to another zone if ${cause}`,
    run: (begin) => {
      const script = start(begin, 7, setting)
      const first = script.peers.slice(0, 5)
      script.run(12_000)
      script.check(
        votersOf(script).every((peer) => first.includes(peer)),
        'the first five vote',
      )
    },
  }),
)

export const scriptInOtherZone: Scenario = {
  name: 'a script in another zone takes no vote',
  run: (begin) => {
    const script = start(begin, 5, { zones: [...'aaaaab'] })
    const visitor = script.start({ hasBootstrap: false })
    script.run(20_000)
    script.check(!votersOf(script).includes(visitor), 'it stays a learner')
  },
}
