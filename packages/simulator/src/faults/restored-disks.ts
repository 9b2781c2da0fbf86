/**
 * The last phase of some seeds: any number of disks go back to images, while the other peers stay on,
 * are cut off or start late. The cluster need not work afterwards, but no peer may differ in silence.
 */
import { Histories } from '../checkers/raft/histories.ts'
import type { DiskImage, SimulatedPeer } from '../peer.ts'
import type { Simulation } from '../simulation.ts'
import { calm } from '../world/topology.ts'

export function restoreDisks(simulation: Simulation): void {
  const { world, topology } = simulation
  const histories = new Histories(simulation)
  const peers = simulation.peers.filter(({ run }) => run !== undefined)
  const write = (forMs: number): void => {
    const until = world.now + forMs
    while (world.now < until && !world.isStopped) {
      const runs = simulation.runs().filter(({ host }) => host.isSessionHeld)
      if (runs.length > 0) histories.write(world.pick(runs))
      world.runUntil(world.now + world.between(0, 200))
    }
  }

  // Histories diverge only if a majority goes back while a peer with later writes is away. Independent
  // draws rarely give that, so half of the runs restore all disks but one, and cut off that peer.
  const absent = world.chance(0.5) ? world.pick(peers) : undefined
  const share = absent === undefined ? world.between(0.3, 1) : 1
  const images = new Map<SimulatedPeer, DiskImage>()
  for (const peer of peers) {
    if (peer !== absent && world.chance(share)) images.set(peer, peer.takeImage())
    if (world.chance(0.2)) write(300)
  }
  write(world.between(0, 2_000))
  while (world.chance(0.4)) {
    const peer = simulation.leader() ?? world.pick(peers)
    peer.crash()
    peer.start()
    write(1_500)
  }

  simulation.count(
    simulation.plan.isOnLan ? 'disks-restored-on-lan' : 'disks-restored',
    images.size,
  )
  simulation.trace.note('world', 'restore', () => [...images.keys()].map(({ name }) => name).join())
  for (const peer of peers) {
    const image = images.get(peer)
    const staysOn = image === undefined && world.chance(0.4)
    if (peer === absent || (staysOn && world.chance(0.5))) isolate(simulation, peer)
    if (staysOn) continue
    peer.crash({ losesPower: true })
    if (image !== undefined) peer.restoreImage(image)
    world.after(world.between(0, image === undefined ? 6_000 : 1_000), () => peer.start())
  }
  topology.weather = { ...calm, loss: world.between(0, 0.05) }
  write(6_000)
  topology.healAll()
  topology.weather = calm
  write(2_000)

  const versions = (): Set<string> => {
    const serving = simulation.runs().filter(({ host }) => host.isSessionHeld)
    return new Set(serving.map((run) => histories.keysOf(run).join()))
  }
  if (simulation.until(() => versions().size <= 1, 20_000)) return
  simulation.report('L5', `the peers with a session hold ${versions().size} different sets of keys`)
}

function isolate({ topology, peers }: Simulation, { machine }: SimulatedPeer): void {
  for (const other of peers) {
    topology.cut(machine, other.machine)
    topology.cut(other.machine, machine)
  }
}
