/**
 * The worker thread's entry point. It opens the real ports and runs a host on them, as `createPeer`
 * does without a worker.
 */
import { parentPort, workerData } from 'node:worker_threads'
import type { ClusterNotice } from '@quorate/cluster'
import type { LifelineInput } from '@quorate/kernel'
import {
  clockFrom,
  type ResolveFunction,
  type RuntimePorts,
  skipLookupsInReports,
} from '@quorate/runtime'
import type { OpenGateway } from '../contract/gateway.ts'
import { openSoundPorts } from '../host/open-sound-ports.ts'
import { PortsHost } from '../host/ports-host.ts'
import { defaultName } from '../options/default-name.ts'
import { expectsOthers } from '../options/peer-options.ts'
import { hasOtherMembers } from '../status/members.ts'
import { serializeError } from './error-transfer.ts'
import { ExitHalt } from './exit-halt.ts'
import { MainThreadWatch } from './main-thread-watch.ts'
import type {
  MainFunctions,
  ToMain,
  ToWorker,
  WorkerFunctions,
  WorkerSettings,
} from './messages.ts'
import type { ThreadNotice } from './notices.ts'
import { UpdateReporter } from './reporter.ts'
import { SharedDeadlines } from './shared-deadlines.ts'
import { ThreadCalls } from './thread-calls.ts'

type Warning = Extract<ThreadNotice, { type: 'warning' }>

const calls = new ThreadCalls<MainFunctions>(post)

/** Gives the ports what the main thread reports about the lifelines that it holds. */
let onLifeline: ((input: LifelineInput) => void) | undefined

class Thread {
  readonly reporter: UpdateReporter
  readonly #host: PortsHost
  readonly #holding: SharedDeadlines
  readonly #mainThread: MainThreadWatch
  readonly #gateways = new Map<number, OpenGateway>()
  #isStopped = false

  constructor(ports: RuntimePorts, { options }: WorkerSettings, holding: SharedDeadlines) {
    const { id, clock, storage, counters } = ports
    const name = options.name ?? defaultName(id)
    this.#holding = holding
    this.#host = new PortsHost(ports, { ...options, name }, (notice) => this.#onNotice(notice), {
      stepped: () => this.#onStepped(),
      synced: (durationMs) => this.reporter.synced(durationMs),
    })
    this.#mainThread = new MainThreadWatch({
      clock,
      ping: () => post({ type: 'ping' }),
      report: (seconds) => this.#host.dispatch({ type: 'main-blocked', seconds }),
    })
    const { isDurable, isAdopted } = storage
    post({ type: 'opened', identity: { name, isDurable, isAdopted } })
    this.reporter = new UpdateReporter({ host: this.#host, post, clock, counters })
    this.reporter.flush()
  }

  get isAlone(): boolean {
    return !hasOtherMembers(this.#host.cluster.membership.members(), this.#host.id)
  }

  warn(warning: Warning): void {
    if (!this.#isStopped) this.reporter.notice(warning)
    else if (warning.source === 'storage') post({ type: 'closing-warning', error: warning.error })
  }

  on(message: Exclude<ToWorker, { type: 'halt' }>): void {
    switch (message.type) {
      case 'start':
        this.#mainThread.start()
        return this.#host.start()
      case 'lifeline':
        return onLifeline?.(message.input)
      case 'pong':
        return this.#mainThread.onAnswer()
      case 'commands':
        for (const command of message.commands) this.#host.dispatch(command)
        return
      case 'echo':
        return this.reporter.notice(message)
      case 'rotate':
        return this.#host.rotateSecret(message.secret)
      case 'taken':
        return this.reporter.taken(message.size)
      case 'stop':
        return this.#stop()
      default:
        return calls.receive(message, this.#functions)
    }
  }

  readonly #functions: WorkerFunctions = {
    openGateway: async ({ id, options }) => {
      const warn = (error: unknown) =>
        post({ type: 'gateway-warning', id, error: serializeError(error) })
      const gateway = await this.#host.openGateway(options, warn)
      this.#gateways.set(id, gateway)
      return gateway.address
    },
    closeGateway: async (id) => {
      await this.#gateways.get(id)?.close()
      this.#gateways.delete(id)
    },
    close: () => {
      this.#stop()
      return this.#host.close()
    },
  }

  /**
   * Runs before the step's effects, so no other peer learns that a lease ended while it still
   * counts here.
   */
  #onStepped(): void {
    this.#holding.write(this.#host.holding)
    this.reporter.stepped()
  }

  #onNotice(notice: ClusterNotice): void {
    if (notice.type !== 'fatal') return this.reporter.notice(notice)
    this.#stop()
    post({ type: 'fatal', error: serializeError(notice.error) })
  }

  #stop(): void {
    this.#isStopped = true
    this.#holding.close()
    this.#mainThread.stop()
    this.#host.stop()
  }
}

function post(message: ToMain, transfer: readonly ArrayBuffer[] = []): void {
  parentPort?.postMessage(message, [...transfer])
}

async function open(settings: WorkerSettings): Promise<void> {
  const { origin, memory } = settings
  // Only the ports keep the secret, as a key that cannot be inspected.
  const { secret, ...options } = settings.options
  Reflect.deleteProperty(settings.options, 'secret')
  const holding = new SharedDeadlines(memory)
  // However this thread exits, this runs before its sockets close.
  process.once('exit', () => holding.close())
  // A peer in the main thread may ask for a report at the exit.
  skipLookupsInReports()
  let thread: Thread | undefined
  let ports: RuntimePorts | undefined
  // Only a halt can come before the ports are open.
  parentPort?.on('message', (message: ToWorker) => {
    if (message.type !== 'halt') return thread?.on(message)
    new ExitHalt(message.memory).halt(ports?.vacatePort() ?? '')
  })
  const early: ThreadNotice[] = []
  const resolve: ResolveFunction = ({ signal }) => calls.call('resolve', undefined, signal)
  ports = await openSoundPorts({
    ...options,
    discovery: { ...options.discovery, resolve: settings.hasResolve ? resolve : undefined },
    secret,
    clock: clockFrom(origin),
    mainThreadLines: {
      obstacle: settings.lifelineObstacle,
      open: (handle) => {
        onLifeline = handle
        return { perform: (command) => post({ type: 'lines', command }) }
      },
    },
    isAlone: () => expectsOthers(options) && thread?.isAlone === true,
    warn: ({ source, error }) => {
      const warning = { type: 'warning', source, error: serializeError(error) } as const
      if (thread === undefined) early.push(warning)
      else thread.warn(warning)
    },
  })
  try {
    thread = new Thread(ports, settings, holding)
    for (const warning of early) thread.reporter.notice(warning)
  } catch (error) {
    await ports.close()
    throw error
  }
}

open(workerData as WorkerSettings).catch((error: unknown) => {
  post({ type: 'fatal', error: serializeError(error) })
})
