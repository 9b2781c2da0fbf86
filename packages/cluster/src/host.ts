/**
 * A peer without its application: the composed machine, its driver and its I/O ports. Production
 * and the simulator run this same host with different ports.
 *
 * Always ask the host about leases and sessions, never the machine. After a suspension, the machine
 * considers them valid until its next step.
 */
import {
  type Address,
  assert,
  type Baseline,
  Driver,
  type Instant,
  type Machine,
  majority,
  type Ports,
  type StorageRecord,
  suspensionMs,
  type Term,
} from '@quorate/kernel'
import { Cluster } from './cluster.ts'
import type {
  ClusterCommand,
  ClusterEffect,
  ClusterInput,
  ClusterNotice,
  ClusterOptions,
} from './contract/cluster.ts'
import { OpenCommands } from './lan/open-commands.ts'
import { exitNotice } from './wire/datagram-kinds.ts'
import { decodeTags } from './wire/tags.ts'

/**
 * A snapshot of the lease state and the clock baseline, so that another thread can check them by
 * the same rules as `Host`. Instants are on this peer's clock.
 */
export interface Holding {
  /** The term that this peer leads, with or without a lease; 0 if it is not the leader. */
  readonly term: Term
  /** The end of its lease; −Infinity without one. */
  readonly leaseUntil: Instant
  /** The number of its session; 0 without one. */
  readonly session: number
  readonly sessionUntil: Instant
  readonly baseline: Baseline
}

export class Host {
  readonly cluster: Cluster
  readonly #ports: Ports
  readonly #notify: (notice: ClusterNotice) => void
  readonly #newDriver: () => Driver<ClusterInput, ClusterEffect>
  /** Only at a peer that may rejoin. */
  readonly #openCommands: OpenCommands | undefined
  #driver: Driver<ClusterInput, ClusterEffect>
  readonly #synced: ((durationMs: number) => void) | undefined
  #unwritten: { readonly number: number; readonly records: readonly StorageRecord[] }[] = []
  #isWriting = false
  #isRejoining = false
  #isStopped = false
  #hasExited = false

  /**
   * `stepped`: called after each step, before the first of its effects is performed.
   * `synced`: called with the duration of each write to durable storage.
   */
  constructor(
    ports: Ports,
    options: ClusterOptions,
    notify: (notice: ClusterNotice) => void,
    stepped?: () => void,
    synced?: (durationMs: number) => void,
  ) {
    this.#ports = ports
    this.#openCommands = ports.rejoin && new OpenCommands()
    this.#notify = (notice) => {
      this.#openCommands?.onNotice(notice)
      notify(notice)
    }
    this.#synced = ports.storage.isDurable ? synced : undefined
    this.cluster = new Cluster(ports, options)
    this.#newDriver = () =>
      new Driver<ClusterInput, ClusterEffect>({
        machine: stepped === undefined ? this.cluster : observed(this.cluster, stepped),
        clock: ports.clock,
        tick: { type: 'tick' },
        resumed: (lostMs) => ({ type: 'resumed', lostMs }),
        driftBound: options.timing.driftBound,
        perform: (effect) => this.#perform(effect),
        fatal: (error) => notify({ type: 'fatal', error }),
      })
    this.#driver = this.#newDriver()
  }

  /** The milliseconds lost in a suspension that has not been reported to the machine yet. */
  get unseenMs(): number {
    return this.#driver.unseenMs
  }

  /**
   * Whether this peer holds the lease right now, according to the clocks. A suspension ends any
   * lease.
   */
  get isLeader(): boolean {
    if (this.#hasExited) return false
    // Lost time can only end a lease sooner, so this check can come first.
    if (!this.cluster.election.isLeader(this.#ports.clock.now())) return false
    const { unseenMs } = this
    if (unseenMs > suspensionMs) return false
    if (this.#ports.clock.now() + unseenMs >= this.cluster.holdsUntil) return false
    return this.cluster.election.isLeader(this.#ports.clock.now() + unseenMs)
  }

  /** The end of the lease by this peer's clock; undefined without one. */
  get leaseUntil(): Instant | undefined {
    return this.isLeader
      ? this.#capped(this.cluster.election.leaseUntil) - this.unseenMs
      : undefined
  }

  /** Whether this peer's session is certainly valid right now, according to the clocks. */
  get isSessionHeld(): boolean {
    const { unseenMs } = this
    const now = this.#ports.clock.now() + unseenMs
    return this.#session?.isAlive(now) ?? false
  }

  /**
   * Until when the session is certainly valid, on this peer's clock; undefined without a session.
   */
  get sessionDeadline(): Instant | undefined {
    const deadline = this.#session?.deadline
    return deadline === undefined ? undefined : deadline - this.unseenMs
  }

  /** The lease state as of the last step. */
  get holding(): Holding {
    const { election } = this.cluster
    const session = this.#session
    return {
      term: election.role === 'leader' && !this.#hasExited ? election.term : 0,
      leaseUntil: this.#hasExited ? Number.NEGATIVE_INFINITY : this.#capped(election.leaseUntil),
      session: session?.id.number ?? 0,
      sessionUntil: session?.deadline ?? Number.NEGATIVE_INFINITY,
      baseline: this.#driver.baseline,
    }
  }

  /** Opens the ports and starts taking part in the cluster. */
  start(): void {
    this.#ports.storage.watch?.((lack) => this.#onDiskSpace(lack))
    const isKnown = (address: Address): boolean => this.cluster.membership.knows(address)
    // Discovery proposes each listed address again and again, and a step costs far more than this check.
    this.#ports.open((input) => {
      if (input.type !== 'discovered' || !isKnown(input.address)) this.#driver.dispatch(input)
    }, isKnown)
    this.#driver.dispatch({ type: 'start' })
  }

  dispatch(command: ClusterCommand): void {
    this.#openCommands?.onCommand(command)
    this.#driver.dispatch(command)
  }

  /** Stops immediately, without notifying other peers. The caller closes the ports. */
  stop(): void {
    this.#isStopped = true
    this.#driver.stop()
  }

  /** Stops, and gives up the lease and the session for good. It may be called during a step. */
  exit(): void {
    this.#hasExited = true
    this.stop()
  }

  /**
   * After `exit`, tells the voters that they need not wait for the lease or the session to expire.
   * Returns false if too few of them could be told.
   *
   * The notice is the last frame of each link, and counts when that link closes. So call this only if
   * all work of the process ends before its links close.
   */
  announceExit(): boolean {
    assert(this.#hasExited, 'a peer gives up its lease and session before it announces its exit')
    const { id, boot, streams, clock } = this.#ports
    const { state, membership, settings } = this.cluster
    const notice = exitNotice.encode({ from: id, nonce: boot.nonce })
    const keepUntil = clock.now() + settings.maxSessionTimeoutMs
    const voters = state.configuration?.voters ?? []
    const others = voters.filter((voter) => voter !== id)
    const told = others.filter((voter) => {
      const member = membership.get(voter)
      if (member === undefined || decodeTags(member.tags).readsLastFrames !== true) return false
      return streams.sendLast?.(voter, notice, keepUntil) === true
    })
    return told.length >= Math.min(others.length, majority(voters.length))
  }

  get #session(): Cluster['state']['session'] {
    return this.#hasExited ? undefined : this.cluster.state.session
  }

  /** A replica leads only for as long as it knows that no other cluster has replaced its own. */
  #capped(until: Instant): Instant {
    return Math.min(until, this.cluster.holdsUntil)
  }

  #perform(effect: ClusterEffect): void {
    const { streams, datagrams, clock } = this.#ports
    switch (effect.type) {
      case 'datagram':
        return datagrams.send(effect.to, effect.bytes)
      case 'frame':
        return streams.send(effect.to, effect.bytes)
      case 'connect':
        return streams.connect(effect.peer, effect.address)
      case 'disconnect':
        return streams.disconnect(effect.peer)
      case 'verify':
        return streams.verify(effect.peer, effect.address)
      case 'probe':
        return this.#ports.prober?.start(effect.address, effect.connectTimeoutMs)
      case 'end-probe':
        return this.#ports.prober?.end(effect.address)
      case 'lifelines':
        return this.#ports.lifelines?.perform(effect.action)
      case 'search-lan':
        return this.#ports.lan?.search(effect.question, effect.known)
      case 'move':
        return this.#ports.lan?.move(effect.host)
      case 'read-list':
        return this.#ports.list?.read(effect.startedAt)
      case 'register-joiner':
        return this.#ports.registerJoiner?.()
      case 'save-hints':
        return this.#ports.storage.hints?.save(effect.hints)
      case 'publish':
        return this.#ports.gossip?.publish(effect.bytes)
      case 'listen':
        return this.#ports.gossip?.listen(effect.isListening)
      case 'persist':
        this.#unwritten.push({ number: effect.number, records: effect.records })
        return this.#write()
      case 'configuration':
        this.#driver.limitDrift(this.cluster.settings.minDriftBound)
        return this.#notify(effect)
      case 'rejoining':
        this.#isRejoining = true
        this.#notify(effect)
        return this.#ports.rejoin?.(effect.request, (error) => this.#onRejoined(error))
      case 'wake':
        return clock.soon(() => this.#driver.dispatch({ type: 'flush' }))
      default:
        return this.#notify(effect)
    }
  }

  /** Keeps one write in flight. Records that arrive meanwhile are batched into the next one. */
  #write(): void {
    if (this.#isWriting || this.#isRejoining || this.#unwritten.length === 0) return
    const batch = this.#unwritten
    this.#unwritten = []
    this.#isWriting = true
    const records: StorageRecord[] = []
    for (const write of batch) for (const record of write.records) records.push(record)
    const { storage, clock } = this.#ports
    const startedAt = storage.isDurable ? clock.now() : undefined
    try {
      storage.write(records, (error) => {
        this.#onWritten(batch, startedAt === undefined ? 0 : clock.now() - startedAt, error)
      })
    } catch (error) {
      // When this runs from another write's callback, an uncaught error would end the process.
      this.#fail(error)
    }
  }

  #onWritten(
    batch: readonly { readonly number: number }[],
    durationMs: number,
    error: Error | undefined,
  ): void {
    if (this.#isStopped || this.#isRejoining) return
    this.#isWriting = false
    if (error !== undefined) return this.#fail(error)
    this.#synced?.(durationMs)
    for (const { number } of batch) this.#driver.dispatch({ type: 'persisted', number, durationMs })
    this.#write()
  }

  /** Replaces the machines. Until now the old ones have taken the commands, but have written nothing. */
  #onRejoined(error: unknown): void {
    if (this.#isStopped) return
    if (error !== undefined) return this.#fail(error)
    this.#driver.dispatch({ type: 'identity-ended' })
    this.#driver.stop()
    this.cluster.renew(this.#ports)
    this.#unwritten = []
    this.#isWriting = this.#isRejoining = false
    this.#notify({ type: 'rejoined' })
    if (this.#isStopped) return
    const commands = this.#openCommands?.all ?? []
    this.#driver = this.#newDriver()
    this.start()
    for (const command of commands) this.#driver.dispatch(command)
  }

  #onDiskSpace(lack: Error | undefined): void {
    if (this.#isStopped) return
    this.#notify({ type: 'storage', lack })
    this.#driver.dispatch({ type: 'storage', hasRoom: lack === undefined })
  }

  /** Stops all input, so that no message that depends on the failed write is ever sent. */
  #fail(error: unknown): void {
    this.stop()
    this.#notify({ type: 'fatal', error })
  }
}

function observed(cluster: Cluster, stepped: () => void): Machine<ClusterInput, ClusterEffect> {
  return {
    step: (input, now) => {
      const effects = cluster.step(input, now)
      stepped()
      return effects
    },
    deadline: () => cluster.deadline(),
  }
}
