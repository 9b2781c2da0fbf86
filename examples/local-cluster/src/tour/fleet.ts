/**
 * All processes of the tour. Nothing here polls: each condition is checked again whenever a worker
 * sends a message. A wait that times out reports what it was waiting for.
 */
import type { WorkerEvent } from '../messages.ts'
import { NotObserved } from './not-observed.ts'
import { WorkerProcess } from './worker-process.ts'

interface Wait {
  readonly look: () => void
  readonly fail: (reason: unknown) => void
}

export interface FleetOptions {
  /** The path of the workers' program. */
  readonly program: string
  readonly cluster: string
  /** Aborts when the tour has to end early. */
  readonly signal: AbortSignal
}

export class Fleet {
  readonly cluster: string
  /** Called for every event that a worker reports. */
  onEvent: ((worker: WorkerProcess, at: number, event: WorkerEvent) => void) | undefined
  /** How long each wait may take. It only catches a hang, so a slow machine must not reach it. */
  limitMs = 120_000
  readonly #program: string
  readonly #workers: WorkerProcess[] = []
  readonly #waits = new Set<Wait>()
  /** The failure that rejects all current and future waits. */
  #failure: { readonly reason: unknown } | undefined
  /** The latest refusal that a worker reported, which may explain a timeout. */
  #refusal = ''

  constructor({ program, cluster, signal }: FleetOptions) {
    this.#program = program
    this.cluster = cluster
    signal.addEventListener('abort', () => this.#fail(signal.reason), { once: true })
  }

  /** The processes that have not exited, including paused ones. */
  get running(): readonly WorkerProcess[] {
    return this.#workers.filter(({ isRunning }) => isRunning)
  }

  /** Starts one process. With `expect` it takes part in the bootstrap; otherwise it only joins. */
  start(expect?: number, cluster = this.cluster): WorkerProcess {
    const words = expect === undefined ? [cluster] : [cluster, String(expect)]
    const worker = new WorkerProcess(this.#program, words, (...reported) =>
      this.#changed(...reported),
    )
    this.#workers.push(worker)
    return worker
  }

  /** Resolves with what `look` returns, as soon as that is not undefined. */
  observe<T>(what: string, look: () => T | undefined): Promise<T> {
    const { limitMs } = this
    const { promise, resolve, reject } = Promise.withResolvers<T>()
    const settle = () => {
      clearTimeout(timer)
      this.#waits.delete(wait)
    }
    const wait: Wait = {
      look: () => {
        const seen = look()
        if (seen === undefined) return
        settle()
        resolve(seen)
      },
      fail: (reason) => {
        settle()
        reject(reason)
      },
    }
    const timer = setTimeout(() => {
      wait.fail(new NotObserved(what, `waited ${limitMs / 1000} s${this.#refusal}`))
    }, limitMs)
    this.#waits.add(wait)
    if (this.#failure === undefined) wait.look()
    else wait.fail(this.#failure.reason)
    return promise
  }

  /** Waits for an answer, with the same time limit and failure handling as `observe`. */
  async answer<T>(what: string, answer: Promise<T>): Promise<T> {
    let outcome: { value: T } | { error: unknown } | undefined
    const look = () => {
      for (const wait of this.#waits) wait.look()
    }
    answer.then(
      (value) => {
        outcome = { value }
        look()
      },
      (error) => {
        outcome = { error }
        look()
      },
    )
    const seen = await this.observe(what, () => outcome)
    if ('error' in seen) throw new NotObserved(what, String(seen.error))
    return seen.value
  }

  /** Kills every process at once, including paused ones. */
  kill(): void {
    for (const worker of this.running) {
      worker.mayEnd = true
      worker.signal('SIGKILL')
    }
  }

  /** Resolves when no process is left. */
  async ended(): Promise<void> {
    await Promise.all(this.#workers.map(({ end }) => end))
  }

  #changed(worker: WorkerProcess, at: number, event: WorkerEvent | undefined): void {
    if (event !== undefined) this.onEvent?.(worker, at, event)
    if (event?.type === 'refused') this.#refusal = `; ${worker.name} reported: ${event.text}`
    const problem = problemOf(worker, event)
    if (problem !== undefined) this.#fail(new NotObserved(problem))
    for (const wait of this.#waits) wait.look()
  }

  #fail(reason: unknown): void {
    this.#failure ??= { reason }
    for (const wait of this.#waits) wait.fail(reason)
  }
}

/** Describes a problem that must end the tour, if there is one. */
function problemOf(worker: WorkerProcess, event: WorkerEvent | undefined): string | undefined {
  if (event?.type === 'problem') return `${worker.name} cannot take part: ${event.text}`
  if (worker.ended === undefined || worker.mayEnd) return undefined
  const { code, signal } = worker.ended
  return `${worker.name} exited unexpectedly with ${signal ?? `code ${code}`}`
}

/** The latest of some instants; undefined while one of them is missing. */
export function latest(instants: readonly (number | undefined)[]): number | undefined {
  let last = Number.NEGATIVE_INFINITY
  for (const instant of instants) {
    if (instant === undefined) return undefined
    last = Math.max(last, instant)
  }
  return last
}
