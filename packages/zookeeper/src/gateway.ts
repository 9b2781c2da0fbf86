/**
 * The state machine that serves ZooKeeper's clients from one peer. Inputs only note what happened.
 * The work is done in a flush, between two steps of the peer: first the events of applied entries
 * go out, and only then are reads answered. So no reply shows a change before its event does
 * (invariant Z2). A flush does a bounded amount of work, and asks for another if there is more.
 */
import { type Instant, type Machine, unreachable } from '@quorate/kernel'
import type { LeaseEvent } from '@quorate/replicated-state'
import { Connection, type Connections } from './connections/connection.ts'
import { GatewayContext } from './connections/context.ts'
import { Renewals } from './connections/renewals.ts'
import type {
  ConnectionId,
  GatewayEffect,
  GatewayInput,
  GatewayOptions,
  Origin,
} from './contract.ts'
import { maxWaitingEvents, sweepEveryMs } from './limits.ts'
import { ImportedContainers } from './nodes/imported-containers.ts'
import { isReserved } from './nodes/node-view.ts'
import { Watches } from './nodes/watches.ts'
import { costs } from './turns/budget.ts'
import { Rota } from './turns/rota.ts'

export class Gateway implements Machine<GatewayInput, GatewayEffect>, Connections {
  readonly context: GatewayContext
  readonly watches = new Watches<Connection>()
  readonly #renewals: Renewals
  readonly #connections = new Map<ConnectionId, Connection>()
  readonly #byLease = new Map<number, Connection>()
  readonly #rota: Rota
  readonly #containers: ImportedContainers
  #isFlushDue = false
  #sweepAt: Instant | undefined
  #lostMs = 0

  constructor(options: GatewayOptions) {
    this.context = new GatewayContext(options)
    this.#renewals = new Renewals(this.context)
    this.#rota = new Rota(this.context)
    this.#containers = new ImportedContainers(this.context)
  }

  /** Whether an applied entry would concern no client. */
  get isUnwatched(): boolean {
    return this.watches.size === 0
  }

  step(input: GatewayInput, now: Instant): readonly GatewayEffect[] {
    if (input.type === 'resumed') this.#lostMs += input.lostMs
    this.context.now = now + this.#lostMs
    this.#handle(input)
    if (input.type === 'tick') this.#sweepAt = undefined
    if (input.type === 'tick') this.#containers.step(now)
    if (this.#connections.size > 0) this.#sweepAt ??= now + sweepEveryMs
    return this.context.takeEffects()
  }

  deadline(): Instant | undefined {
    return this.#sweepAt ?? this.#containers.dueAt
  }

  get connections(): ReadonlyMap<ConnectionId, Connection> {
    return this.#connections
  }

  wake(connection: Connection): void {
    this.#rota.add(connection)
    this.#askForFlush()
  }

  #handle(input: GatewayInput): void {
    switch (input.type) {
      case 'connected':
        return this.#onConnected(input.connection, input)
      case 'received':
        return this.#connections.get(input.connection)?.onReceived(input.bytes)
      case 'written':
        return this.#connections.get(input.connection)?.onWritten(input.count)
      case 'disconnected':
        return this.#onDisconnected(input.connection)
      case 'result':
        if (this.#rota.isCrowded) this.#askForFlush()
        return this.context.onResult(input.id, input.result)
      case 'readable':
      case 'read-refused':
        return this.context.onRead(input.id, input.type === 'readable')
      case 'leases-renewed':
        return this.#renewals.onRenewed(input, this.#byLease)
      case 'lease':
        return this.#onLease(input)
      case 'applied':
        this.context.backlog.push(input.batch)
        return this.#askForFlush()
      case 'installed':
      case 'abandoned':
        return this.#onReplaced()
      case 'tick':
        return this.#sweep()
      case 'flush':
        return this.#flush()
      case 'resumed':
        return
      default:
        return unreachable(input)
    }
  }

  #onConnected(connection: ConnectionId, origin: Origin): void {
    const isFull = () => this.#connections.size >= this.context.options.maxConnections
    if (isFull()) this.#closeOldestUnauthenticated()
    if (isFull()) {
      this.context.emit({ type: 'refused', ip: origin.ip, refusal: 'too-many-connections' })
      this.context.emit({ type: 'close', connection, reason: 'too-many-connections' })
    } else this.#connections.set(connection, new Connection(this, connection, origin))
  }

  /** Otherwise clients without a credential could keep all others out by holding connections. */
  #closeOldestUnauthenticated(): void {
    for (const connection of this.#connections.values()) {
      if (connection.credentials.isAdmitted) continue
      return connection.refuse('too-many-connections', 'unauthenticated')
    }
  }

  /** The last bytes may hold a request to close the session, so they are served first. */
  #onDisconnected(id: ConnectionId): void {
    const connection = this.#connections.get(id)
    if (connection !== undefined && this.#rota.has(connection)) connection.closeOnceServed()
    else connection?.close('finished')
  }

  onAttached(connection: Connection): void {
    this.#byLease.get(connection.lease)?.close('session-moved')
    this.#byLease.set(connection.lease, connection)
  }

  onClosed(connection: Connection): void {
    this.#connections.delete(connection.id)
    if (this.#byLease.get(connection.lease) === connection) this.#byLease.delete(connection.lease)
    this.watches.removeAll(connection)
    this.#rota.delete(connection)
    if (!this.watches.isSwept) this.#askForFlush()
  }

  #onLease({ lease, attachment }: LeaseEvent): void {
    const connection = this.#byLease.get(lease)
    const session = connection?.session
    if (session === undefined || session.pipeline.isClosing) return
    if (attachment === 0) connection?.close('session-ended')
    else if (attachment > session.by.attachment) connection?.close('session-moved')
  }

  /** The changes that led to the new state are unknown. Clients resume, and setWatches finds them. */
  #onReplaced(): void {
    this.context.backlog.clear()
    for (const connection of this.#byLease.values()) connection.close('state-replaced')
  }

  #sweep(): void {
    const { epoch } = this.context.copy
    this.context.lacksDiskSpace = this.context.options.lacksDiskSpace?.() ?? false
    for (const connection of this.#connections.values()) {
      if ((connection.session?.by.epoch ?? epoch) === epoch) connection.check()
      else connection.close('state-replaced')
    }
    this.#renewals.ask(this.#byLease.values())
  }

  #askForFlush(): void {
    if (!this.#isFlushDue) this.context.emit({ type: 'wake' })
    this.#isFlushDue = true
  }

  #flush(): void {
    const { backlog, workPerTurn } = this.context
    this.#sendEvents()
    const served = this.#rota.serve()
    this.#renewals.ask(served.filter(({ isHeldBack }) => isHeldBack))
    this.watches.sweep(workPerTurn)
    this.#isFlushDue = false
    const hasEvents = backlog.revision !== undefined
    if (hasEvents || this.#rota.isDue || !this.watches.isSwept) this.#askForFlush()
  }

  #sendEvents(): void {
    const { backlog, budget, workPerTurn } = this.context
    if (backlog.waiting > maxWaitingEvents) this.#closeWatchers()
    if (this.isUnwatched) backlog.clear()
    budget.grant(workPerTurn)
    for (let event = backlog.first; event && !budget.isSpent; event = backlog.first) {
      budget.spend(costs.item)
      if (!isReserved(event.path)) {
        for (const connection of this.watches.fire(event, budget)) {
          connection.onEvent(event, backlog.revision as number)
        }
      }
      backlog.shift()
    }
  }

  /** Entries cause events faster than they can be sent. Clients resume, and setWatches finds them. */
  #closeWatchers(): void {
    for (const connection of this.#byLease.values()) {
      if (connection.hasWatches) connection.refuse('too-many-events', 'slow-client')
    }
  }
}
