/**
 * A simulated peer across all its process runs. The machine and the disk survive a crash, and so
 * does the identity if the disk is durable.
 */

import { type ClusterNotice, Host, type RejoinCause } from '@quorate/cluster'
import {
  type Address,
  type Boot,
  type PeerId,
  type Ports,
  QuorateError,
  type RejoinRequest,
  seededRandom,
} from '@quorate/kernel'
import { defaultLimits, ReplicatedState } from '@quorate/replicated-state'
import type { Environment } from './environment.ts'
import { trustsClosedPorts } from './faults/plan.ts'
import { formerFeatures, futureFeatures, type PeerSetup } from './faults/presets.ts'
import type { ProcessRun } from './process-run.ts'
import type { Handle } from './world/datagrams.ts'
import { type DiskKind, SimulatedDisk } from './world/disk.ts'
import { SimulatedLan } from './world/lan.ts'
import { addressOf } from './world/links.ts'
import { SimulatedProber } from './world/probes.ts'
import { SimulatedProcess } from './world/process.ts'
import { type SimulatedList, wallBaseMs } from './world/replica-list.ts'

/** A process that is writing does so until it has ended. A peer in a worker sends no notice. */
export type ExitKind = 'idle' | 'writing' | 'writing-in-worker'

export interface PeerOptions {
  readonly simulation: Environment
  readonly name: string
  readonly machine: number
  readonly cluster: string
  readonly hasBootstrap: boolean
  readonly priority: number
  readonly setup: PeerSetup
}

/** A copy of a peer's whole disk. */
export interface DiskImage {
  readonly id: PeerId
  readonly boots: number
  readonly disk: SimulatedDisk
}

export class SimulatedPeer {
  readonly name: string
  readonly machine: number
  readonly #options: PeerOptions
  readonly #simulation: Environment
  #disk: SimulatedDisk
  #id: PeerId
  #port = 7_000
  #boots = 0
  #runCount = 0
  #deliver: Handle = () => {}
  #currentRun: ProcessRun | undefined
  /** The latest run that has given up its log. The checkers no longer look at its steps. */
  #rejoiningRun: ProcessRun | undefined
  /** Whether its stored data cannot be read. */
  isDamaged = false
  /** Whether its disk was restored from an image. */
  isOldImage = false
  /** Whether one of its disks has ever gone back, lost synced writes or been cloned. */
  hasUnsoundDisk = false
  /** The message of the last `ERR_QUORATE_DIVERGED` that has stopped it. */
  divergedText: string | undefined
  /** The identities whose data it has set aside, oldest first. */
  readonly setAside: { readonly id: PeerId; readonly cause: RejoinCause }[] = []
  /** The host name of its next process run. @default its name */
  hostName: string | undefined
  /** The current latency range of disk writes. */
  diskLatencyMs: readonly [number, number] = [0.05, 1]
  /** A disk write that begins before this instant waits for it. */
  diskStalledUntil = 0
  /** The list of a peer with `expect`. */
  seeds: SimulatedList | undefined
  /** How far the wall clock of the next process run is off. @default up to 1,000 s */
  wallErrorMs: number | undefined
  /** The options and the release of the next process run. */
  setup: PeerSetup
  /** The `allow` option of its next run. */
  allow: readonly PeerId[] | undefined

  constructor(options: PeerOptions) {
    this.setup = options.setup
    this.#options = options
    this.#simulation = options.simulation
    this.name = options.name
    this.machine = options.machine
    this.#id = this.#newId()
    this.#disk = this.#newDisk()
  }

  /** Whether its disk is full. Writes to a full disk wait. */
  set isDiskFull(isFull: boolean) {
    this.#disk.isFull = isFull
  }

  /** The current process run; undefined while the peer is down. */
  get run(): ProcessRun | undefined {
    return this.#currentRun
  }

  /** The identity of the current or last process run. */
  get id(): PeerId {
    return this.#id
  }

  get priority(): number {
    return this.#options.priority
  }

  get zone(): string | undefined {
    const { zones = [] } = this.#simulation.plan
    return zones[(this.machine - 1) % zones.length] || undefined
  }

  get runs(): number {
    return this.#runCount
  }

  /** The voters that the running peer knows, or those that it will restore from its disk. */
  get voters(): readonly PeerId[] | undefined {
    const state = this.#currentRun?.host.cluster.state ?? this.restoredState()
    return state.configuration?.voters
  }

  /** Starts the peer from the contents of its disk, if any. */
  start(): ProcessRun {
    if (this.#currentRun !== undefined) throw new Error(`${this.name} is already running`)
    const { plan, topology, trace, list } = this.#simulation
    topology.lighten(this.machine)
    const isReturn = this.#runCount > 0
    const isOfMemory = isReturn && plan.store === 'memory'
    if (isOfMemory || this.isDamaged) this.#resetIdentity()
    else if (isReturn && plan.isMoving && list === undefined) this.move()
    const process = this.#newProcess()
    const { boot } = process
    const hasBootstrap = this.#options.hasBootstrap && (!isOfMemory || list !== undefined)
    trace.note(this.name, 'start', () => `${this.#id} boot ${boot.counter} at ${process.address}`)
    const run = this.#newRun(process, hasBootstrap)
    this.#currentRun = run
    this.#simulation.began(run)
    process.arrive('stream', () => run.host.start())
    return run
  }

  /**
   * Runs the `exit` listener of `releaseOnExit`. The process stays in later listeners until `crash`,
   * where it may still ask what it holds.
   */
  exit(kind: ExitKind): void {
    if (this.#currentRun === undefined) throw new Error(`${this.name} is not running`)
    const { host, process } = this.#currentRun
    this.#simulation.trace.note(this.name, 'exit', () => kind)
    if (kind !== 'idle') this.#simulation.exitsWhileWriting(this.#currentRun)
    host.exit()
    process.pause()
    if (kind !== 'writing-in-worker') host.announceExit()
  }

  /** Kills the process at once. Its kernel keeps running unless the machine loses power. */
  crash({ losesPower = false, losesWrites = false } = {}): void {
    const run = this.#currentRun
    if (run === undefined) return
    const { topology, trace } = this.#simulation
    trace.note(this.name, losesPower ? 'power-off' : 'crash')
    if (losesPower) topology.darken(this.machine)
    run.process.kill()
    run.host.stop()
    this.#closeSockets(run.process, losesPower)
    if (this.#disk.crash(losesWrites)) this.#simulation.count('writes-torn')
    this.#currentRun = undefined
    this.#simulation.ended(run)
  }

  /**
   * Erases the identity, votes and log. The peer next starts as a new peer with the same options.
   */
  loseDisk(): void {
    if (this.#currentRun !== undefined)
      throw new Error(`${this.name} is still running; crash it before erasing its disk`)
    const lost = this.#id
    this.#resetIdentity()
    this.#simulation.lostDisk(lost)
  }

  /**
   * Returns a peer on another machine with a copy of this one's disk. The checkers see only its effect
   * on other peers, because they assume one process for each identity. It exits if it finds the original.
   */
  clone(machine: number): SimulatedPeer {
    const outer = this.#simulation
    const ignore = () => {}
    const noticed: Environment['noticed'] = (run, notice) => {
      if (notice.type !== 'fatal') return
      const { error } = notice
      if (error instanceof QuorateError && error.code === 'ERR_QUORATE_IDENTITY') {
        outer.world.after(0, () => clone.crash())
      } else outer.noticed(run, notice)
    }
    const hooks = { began: ignore, ended: ignore, stepped: ignore, recorded: ignore, noticed }
    const simulation: Environment = Object.assign(Object.create(outer), hooks)
    const name = `${this.name}-clone`
    const clone = new SimulatedPeer({ ...this.#options, simulation, name, machine })
    this.hasUnsoundDisk = true
    clone.#id = this.#id
    clone.#boots = this.#boots
    clone.#disk.copyFrom(this.#disk)
    return clone
  }

  /** Makes the next process run start without the last entries that this one stored. */
  loseLastEntries(count: number): void {
    if (this.#currentRun !== undefined)
      throw new Error(`${this.name} is still running; crash it before damaging its disk`)
    this.#disk.loseLastEntries(count)
    this.hasUnsoundDisk = true
  }

  /** Changes a stored value for the next process run. */
  editValue(name: string, edit: (bytes: Uint8Array) => Uint8Array): void {
    this.#disk.editValue(name, edit)
  }

  /** Corrupts its data. Each later run has a temporary identity, until one has set the data aside. */
  damageDisk(): void {
    this.loseDisk()
    this.isDamaged = true
  }

  takeImage(): DiskImage {
    const disk = this.#newDisk()
    disk.copyFrom(this.#disk)
    return { id: this.#id, boots: this.#boots, disk }
  }

  /** Replaces its disk by an image, which can be restored only once. */
  restoreImage({ id, boots, disk }: DiskImage): void {
    if (this.#currentRun !== undefined)
      throw new Error(`${this.name} is still running; crash it before restoring its disk`)
    this.#id = id
    this.#boots = boots
    this.#disk = disk
    this.isOldImage = this.hasUnsoundDisk = true
  }

  /** Makes the next process run listen on another port, like a peer without a fixed port. */
  move(): void {
    if (this.#currentRun !== undefined)
      throw new Error(`${this.name} is still running; crash it before moving it`)
    this.#port++
  }

  /**
   * Moves the running process to a new address, or to `to`, which another peer gives up. `isSilent`: the
   * machine has lost the old address, so that it cannot close the links to it.
   */
  changeAddress({ to, isSilent = true }: { to?: Address; isSilent?: boolean } = {}): void {
    const run = this.#currentRun
    if (run === undefined) throw new Error(`${this.name} is down; use move() instead`)
    const { topology, links, discovery, trace } = this.#simulation
    const { process, host } = run
    // A restart never returns to the old address, which may belong to another peer by then.
    const unused = addressOf(this.machine, ++this.#port)
    process.arrive('stream', () => {
      const address = to ?? unused
      const held = host.holding
      trace.note(this.name, 'moved', () => address)
      topology.unlisten(process)
      process.address = address
      topology.listen(process)
      links.moved(process, isSilent)
      this.#deliver({ type: 'moved', address })
      discovery.moved(process, this.#deliver)
      this.#simulation.moved(run, held)
    })
  }

  /** Tells the running process that its machine has no network. */
  reportOffline(): void {
    this.#currentRun?.process.arrive('stream', () => this.#deliver({ type: 'offline' }))
  }

  #closeSockets(process: SimulatedProcess, losesPower = false): void {
    const { topology, datagrams, links, lifelines, gossip } = this.#simulation
    topology.unlisten(process)
    datagrams.close(process)
    links.close(process, { losesPower })
    lifelines.close(process, { losesPower })
    gossip.close(process)
  }

  /**
   * Sets the data aside, and turns `ports` into those of a new identity. The checkers assume one
   * identity for each process run, so a new run takes over the host. A crash may come at any step.
   */
  #rejoin(ports: Ports, request: RejoinRequest, done: () => void): void {
    const { world } = this.#simulation
    const run = this.#currentRun as ProcessRun
    const next = (step: () => void) =>
      world.after(world.between(1, 30), () => run.process.arrive('disk', step))
    this.#rejoiningRun = run
    this.#closeSockets(run.process)
    this.#disk.crash()
    const restart = () => {
      run.process.kill()
      this.#currentRun = undefined
      this.#simulation.ended(run)
      const process = this.#newProcess()
      Object.defineProperties(ports, Object.getOwnPropertyDescriptors(this.#ports(process)))
      Object.assign(ports, { rejoined: request })
      const { id } = process
      this.#currentRun = { ...run, id, number: this.#runCount, process, startedAt: world.now }
      process.arrive('disk', done)
    }
    next(() => {
      const port = this.#port
      this.isDamaged = false
      this.#resetIdentity()
      this.#port = port
      next(restart)
    })
  }

  #resetIdentity(): void {
    this.isOldImage = false
    this.#id = this.#newId()
    this.#boots = 0
    this.#disk = this.#newDisk()
    const { world, list } = this.#simulation
    if (list === undefined && world.chance(0.5)) this.#port++
  }

  /** Returns what a restart would find on its disk. */
  restoredState(): ReplicatedState {
    const { timing } = this.#simulation.plan
    const boot: Boot = { counter: this.#boots + 1, nonce: '' }
    const restored = this.#disk.stored()
    return new ReplicatedState({ id: this.#id, boot, timing, random: seededRandom(0), restored })
  }

  #newRun(process: SimulatedProcess, hasBootstrap: boolean): ProcessRun {
    const { plan, world, list } = this.#simulation
    const expect = this.setup.expect ?? (list === undefined ? plan.expect : undefined)
    const bootstrap = expect === undefined ? 'auto' : { expect }
    const { timing, isEarlier = false, lacksTokenScale = false } = this.setup
    this.setup = { timing }
    let run: ProcessRun | undefined
    const ports = this.#ports(process)
    const rejoin: Ports['rejoin'] = (request, done) => this.#rejoin(ports, request, done)
    const host = new Host(
      Object.assign(ports, plan.isOnLan && { rejoin }),
      {
        cluster: this.#options.cluster,
        name: this.name,
        hostName: this.hostName,
        timing,
        ...(!isEarlier && { features: futureFeatures }),
        ...(lacksTokenScale && { features: formerFeatures }),
        voters: plan.voters,
        algorithm: plan.algorithm,
        priority: this.#options.priority,
        zone: this.zone,
        allow: this.allow,
        limits: { ...defaultLimits, storeBytes: plan.storeBytes },
        bootstrap: hasBootstrap ? bootstrap : undefined,
        compaction: {
          keptEntries: plan.keepEntries,
          keptBytes: 16 * 1_024 * 1_024,
          keysPerTurn: plan.keysPerTurn,
          deletedKeysPerTurn: plan.deletedKeysPerTurn,
          partBytes: plan.partBytes,
          retoldEntries: plan.reemittedEntries,
        },
      },
      (notice) => {
        if (run === undefined) return
        if (notice.type === 'rejoining') this.setAside.push({ id: run.id, cause: notice.cause })
        if (notice.type === 'rejoined') {
          run = this.#currentRun as ProcessRun
          this.#simulation.began(run)
        }
        if (isEarlier && isRefusedOutsider(run, notice)) this.#upgrade(run)
        else if (hasDiverged(notice)) this.#stop(run, notice.error)
        else this.#simulation.noticed(run, notice)
      },
    )
    run = {
      name: this.name,
      machine: this.machine,
      number: this.#runCount,
      id: this.#id,
      process,
      host,
      startedAt: world.now,
      hasBootstrap,
      lacksTokenScale,
    }
    return run
  }

  /** Ends a peer that has met a leader of another history. L6 judges whether it had a cause. */
  #stop(run: ProcessRun, { message }: QuorateError): void {
    this.divergedText = message
    this.#simulation.count('diverged-peer-stopped')
    this.#simulation.world.after(0, () => {
      if (this.#currentRun === run) this.crash()
    })
  }

  /** Restarts a peer that has stopped for lack of a feature, as its operator would. */
  #upgrade(run: ProcessRun): void {
    this.#simulation.count('earlier-release-refused')
    this.#simulation.world.after(0, () => {
      if (this.#currentRun !== run) return
      this.crash()
      this.start()
    })
  }

  #ports(process: SimulatedProcess): Ports {
    const { plan, world, topology, datagrams, links, gossip, discovery, list } = this.#simulation
    const { lifelines } = this.#simulation
    const warn = () => this.#simulation.count('lifeline-warning')
    let deliver: Handle = () => {}
    const prober = new SimulatedProber(world, topology, process, trustsClosedPorts(plan))
    const changeAddress = () => this.changeAddress()
    const site = { world, topology, datagrams, process, changeAddress }
    const lan = plan.isOnLan ? new SimulatedLan(site) : undefined
    return {
      id: process.id,
      boot: process.boot,
      get address() {
        return process.address
      },
      isForwarded: plan.isForwarded,
      isOnLan: plan.isOnLan,
      lan,
      clock: process.clock,
      random: world.fork(),
      datagrams: datagrams.port(process),
      streams: links.port(process),
      lifelines: plan.hasLifelines ? lifelines.port(process, warn) : undefined,
      prober,
      mayBeFound: this.seeds?.registry === undefined,
      list: (list ?? this.seeds)?.port(process, (input) => deliver(input)),
      registerJoiner: () => void list?.joiners.add(process.address),
      gossip: plan.hasPubsub ? gossip.port(process) : undefined,
      storage: (this.isDamaged ? this.#newDisk('memory') : this.#disk).open(process),
      stored: this.#disk.stored(),
      damage: this.isDamaged ? new Error('the disk is damaged') : undefined,
      open: (handle, isKnown) => {
        deliver = handle
        this.#deliver = handle
        lan?.open(handle)
        topology.listen(process)
        datagrams.open(process, handle)
        links.open(process, handle)
        lifelines.open(process, handle)
        prober.open(handle)
        gossip.open(process, handle)
        discovery.open(process, handle, isKnown)
      },
      close: () => Promise.resolve(),
    }
  }

  #newProcess(): SimulatedProcess {
    const boot: Boot = { counter: ++this.#boots, nonce: `${this.name}-${++this.#runCount}` }
    const { world, plan } = this.#simulation
    const { driftBound } = plan.timing
    return new SimulatedProcess({
      world,
      id: this.#id,
      boot,
      address: addressOf(this.machine, this.#port),
      machine: this.machine,
      cluster: this.#options.cluster,
      clockStart: world.between(1_000, 1_000_000),
      clockRate: world.between(1 - driftBound, 1 + driftBound),
      wallOffset: wallBaseMs + (this.wallErrorMs ?? world.between(-1_000_000, 1_000_000)),
      stepped: (process) => {
        const run = this.#currentRun
        if (run?.process === process && run !== this.#rejoiningRun) this.#simulation.stepped(run)
      },
    })
  }

  #newDisk(kind: DiskKind = this.#simulation.plan.store): SimulatedDisk {
    const { world } = this.#simulation
    return new SimulatedDisk({
      world,
      kind,
      latencyMs: () =>
        Math.max(0, this.diskStalledUntil - world.now) + world.between(...this.diskLatencyMs),
      observe: (records, isDurable) => {
        if (this.#currentRun !== undefined)
          this.#simulation.recorded(this.#currentRun, records, isDurable)
      },
    })
  }

  /** Returns a random id, so that the order of ids differs between seeds. */
  #newId(): PeerId {
    const digits = Math.floor(this.#simulation.world.between(0, 0x10000))
    return `${digits.toString(16).padStart(4, '0')}-${this.name}.${this.#runCount + 1}`
  }
}

function hasDiverged(notice: ClusterNotice): notice is ClusterNotice & { error: QuorateError } {
  if (notice.type !== 'fatal' || !(notice.error instanceof QuorateError)) return false
  return notice.error.code === 'ERR_QUORATE_DIVERGED'
}

/** Whether the peer stops for the cluster's settings, and is no voter. A voter must never be refused. */
function isRefusedOutsider({ id, host }: ProcessRun, notice: ClusterNotice): boolean {
  if (notice.type !== 'fatal' || !(notice.error instanceof QuorateError)) return false
  const isVoter = host.cluster.state.configuration?.voters.includes(id) === true
  return notice.error.code === 'ERR_QUORATE_SETTINGS' && !isVoter
}
