/**
 * The worker thread's entry point. It opens the real ports and runs a host on them, as `createPeer`
 * does without a worker.
 */
import { parentPort, workerData } from 'node:worker_threads'
import { type ClusterNotice, Host } from '@quorate/cluster'
import { clockFrom, openPorts, type RuntimePorts } from '@quorate/runtime'
import { Gateways } from '../host/gateway/gateways.ts'
import { defaultName } from '../options/default-name.ts'
import { expectsOthers, portsOptionsOf } from '../options/peer-options.ts'
import { hasOtherMembers } from '../status/members.ts'
import { serializeError } from './error-transfer.ts'
import { GatewayCallee } from './gateway-calls.ts'
import type { ToMain, ToWorker, WorkerSettings } from './messages.ts'
import type { ThreadNotice } from './notices.ts'
import { Reporter } from './reporter.ts'
import { ResolveCaller } from './resolve-calls.ts'
import { SharedLeases } from './shared-leases.ts'

const caller = new ResolveCaller((request) => postMessage(request))

class Thread {
  readonly #ports: RuntimePorts
  readonly #host: Host
  readonly #holding: SharedLeases
  readonly #reporter: Reporter
  readonly #gateways: Gateways
  readonly #gatewayCallee: GatewayCallee

  constructor(ports: RuntimePorts, settings: WorkerSettings, holding: SharedLeases) {
    const { options } = settings
    const name = options.name ?? defaultName(ports.id)
    this.#ports = ports
    this.#holding = holding
    this.#host = new Host(
      ports,
      { ...options, name },
      (notice) => this.#onNotice(notice),
      () => this.#onStepped(),
      (durationMs) => this.#reporter.synced(durationMs),
    )
    const { id, address, clock, storage, counters } = ports
    this.#gateways = new Gateways(this.#host, clock)
    this.#gatewayCallee = new GatewayCallee(this.#gateways, postMessage)
    postMessage({ type: 'opened', id, name, address, isDurable: storage.isDurable })
    const post = (message: ToMain, transfer: readonly ArrayBuffer[]) =>
      postMessage(message, transfer)
    this.#reporter = new Reporter({ host: this.#host, post, clock, counters })
    this.#reporter.flush()
  }

  get reporter(): Reporter {
    return this.#reporter
  }

  get isAlone(): boolean {
    return !hasOtherMembers(this.#host.cluster.membership.members(), this.#ports.id)
  }

  on(message: ToWorker): void {
    switch (message.type) {
      case 'start':
        return this.#host.start()
      case 'commands':
        if (message.commands.some(({ type }) => type === 'leave')) void this.#gateways.close()
        for (const command of message.commands) this.#host.dispatch(command)
        return
      case 'gateway':
        return void this.#gatewayCallee.onRequest(message)
      case 'echo':
        return this.#reporter.notice(message)
      case 'rotate':
        return this.#ports.rotateSecret(message.secret)
      case 'resolved':
        return caller.onResponse(message)
      case 'taken':
        return this.#reporter.taken(message.size)
      case 'stop':
        return this.#stop()
      case 'close':
        this.#stop()
        this.#close()
        return
    }
  }

  /**
   * Runs before the step's effects, so no other peer learns that a lease ended while it still
   * counts here.
   */
  #onStepped(): void {
    this.#holding.write(this.#host.holding)
    this.#reporter.stepped()
  }

  #onNotice(notice: ClusterNotice): void {
    if (this.#gateways.onNotice(notice)) return
    if (notice.type !== 'fatal') return this.#reporter.notice(notice)
    this.#stop()
    postMessage({ type: 'fatal', error: serializeError(notice.error) })
  }

  #stop(): void {
    this.#holding.close()
    this.#host.stop()
    void this.#gateways.close()
  }

  #close(): void {
    const closed = (error: unknown) =>
      postMessage({
        type: 'closed',
        error: error === undefined ? undefined : serializeError(error),
      })
    this.#ports.close().then(() => closed(undefined), closed)
  }
}

function postMessage(message: ToMain, transfer: readonly ArrayBuffer[] = []): void {
  parentPort?.postMessage(message, transfer)
}

async function open(settings: WorkerSettings): Promise<void> {
  const { origin, memory } = settings
  // Only the ports keep the secret, as a key that cannot be inspected.
  const { secret, ...options } = settings.options
  Reflect.deleteProperty(settings.options, 'secret')
  const holding = new SharedLeases(memory)
  // However this thread exits, this runs before its sockets close.
  process.once('exit', () => holding.close())
  let thread: Thread | undefined
  const early: ThreadNotice[] = []
  const ports = await openPorts({
    ...portsOptionsOf(options),
    discovery: { ...options.discovery, resolve: settings.hasResolve ? caller.resolve : undefined },
    secret,
    clock: clockFrom(origin),
    isAlone: () => expectsOthers(options) && thread?.isAlone === true,
    warn: ({ source, error }) => {
      const warning = { type: 'warning', source, error: serializeError(error) } as const
      if (thread === undefined) early.push(warning)
      else thread.reporter.notice(warning)
    },
  })
  try {
    thread = new Thread(ports, settings, holding)
    for (const warning of early) thread.reporter.notice(warning)
    parentPort?.on('message', (message: ToWorker) => thread?.on(message))
  } catch (error) {
    await ports.close()
    throw error
  }
}

open(workerData as WorkerSettings).catch((error: unknown) => {
  postMessage({ type: 'failed', error: serializeError(error) })
})
