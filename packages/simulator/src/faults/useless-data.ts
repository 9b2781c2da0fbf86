/**
 * The last phase of some seeds on a LAN: one device starts from an image that was taken during the faults,
 * or a new one starts a cluster out of reach. Either must end up in the cluster, under packet loss.
 */
import { LeaderLeases } from '../checkers/raft/leader-leases.ts'
import { Rejoins } from '../checkers/rejoins.ts'
import { Yields } from '../checkers/yields.ts'
import type { DiskImage, SimulatedPeer } from '../peer.ts'
import { dispatch } from '../process-run.ts'
import type { Simulation } from '../simulation.ts'
import { calm } from '../world/topology.ts'
import { bounds } from './plan.ts'

export class UselessData {
  readonly #simulation: Simulation
  readonly #images = new Map<SimulatedPeer, DiskImage>()
  /** It has to know of the devices that are down by the last phase. */
  readonly #yields: Yields

  constructor(simulation: Simulation) {
    this.#simulation = simulation
    this.#yields = new Yields(simulation)
    simulation.watch(this.#yields)
    const { world, plan } = simulation
    world.after(world.between(2_000, plan.safetyMs), () => {
      for (const peer of simulation.peers) {
        if (peer.voters !== undefined) this.#images.set(peer, peer.takeImage())
      }
    })
  }

  run(): void {
    const simulation = this.#simulation
    const { world, topology } = simulation
    // The other checkers have given their verdicts. They assume one cluster, and disks that keep their data.
    simulation.unwatchAll(['E3', 'R1', 'R2', 'R3', 'V1'])
    simulation.watch(new LeaderLeases(simulation), new Rejoins(simulation), this.#yields)
    const spare = [...this.#images].filter(
      ([peer, { id }]) => id === peer.id && this.#isSpare(peer),
    )
    const peer =
      spare.length > 0 && world.chance(0.6) ? this.#restore(...world.pick(spare)) : this.#flash()
    topology.weather = { ...calm, loss: world.between(0, 0.1) }
    const hasJoined = () => peer.setAside.length > 0 && peer.run?.host.isSessionHeld === true
    const adviceOf = () => /quorate keep (\w+)/.exec(peer.run?.host.cluster.waitReason ?? '')?.[1]
    simulation.until(() => hasJoined() || adviceOf() !== undefined, bounds.livenessMs)
    const cluster = adviceOf()
    if (cluster !== undefined && peer.run !== undefined) {
      simulation.keptClusters.add(cluster)
      dispatch(peer.run, { type: 'keep-cluster', cluster })
    }
    if (simulation.until(hasJoined, cluster === undefined ? 0 : bounds.livenessMs)) return
    simulation.report('V1', `${peer.name} has not rejoined within ${bounds.livenessMs} ms`)
  }

  /** Whether the peer runs, and the others have a majority without it. */
  #isSpare({ run, voters = [] }: SimulatedPeer): boolean {
    const others = this.#simulation.runs().filter((one) => one !== run && voters.includes(one.id))
    return run !== undefined && 2 * others.length > voters.length
  }

  #restore(peer: SimulatedPeer, image: DiskImage): SimulatedPeer {
    const { world } = this.#simulation
    this.#note('old-image', peer)
    // Only a run that the image does not know leaves a trace of it in the log.
    peer.crash()
    this.#awaitSession(peer)
    world.runUntil(world.now + 500)
    peer.crash({ losesPower: true })
    peer.restoreImage(image)
    world.runUntil(world.now + world.between(0, 8_000))
    peer.start()
    return peer
  }

  #flash(): SimulatedPeer {
    const { world, topology, peers } = this.#simulation
    const peer = this.#simulation.addPeer('flashed', true)
    this.#note('mistaken-first', peer)
    peer.setup = { ...peer.setup, expect: 1 }
    for (const { machine } of peers) {
      topology.cut(machine, peer.machine)
      topology.cut(peer.machine, machine)
    }
    this.#awaitSession(peer)
    const operation = { type: 'set', path: '/till', value: Uint8Array.of(1) } as const
    if (peer.run !== undefined && world.chance(0.5))
      dispatch(peer.run, { type: 'operate', operations: [{ id: -1, operation }] })
    world.runUntil(world.now + world.between(0, 5_000))
    topology.healAll()
    return peer
  }

  #awaitSession(peer: SimulatedPeer): void {
    const { host } = peer.start()
    this.#simulation.until(() => host.isSessionHeld, bounds.livenessMs)
  }

  #note(fault: string, { name }: SimulatedPeer): void {
    this.#simulation.count(`fault-${fault}`)
    this.#simulation.trace.note('world', fault, () => name)
  }
}
