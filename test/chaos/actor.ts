/** The runner's handle to one process of a chaos run, across its restarts. */
import { type ChildProcess, fork } from 'node:child_process'
import process from 'node:process'
import { until } from '@quorate/test-support/until'
import type { Command, ProcessSettings, StatusMessage } from './commands.ts'

export interface ActorOptions<Reported> {
  readonly program: URL
  /** Starts at 1. */
  readonly number: number
  readonly made: Omit<ProcessSettings, 'run'>
  /** The command prefix that runs the process on another host. */
  readonly enter: readonly string[]
  readonly report: (actor: Actor<Reported>, reported: Reported) => void
}

export class Actor<Reported> {
  isReady = false
  isTroubled = false
  readonly #options: ActorOptions<Reported>
  #child: ChildProcess | undefined
  #runCount = 0
  #hasStopped = false

  constructor(actorOptions: ActorOptions<Reported>) {
    this.#options = actorOptions
  }

  get name(): string {
    return this.#options.made.name
  }

  get number(): number {
    return this.#options.number
  }

  get pid(): number | undefined {
    return this.#child?.pid
  }

  /** Counts the starts of this process. */
  get run(): number {
    return this.#runCount
  }

  start(): void {
    const { program, made, enter, report } = this.#options
    const [execPath = '', ...execArgv] = [...enter, process.execPath]
    const child = fork(program, [JSON.stringify({ ...made, run: ++this.#runCount })], {
      execPath,
      execArgv,
      serialization: 'advanced',
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    })
    this.#child = child
    child.on('error', () => {})
    child.on('message', (reported: Reported | StatusMessage) => {
      const { type } = reported as StatusMessage
      if (type === 'ready') this.isReady = true
      else if (type === 'stopped') this.#hasStopped = true
      else report(this, reported as Reported)
    })
    child.once('exit', () => {
      if (this.#child === child) this.#child = undefined
    })
  }

  async during(problem: () => Promise<void>): Promise<void> {
    this.isTroubled = true
    await problem()
    this.isTroubled = false
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT' | 'SIGKILL'): void {
    this.#child?.kill(signal)
  }

  async kill(): Promise<void> {
    const child = this.#child
    if (child === undefined) return
    this.isReady = false
    child.kill('SIGKILL')
    await until(`${this.name} is gone`, () => this.#child !== child)
  }

  /** Stops the process gracefully and checks that nothing keeps it running. */
  async stop(): Promise<void> {
    this.order({ type: 'stop' })
    await until(`${this.name} ends`, () => this.#child === undefined, 30_000)
    if (!this.#hasStopped) throw new Error(`${this.name} ended before it was stopped`)
  }

  order(order: Command): void {
    this.#child?.send(order, () => {})
  }
}
