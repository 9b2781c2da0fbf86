/** Runs the production gateway beside every peer, with simulated sockets. */
import { createHash } from 'node:crypto'
import type { ClusterNotice } from '@quorate/cluster'
import { GatewayHost, type SocketEffect, type SocketInput } from '@quorate/zookeeper'
import type { LeaseEnds } from '../checkers/zookeeper/lease-ends.ts'
import type { Observer } from '../observe/observer.ts'
import type { ProcessRun } from '../process-run.ts'
import type { Simulation } from '../simulation.ts'

export interface SocketListener {
  /** `writtenAt` is the true time at which the gateway wrote the bytes. */
  readonly onBytes: (bytes: Uint8Array, writtenAt: number) => void
  readonly onClosed: () => void
}

export interface ClientSocket {
  readonly send: (bytes: Uint8Array) => void
  readonly close: () => void
}

interface Served extends SocketListener {
  readonly run: ProcessRun
  readonly latencyMs: number
}

export class Gateways implements Observer {
  readonly #simulation: Simulation
  readonly #leases: LeaseEnds
  readonly #hosts = new Map<ProcessRun, GatewayHost>()
  readonly #sockets = new Map<number, Served>()
  #lastId = 0
  #starts = 0

  constructor(simulation: Simulation, leases: LeaseEnds) {
    this.#simulation = simulation
    this.#leases = leases
  }

  readonly onStart = (run: ProcessRun): void => {
    const simulation = this.#simulation
    const host = new GatewayHost({
      peer: run.host,
      clock: run.process.clock,
      digests: [],
      minSessionTimeoutMs: 1_000,
      maxSessionTimeoutMs: 40_000,
      maxConnections: 100,
      // Every other start has so little work a turn that events and replies wait for later turns.
      ...(this.#starts++ % 2 === 1 && { workPerTurn: 1 }),
      nextId: () => -++this.#lastId,
      crypto: {
        randomBytes: (count) =>
          Uint8Array.from({ length: count }, () => simulation.world.between(0, 256)),
        hash: (algorithm, bytes) => createHash(algorithm).update(bytes).digest('base64'),
        md5: (bytes) => createHash('md5').update(bytes).digest(),
        isEqual: (one, other) => one === other,
      },
      dispatch: (command) => {
        if (command.type === 'renew-leases') this.#leases.onAsked(command.id)
        run.host.dispatch(command)
      },
      perform: (effect) => this.#perform(effect),
      fatal: (error) => simulation.report('fatal', `${run.name}: ${(error as Error).stack}`),
    })
    this.#hosts.set(run, host)
  }

  readonly onNotice = (run: ProcessRun, notice: ClusterNotice): void => {
    this.#hosts.get(run)?.onNotice(notice)
  }

  readonly onEnd = (run: ProcessRun): void => {
    this.#hosts.get(run)?.stop()
    this.#hosts.delete(run)
    for (const [connection, socket] of this.#sockets) {
      if (socket.run === run) this.#close(connection, socket)
    }
  }

  /** Bytes arrive in order, and in two pieces cut at a random place. */
  connect(run: ProcessRun, listener: SocketListener): ClientSocket {
    const { world } = this.#simulation
    const connection = ++this.#lastId
    const socket = { ...listener, run, latencyMs: world.between(0.05, 2) }
    this.#sockets.set(connection, socket)
    const deliver = (input: SocketInput) => this.#deliver(socket, input)
    deliver({ type: 'connected', connection, ip: '10.0.0.1' })
    return {
      send: (bytes) => {
        const cut = Math.floor(world.between(0, bytes.length))
        deliver({ type: 'received', connection, bytes: bytes.slice(0, cut) })
        deliver({ type: 'received', connection, bytes: bytes.slice(cut) })
      },
      close: () => {
        this.#sockets.delete(connection)
        deliver({ type: 'disconnected', connection })
      },
    }
  }

  #deliver({ run, latencyMs }: Served, input: SocketInput): void {
    const arrive = () => run.process.arrive('stream', () => this.#hosts.get(run)?.onSocket(input))
    this.#simulation.world.after(latencyMs, arrive)
  }

  #perform(effect: SocketEffect): void {
    if (effect.type !== 'write' && effect.type !== 'close') return
    const { connection } = effect
    const socket = this.#sockets.get(connection)
    if (socket === undefined) return
    if (effect.type === 'close') {
      this.#simulation.count(`zookeeper-closed-${effect.reason}`)
      return this.#close(connection, socket)
    }
    const { world } = this.#simulation
    const { now } = world
    world.after(socket.latencyMs, () => socket.onBytes(effect.bytes, now))
    this.#deliver(socket, { type: 'written', connection, count: effect.bytes.length })
  }

  #close(connection: number, socket: Served): void {
    this.#sockets.delete(connection)
    this.#simulation.world.after(socket.latencyMs, socket.onClosed)
  }
}
