/**
 * Simulated links: one-way, authenticated and ordered until they close. A crashed process closes
 * its links within milliseconds and refuses dials. A paused process keeps them open and answers no
 * dial. A cut stalls links and later breaks them. A closing link loses a suffix of its frames.
 *
 * Those frames can also arrive late. After a process closes a link or dies, its kernel keeps
 * sending the buffered data for a minute or more, long after the next link is in use.
 */
import type { Address, PeerId, Streams } from '@quorate/kernel'
import type { Handle } from './datagrams.ts'
import { shakeHands } from './handshake.ts'
import type { Interfere } from './interference.ts'
import type { SimulatedProcess } from './process.ts'
import type { Topology } from './topology.ts'
import type { World } from './world.ts'

const dialTimeoutMs = 1_000
const dialRetryMs = 20
const verifyTimeoutMs = 250

/** After this time, the runtime ends a link whose writes get no answer. */
const maxSilentMs = 9_000

/** Linux first sends a lost packet again after this time, and doubles it with each further loss. */
const firstRetransmissionMs = 220

/** How long a kernel retransmits unacknowledged data after the process has closed the link. */
const leftBehindMs = 60_000

/** A link that buffers more than this is aborted, as the real one is. */
const maxBufferedBytes = 16 * 1_024 * 1_024

interface Link {
  readonly from: SimulatedProcess
  readonly peer: PeerId
  readonly address: Address
  /** The process that accepted the link; undefined while dialling. */
  to: SimulatedProcess | undefined
  /** The dialler knows that it is open. */
  isOpen: boolean
  /** The link has ended, even if its ends do not know yet. */
  isDead: boolean
  /** Frames that would arrive later than this are lost. */
  arrivesUntil: number
  lastArrival: number
  buffered: number
  readonly stalled: Uint8Array[]
  stalledSince: number
  /** The dialler has closed the link, but its kernel still sends the buffered data. */
  isLeftBehind: boolean
  /** A firewall has forgotten the connection, and drops its packets for good. */
  isForgotten?: boolean
  /** The frame of `sendLast`, which the other side holds back until a FIN. */
  last?: Uint8Array
}

export interface LinkOptions {
  readonly world: World
  readonly topology: Topology
  /** How long a stalled link lasts before it breaks. */
  readonly breakAfterMs: () => number
  /**
   * The share of links, from 0 to 1, whose buffered data still arrives after the dialler closes
   * them or dies.
   * @default 0
   */
  readonly leftBehind?: number | undefined
  /** Whether a refusal is crash evidence, as on one machine. @default true */
  readonly trustsClosedPort?: boolean
  /** Called for every frame sent on an open link. */
  readonly observe?: (from: SimulatedProcess, to: PeerId, frame: Uint8Array) => void
  /** Decides whether and when a frame is delivered. By default it is delivered on arrival. */
  readonly interfere?: Interfere | undefined
}

export class LinkNetwork {
  readonly #world: World
  readonly #topology: Topology
  readonly #options: LinkOptions
  readonly #handles = new Map<SimulatedProcess, Handle>()
  readonly #outbound = new Map<SimulatedProcess, Map<PeerId, Link>>()
  /** Addresses of gateways that forward nothing. */
  readonly #shut = new Set<Address>()
  /** Links that the dialler has closed, with frames that wait for the path to heal. */
  readonly #leftBehind = new Set<Link>()
  /** Processes whose kernels keep the buffered data of every link that ends. */
  readonly #keepers = new WeakSet<SimulatedProcess>()
  frames = 0
  /** The number of frames retransmitted after their link had closed. */
  framesLeftBehind = 0
  /** Whether a stalled link resumes when Linux would, and not at a random time. */
  backsOffLikeLinux = false

  constructor(options: LinkOptions) {
    this.#options = options
    this.#world = options.world
    this.#topology = options.topology
    this.#topology.onHeal(() => this.#onHeal())
  }

  port(process: SimulatedProcess): Streams {
    return {
      connect: (peer, address) => this.#connect(process, peer, address),
      disconnect: (peer) => this.#disconnect(process, peer),
      send: (peer, frame) => this.#send(process, peer, frame),
      sendLast: (peer, frame) => this.#sendLast(process, peer, frame),
      verify: (peer, address) => this.#verify(process, peer, address),
    }
  }

  open(process: SimulatedProcess, handle: Handle): void {
    this.#handles.set(process, handle)
    this.#outbound.set(process, new Map())
  }

  /** Takes the last frames off a process's links. Returns a function that delivers them with a FIN. */
  takeLastFrames(process: SimulatedProcess): () => void {
    const links = [...(this.#outbound.get(process)?.values() ?? [])]
    const taken = links.map((link) => ({ ...link }))
    for (const link of links) delete link.last
    return () => {
      for (const link of taken) this.#deliverLast(link)
    }
  }

  /** Handles a process's death. Its kernel, if it still runs, closes the process's links. */
  close(process: SimulatedProcess, { losesPower = false } = {}): void {
    for (const link of this.#outbound.get(process)?.values() ?? []) {
      if (!losesPower && !link.isDead) this.#sendFin(link)
      link.isDead = true
      link.arrivesUntil = this.#world.now + this.#world.between(0, 4)
      if (!losesPower) this.#leaveBehind(link)
    }
    if (losesPower) this.#forgetLeftBehind(process.machine)
    this.#outbound.delete(process)
    this.#handles.delete(process)
    for (const link of this.#linksTo(process)) {
      link.isDead = true
      this.#world.after(this.#world.between(1, 8), () => this.#notifyRemoteClose(link))
    }
  }

  /**
   * Ends the links of a process that has moved; it gets no input about its own. If its machine has lost
   * the old address, the links to it stay open and deliver nothing until they break.
   */
  moved(process: SimulatedProcess, isSilent: boolean): void {
    for (const link of this.#outbound.get(process)?.values() ?? []) link.isDead = true
    this.#outbound.set(process, new Map())
    for (const link of this.#linksTo(process)) {
      link.arrivesUntil = this.#world.now
      if (isSilent) {
        this.#world.after(maxSilentMs, () => this.#end(link, 'local'))
      } else {
        link.isDead = true
        this.#world.after(this.#world.between(0, 2), () => this.#notifyRemoteClose(link))
      }
    }
  }

  /** Breaks a link in the network. The dialler sees a remote RST or a local failure. */
  break(from: SimulatedProcess, peer: PeerId, by: 'remote' | 'local'): void {
    const link = this.#outbound.get(from)?.get(peer)
    if (link?.isOpen && !link.isDead) this.#end(link, by)
  }

  /** Resets the open links from and to a process, as a new firewall rule that rejects does. */
  resetFlows(process: SimulatedProcess): void {
    const outbound = this.#outbound.get(process)?.values() ?? []
    for (const link of [...outbound, ...this.#linksTo(process)])
      if (link.isOpen && !link.isDead) this.#end(link, 'remote')
  }

  /** Lets the kernel keep sending the data of all links that this process gives up or dies with. */
  keepBuffered(process: SimulatedProcess): void {
    this.#keepers.add(process)
  }

  /** Silences the open links from and to a process, as a firewall does that has lost its table. New links work. */
  forgetFlows(process: SimulatedProcess): void {
    const outbound = this.#outbound.get(process)?.values() ?? []
    for (const link of [...outbound, ...this.#linksTo(process)]) link.isForgotten = link.isOpen
  }

  /** Stops the gateway in front of a process: it closes the links and refuses new connections. */
  shutGateway(process: SimulatedProcess): void {
    this.#shut.add(process.address)
    for (const link of this.#linksTo(process)) {
      this.#deliverLast(link)
      this.#end(link, 'remote')
    }
  }

  /** The peers that the process has an open link to. */
  openFrom(process: SimulatedProcess): readonly PeerId[] {
    const links = this.#outbound.get(process)?.values() ?? []
    return [...links].filter((link) => link.isOpen && !link.isDead).map((link) => link.peer)
  }

  #connect(from: SimulatedProcess, peer: PeerId, address: Address): void {
    const links = this.#outbound.get(from)
    if (links === undefined || links.has(peer)) return
    const link: Link = {
      from,
      peer,
      address,
      to: undefined,
      isOpen: false,
      isDead: false,
      arrivesUntil: Number.POSITIVE_INFINITY,
      lastArrival: 0,
      buffered: 0,
      stalled: [],
      stalledSince: 0,
      isLeftBehind: false,
    }
    links.set(peer, link)
    this.#later(link, () => this.#dial(link, this.#world.now + dialTimeoutMs))
  }

  #dial(link: Link, until: number): void {
    if (link.isDead) return
    const target = this.#topology.at(link.address)
    const machine = target?.machine ?? machineOf(link.address)
    const isReachable =
      this.#topology.carriesLinksBothWays(link.from.machine, machine) &&
      !this.#topology.isBarred(link.from.machine, machine)
    if (isReachable && target?.isPaused !== true) {
      const isRight = target?.id === link.peer && target.cluster === link.from.cluster
      if (target !== undefined && isRight && this.#handles.has(target)) {
        link.to = target
        shakeHands(this.#world, {
          from: link.from,
          to: target,
          isOver: () => link.isDead,
          done: () => this.#later(link, () => this.#opened(link)),
          failed: () => this.#failed(link),
        })
      } else this.#later(link, () => this.#failed(link))
      return
    }
    if (this.#world.now >= until) this.#failed(link)
    else this.#world.after(dialRetryMs, () => this.#dial(link, until))
  }

  #opened(link: Link): void {
    link.from.arrive('stream', () => {
      if (this.#outbound.get(link.from)?.get(link.peer) !== link) return
      link.isOpen = true
      const { peer, address } = link
      this.#handles.get(link.from)?.({ type: 'link-opened', peer, address })
    })
  }

  #failed(link: Link): void {
    link.isDead = true
    link.from.arrive('stream', () => {
      if (!this.#forget(link)) return
      const { peer, address } = link
      this.#handles.get(link.from)?.({ type: 'link-failed', peer, address })
    })
  }

  #disconnect(from: SimulatedProcess, peer: PeerId): void {
    const link = this.#outbound.get(from)?.get(peer)
    if (link === undefined) return
    if (link.isDead) return
    if (!link.isOpen) {
      // Still dialling: there is no link, and no event of it follows.
      this.#forget(link)
      link.isDead = true
      return
    }
    this.#end(link, 'local')
    this.#leaveBehind(link)
  }

  #send(from: SimulatedProcess, peer: PeerId, frame: Uint8Array): void {
    const link = this.#outbound.get(from)?.get(peer)
    if (link === undefined || !link.isOpen || link.to === undefined) return
    this.#options.observe?.(from, peer, frame)
    if (link.isDead) return
    if (link.buffered + frame.length > maxBufferedBytes) {
      this.#end(link, 'local')
      return
    }
    link.buffered += frame.length
    this.frames++
    if (link.stalled.length > 0) link.stalled.push(frame)
    else this.#transmit(link, link.to, frame)
  }

  #sendLast(from: SimulatedProcess, peer: PeerId, frame: Uint8Array): boolean {
    const link = this.#outbound.get(from)?.get(peer)
    if (link?.isOpen !== true) return false
    if (!link.isDead) link.last = frame
    return true
  }

  /** Only a FIN after a last frame is an input. It follows the link's other frames, and a cut delays it. */
  #sendFin(link: Link): void {
    const { from, to, last } = link
    if (to === undefined || last === undefined) return
    const arrive = () => {
      const isClear = link.stalled.length === 0 && link.lastArrival <= this.#world.now
      if (isClear && this.#topology.carriesLinks(from.machine, to.machine)) this.#deliverLast(link)
      else if (link.isLeftBehind && this.#world.now < link.arrivesUntil)
        this.#world.after(200, arrive)
    }
    const at = this.#world.now + this.#topology.drawDelayMs(from.machine, to.machine)
    this.#world.at(Math.max(at, link.lastArrival), arrive)
  }

  #deliverLast({ from, to, last }: Link): void {
    if (to === undefined || last === undefined) return
    to.arrive('stream', () =>
      this.#handles.get(to)?.({ type: 'last-frame', from: from.id, bytes: last }),
    )
  }

  #transmit(link: Link, to: SimulatedProcess, frame: Uint8Array): void {
    // TCP retransmits a lost packet, which arrives late and delays the frames behind it.
    const retransmissionMs = this.#topology.isLost() ? this.#world.between(5, 220) : 0
    const delay = this.#topology.drawDelayMs(link.from.machine, to.machine) + retransmissionMs
    const queuedMs = this.#topology.enqueueMs(link.from.machine, to.machine, frame.length)
    link.lastArrival = Math.max(link.lastArrival, this.#world.now + queuedMs + delay)
    this.#world.at(link.lastArrival, () => this.#arrive(link, to, frame))
  }

  #arrive(link: Link, to: SimulatedProcess, frame: Uint8Array): void {
    if (this.#world.now > link.arrivesUntil || !to.isAlive) return
    const isCut = link.isForgotten || !this.#topology.carriesLinks(link.from.machine, to.machine)
    if (link.stalled.length > 0 || isCut) {
      if (link.isDead && !link.isLeftBehind) return
      link.stalled.push(frame)
      if (link.stalled.length > 1) return
      link.stalledSince = this.#world.now
      if (!link.isDead) this.#stall(link)
      return
    }
    link.buffered -= frame.length
    const deliver = (bytes: Uint8Array): void =>
      to.arrive('stream', () => {
        this.#handles.get(to)?.({ type: 'frame', from: link.from.id, bytes })
      })
    const { interfere } = this.#options
    if (interfere === undefined) deliver(frame)
    else interfere(frame, link.from, { path: 'link', process: to, deliver })
  }

  #stall(link: Link): void {
    this.#world.after(this.#options.breakAfterMs(), () => {
      if (link.isDead || link.stalled.length === 0) return
      this.#end(link, 'local')
      if (this.#keepers.has(link.from)) this.#leaveBehind(link)
    })
  }

  #onHeal(): void {
    this.#shut.clear()
    for (const links of this.#outbound.values()) {
      for (const link of links.values()) {
        if (link.stalled.length > 0 && !link.isDead) this.#retransmit(link)
      }
    }
    for (const link of this.#leftBehind) this.#retransmit(link)
  }

  /** TCP notices a healed path at its next retransmission, and those back off exponentially. */
  #retransmit(link: Link): void {
    const stalledMs = this.#world.now - link.stalledSince
    if (this.backsOffLikeLinux) {
      const losses = Math.ceil(Math.log2(stalledMs / firstRetransmissionMs + 1))
      const resumesAt = link.stalledSince + firstRetransmissionMs * (2 ** losses - 1)
      return void this.#world.at(Math.max(resumesAt, this.#world.now), () => this.#flush(link))
    }
    const { leftBehind = 0 } = this.#options
    const isSlow = leftBehind > 0 && this.#world.chance(0.5)
    const waitsMs = this.#world.between(0, isSlow ? stalledMs : 200)
    this.#world.after(waitsMs, () => this.#flush(link))
  }

  /** Leaves the buffered data to the kernel when the dialler closes the link or dies. */
  #leaveBehind(link: Link): void {
    const { leftBehind = 0 } = this.#options
    if (!this.#world.chance(leftBehind) && !this.#keepers.has(link.from)) return
    link.isLeftBehind = true
    link.arrivesUntil = this.#world.now + leftBehindMs
    this.#leftBehind.add(link)
  }

  /** Drops the buffered data of a machine whose kernel has stopped too. */
  #forgetLeftBehind(machine: number): void {
    for (const link of this.#leftBehind) {
      if (link.from.machine !== machine) continue
      link.isLeftBehind = false
      this.#leftBehind.delete(link)
    }
  }

  #flush(link: Link): void {
    const { to } = link
    if (this.#world.now > link.arrivesUntil) this.#leftBehind.delete(link)
    if (link.isDead && !link.isLeftBehind) return
    if (to === undefined || link.stalled.length === 0 || link.isForgotten) return
    if (!this.#topology.carriesLinks(link.from.machine, to.machine)) return
    const frames = link.stalled.splice(0)
    if (link.isLeftBehind) this.framesLeftBehind += frames.length
    for (const frame of frames) this.#transmit(link, to, frame)
  }

  /** Ends the link and notifies the dialler. Frames in flight may or may not arrive. */
  #end(link: Link, by: 'remote' | 'local'): void {
    link.isDead = true
    link.arrivesUntil = this.#world.now + this.#world.between(0, 3)
    this.#world.after(0.01, () => this.#notifyClosed(link, by))
  }

  #notifyClosed(link: Link, by: 'remote' | 'local'): void {
    link.from.arrive('stream', () => {
      if (!this.#forget(link)) return
      const { peer, address } = link
      const handle = this.#handles.get(link.from)
      // If the link ended before the dialler saw it open, report a failed dial.
      if (link.isOpen) handle?.({ type: 'link-closed', peer, by })
      else handle?.({ type: 'link-failed', peer, address })
    })
  }

  /** Delivers the FIN of a dead process. A cut delays it until the dialler times out. */
  #notifyRemoteClose(link: Link, since = this.#world.now): void {
    if (!link.from.isAlive) return
    const machine = machineOf(link.address)
    if (this.#topology.carriesLinksBothWays(machine, link.from.machine)) {
      this.#notifyClosed(link, 'remote')
    } else if (this.#world.now - since > this.#options.breakAfterMs()) {
      this.#notifyClosed(link, 'local')
    } else this.#world.after(50, () => this.#notifyRemoteClose(link, since))
  }

  #verify(from: SimulatedProcess, peer: PeerId, address: Address): void {
    const machine = machineOf(address)
    const answer = (refused: boolean) =>
      from.arrive('stream', () => {
        this.#handles.get(from)?.({ type: 'verified', peer, address, refused })
      })
    if (this.#options.trustsClosedPort === false)
      return void this.#world.after(0, () => answer(false))
    const isRefused = () => this.#topology.at(address) === undefined
    const rtt = () =>
      this.#topology.drawDelayMs(from.machine, machine) +
      this.#topology.drawDelayMs(machine, from.machine)
    if (this.#shut.has(address)) {
      this.#world.after(rtt(), () => answer(true))
      return
    }
    this.#world.after(rtt(), () => {
      if (!this.#topology.carriesLinksBothWays(from.machine, machine)) {
        this.#world.after(verifyTimeoutMs, () => answer(false))
      } else if (!isRefused()) answer(false)
      // TCP was refused, so the system is now asked whether the port is free.
      else this.#world.after(rtt(), () => answer(isRefused() && this.#isNear(from, machine)))
    })
  }

  #isNear(from: SimulatedProcess, machine: number): boolean {
    return this.#topology.isOpenBothWays(from.machine, machine)
  }

  #later(link: Link, run: () => void): void {
    const machine = machineOf(link.address)
    this.#world.after(this.#topology.drawDelayMs(link.from.machine, machine), run)
  }

  #linksTo(process: SimulatedProcess): Link[] {
    const found: Link[] = []
    for (const links of this.#outbound.values()) {
      for (const link of links.values()) if (link.to === process && !link.isDead) found.push(link)
    }
    return found
  }

  /** Removes the link. Returns false if it was already removed. */
  #forget(link: Link): boolean {
    const links = this.#outbound.get(link.from)
    if (links?.get(link.peer) !== link) return false
    links.delete(link.peer)
    return true
  }
}

/** Addresses of the simulated network: one machine each, `10.0.0.<machine>`. */
export function addressOf(machine: number, port: number): Address {
  return `10.0.0.${machine}:${port}`
}

export function machineOf(address: Address): number {
  return Number(/^10\.0\.0\.(\d+):/.exec(address)?.[1] ?? 0)
}
