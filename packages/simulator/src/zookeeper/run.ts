/** Runs ZooKeeper's clients against three peers under faults, and then checks that all recover. */
import { LeaseEnds } from '../checkers/zookeeper/lease-ends.ts'
import type { Simulation } from '../simulation.ts'
import { Client } from './client.ts'
import { Gateways } from './gateways.ts'
import type { ZooKeeperPlan } from './plan.ts'
import { keepRestoring } from './restores.ts'

/** Covers the longest fault, the longest silence of a client, and a new session. */
const healingMs = 16_000

/** Returns the number of replies. */
export function runZooKeeper(simulation: Simulation, plan: ZooKeeperPlan): number {
  const { world } = simulation
  const { safetyMs, peers } = simulation.plan
  const leases = new LeaseEnds(simulation)
  const gateways = new Gateways(simulation, leases)
  simulation.watch(leases, gateways)
  for (let i = 1; i <= peers; i++) simulation.addPeer(`p${i}`, true).start()
  const paths = Array.from({ length: plan.clients }, (_, i) => `/client-${i}`)
  const clients = paths.map((path) => new Client({ simulation, gateways, leases, paths }, path))
  for (const client of clients) world.after(500, () => client.act())
  world.after(world.between(500, safetyMs / 3), () => keepRestoring(simulation))
  for (let at = 2_000; at < safetyMs; at += world.between(0, 2 * plan.faultEveryMs)) {
    world.at(at, () => injectFault(simulation))
  }
  world.runUntil(safetyMs)
  for (const client of clients) client.isErratic = false
  world.runUntil(safetyMs + healingMs)
  if (clients.some(({ wroteAt }) => wroteAt < world.now - 3_000)) {
    simulation.report('V1', 'a ZooKeeper client cannot write, although the faults have ended')
  }
  compareCopies(simulation)
  return clients.reduce((sum, { replies }) => sum + replies, 0)
}

function injectFault(simulation: Simulation): void {
  const { world, topology, peers } = simulation
  const peer = world.pick(peers)
  const process = peer.run?.process
  if (process?.isRunning !== true) return
  const kind = world.pick(['crash', 'pause', 'suspend', 'isolate'] as const)
  const forMs = world.between(50, 4_000)
  simulation.count(`fault-${kind}`)
  simulation.trace.note(peer.name, kind, () => `for ${forMs.toFixed(0)} ms`)
  if (kind === 'crash') {
    peer.crash()
    world.after(forMs, () => peer.start())
  } else if (kind === 'isolate') {
    const others = peers.filter((other) => other !== peer).map(({ machine }) => machine)
    topology.partition([[peer.machine], others])
    world.after(forMs, () => topology.healAll())
  } else {
    process[kind]()
    world.after(forMs, () => process.resume())
  }
}

/** Some copies have restarted or installed a snapshot, so this covers the records and leases in it. */
function compareCopies(simulation: Simulation): void {
  const states = simulation.runs().map(({ host }) => host.cluster.state)
  const isLevel = () => new Set(states.map(({ appliedIndex }) => appliedIndex)).size === 1
  const until = simulation.world.now + 2_000
  while (!isLevel() && simulation.world.step(until)) {}
  if (new Set(states.map((state) => state.digest().join())).size > 1) {
    simulation.report('L3', 'the copies differ at the end of the run')
  }
}
