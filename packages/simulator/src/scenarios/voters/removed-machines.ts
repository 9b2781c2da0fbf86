/** Automatic replicas are switched off and delisted without `leave()` (V5). Guards autopilot/delisted-voters.ts. */
import { addressAt } from '../../auto/orchestrator.ts'
import { Stage } from '../../auto/stage.ts'
import { type MachineEnd, Operator } from '../../faults/operator.ts'
import type { SimulatedPeer } from '../../peer.ts'
import { addressOf } from '../../world/links.ts'
import type { Scenario } from '../scenario.ts'

type Begin = Parameters<Scenario['run']>[0]

const lagMs = 2_000
/** Well beyond six safety periods, the lag and the detection of a death. */
const longMs = 50_000

/** Returns the first two of the replicas as `off`, and the others as `rest`. The leader is off. */
function start(begin: Begin, changes: ConstructorParameters<typeof Stage>[1] = {}, voters = 5) {
  const plan = { store: 'durable', replicas: 5, lagMs, ...changes } as const
  const stage = new Stage((setting) => begin({ ...setting, voters }), plan)
  const { script, run, list, replicas } = stage
  const operator = new Operator(script.simulation, { replicas: run.orchestrator.replicas, list })
  const [off, rest] = [replicas.slice(0, 2), replicas.slice(2)]
  const scaleDown = (end: MachineEnd = 'stop', peers = off) => {
    for (const peer of peers) operator.switchOff(peer, end)
    stage.delist(...peers)
  }
  const checkVoters = (count: number, what: string) =>
    script.check(operator.checker.voters.length === count, what)
  return { stage, script, list, operator, off, rest, scaleDown, checkVoters }
}

const idsOf = (peers: readonly SimulatedPeer[]) => peers.map(({ id }) => id)

export const scaledDown = (
  [
    ['durable', 'stop'],
    ['durable', 'power'],
    ['memory', 'power'],
  ] as const
).map(
  ([store, end]): Scenario => ({
    name: `five voters that became three tolerate a failure again: ${store}, ${end}`,
    run: (begin) => {
      const { script, operator, off, rest, scaleDown } = start(begin, { store })
      scaleDown(end)
      operator.checker.awaitScaleDown(idsOf(off), idsOf(off), lagMs)
      operator.switchOff(rest[0] as SimulatedPeer, 'power')
      script.settle()
    },
  }),
)

export const scaledDownWithSeeds: Scenario = {
  name: 'voters that the new seeds lack lose their votes',
  run: (begin) => {
    const { script, rest, scaleDown, checkVoters } = start(begin, { kind: 'fixed' })
    scaleDown()
    for (const peer of rest) {
      peer.crash()
      peer.start()
      script.settle(15_000)
    }
    script.run(longMs)
    checkVoters(3, 'three voters are left')
  },
}

export const learnerReplacesDelisted: Scenario = {
  name: 'a learner replaces a stopped voter that is delisted, and three voters stay',
  run: (begin) => {
    const { script, operator, off, scaleDown, checkVoters } = start(begin, { replicas: 4 })
    scaleDown('stop', off.slice(0, 1))
    script.run(longMs)
    script.check(operator.checker.tolerance === 1, 'three voters run')
    scaleDown('stop', off.slice(1))
    script.run(longMs)
    checkVoters(3, 'the last of three voters keeps its vote')
  },
}

export const listedVotersStay: Scenario = {
  name: 'missing voters that are still listed keep their votes',
  run: (begin) => {
    const { script, operator, off } = start(begin)
    for (const peer of off) operator.switchOff(peer, 'stop')
    operator.checker.awaitScaleDown(idsOf(off), [], lagMs)
    script.run(0)
  },
}

/** Each cause keeps the votes while it lasts, and the whole wait begins when it ends. */
export const doubtfulLists = (
  ['fails', 'fails now and then', 'has pending replicas', 'shows them now and then'] as const
).map(
  (cause): Scenario => ({
    name: `a list that ${cause} removes no voter`,
    run: (begin) => {
      const { script, list, off, rest, scaleDown, checkVoters } = start(begin)
      scaleDown()
      script.run(10_000)
      const spoil = (isSpoiled: boolean) => {
        if (cause === 'has pending replicas') list.pending = isSpoiled ? 2 : 0
        else if (cause === 'shows them now and then')
          for (const peer of off) list[isSpoiled ? 'add' : 'remove'](addressAt(peer))
        else for (const { machine } of rest) list.outages[isSpoiled ? 'add' : 'delete'](machine)
      }
      for (let round = 0; round < 2; round++) {
        spoil(true)
        script.run(7_000)
        spoil(!cause.endsWith('now and then'))
        script.run(13_000)
      }
      spoil(false)
      script.run(10_000)
      checkVoters(5, 'all keep their votes')
      script.run(longMs)
      checkVoters(3, 'a sound list removes the two')
    },
  }),
)

export const recreatedPods: Scenario = {
  name: 'voters keep their votes while the list has new addresses that do not answer',
  run: (begin) => {
    const { script, list, scaleDown, checkVoters } = start(begin)
    scaleDown()
    for (const machine of [101, 102]) list.add(addressOf(machine, 7_000))
    script.run(longMs)
    checkVoters(5, 'all keep their votes')
  },
}

export const heardVotersStay: Scenario = {
  name: 'no list removes a voter that the leader hears',
  run: (begin) => {
    const { script, stage, rest, checkVoters } = start(begin)
    stage.delist(...rest.slice(1))
    script.run(longMs)
    checkVoters(5, 'all keep their votes')
  },
}

export const exemptClusters: Scenario = {
  name: 'the list of one host, or a target above five, removes no voter',
  run: (begin) => {
    for (const [kind, target] of [
      ['host', 5],
      ['external', 7],
    ] as const) {
      const { script, scaleDown, checkVoters } = start(begin, { kind }, target)
      scaleDown()
      script.run(longMs)
      checkVoters(5, `all keep their votes with a ${kind} list and a target of ${target}`)
    }
  },
}
