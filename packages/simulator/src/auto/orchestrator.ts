/**
 * Starts, scales, replaces and disturbs replicas, and keeps their list. A replica is listed before it
 * starts, and every reading is right within the lag or fails.
 */
import { type Address, majority } from '@quorate/kernel'
import type { Plan } from '../faults/plan.ts'
import type { SimulatedPeer } from '../peer.ts'
import { dispatch, type ProcessRun } from '../process-run.ts'
import type { Simulation } from '../simulation.ts'
import { addressOf } from '../world/links.ts'
import type { SimulatedList } from '../world/replica-list.ts'
import { type AutoFaultKind, type AutoPlan, autoFaultKinds } from './plan.ts'
import { Requests, requestKinds } from './requests.ts'

const maxReplicas = 7

/** The faults that make sense for each kind of list. Voters with disks must keep a majority. */
const possible: Record<AutoPlan['kind'] | Plan['store'], readonly AutoFaultKind[] | undefined> = {
  external: undefined,
  memory: autoFaultKinds.filter((kind) => kind !== 'late-disks'),
  host: [
    'scale-up',
    'scale-down',
    'restart',
    'lose-hosts',
    'replace-all',
    'pause',
    ...requestKinds,
  ],
  fixed: ['restart', 'pause', 'suspend', 'partition', ...requestKinds],
  durable: [
    'scale-up',
    'restart',
    'pause',
    'suspend',
    'partition',
    'delist',
    'list-outage',
    'late-disks',
    ...requestKinds,
  ],
}

export class Orchestrator {
  /** The replicas that should be running. */
  readonly replicas = new Set<SimulatedPeer>()
  readonly requests: Requests
  readonly #simulation: Simulation
  readonly #list: SimulatedList
  readonly #plan: AutoPlan
  /** What ends each fault that is still going on. */
  readonly #repairs = new Set<() => void>()
  #isOver = false

  constructor(simulation: Simulation, list: SimulatedList, plan: AutoPlan) {
    this.#simulation = simulation
    this.#list = list
    this.#plan = plan
    this.requests = new Requests(simulation)
  }

  start(): void {
    for (let i = 0; i < this.#plan.replicas; i++) this.add()
    const allowed = [possible[this.#plan.kind], possible[this.#simulation.plan.store]]
    const kinds = this.#plan.faults.filter((kind) =>
      allowed.every((one) => one?.includes(kind) ?? true),
    )
    const { world } = this.#simulation
    const next = () =>
      world.after(world.between(0, 2 * this.#plan.faultEveryMs), () => {
        if (this.#isOver) return
        this.inject(world.pick(kinds))
        next()
      })
    if (kinds.length > 0) next()
  }

  /** Ends all faults, so that the list is right and every listed replica runs. */
  stop(): void {
    this.#isOver = true
    for (const repair of [...this.#repairs]) repair()
  }

  add(): SimulatedPeer {
    const peer = this.#simulation.addPeer(`r${this.#simulation.peers.length + 1}`, true)
    this.replicas.add(peer)
    if (this.#plan.kind !== 'host') this.#list.add(addressAt(peer))
    this.#for(this.#simulation.world.pick([1, 50, 1_500]), () => this.#run(peer))
    return peer
  }

  /** Replaces a majority of the voters at once, unless that would leave none. Returns whether it did. */
  loseMajority(): boolean {
    const ids = this.#simulation.leader()?.voters ?? []
    const voters = [...this.replicas].filter(({ id, run }) => run && ids.includes(id))
    if (voters.length <= majority(ids.length)) return false
    // A recovery waits for every listed address, and an earlier trial may have left a dead one.
    for (const peer of this.#simulation.peers)
      if (peer.run === undefined && this.#list.addresses.includes(addressAt(peer)))
        this.#list.remove(addressAt(peer))
    this.#replace(voters.slice(0, majority(ids.length)), 'power')
    return true
  }

  inject(kind: AutoFaultKind): void {
    const { world, trace } = this.#simulation
    const running = [...this.replicas].filter(({ run }) => run !== undefined)
    const share = world.between(0.2, 1)
    const some = running.filter(() => world.chance(share))
    this.#simulation.count(`fault-auto-${kind}`)
    trace.note('world', kind, () => some.map(({ name }) => name).join(' '))
    switch (kind) {
      case 'scale-up':
        for (let left = world.pick([1, 2, 5]); left > 0 && this.replicas.size < maxReplicas; left--)
          this.add()
        return
      case 'scale-down':
        for (const peer of some.slice(0, this.replicas.size - 1)) this.#remove(peer)
        return
      case 'restart':
        this.#stallObserver()
        return this.#restart(some, running)
      case 'lose-hosts':
        this.#stallObserver()
        return this.#replace(some, world.chance(0.5) ? 'cut' : 'power')
      case 'replace-all':
        this.#stallObserver()
        return this.#replace(running, 'kill')
      case 'pause':
      case 'suspend':
        for (const { run } of some) {
          run?.process[kind]()
          this.#for(15_000, () => run?.process.resume())
        }
        return
      case 'partition':
        return this.#partition(
          some.map(({ machine }) => machine),
          this.#simulation.peers.map(({ machine }) => machine),
        )
      case 'delist':
        for (const peer of some) {
          this.#list.remove(addressAt(peer))
          this.#for(25_000, () => this.#relist(peer))
        }
        return
      case 'hibernate':
        return this.#hibernate(world.chance(0.5) ? running : some)
      case 'late-disks':
        return this.#returnDisksLate(running)
      case 'list-outage':
        for (const { machine } of some) {
          this.#list.outages.add(machine)
          this.#for(world.pick([12_000, 40_000]), () => this.#list.outages.delete(machine))
        }
        return
      default:
        for (const { run } of some.slice(0, 1)) if (run !== undefined) this.requests.send(kind, run)
    }
  }

  #relist(peer: SimulatedPeer): void {
    if (this.replicas.has(peer)) this.#list.add(addressAt(peer))
  }

  /** Suspends and delists replicas, as a platform does with idle machines. Another serves meanwhile. */
  #hibernate(peers: readonly SimulatedPeer[]): void {
    if (this.replicas.size >= maxReplicas) return
    const { world } = this.#simulation
    const runs = peers.flatMap(({ run }) => run ?? [])
    for (const { process } of runs) process.suspend()
    for (const peer of peers) this.#list.remove(addressAt(peer))
    const substitute = this.add()
    // The others may have been scaled down meanwhile, and a run needs one replica.
    if (world.chance(0.5))
      this.#for(30_000, () => this.replicas.size > 1 && this.#remove(substitute))
    this.#for(45_000, () => {
      for (const peer of peers) this.#relist(peer)
      for (const { process } of runs) process.resume()
    })
  }

  /** All machines are lost, and a replica with an empty disk starts before the others' disks return. */
  #returnDisksLate(peers: readonly SimulatedPeer[]): void {
    if (this.replicas.size >= maxReplicas || peers.length < this.replicas.size) return
    const pending = this.#simulation.world.pick([0, peers.length])
    for (const peer of peers) {
      this.#kill(peer, true)
      this.#list.remove(addressAt(peer))
    }
    this.#list.pending += pending
    this.add()
    this.#for(40_000, () => {
      this.#list.pending -= pending
      for (const peer of peers) {
        this.#relist(peer)
        this.#run(peer)
      }
    })
  }

  /** A stalled observer keeps its session, and cannot tell new replicas of its cluster. */
  #stallObserver(): void {
    const run = this.#observerByChance()
    if (run === undefined) return
    run.process.pause()
    this.#for(15_000, () => run.process.resume())
  }

  #observerByChance(): ProcessRun | undefined {
    const run = this.#simulation.runs().find(({ hasBootstrap }) => !hasBootstrap)
    return run !== undefined && this.#simulation.world.chance(0.5) ? run : undefined
  }

  #run(peer: SimulatedPeer): void {
    if (!this.replicas.has(peer) || peer.run !== undefined) return
    if (this.#plan.kind === 'host') this.#list.add(addressAt(peer))
    peer.start()
  }

  #kill(peer: SimulatedPeer, losesPower = false): void {
    if (this.#simulation.plan.hasExits && !losesPower && peer.run?.process.isRunning)
      peer.exit(peer.machine % 2 === 0 ? 'writing' : 'writing-in-worker')
    peer.crash({ losesPower })
    if (this.#plan.kind === 'host') this.#list.remove(addressAt(peer))
  }

  #restart(some: readonly SimulatedPeer[], running: readonly SimulatedPeer[]): void {
    // If every disk refuses connections, a replica with an empty one rightly bootstraps.
    const isDurable = this.#simulation.plan.store === 'durable'
    const kept = isDurable ? running.find(({ voters }) => voters !== undefined) : undefined
    for (const peer of some.filter((one) => one !== kept)) {
      this.#kill(peer)
      this.#for(this.#simulation.world.pick([20, 3_000]), () => this.#run(peer))
    }
  }

  /**
   * Removes a replica, which gets a moment to stop gracefully in half of the cases. A list without lag
   * shows it as marked for deletion meanwhile, as that of Kubernetes does.
   */
  #remove(peer: SimulatedPeer): void {
    const { world } = this.#simulation
    const { run } = peer
    this.replicas.delete(peer)
    if (this.#plan.lagMs === 0) this.#list.ending.add(addressAt(peer))
    if (world.chance(0.5) && run !== undefined) dispatch(run, { type: 'leave', retires: true })
    this.#for(2_000, () => {
      this.#kill(peer)
      this.#list.remove(addressAt(peer))
    })
  }

  /**
   * With `cut`, the old replicas keep running behind a partition after they were delisted. The
   * observer may be on their side for a while.
   */
  #replace(peers: readonly SimulatedPeer[], how: 'kill' | 'power' | 'cut'): void {
    const { topology, world } = this.#simulation
    const isOnHost = this.#plan.kind === 'host'
    const isCut = how === 'cut' && !isOnHost
    const observer = isCut ? this.#observerByChance() : undefined
    const lost = [...peers, ...(observer ? [observer] : [])].map(({ machine }) => machine)
    const others = Array.from({ length: 200 }, (_, i) => i).filter((i) => !lost.includes(i))
    if (observer !== undefined) this.#partition([observer.machine], others)
    for (const peer of peers) {
      this.replicas.delete(peer)
      if (isCut) {
        topology.partition([[peer.machine], others])
        if (world.chance(0.5)) this.#list.outages.add(peer.machine)
        this.#for(40_000, () => peer.crash({ losesPower: true }))
      } else this.#kill(peer, how === 'power' && !isOnHost)
      this.#for(world.pick([1, 3_000]), () => {
        this.#list.remove(addressAt(peer))
        this.add()
      })
    }
  }

  #partition(machines: readonly number[], others: readonly number[]): void {
    const { topology } = this.#simulation
    const pairs = machines.flatMap((a) =>
      others.filter((b) => !machines.includes(b)).map((b) => [a, b] as const),
    )
    for (const [a, b] of pairs) topology.partition([[a], [b]])
    this.#for(25_000, () => {
      for (const [a, b] of pairs) {
        topology.heal(a, b)
        topology.heal(b, a)
      }
    })
  }

  /** Runs `repair` within `maxMs`, or when the faults end. */
  #for(maxMs: number, repair: () => unknown): void {
    const { world } = this.#simulation
    const once = () => void (this.#repairs.delete(once) && repair())
    this.#repairs.add(once)
    if (this.#isOver) once()
    else world.after(world.between(0, maxMs), once)
  }
}

/** Automatic replicas keep their port. */
export function addressAt({ machine }: SimulatedPeer): Address {
  return addressOf(machine, 7_000)
}
