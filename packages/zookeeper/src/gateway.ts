/**
 * The state machine that serves ZooKeeper's clients from one peer. Inputs only note what happened.
 * The work is done in a flush, between two steps of the peer: first the events of all applied
 * entries go out, and only then are reads answered. So no reply shows a change before its event
 * does (invariant Z2).
 */
import { type Instant, type Machine, unreachable } from '@quorate/kernel'
import { type ChangeBatch, type LeaseEvent, permits, rights } from '@quorate/replicated-state'
import { Connection, type Connections } from './connections/connection.ts'
import { Context } from './connections/context.ts'
import { Renewals } from './connections/renewals.ts'
import type {
  ConnectionId,
  GatewayEffect,
  GatewayInput,
  GatewayOptions,
  Origin,
} from './contract.ts'
import { sweepEveryMs } from './limits.ts'
import { isReserved } from './nodes/node-view.ts'
import { Watches } from './nodes/watches.ts'

export class Gateway implements Machine<GatewayInput, GatewayEffect>, Connections {
  readonly context: Context
  readonly watches = new Watches<Connection>()
  readonly #renewals: Renewals
  readonly #connections = new Map<ConnectionId, Connection>()
  readonly #byLease = new Map<number, Connection>()
  /** The connections that the next flush serves. */
  #awake = new Set<Connection>()
  /** The connections that may have writes waiting for those of others to end. */
  #crowdedOut: Connection[] = []
  #batches: ChangeBatch[] = []
  #isFlushDue = false
  #sweepAt: Instant | undefined
  #lostMs = 0
  /** The command that enables the feature, while it is unanswered. */
  #enabling: number | undefined

  constructor(options: GatewayOptions) {
    this.context = new Context(options)
    this.#renewals = new Renewals(this.context)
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
    if (this.#connections.size > 0) this.#sweepAt ??= now + sweepEveryMs
    return this.context.takeEffects()
  }

  deadline(): Instant | undefined {
    return this.#sweepAt
  }

  get connectionCount(): number {
    return this.#connections.size
  }

  wake(connection: Connection): void {
    this.#awake.add(connection)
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
        if (this.#crowdedOut.length > 0) this.#askForFlush()
        return this.context.onResult(input.id, input.result)
      case 'readable':
      case 'read-refused':
        return this.context.onRead(input.id, input.type === 'readable')
      case 'leases-renewed':
        return this.#renewals.onRenewed(input, this.#byLease)
      case 'lease':
        return this.#onLease(input)
      case 'applied':
        this.#batches.push(input.batch)
        return this.#askForFlush()
      case 'installed':
      case 'abandoned':
        return this.#onReplaced()
      case 'settings-answer':
        return this.#onSettingsAnswer(input.id, input.lacking)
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
      this.context.emit({ type: 'close', connection, reason: 'too-many-connections' })
    } else this.#connections.set(connection, new Connection(this, connection, origin))
  }

  /** Otherwise clients without a credential could keep all others out by holding connections. */
  #closeOldestUnauthenticated(): void {
    for (const connection of this.#connections.values()) {
      if (!connection.credentials.isAdmitted) return connection.close('unauthenticated')
    }
  }

  /** The last bytes may hold a request to close the session, so they are served first. */
  #onDisconnected(id: ConnectionId): void {
    if (!this.#connections.has(id)) return
    this.#serve()
    this.#connections.get(id)?.close('finished')
  }

  onAttached(connection: Connection): void {
    this.#byLease.get(connection.lease)?.close('session-moved')
    this.#byLease.set(connection.lease, connection)
  }

  onClosed(connection: Connection): void {
    this.#connections.delete(connection.id)
    if (this.#byLease.get(connection.lease) === connection) this.#byLease.delete(connection.lease)
    this.watches.removeAll(connection)
    this.#awake.delete(connection)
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
    this.#batches = []
    for (const connection of this.#byLease.values()) connection.close('state-replaced')
  }

  enableFeature(): void {
    if (this.#enabling !== undefined) return
    const id = this.context.options.nextId()
    this.#enabling = id
    this.context.command({ type: 'change-settings', id, change: { feature: 'zookeeper' } })
  }

  #onSettingsAnswer(id: number, lacking: readonly string[]): void {
    if (id !== this.#enabling) return this.context.onSettingsAnswer(id, lacking)
    this.#enabling = undefined
    if (lacking.length > 0)
      this.context.emit({ type: 'unsupported', feature: 'zookeeper', peers: lacking })
    else for (const connection of this.#connections.values()) connection.wake()
  }

  #sweep(): void {
    const { epoch } = this.context.replica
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
    this.#serve()
    this.#isFlushDue = false
    if (this.#awake.size > 0) this.#askForFlush()
  }

  #serve(): void {
    const context = this.context
    for (const batch of this.#batches.splice(0)) this.#sendEvents(batch)
    const awake = new Set([...this.#crowdedOut, ...this.#awake])
    this.#awake = new Set()
    const [fresh, served]: [Connection[], Connection[]] = [[], []]
    for (const connection of awake) {
      const wasFull = context.isFull
      connection.flush()
      if (context.isFull) (wasFull ? fresh : served).push(connection)
    }
    // A connection that could submit nothing goes first next time.
    this.#crowdedOut = [...fresh, ...served]
    this.#renewals.ask([...awake].filter(({ isHeldBack }) => isHeldBack))
  }

  #sendEvents({ revision, nodes = [] }: ChangeBatch): void {
    for (const event of nodes) {
      if (isReserved(event.path)) continue
      for (const connection of this.watches.fire(event)) {
        if (!permits(event.acl, rights.read, connection.identities)) continue
        connection.session?.pipeline.answerBefore(revision)
        connection.notify(event.type, event.path)
      }
    }
  }
}
