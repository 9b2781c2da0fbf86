/**
 * A ZooKeeper client that speaks the real protocol. It sends bursts of requests, moves between peers,
 * and sometimes falls silent. It writes only its own node, and watches those of the others.
 */
import {
  errors,
  eventXid,
  FrameSplitter,
  JuteReader,
  JuteWriter,
  opcodes,
} from '@quorate/zookeeper'
import type { LeaseEnds } from '../checkers/zookeeper/lease-ends.ts'
import { RequestOrder } from '../checkers/zookeeper/request-order.ts'
import { checkRestored, restoredPaths } from '../checkers/zookeeper/restored-nodes.ts'
import { WatchEvents } from '../checkers/zookeeper/watch-events.ts'
import type { Simulation } from '../simulation.ts'
import type { ClientSocket, Gateways } from './gateways.ts'

interface Surroundings {
  readonly simulation: Simulation
  readonly gateways: Gateways
  readonly leases: LeaseEnds
  readonly paths: readonly string[]
}

interface Link {
  readonly socket: ClientSocket
  readonly frames: FrameSplitter
  readonly order: RequestOrder
  readonly pending: Map<number, (body: JuteReader) => void>
  /** The paths of the pending reads of restored nodes, by xid. */
  readonly restored: Map<number, string>
  isOpen: boolean
  heardAt: number
}

export class Client {
  /** Whether it may still fall silent or move without need. */
  isErratic = true
  /** The true time of the last acknowledged write. */
  wroteAt = 0
  replies = 0
  readonly #surroundings: Surroundings
  readonly #path: string
  readonly #timeoutMs: number
  #events: WatchEvents
  #session: { id: bigint; password: Uint8Array } = { id: 0n, password: new Uint8Array(16) }
  #link: Link | undefined
  #zxid = 0n
  #lastXid = 0
  #lastValue = 0

  constructor(surroundings: Surroundings, path: string) {
    this.#surroundings = surroundings
    this.#path = path
    this.#timeoutMs = surroundings.simulation.world.pick([1_500, 3_000])
    this.#events = new WatchEvents(surroundings.simulation)
  }

  /** Acts now, and again after a random pause. */
  act(): void {
    const { world } = this.#surroundings.simulation
    const link = this.#link
    const isLate = link !== undefined && world.now - link.heardAt > (2 * this.#timeoutMs) / 3
    const isSilent = this.isErratic && world.chance(link === undefined ? 0.2 : 0.01)
    if (isSilent) return void world.after(world.between(0.5, 2) * this.#timeoutMs, () => this.act())
    if (link === undefined) this.#connect()
    else if (link.isOpen) for (let left = world.between(0, 6); left > 0; left--) this.#request(link)
    if (link !== undefined && (isLate || (this.isErratic && world.chance(0.02)))) {
      link.socket.close()
      this.#link = undefined
    }
    world.after(world.between(1, 200), () => this.act())
  }

  #connect(): void {
    const { simulation, gateways } = this.#surroundings
    const { run } = simulation.world.pick(simulation.peers)
    if (run === undefined) return
    const socket = gateways.connect(run, {
      onBytes: (bytes, writtenAt) => {
        if (this.#link === link) this.#onBytes(link, bytes, writtenAt)
      },
      onClosed: () => {
        if (this.#link === link) this.#link = undefined
      },
    })
    const order = new RequestOrder(simulation, this.#path)
    const heardAt = simulation.world.now
    const frames = new FrameSplitter()
    const link: Link = {
      socket,
      frames,
      order,
      pending: new Map(),
      restored: new Map(),
      isOpen: false,
      heardAt,
    }
    this.#link = link
    const { id, password } = this.#session
    send(link, (out) => out.int(0).long(this.#zxid).int(this.#timeoutMs).long(id).buffer(password))
  }

  #onBytes(link: Link, bytes: Uint8Array, writtenAt: number): void {
    const { simulation, leases } = this.#surroundings
    link.heardAt = simulation.world.now
    link.frames.push(bytes)
    for (let frame = link.frames.next(1e6); frame !== undefined; frame = link.frames.next(1e6)) {
      if (link.isOpen) this.#onReply(link, new JuteReader(frame))
      else this.#onHandshake(link, new JuteReader(frame))
    }
    if (link.isOpen) leases.onWritten(Number(this.#session.id), writtenAt)
  }

  #onHandshake(link: Link, reply: JuteReader): void {
    const { simulation } = this.#surroundings
    const [, timeoutMs, id, password] = [reply.int(), reply.int(), reply.long(), reply.buffer()]
    const isNew = this.#session.id === 0n
    simulation.count(`zookeeper-${timeoutMs === 0 ? 'expired' : isNew ? 'opened' : 'resumed'}`)
    if (timeoutMs === 0) this.#surroundings.leases.onToldExpired(Number(this.#session.id))
    this.#session = { id, password: password as Uint8Array }
    if (timeoutMs === 0) {
      this.#events = new WatchEvents(simulation)
      return
    }
    link.isOpen = true
    this.#call(link, opcodes.setWatches, (out) => {
      out
        .long(this.#zxid)
        .list(this.#events.paths, (path) => out.text(path))
        .int(0)
        .int(0)
    })
    this.#create(link, this.#path, 0)
    if (isNew) this.#create(link, '/ephemeral-', 3)
  }

  #onReply(link: Link, reply: JuteReader): void {
    const [xid, zxid, error] = [reply.int(), reply.long(), reply.int()]
    if (xid === eventXid) {
      const [, , path] = [reply.int(), reply.int(), reply.text()]
      this.#surroundings.simulation.count('zookeeper-event')
      return this.#events.onEvent(path)
    }
    this.replies++
    link.order.onReply(xid, zxid, this.#zxid)
    this.#zxid = zxid
    if (error === errors.ok) link.pending.get(xid)?.(reply)
    link.pending.delete(xid)
    const restored = link.restored.get(xid)
    link.restored.delete(xid)
    if (restored === undefined) return
    checkRestored(this.#surroundings.simulation, restored, { zxid, error, body: reply })
  }

  #request(link: Link): void {
    const { simulation, paths } = this.#surroundings
    const { world } = simulation
    if (world.chance(0.4)) return this.#write(link)
    if (world.chance(0.1)) return this.#readRestored(link)
    const path = world.chance(0.4) ? this.#path : world.pick(paths)
    if (world.chance(0.05)) return this.#call(link, opcodes.sync, (out) => out.text(path))
    const watch = world.chance(0.5)
    const writeBefore = link.order.lastWrite
    const onData = (body: JuteReader) => {
      const value = Number(body.text())
      const version = versionIn(body)
      if (path === this.#path) link.order.onRead({ value, version }, writeBefore)
      this.#events.onRead(path, version, watch)
    }
    this.#call(link, opcodes.getData, (out) => out.text(path).bool(watch), onData)
  }

  #readRestored(link: Link): void {
    const path = this.#surroundings.simulation.world.pick(Object.values(restoredPaths))
    this.#call(link, opcodes.getData, (out) => out.text(path).bool(false))
    link.restored.set(this.#lastXid, path)
  }

  #write(link: Link): void {
    const value = ++this.#lastValue
    link.order.lastWrite = value
    const onStat = (body: JuteReader) => {
      const version = versionIn(body)
      this.wroteAt = this.#surroundings.simulation.world.now
      link.order.onWritten(version)
      this.#events.onRead(this.#path, version, false)
    }
    this.#call(
      link,
      opcodes.setData,
      (out) => out.text(this.#path).text(`${value}`).int(-1),
      onStat,
    )
  }

  #create(link: Link, path: string, mode: number): void {
    this.#call(link, opcodes.create, (out) => {
      out.text(path).text('0').int(1).int(31).text('world').text('anyone').int(mode)
    })
  }

  #call(link: Link, opcode: number, write: Writing, done?: (body: JuteReader) => void): void {
    const xid = ++this.#lastXid
    link.order.onSent(xid)
    if (done !== undefined) link.pending.set(xid, done)
    send(link, (out) => write(out.int(xid).int(opcode)))
  }
}

type Writing = (out: JuteWriter) => unknown

function send({ socket }: Link, write: Writing): void {
  const out = new JuteWriter()
  out.frame(() => write(out))
  socket.send(out.take())
}

/** A Stat has two zxids and two times before its version. */
function versionIn(stat: JuteReader): number {
  for (let i = 0; i < 4; i++) stat.long()
  return stat.int()
}
