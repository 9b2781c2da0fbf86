/**
 * The tour's handle on a worker: its process, its last reported state, and a way to send commands.
 */
import { type ChildProcess, fork } from 'node:child_process'
import type { Writable } from 'node:stream'
import type { Answers, Asked, Order, WorkerEvent, WorkerMessage } from '../messages.ts'
import { wakePipe } from '../messages.ts'
import { monotonicMs } from '../monotonic.ts'

/** Windows has no SIGSTOP. There a worker is paused by a blocking read of a pipe. */
export const pausesBySignal = process.platform !== 'win32'

export interface Named {
  readonly at: number
  readonly leader: string | undefined
  readonly term: number
}

/** This example stays on this machine, whatever the variables say, and also in a pod. */
const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('QUORATE_'))
const env = { ...Object.fromEntries(inherited), NODE_ENV: 'development' }

export class WorkerProcess {
  readonly pid: number
  readonly startedAt = monotonicMs()
  readyAt: number | undefined
  /** The leader that this worker reported last. */
  named: Named | undefined
  /** When each key appeared in, or disappeared from, this worker's watch of `/workers`. */
  readonly here = new Map<string, number>()
  readonly gone = new Map<string, number>()
  /** Undefined until the process exits. */
  ended: { readonly code: number | null; readonly signal: NodeJS.Signals | null } | undefined
  /** Resolves when the process has exited. */
  readonly end: Promise<void>
  /** Set when the tour expects the process to exit. */
  mayEnd = false
  readonly #child: ChildProcess
  readonly #wakePipe: Writable
  readonly #changed: (worker: WorkerProcess, at: number, event: WorkerEvent | undefined) => void
  readonly #answers = new Map<number, PromiseWithResolvers<unknown>>()
  #name: string | undefined
  #asked = 0

  constructor(
    program: string,
    words: readonly string[],
    changed: (worker: WorkerProcess, at: number, event: WorkerEvent | undefined) => void,
  ) {
    this.#changed = changed
    // Workers do not inherit the tour's debugger or loader flags. Their errors are shown.
    // A worker that is given no number of initial voters only joins.
    this.#child = fork(program, words, {
      env: words.length > 1 ? env : { ...env, QUORATE_BOOTSTRAP: 'none' },
      execArgv: [],
      serialization: 'advanced',
      stdio: ['ignore', 'inherit', 'inherit', 'ipc', 'pipe'],
    })
    this.pid = this.#child.pid ?? 0
    this.#child.on('message', (reported: WorkerMessage) => this.#onMessage(reported))
    this.#child.on('error', () => {})
    this.#wakePipe = this.#child.stdio[wakePipe] as Writable
    this.#wakePipe.on('error', () => {})
    this.end = new Promise((resolve) => {
      // Unlike 'exit', 'close' follows the worker's last message.
      this.#child.once('close', (code, signal) => {
        this.ended = { code, signal }
        this.#changed(this, monotonicMs(), undefined)
        resolve()
      })
    })
  }

  /** The name of the worker's peer, and of its key under `/workers`. */
  get name(): string {
    return this.#name ?? `process ${this.pid}`
  }

  get isRunning(): boolean {
    return this.ended === undefined
  }

  /** Never settles if the process exits first, so the caller needs a deadline. */
  ask<T extends Order['type']>(order: Extract<Order, { type: T }>): Promise<Answers[T]> {
    const number = ++this.#asked
    const answer = Promise.withResolvers<unknown>()
    this.#answers.set(number, answer)
    const asked: Asked = { number, order }
    if (this.#child.connected) this.#child.send(asked, () => {})
    return answer.promise as Promise<Answers[T]>
  }

  /** Returns the instant right before the signal was sent; a sabotaged step sends none. */
  signal(signal: NodeJS.Signals | undefined): number {
    const at = monotonicMs()
    if (signal !== undefined) this.#child.kill(signal)
    return at
  }

  /** Pauses the process; its sockets stay open. Returns the instant just before the pause. */
  pause(): number {
    if (pausesBySignal) return this.signal('SIGSTOP')
    const at = monotonicMs()
    void this.ask({ type: 'block' })
    return at
  }

  /** Ends a pause. Returns the instant right before. */
  resume(): number {
    if (pausesBySignal) return this.signal('SIGCONT')
    const at = monotonicMs()
    this.#wakePipe.write('\n')
    return at
  }

  #onMessage(reported: WorkerMessage): void {
    if ('event' in reported) return this.#onEvent(reported.at, reported.event)
    const answer = this.#answers.get(reported.answerTo)
    this.#answers.delete(reported.answerTo)
    if ('error' in reported) answer?.reject(new Error(`${this.name}: ${reported.error}`))
    else answer?.resolve(reported.answer)
  }

  #onEvent(at: number, event: WorkerEvent): void {
    if (event.type === 'started') this.#name = event.name
    else if (event.type === 'ready') this.readyAt = at
    else if (event.type === 'leader') this.named = { at, leader: event.leader, term: event.term }
    else if (event.type === 'workers') this.#onList(at, event.names)
    else if (event.type === 'worker') this.#onChange(at, event.name, event.change !== 'delete')
    this.#changed(this, at, event)
  }

  #onList(at: number, names: readonly string[]): void {
    for (const name of names) if (!this.here.has(name)) this.#onChange(at, name, true)
    for (const name of this.here.keys()) {
      if (!names.includes(name)) this.#onChange(at, name, false)
    }
  }

  #onChange(at: number, name: string, isHere: boolean): void {
    const [to, from] = isHere ? [this.here, this.gone] : [this.gone, this.here]
    from.delete(name)
    to.set(name, at)
  }
}
