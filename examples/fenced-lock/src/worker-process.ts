/** The parent's handle on a worker: its process and the messages it has sent. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import type { Writable } from 'node:stream'
import type { Order, WorkerMessage } from './messages.ts'
import { wakePipe } from './messages.ts'

const program = new URL('worker.ts', import.meta.url)

/** Longer than any step takes; the lock passes on after the session timeout, 5 s. */
const limitMs = 20_000

/** This example stays on this machine, whatever the variables say, and also in a pod. */
const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('QUORATE_'))
const env = { ...Object.fromEntries(inherited), NODE_ENV: 'development' }

export class WorkerProcess {
  readonly name: string
  readonly #child: ChildProcess
  readonly #wakePipe: Writable
  readonly #messages: WorkerMessage[] = []
  readonly #ended: Promise<unknown>
  #changed = Promise.withResolvers<void>()

  constructor(name: string, cluster: string, url: string, sibling?: WorkerProcess) {
    this.name = name
    const words = [cluster, name, url, ...(sibling === undefined ? [] : [String(sibling.pid)])]
    this.#child = fork(program, words, {
      env,
      execArgv: [],
      serialization: 'advanced',
      stdio: ['ignore', 'inherit', 'inherit', 'ipc', 'pipe'],
    })
    this.#child.on('error', () => {})
    this.#wakePipe = this.#child.stdio[wakePipe] as Writable
    this.#wakePipe.on('error', () => {})
    this.#child.on('message', (reported: WorkerMessage) => {
      this.#messages.push(reported)
      const { resolve } = this.#changed
      this.#changed = Promise.withResolvers()
      resolve()
    })
    this.#ended = once(this.#child, 'exit')
  }

  get pid(): number {
    return this.#child.pid ?? 0
  }

  /** Resolves with the worker's first message of this type, even if it arrived earlier. */
  async tells<T extends WorkerMessage['type']>(
    type: T,
  ): Promise<Extract<WorkerMessage, { type: T }>> {
    const late = AbortSignal.timeout(limitMs)
    for (;;) {
      const reported = this.#messages.find((one) => one.type === type)
      if (reported !== undefined) return reported as Extract<WorkerMessage, { type: T }>
      await Promise.race([this.#changed.promise, once(late, 'abort')])
      if (late.aborted)
        throw new Error(`${this.name} did not report "${type}" within ${limitMs} ms`)
    }
  }

  order(order: Order): void {
    this.#child.send(order, () => {})
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal)
  }

  /** Ends the blocking read of `hold-and-block`. */
  unblock(): void {
    this.#wakePipe.write('\n')
  }

  /** Kills the process at once, even if it is paused. */
  async kill(): Promise<void> {
    this.signal('SIGKILL')
    await this.#ended
  }
}
