/**
 * The main thread's side of a host in a worker thread. The peer's state arrives in messages, which
 * may be late. Leases and sessions are read from shared memory on demand and checked against the
 * clocks, so a late message never extends them:
 *
 * - The worker updates the memory before it performs any effect of a step (see `Host`).
 * - A lease counts only in the term, and a session only with the number, that a notice has reported
 *   here. While the loop is blocked, the worker may hold a newer one than the application knows.
 * - A worker that has exited holds nothing, because its closed sockets are crash evidence for other
 *   peers. So every read checks that it is running. Node knows of the exit before the sockets
 *   close.
 */
import type { Worker } from 'node:worker_threads'
import type { ClusterCommand, Holding } from '@quorate/cluster'
import {
  type Address,
  type Clock,
  type Instant,
  type PeerId,
  type Secrets,
  safetyPeriodOf,
  suspensionMs,
  unseenSince,
} from '@quorate/kernel'
import {
  clockFrom,
  HeldLines,
  importDatabase,
  lifelineObstacle,
  performanceOrigin,
  queueMicrotask,
  type ResolveFunction,
  rotationRule,
} from '@quorate/runtime'
import { PendingCalls } from '../../async/pending-calls.ts'
import { within } from '../../async/within.ts'
import type { HostFactory, HostNotice, PeerHost } from '../../contract/peer-host.ts'
import type { ClusterView } from '../../contract/view.ts'
import { stoppedError, workerEndedError } from '../../model/errors.ts'
import type { ResolvedOptions } from '../../options/peer-options.ts'
import { publishSync } from '../../reporting/diagnostics.ts'
import { runtimeWarner } from '../../reporting/logger.ts'
import { deserializeError } from '../error-transfer.ts'
import { ExitHalt } from '../exit-halt.ts'
import type {
  MainFunctions,
  ToMain,
  ToWorker,
  WorkerFunctions,
  WorkerSettings,
} from '../messages.ts'
import { withOwnBytes } from '../own-bytes.ts'
import { SharedDeadlines } from '../shared-deadlines.ts'
import { ThreadCalls } from '../thread-calls.ts'
import { beforeExit } from './before-exit.ts'
import { DeadlineTimer } from './deadline-timer.ts'
import { OperationLimit } from './operation-limit.ts'
import { addOwnThread } from './own-threads.ts'
import { Receiver, type ReceiverOptions } from './receiver.ts'
import { startThread } from './start-thread.ts'

/**
 * How long to wait for a terminated thread. Its handles are closed at once, but it exits only when
 * all its system calls return, and a hung disk or name server may never answer.
 */
const endTimeoutMs = 2_000

/**
 * A peer takes at most this many safety periods to give up its vote, plus a few seconds for the
 * rest of its shutdown (see `Shutdown`).
 */
const leavingPeriods = 6
const leavingMs = 10_000

/**
 * Bun does not measure a thread's event loop. There the two ways in which a thread ends are covered
 * separately: this side notes that it terminates the thread, and the thread's `exit` listener clears
 * the shared memory after an error.
 */
const measuresThreads = process.versions.bun === undefined

/**
 * Starts a worker, and resolves when its sockets are open and its state has arrived here.
 * @throws as `openPorts`, and ERR_QUORATE_OPTION for options that cannot be passed to another
 * thread.
 */
export async function inWorker(options: ResolvedOptions): Promise<HostFactory> {
  // Node unloads an addon with the last thread that loaded it, but LevelDB's own thread never ends.
  // If it cannot be loaded, the worker reports that.
  if (options.storage !== undefined) await importDatabase().catch(() => {})
  const host = new WorkerHost(options)
  await host.opening.promise
  return (notify) => host.attach(notify)
}

class WorkerHost implements PeerHost {
  // The worker reports these two when its sockets are open.
  name = ''
  isDurable = false
  isAdopted: boolean | undefined
  readonly clock: Clock
  /** Rejects if the ports could not be opened. Nothing is left open in that case. */
  readonly opening = Promise.withResolvers<void>()
  readonly #worker: Worker
  readonly #holding = new SharedDeadlines()
  readonly #halt = new ExitHalt()
  readonly #checkRotation: (secret: Secrets) => void
  readonly #receiver: Receiver
  readonly #warn: ReceiverOptions['warn']
  readonly #operationLimit = new OperationLimit()
  /** The timers for the lease and the session. */
  readonly #deadlineTimers: readonly DeadlineTimer[]
  readonly #exited = Promise.withResolvers<void>()
  readonly #calls = new ThreadCalls<WorkerFunctions>((message) => this.#post(message))
  readonly #functions: MainFunctions
  /** Undefined once the peer has ended, so that a late message opens no line. */
  #lines: HeldLines | undefined = new HeldLines((input) => this.#post({ type: 'lifeline', input }))
  readonly #echoes = new PendingCalls()
  readonly #gatewayWarnings = new Map<number, (error: unknown) => void>()
  /** Numbers the echoes and the gateways. */
  #lastId = 0
  /** Undefined until the peer exists. */
  #notify: ((notice: HostNotice) => void) | undefined
  #endLeaving: (() => void) | undefined
  #commands: ClusterCommand[] = []
  #isStarted = false
  /** Once set, nothing is held and no notice is delivered. */
  #isStopped = false
  #isTerminated = false
  #hasExited = false
  /** Why the thread failed to start, and the error that ended it. */
  #refusal: unknown
  #failure: unknown

  constructor(resolved: ResolvedOptions) {
    const { logger, worker: _, stopOnSignal: _closers, ...options } = resolved
    const { cluster, secret } = options
    this.#checkRotation = rotationRule(cluster, secret)
    const origin = performanceOrigin()
    this.clock = clockFrom(origin)
    this.#warn = runtimeWarner(logger)
    this.#receiver = new Receiver({
      notify: (notice) => this.#deliver(notice),
      holding: () => this.#holding.read(),
      warn: this.#warn,
      echoed: (number) => this.#echoes.resolve(number),
      synced: (durationMs) => publishSync(this.id, durationMs),
      taken: (size) => this.#post({ type: 'taken', size }),
      viewed: this.opening.resolve,
      clock: this.clock,
    })
    this.#deadlineTimers = this.#createDeadlineTimers()
    const { memory } = this.#holding
    const { resolve, ...discovery } = options.discovery
    this.#functions = { resolve: (_, signal) => callResolve(resolve as ResolveFunction, signal) }
    const hasResolve = resolve !== undefined
    const settings: WorkerSettings = {
      options: { ...options, discovery },
      hasResolve,
      lifelineObstacle: lifelineObstacle(),
      origin,
      memory,
    }
    this.#worker = startThread(settings)
    addOwnThread(this.#worker)
    beforeExit(this.#worker, () => this.#haltThread())
    this.#worker.on('message', (message: ToMain) => this.#onMessage(message))
    this.#worker.on('error', (error) => {
      this.#failure = error
    })
    this.#worker.on('exit', () => this.#onExit())
  }

  get id(): PeerId {
    return this.cluster.id
  }

  get address(): Address {
    return this.cluster.membership.get(this.id)?.address ?? ''
  }

  get cluster(): ClusterView {
    return this.#receiver.cluster
  }

  /** About one second old. */
  get counters(): object {
    return this.#receiver.counters
  }

  get isLeader(): boolean {
    return this.leaseUntil !== undefined
  }

  get leaseUntil(): Instant | undefined {
    const { term, leaseUntil, baseline } = this.#holding.read()
    const unseenMs = unseenSince(baseline, this.clock, this.cluster.settings.minDriftBound)
    const isHeld = unseenMs <= suspensionMs && this.clock.now() + unseenMs < leaseUntil
    if (!isHeld || term !== this.#receiver.reported.ledTerm || !this.#isRunning()) return undefined
    return leaseUntil - unseenMs
  }

  sessionUntil(number: number): Instant | undefined {
    const { session, sessionUntil, baseline }: Holding = this.#holding.read()
    if (session !== number || !this.#isRunning()) return undefined
    return sessionUntil - unseenSince(baseline, this.clock, this.cluster.settings.minDriftBound)
  }

  start(): void {
    this.#post({ type: 'start' })
    this.#isStarted = true
    this.#flush()
  }

  isFull(of: 'operations' | 'reads'): boolean {
    return of === 'operations' && this.#operationLimit.isReached
  }

  /**
   * Sends the commands of one synchronous run together, because a message costs more than a
   * command.
   */
  dispatch(command: ClusterCommand): void {
    // The calls wait in this thread's heap, whose collections do not stall the worker.
    if (command.type === 'excess-calls') return
    this.#operationLimit.onCommand(command)
    if (command.type === 'leave')
      this.#limitLeaving(Math.max(command.stayMs ?? 0, command.sendMs ?? 0))
    if (this.#commands.push(withOwnBytes(command)) === 1) queueMicrotask(() => this.#flush())
  }

  /** Also resolves if the peer stops. */
  answered(): Promise<void> | undefined {
    if (this.#isStopped || this.#hasExited) return undefined
    const number = ++this.#lastId
    return this.#echoes.wait(number, { send: () => this.#post({ type: 'echo', number }) })
  }

  readonly openGateway: PeerHost['openGateway'] = async (options, warn) => {
    const id = ++this.#lastId
    const forget = () => void this.#gatewayWarnings.delete(id)
    const close = () => this.#untilExit(this.#calls.call('closeGateway', id)).finally(forget)
    this.#gatewayWarnings.set(id, warn)
    const opening = this.#calls.call('openGateway', { id, options })
    opening.catch(forget)
    return { address: await opening, close }
  }

  /** Validates in this thread, where the error reaches the caller, before forwarding the secret. */
  rotateSecret(secret: Secrets): void {
    this.#checkRotation(secret)
    this.#post({ type: 'rotate', secret })
  }

  attach(notify: (notice: HostNotice) => void): PeerHost {
    this.#notify = notify
    return this
  }

  stop(): void {
    this.#isStopped = true
    for (const timer of this.#deadlineTimers) timer.stop()
    this.#endLeaving?.()
    this.#receiver.stop()
    for (const number of this.#echoes.keys()) this.#echoes.resolve(number)
    this.#post({ type: 'stop' })
  }

  exit(): void {
    this.stop()
  }

  /** Tells no voter, because a thread's links close before the process's last file write. */
  announceExit(): boolean {
    return false
  }

  #haltThread(): void {
    if (this.#isTerminated) return
    this.#post({ type: 'halt', memory: this.#halt.memory })
    const freePort = this.#halt.takeOver(() => {
      const { leaseUntil, sessionUntil } = this.#holding.read()
      // The lease of an only voter never ends, and no other peer can take it.
      return Math.max(...[leaseUntil, sessionUntil].filter(Number.isFinite)) - this.clock.now()
    })
    // The process goes on if a later listener throws and the caller of `process.exit()` catches it.
    this.clock.soon(() => this.#terminate())
    void this.#exited.promise.then(freePort)
  }

  async close(): Promise<void> {
    this.#resetLines()
    try {
      await this.#untilExit(this.#calls.call('close', undefined))
    } finally {
      this.#terminate()
      await within(this.clock, endTimeoutMs, this.#exited.promise)
    }
  }

  #resetLines(): void {
    this.#lines?.perform({ type: 'reset' })
    this.#lines = undefined
  }

  /** A thread that has exited has closed everything, so its exit also ends a call to close. */
  #untilExit(closing: Promise<void>): Promise<void> {
    return Promise.race([this.#exited.promise, closing])
  }

  /**
   * Terminates a worker that is too stalled to leave in time. `stop` waits for its answer or its
   * exit.
   */
  #limitLeaving(stayMs: number): void {
    const { timing, maxSessionTimeoutMs } = this.cluster.settings
    const retiringMs = leavingPeriods * Math.max(maxSessionTimeoutMs, safetyPeriodOf(timing))
    const at = this.clock.now() + Math.max(retiringMs, stayMs) + leavingMs
    this.#endLeaving = this.clock.setTimer(at, () => this.#terminate())
  }

  #createDeadlineTimers(): readonly DeadlineTimer[] {
    const receiver = this.#receiver
    const ofLease = {
      clock: this.clock,
      until: () => this.leaseUntil,
      passed: () => receiver.endLeadership(),
    }
    const ofSession = {
      clock: this.clock,
      until: () => this.sessionUntil(receiver.reported.session?.id.number ?? 0),
      passed: () => receiver.endSession(),
    }
    return [new DeadlineTimer(ofLease), new DeadlineTimer(ofSession)]
  }

  /** Node reports −1 as soon as the thread starts to exit, before any of its handles close. */
  #isRunning(): boolean {
    if (this.#isStopped || this.#isTerminated || this.#hasExited) return false
    return !measuresThreads || this.#worker.performance.eventLoopUtilization().idle >= 0
  }

  #terminate(): void {
    this.#isTerminated = true
    void this.#worker.terminate()
  }

  /** Posts a message after all queued commands. */
  #post(message: ToWorker): void {
    this.#flush()
    if (!this.#hasExited) this.#worker.postMessage(message)
  }

  #flush(): void {
    const commands = this.#commands
    // A command sets the peer's timers going. If this thread were then busy, the peer could elect
    // itself before `start`, which would make its state machine forget that leader.
    if (commands.length === 0 || !this.#isStarted) return
    this.#commands = []
    this.#post({ type: 'commands', commands })
  }

  #onMessage(message: ToMain): void {
    switch (message.type) {
      case 'opened':
        Object.assign(this, message.identity)
        // Node starts measuring the loop at the first call, so call it once while the thread is
        // running.
        if (measuresThreads) this.#worker.performance.eventLoopUtilization()
        return
      case 'ping':
        return this.#post({ type: 'pong' })
      case 'lines':
        return this.#lines?.perform(message.command)
      case 'gateway-warning':
        return this.#gatewayWarnings.get(message.id)?.(deserializeError(message.error))
      case 'closing-warning':
        return this.#warn('storage', deserializeError(message.error))
      case 'snapshot':
      case 'update':
        this.#receiver.receive(message)
        return this.#watchDeadlines()
      case 'fatal':
        return this.#onFatal(deserializeError(message.error))
      default:
        return this.#calls.receive(message, this.#functions)
    }
  }

  /** Until the peer exists, nothing is held and the view may be incomplete. */
  #watchDeadlines(): void {
    if (this.#notify !== undefined) for (const timer of this.#deadlineTimers) timer.watch()
  }

  #onFatal(error: unknown): void {
    this.#receiver.deliver({ type: 'fatal', error })
  }

  #deliver(notice: HostNotice): void {
    this.#operationLimit.onNotice(notice)
    // Behind a backlog, these come in a later slice of work, perhaps after the worker's last message.
    if (notice.type === 'role' || notice.type === 'session') this.#watchDeadlines()
    if (this.#notify !== undefined) return this.#notify(notice)
    if (notice.type !== 'fatal') return
    // The peer was never returned. The caller of `createPeer` gets the error once the thread exits.
    this.#refusal ??= notice.error
    this.#terminate()
  }

  #onExit(): void {
    this.#hasExited = true
    this.#resetLines()
    this.#exited.resolve()
    this.#calls.stop(stoppedError)
    const error = workerEndedError(this.#failure)
    this.opening.reject(this.#refusal ?? error)
    this.#onFatal(error)
  }
}

/** The worker checks the entries. A thrown value that is no error is not quoted, as in this thread. */
async function callResolve(
  resolve: ResolveFunction,
  signal: AbortSignal,
): Promise<readonly string[]> {
  try {
    return await resolve({ signal })
  } catch (error) {
    throw error instanceof Error ? error : new Error('it threw something that is not an Error')
  }
}
