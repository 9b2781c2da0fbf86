/** Builds large clusters whose peers share a few cores. */
import type { Timing } from '@quorate/kernel'
import { addressAt } from '../auto/orchestrator.ts'
import { LeaderLeases } from '../checkers/raft/leader-leases.ts'
import { coldStart, Processor } from '../world/processor.ts'
import { SimulatedList } from '../world/replica-list.ts'
import type { Scenario } from './scenario.ts'
import type { Script, Setting } from './script.ts'

export type Begin = Parameters<Scenario['run']>[0]

/** Snapshots are not the subject here, so they take the steps that they take in production. */
export const large: Setting = { voters: 5, keysPerTurn: 4_096, partBytes: 1_048_576 }

/** Starts voters and then learners, and waits until all links are open and all gossip is over. */
export function grow(begin: Begin, size: number, voters = 5, setting: Setting = {}) {
  const script = begin({ ...large, expect: voters, voters, store: 'memory', ...setting })
  countTraffic(script)
  script.startMany(voters, { hasBootstrap: true })
  script.settle(30_000)
  const learners = script.startMany(size - voters, { hasBootstrap: false })
  awaitSessions(script)
  script.run(3_000)
  return { script, learners }
}

/** Counts the marks `datagram`, `dial`, `dial FROM` and `frame FROM TO` for the peers that start from now on. */
export function countTraffic({ simulation }: Script): void {
  const { datagrams, links } = simulation
  const [datagramsOf, linksOf] = [datagrams.port.bind(datagrams), links.port.bind(links)]
  datagrams.port = (process) => ({
    send: (to, bytes) => {
      simulation.count('datagram')
      datagramsOf(process).send(to, bytes)
    },
  })
  links.port = (...given) => {
    const port = linksOf(...given)
    const connect: typeof port.connect = (peer, address) => {
      simulation.count('dial')
      simulation.count(`dial ${given[0].id}`)
      port.connect(peer, address)
    }
    const send: typeof port.send = (peer, bytes) => {
      simulation.count(`frame ${given[0].id} ${peer}`)
      port.send(peer, bytes)
    }
    return { ...port, connect, send }
  }
}

/** Replicas, by default of one host, which start within a second and write nothing. */
export function replicasOf(
  begin: Begin,
  timing: Timing,
  count: number,
  { kind = 'host', ...setting }: Setting & { readonly kind?: 'host' | 'external' } = {},
): Script {
  const calm = { lagMs: 0, hasObserver: false, faultEveryMs: 0, faults: [] }
  const auto = { ...calm, kind, replicas: count } as const
  const script = begin({ ...large, auto, timing, store: 'memory', ...setting })
  const { world, simulation } = script
  const list = new SimulatedList(world, auto)
  simulation.list = list
  simulation.watch(new LeaderLeases(simulation))
  for (let n = 0; n < count; n++) {
    const peer = script.add({ hasBootstrap: true })
    world.after(world.between(0, 1_000), () => {
      list.add(addressAt(peer))
      peer.start()
    })
  }
  return script
}

export function startReplicas(begin: Begin, timing: Timing): { script: Script; readyMs: number } {
  const script = replicasOf(begin, timing, 30)
  shareTwoCores(script)
  awaitSessions(script)
  return { script, readyMs: Math.round(script.now) }
}

/** Also counts the sessions that their holders lose from now on. */
export function shareTwoCores({ world, simulation }: Script, plan = coldStart): void {
  world.processor = new Processor(world, plan)
  simulation.watch({
    onNotice: ({ process }, notice) => {
      if (notice.type === 'mark' && notice.mark === 'evidence-used')
        process.spend(plan.failoverMs ?? 0)
      if (notice.type === 'session' && notice.status === 'expired') simulation.count('session-lost')
    },
  })
}

export function awaitSessions(script: Script, withinMs = 20_000): void {
  const isReady = () => script.peers.every(({ run }) => run?.host.isSessionHeld === true)
  script.check(
    script.simulation.until(isReady, withinMs),
    `all have sessions within ${withinMs} ms`,
  )
}

export function checkUndisturbed(script: Script, elections = 1): void {
  const later = script.marks('won') - elections
  script.check(later === 0, `the first leader stays (${later} more elections)`)
  script.check(script.marks('session-lost') === 0, 'no session was lost')
}
