/**
 * The safety phase: injects the faults of the plan at random, often at the leader. It limits the
 * damage to what the cluster must survive. For example, it never kills more than a minority of
 * memory voters.
 */
import { majority, type PeerId } from '@quorate/kernel'
import type { SimulatedPeer } from '../peer.ts'
import { dispatch, type ProcessRun } from '../process-run.ts'
import type { Simulation } from '../simulation.ts'
import type { Workload } from '../workload/workload.ts'
import { calm, type Weather } from '../world/topology.ts'
import type { FaultKind } from './plan.ts'
import { drawChange } from './reconfiguration.ts'
import { Tearing } from './torn-writes.ts'

/** How long devices may need to leave the guest Wi-Fi: the longest pause of a search, and a patient move. */
const returnMs = 20_000

export class Faults {
  readonly #simulation: Simulation
  readonly #workload: Workload
  readonly #tearing: Tearing
  #isOver = false
  /** Process runs that are leaving or exiting. They end soon afterwards. */
  readonly #leaving = new Set<ProcessRun>()
  /** The last time at which a fault worse than light packet loss was active. */
  #lastSevereFaultAt = 0
  /** The reboots of the switch from which devices may not have returned yet. */
  #reboots = 0

  constructor(simulation: Simulation, workload: Workload) {
    this.#simulation = simulation
    this.#workload = workload
    this.#tearing = new Tearing(simulation, (peer) => {
      if (this.#isOver) return
      this.#happened('torn-write', () => peer.name)
      this.#crash(simulation.world.chance(0.5), peer)
    })
  }

  /** How long nothing has happened that could make a live member look dead. */
  get gentleForMs(): number {
    const { world, topology, peers } = this.#simulation
    const isSevere =
      topology.hasCuts() ||
      this.#reboots > 0 ||
      topology.weather.loss > 0.05 ||
      topology.weather.tailMs > 50 ||
      topology.queueMs > 50 ||
      peers.some(({ run }) => run?.process.isPaused)
    if (isSevere) this.#lastSevereFaultAt = world.now
    return world.now - this.#lastSevereFaultAt
  }

  start(): void {
    this.#simulation.watch(this.#tearing, {
      onNotice: (run, { type }) => {
        if (type === 'left' && this.#simulation.plan.endsAtOnce) this.#endAtOnce(run)
      },
    })
    for (const kind of this.#simulation.plan.faultEveryMs.keys()) this.#plan(kind)
  }

  /** Ends all faults and restarts the peers that are down. In some seeds a minority stays down. */
  stop(): void {
    const { world, topology, peers, trace } = this.#simulation
    this.#isOver = true
    this.#noteSevereFault()
    trace.note('world', 'faults-over')
    topology.weather = calm
    topology.clearSlow()
    topology.clearBandwidthLimits()
    topology.healAll()
    for (const peer of peers) {
      peer.diskLatencyMs = [0.05, 1]
      peer.isDiskFull = false
      peer.run?.process.resume()
      if (peer.run !== undefined && this.#leaving.has(peer.run)) peer.crash()
    }
    const down = peers.filter(({ run }) => run === undefined)
    const spared = world.chance(0.5) ? this.#mayStayDown(down) : []
    for (const peer of down) {
      if (!spared.includes(peer)) world.after(world.between(0, 500), () => this.#restart(peer))
    }
    for (const peer of spared) topology.lighten(peer.machine)
  }

  #plan(kind: FaultKind): void {
    const { world, plan } = this.#simulation
    const everyMs = plan.faultEveryMs.get(kind) ?? 0
    world.after(-Math.log(1 - world.random.next()) * everyMs, () => {
      if (this.#isOver) return
      this.#injectors[kind]()
      this.#plan(kind)
    })
  }

  readonly #injectors: Record<FaultKind, () => void> = {
    weather: () => this.#changeWeather(),
    'cut-one-way': () => this.#cutOneWay(),
    isolate: () => this.#isolate(),
    partition: () => this.#partition(),
    crash: () => this.#crash(false),
    exit: () => this.#atVictim((run, peer) => this.#exit(run, peer)),
    'power-off': () => this.#crash(true),
    several: () => this.#hitSeveral(),
    absence: () => this.#atVictim((run) => this.#absent(run)),
    pause: () => this.#atVictim((run) => this.#stall('pause', run)),
    suspend: () => this.#atVictim((run) => this.#stall('suspend', run)),
    clock: () => this.#changeClock(),
    'clock-step': () => this.#atVictim((run) => this.#stepClock(run)),
    'slow-disk': () => this.#slowDisk(),
    'full-disk': () => this.#fillDisk(),
    'disk-loss': () => this.#loseDisk(),
    'torn-write': () => this.#tearing.arm(),
    'slow-link': () => this.#slowLink(),
    bandwidth: () => this.#limitBandwidth(),
    'link-stall': () => this.#stallLinks(),
    'link-break': () => this.#breakLink(),
    leave: () => this.#atVictim((run, peer) => this.#leave(run, peer)),
    'set-voters': () => this.#atVictim((run) => this.#setVoters(run)),
    transfer: () => this.#transfer(),
    reconfigure: () => this.#atVictim((run) => this.#reconfigure(run)),
    'new-address': () => this.#atVictim((run, peer) => this.#changeAddresses(run, peer)),
    'switch-reboot': () => this.#rebootSwitch(),
    middlebox: () => this.#endLifelines(),
    'crash-behind-cut': () => this.#atVictim((run, peer) => this.#crashBehindCut(run, peer)),
  }

  /** Applies a fault that needs a running process. Nothing happens if the victim is down or paused. */
  #atVictim(inject: (run: ProcessRun, peer: SimulatedPeer) => void): void {
    const peer = this.#victim()
    if (peer.run?.process.isRunning) inject(peer.run, peer)
  }

  #changeWeather(): void {
    const { world, topology } = this.#simulation
    const weather: Weather = {
      delayMs: world.between(0.05, world.chance(0.2) ? 20 : 1),
      jitterMs: world.between(0.1, world.chance(0.3) ? 40 : 3),
      tailChance: world.chance(0.4) ? 0.03 : 0,
      tailMs: world.between(10, 400),
      loss: world.chance(0.4) ? world.between(0, 0.05) : world.between(0, 0.35),
      duplicates: world.chance(0.5) ? world.between(0, 0.2) : 0,
    }
    topology.weather = weather
    this.#happened('weather', () => JSON.stringify(weather))
    world.after(world.between(500, 8_000), () => {
      if (topology.weather === weather) topology.weather = calm
    })
  }

  #cutOneWay(): void {
    const { world, peers } = this.#simulation
    const from = this.#victim().machine
    const to = world.pick(peers.filter(({ machine }) => machine !== from)).machine
    const pair: [number, number] = world.chance(0.5) ? [from, to] : [to, from]
    this.#happened('cut-one-way', () => pair.join(' to '))
    this.#cut([pair])
  }

  /** Cuts one peer off from all others: outbound, inbound or both. */
  #isolate(): void {
    const { world, peers } = this.#simulation
    const { name, machine, run } = this.#victim()
    const direction = world.pick(['in', 'out', 'both', 'by a firewall that rejects'])
    this.#happened('isolate', () => `${name} ${direction}`)
    if (direction === 'by a firewall that rejects' && run !== undefined) {
      this.#simulation.links.resetFlows(run.process)
      this.#simulation.lifelines.endAll(run.process, 'reset', 0, 'drained')
    }
    const others = peers.map((peer) => peer.machine).filter((other) => other !== machine)
    this.#cut([
      ...(direction === 'in' ? [] : others.map((other): [number, number] => [machine, other])),
      ...(direction === 'out' ? [] : others.map((other): [number, number] => [other, machine])),
    ])
  }

  #partition(): void {
    const { world, peers } = this.#simulation
    const left = new Set(peers.filter(() => world.chance(0.5)).map(({ machine }) => machine))
    const machines = peers.map(({ machine }) => machine)
    const right = machines.filter((machine) => !left.has(machine))
    this.#happened('partition', () => `${[...left].join(' ')} | ${right.join(' ')}`)
    this.#cut(
      [...left].flatMap((a) =>
        right.flatMap((b): [number, number][] => [
          [a, b],
          [b, a],
        ]),
      ),
    )
  }

  /** Cuts a process off, and kills it just before the cut heals. Its kernel then delivers what it had queued. */
  #crashBehindCut(run: ProcessRun, peer: SimulatedPeer): void {
    const { world, peers, links } = this.#simulation
    const lastsMs = world.between(2_000, 9_000)
    this.#happened('crash-behind-cut', () => `${run.name} in ${lastsMs.toFixed(0)} ms`)
    links.keepBuffered(run.process)
    world.after(lastsMs, () => {
      if (peer.run === run && !this.#isOver) this.#crash(false, peer)
    })
    const pairs = peers
      .filter((other) => other !== peer)
      .flatMap(({ machine }): [number, number][] => [
        [peer.machine, machine],
        [machine, peer.machine],
      ])
    this.#cut(pairs, lastsMs + world.between(1, 500))
  }

  #cut(pairs: readonly (readonly [number, number])[], lastsMs = this.#drawCutMs()): void {
    const { world, topology } = this.#simulation
    for (const [from, to] of pairs) topology.cut(from, to)
    world.after(lastsMs, () => {
      for (const [from, to] of pairs) topology.heal(from, to)
      this.#noteSevereFault()
    })
  }

  #drawCutMs(): number {
    const { world } = this.#simulation
    return world.chance(0.5) ? world.between(50, 1_500) : world.between(1_500, 9_000)
  }

  #crash(losesPower: boolean, peer = this.#victim()): void {
    const { world } = this.#simulation
    if (peer.run === undefined || !this.#mayLose(peer.run)) return
    this.#happened(losesPower ? 'power-off' : 'crash', () => peer.name)
    peer.crash({ losesPower })
    this.#noteSevereFault()
    const downMs = world.chance(0.4) ? world.between(1, 500) : world.between(500, 12_000)
    if (world.chance(0.9)) world.after(downMs, () => this.#return(peer))
  }

  /** Announces an exit. The process lingers before it ends. */
  #exit(run: ProcessRun, peer: SimulatedPeer): void {
    const { world } = this.#simulation
    if (!this.#mayLose(run)) return
    this.#happened('exit', () => run.name)
    this.#noteSevereFault()
    this.#leaving.add(run)
    peer.exit(world.pick(['idle', 'writing', 'writing-in-worker'] as const))
    world.after(world.between(0, world.pick([5, 1_000])), () => {
      if (peer.run !== run) return
      peer.crash()
      this.#noteSevereFault()
      const downMs = world.between(1, world.pick([500, 8_000]))
      world.after(downMs, () => this.#return(peer))
    })
  }

  /** Applies one fault to several peers at once, often all, as a rack, host or operator would. */
  #hitSeveral(): void {
    const { world, peers, plan } = this.#simulation
    const what = world.pick(['crash', 'power-off', 'pause', 'suspend'] as const)
    const isCrash = what === 'crash' || what === 'power-off'
    if (isCrash && plan.store === 'memory') return
    const share = world.pick([0.5, 0.8, 1])
    const lastsMs = world.between(1, world.pick([50, 1_000, 8_000]))
    const apartMs = world.pick([0, 5, 500])
    const hit = peers.filter(({ run }) => run?.process.isRunning === true && world.chance(share))
    this.#happened('several', () => `${what} ${hit.map(({ name }) => name).join(' ')}`)
    this.#noteSevereFault()
    for (const peer of hit) {
      const { run } = peer
      if (isCrash) peer.crash({ losesPower: what === 'power-off' })
      else if (what === 'pause') run?.process.pause()
      else run?.process.suspend()
      world.after(lastsMs + world.between(0, apartMs), () => {
        this.#noteSevereFault()
        if (isCrash) this.#return(peer)
        else run?.process.resume()
      })
    }
  }

  /** Stalls a process for so long that the cluster replaces it as a voter. */
  #absent(run: ProcessRun): void {
    const { world } = this.#simulation
    if (!this.#mayLose(run)) return
    const lastsMs = world.between(8_000, 35_000)
    this.#happened('absence', () => `${run.name} ${lastsMs.toFixed(0)} ms`)
    this.#stallFor(lastsMs, world.chance(0.5) ? 'pause' : 'suspend', run)
  }

  #stall(kind: 'pause' | 'suspend', run: ProcessRun): void {
    const lastsMs = this.#drawStallMs()
    this.#happened(kind, () => `${run.name} ${lastsMs.toFixed(0)} ms`)
    this.#stallFor(lastsMs, kind, run)
  }

  #stallFor(lastsMs: number, kind: 'pause' | 'suspend', { process }: ProcessRun): void {
    process[kind]()
    this.#noteSevereFault()
    this.#simulation.world.after(lastsMs, () => {
      this.#noteSevereFault()
      process.resume()
    })
  }

  #drawStallMs(): number {
    const { world } = this.#simulation
    return world.chance(0.5) ? world.between(20, 1_000) : world.between(1_000, 9_000)
  }

  #changeClock(): void {
    const { world, plan } = this.#simulation
    const { run } = this.#victim()
    if (run === undefined) return
    const { driftBound } = plan.timing
    const rate = world.chance(0.5)
      ? world.pick([1 - driftBound, 1 + driftBound])
      : world.between(1 - driftBound, 1 + driftBound)
    this.#happened('clock', () => `${run.name} ${rate.toFixed(4)}`)
    run.process.clock.setRate(rate)
  }

  /**
   * Steps a wall clock. The peer reads its clocks before and after the step. Otherwise a backward
   * step next to a suspension could hide the suspension, which no peer can detect
   * (docs/reference/guarantees.md).
   */
  #stepClock(run: ProcessRun): void {
    const { world } = this.#simulation
    const furthestMs = world.pick([50, 1_000, 10_000])
    const byMs = world.between(-furthestMs, furthestMs)
    const { process, host } = run
    process.arrive('stream', () => {
      if (host.unseenMs >= 1) return
      this.#happened('clock-step', () => `${run.name} ${byMs.toFixed(0)} ms`)
      process.clock.stepWall(byMs)
      // This input has no effect, because no read has id 0.
      host.dispatch({ type: 'withdraw-read', id: 0 })
    })
  }

  #slowDisk(): void {
    const { world } = this.#simulation
    const peer = this.#victim()
    const slowestMs = world.pick([10, 60, 400])
    this.#happened('slow-disk', () => `${peer.name} up to ${slowestMs} ms`)
    peer.diskLatencyMs = [slowestMs / 4, slowestMs]
    world.after(world.between(500, 6_000), () => {
      peer.diskLatencyMs = [0.05, 1]
    })
  }

  #fillDisk(): void {
    const { world } = this.#simulation
    const peer = this.#victim()
    const lastsMs = this.#drawStallMs()
    this.#happened('full-disk', () => `${peer.name} ${lastsMs.toFixed(0)} ms`)
    peer.isDiskFull = true
    world.after(lastsMs, () => {
      peer.isDiskFull = false
    })
  }

  /** Erases a peer's disk. The peer restarts with an empty disk and a new identity. */
  #loseDisk(): void {
    const { world } = this.#simulation
    const peer = this.#victim()
    if (!this.#mayLoseDisk(peer)) return
    this.#happened('disk-loss', () => `${peer.name}, which was ${peer.id}`)
    peer.crash({ losesPower: world.chance(0.5) })
    peer.loseDisk()
    this.#noteSevereFault()
    world.after(world.between(100, 8_000), () => this.#return(peer))
  }

  #slowLink(): void {
    const { world, topology, peers } = this.#simulation
    const from = this.#victim().machine
    const to = world.pick(peers.filter(({ machine }) => machine !== from)).machine
    const extraMs = world.between(5, 150)
    this.#happened('slow-link', () => `${from} to ${to} ${extraMs.toFixed(0)} ms`)
    topology.slow(from, to, extraMs)
    world.after(world.between(500, 6_000), () => topology.slow(from, to, 0))
  }

  /** Slows the whole network or one machine's link, and writes large values meanwhile. */
  #limitBandwidth(): void {
    const { world, topology } = this.#simulation
    const { name, machine } = this.#victim()
    const mbit = 2 * 25 ** world.between(0, 1)
    const where = world.pick(['all', 'from', 'to'] as const)
    this.#happened(
      'bandwidth',
      () => `${mbit.toFixed(1)} Mbit/s ${where === 'all' ? 'shared' : `${where} ${name}`}`,
    )
    const isCrossed = (from: number, to: number) =>
      where === 'all' || { from, to }[where] === machine
    const end = topology.limitBandwidth(mbit, isCrossed)
    this.#workload.writeLargeValues()
    world.after(world.between(500, 6_000), () => {
      if (topology.queueMs > 50) this.#noteSevereFault()
      end()
    })
  }

  /** Stalls most links of one peer, each for its own time. Datagrams still pass. */
  #stallLinks(): void {
    const { world, topology, peers } = this.#simulation
    const { name, machine } = this.#victim()
    const longestMs = world.pick([700, 2_000, 9_000])
    this.#happened('link-stall', () => `${name} up to ${longestMs} ms`)
    for (const { machine: other } of peers) {
      if (other === machine) continue
      for (const [from, to] of [
        [machine, other],
        [other, machine],
      ] as const) {
        if (!world.chance(0.7)) continue
        topology.stallLinks(from, to)
        world.after(world.between(200, longestMs), () => topology.resumeLinks(from, to))
      }
    }
  }

  /** Breaks a link while both of its peers stay alive. */
  #breakLink(): void {
    const { world, links } = this.#simulation
    const { run } = this.#victim()
    if (run === undefined) return
    const open = links.openFrom(run.process)
    if (open.length === 0) return
    const to = world.pick(open)
    const by = world.pick(['remote', 'local'] as const)
    this.#happened('link-break', () => `${run.name} to ${to} by ${by}`)
    links.break(run.process, to, by)
  }

  /** Also hits a paused process, which cannot contradict false evidence. */
  #endLifelines(): void {
    const { world, lifelines } = this.#simulation
    const { run } = this.#victim()
    if (run === undefined) return
    const ending = world.pick(['closed', 'reset'] as const)
    const first = world.pick(['drained', 'unread'] as const)
    this.#happened('middlebox', () => `${run.name}: ${ending}`)
    lifelines.endAll(run.process, ending, world.pick([0, 0, 20, 200]), first)
  }

  /** Gives a new address to one peer or to all, or lets two peers swap theirs. */
  #changeAddresses(run: ProcessRun, victim: SimulatedPeer): void {
    const { world, peers } = this.#simulation
    const what = world.pick(['one', 'one', 'all', 'swap'] as const)
    const other = world.pick(peers)
    this.#happened('new-address', () => `${what} ${victim.name}`)
    this.#noteSevereFault()
    if (what === 'all') {
      for (const peer of peers) if (peer.run !== undefined) peer.changeAddress()
    } else if (
      what === 'swap' &&
      other !== victim &&
      run.process.isIdle &&
      other.run?.process.isIdle
    ) {
      const { address } = run.process
      victim.changeAddress({ to: other.run.process.address })
      other.changeAddress({ to: address })
    } else victim.changeAddress({ isSilent: world.chance(0.5) })
  }

  /** Takes the carrier from all machines, early enough for them to return within the safety phase. */
  #rebootSwitch(): void {
    const { world, topology, plan } = this.#simulation
    const lastsMs = world.between(1_000, 12_000)
    if (world.now + lastsMs + returnMs > plan.safetyMs) return
    this.#happened('switch-reboot', () => `${lastsMs.toFixed(0)} ms`)
    this.#reboots++
    topology.networks.setDown('lan', true)
    world.after(lastsMs, () => topology.networks.setDown('lan', false))
    world.after(lastsMs + returnMs, () => {
      this.#reboots--
      this.#noteSevereFault()
    })
  }

  #leave(run: ProcessRun, peer: SimulatedPeer): void {
    const { world, plan } = this.#simulation
    if (!this.#mayLose(run)) return
    this.#happened('leave', () => run.name)
    this.#noteSevereFault()
    this.#leaving.add(run)
    dispatch(run, { type: 'leave', retires: plan.store === 'memory' || world.chance(0.5) })
    // The process exits shortly after leaving, or when the wait for it times out.
    world.after(world.between(1_000, 4_000), () => {
      if (peer.run !== run || this.#isOver) return
      peer.crash()
      world.after(world.between(100, 8_000), () => this.#return(peer))
    })
  }

  /** Ends the process as soon as it has left. A replacement may start immediately. */
  #endAtOnce(run: ProcessRun): void {
    const { world, peers } = this.#simulation
    const peer = peers.find((one) => one.run === run)
    world.after(world.between(0.01, 10), () => {
      if (peer === undefined || peer.run !== run || this.#isOver) return
      peer.crash()
      world.after(world.between(1, world.pick([50, 3_000])), () => this.#return(peer))
    })
  }

  #setVoters(run: ProcessRun): void {
    const { world } = this.#simulation
    const count = world.pick([1, 3, 5, 7])
    this.#happened('set-voters', () => `${run.name} ${count}`)
    this.#workload.application(run).setVoterCount(count)
  }

  /** Asks a random peer to change the timing and limits. A later request replaces its earlier one. */
  #reconfigure(run: ProcessRun): void {
    const { world, plan } = this.#simulation
    const change = drawChange(world, plan)
    this.#happened('reconfigure', () => `${run.name} ${JSON.stringify(change.timing)}`)
    dispatch(run, { type: 'change-settings', id: 1, change })
  }

  /** Asks the leader to transfer leadership to a random peer, which may be a learner or down. */
  #transfer(): void {
    const { world, peers } = this.#simulation
    const leader = this.#simulation.leader()
    const to = world.pick(peers).id
    if (leader?.run === undefined) return
    this.#happened('transfer', () => `${leader.name} to ${to}`)
    dispatch(leader.run, { type: 'transfer', to })
  }

  /** Restarts a peer after a fault, unless `stop` has already decided which peers restart. */
  #return(peer: SimulatedPeer): void {
    if (!this.#isOver) this.#restart(peer)
  }

  #restart(peer: SimulatedPeer): void {
    if (peer.run === undefined) peer.start()
    this.#noteSevereFault()
  }

  #victim(): SimulatedPeer {
    const { world, peers } = this.#simulation
    const leader = this.#simulation.leader()
    return leader !== undefined && world.chance(0.35) ? leader : world.pick(peers)
  }

  /**
   * A crashed memory voter never returns, so only a minority may crash, and no initial voter before
   * the bootstrap.
   */
  #mayLose(run: ProcessRun): boolean {
    if (this.#simulation.plan.store === 'durable') return true
    const sets = this.#voterSets()
    if (sets.length === 0) return !run.hasBootstrap
    const left = this.#simulation.runs().filter((one) => one !== run && !this.#leaving.has(one))
    const ids = new Set(left.map(({ id }) => id))
    return sets.every((voters) => !voters.includes(run.id) || holdsMajority(voters, ids))
  }

  /**
   * A majority of every voter set must keep its disks, including sets that a crash would bring
   * back: a lost voter counts until all peers know that it was removed. Also, the peers that know
   * no cluster yet must be too few to bootstrap another one.
   */
  #mayLoseDisk(peer: SimulatedPeer): boolean {
    const { plan, peers } = this.#simulation
    if (plan.store === 'memory' || peer.voters === undefined) return false
    const latest = this.#voterSets()
    if (peers.length - latest.length + 1 >= plan.expect) return false
    const committed = this.#simulation.runs().map(({ host }) => host.cluster.state.committedVoters)
    const ids = new Set(peers.filter((other) => other !== peer).map(({ id }) => id))
    return [...latest, ...committed].every(
      (voters) => !voters.includes(peer.id) || holdsMajority(voters, ids),
    )
  }

  /** Returns the peers that can stay down while every voter set keeps its majority. */
  #mayStayDown(down: readonly SimulatedPeer[]): SimulatedPeer[] {
    const sets = this.#voterSets()
    if (sets.length === 0) return []
    if (this.#simulation.plan.store === 'memory') return [...down]
    const ids = new Set(this.#simulation.peers.map(({ id }) => id))
    return down.filter(({ id }) => {
      ids.delete(id)
      if (sets.every((voters) => !voters.includes(id) || holdsMajority(voters, ids))) return true
      ids.add(id)
      return false
    })
  }

  /** Returns every voter set that a peer uses now or will restore from its disk. */
  #voterSets(): (readonly PeerId[])[] {
    const sets = this.#simulation.peers.map(({ voters }) => voters)
    return sets.filter((voters) => voters !== undefined)
  }

  #noteSevereFault(): void {
    this.#lastSevereFaultAt = this.#simulation.world.now
  }

  #happened(kind: FaultKind, detail: () => string): void {
    this.#simulation.count(`fault-${kind}`)
    this.#simulation.trace.note('world', kind, detail)
  }
}

function holdsMajority(voters: readonly PeerId[], ids: ReadonlySet<PeerId>): boolean {
  return voters.filter((voter) => ids.has(voter)).length >= majority(voters.length)
}
