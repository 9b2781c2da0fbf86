/**
 * A second process that kills the command if this one cannot: when it was killed, or is paused
 * beyond its session's deadline. In both cases the cluster gives the lock to the next waiter.
 *
 * The watchdog also starts the command. If this process did, it could be killed before it has told
 * the watchdog the command's id.
 */
import { type ChildProcess, type StdioOptions, spawn } from 'node:child_process'
import { EventEmitter, once } from 'node:events'
import { pause } from '../deadline.ts'
import { exitCodeOfSignal } from '../failure.ts'
import { type Launch, type Order, watchdogProgram } from './watchdog-program.ts'

const isWindows = process.platform === 'win32'

/** How long a service manager may take to signal all processes of a service. */
const broadcastMs = 100
export const maxAnswerMs = 1_000

export interface Started {
  readonly id: number
  /** Resolves with the exit code as a shell would report it, or undefined if the watchdog ends first. */
  readonly exited: Promise<number | undefined>
}

export class Watchdog {
  readonly #child: ChildProcess
  readonly #stdio: (number | 'ignore')[]
  readonly #events = new EventEmitter()
  readonly #ended: Promise<undefined>
  /** The callers of `alsoGot` that wait for an answer, in order. */
  readonly #asking: ((signals: string[]) => void)[] = []

  /**
   * Resolves once the watchdog runs, so that it can react without delay. The command will get the
   * standard streams and these further `descriptors`.
   */
  static async start(env: NodeJS.ProcessEnv, descriptors: readonly number[]): Promise<Watchdog> {
    const watchdog = new Watchdog(env, descriptors)
    if (await Promise.race([once(watchdog.#events, 'ready'), watchdog.#ended])) return watchdog
    throw new Error(`the watchdog process ended with code ${watchdog.#child.exitCode}`)
  }

  private constructor(env: NodeJS.ProcessEnv, descriptors: readonly number[]) {
    this.#stdio = Array.from({ length: Math.max(2, ...descriptors) + 1 }, (_, fd) =>
      fd <= 2 || descriptors.includes(fd) ? fd : 'ignore',
    )
    // Descriptors keep their numbers, because Bun and Deno cannot move them. The channel takes the
    // first free one: Node would let the command inherit a high one.
    const stdio: StdioOptions = this.#stdio.map((fd) => (isWindows ? 'ignore' : fd))
    stdio[[...this.#stdio, 'ignore'].indexOf('ignore')] = 'ipc'
    // Its own process group keeps it out of reach of a signal to ours.
    this.#child = spawn(process.execPath, ['--input-type=commonjs', '-e', watchdogProgram], {
      stdio,
      env: { ...env, NODE_OPTIONS: '' },
      detached: true,
      windowsHide: true,
    })
    this.#ended = once(this.#child, 'exit').then(() => undefined)
    this.#child.on('message', (event) => this.#events.emit(...(event as [string, ...unknown[]])))
    this.#events.on('signals', (signals) => this.#asking.shift()?.(signals))
  }

  get isRunning(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null
  }

  /**
   * Starts the command, and has it killed in `ms` unless `killIn` follows. Resolves with undefined if
   * the watchdog has ended or stalled. The command may have started even then.
   *
   * @throws what `spawn` reports
   */
  async run(launch: Launch, ms: number): Promise<Started | undefined> {
    if (isWindows) return await runOnWindows(launch)
    const exited = Promise.race([exitCodeOf(this.#events), this.#ended])
    this.#send({ type: 'start', deadline: deadlineIn(ms), stdio: this.#stdio, ...launch })
    // If this process was the one that stalled, the second pause lets it read the answer.
    const late = pause(ms).then(() => pause(broadcastMs))
    const answer = await Promise.race([once(this.#events, 'started'), this.#ended, late])
    if (!answer) return void this.stop()
    const [id, error] = answer
    if (error) throw Object.assign(new Error(), error)
    return { id, exited }
  }

  /** Has the group killed in `ms`, unless this is called again before. */
  killIn(group: number, ms: number): void {
    this.#send({ type: 'renew', group, deadline: deadlineIn(ms) })
  }

  /** Calls the listener for each signal that the watchdog gets from now on. */
  onSignal(listener: (signal: NodeJS.Signals) => void): void {
    this.#events.on('signal', listener)
  }

  /** Whether the watchdog has just got this signal too, which means that every process did. */
  async alsoGot(signal: NodeJS.Signals): Promise<boolean> {
    await pause(broadcastMs)
    const answer = new Promise<string[]>((resolve) => this.#asking.push(resolve))
    this.#send({ type: 'ask-signals' })
    const signals = await Promise.race([answer, pause(maxAnswerMs)])
    return signals?.includes(signal) === true
  }

  /** Ends the watchdog without touching the group, whose id the system may reuse. */
  stop(): void {
    this.#child.kill('SIGKILL')
  }

  #send(order: Order): void {
    // It fails only if the watchdog has ended, which `isRunning` will show.
    if (this.#child.connected) this.#child.send(order, () => {})
  }
}

/** Only our own child shares our console. Node puts it into a job that ends with this process. */
async function runOnWindows({ file, args, env }: Launch): Promise<Started> {
  const child = spawn(file, args, { env, stdio: 'inherit' })
  if (child.pid === undefined) await once(child, 'spawn')
  return { id: child.pid as number, exited: exitCodeOf(child) }
}

async function exitCodeOf(command: EventEmitter): Promise<number> {
  const [code, signal] = await once(command, 'exit')
  return code ?? exitCodeOfSignal(signal ?? 'SIGKILL')
}

function deadlineIn(ms: number): number {
  return Number(process.hrtime.bigint() / 1_000_000n) + Math.floor(ms)
}
