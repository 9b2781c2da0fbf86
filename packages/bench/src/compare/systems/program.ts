/** A child process that reads commands as lines and answers with lines of JSON. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { monotonicMs } from '@quorate/test-support/monotonic'

export type Command = readonly [file: string, ...args: string[]]
export type Answer = Readonly<Record<string, unknown>>

/** Longer than any load, and than the other systems need to detect a stopped leader. */
const limitMs = 60_000
const env = { NODE_COMPILE_CACHE: join(tmpdir(), 'node-compile-cache'), ...process.env }
const running = new Set<Program>()

/** Kills every remaining process at once. Runs when the benchmark exits for any reason. */
export function killAll(): void {
  for (const program of running) program.signal('SIGKILL')
}

export class Program {
  readonly #child: ChildProcess
  readonly #log: string
  readonly #label: string
  readonly #answers = new MessageQueue()
  readonly #reported = new MessageQueue()

  /** Standard error goes to the file `log`. For a server, standard output goes there too. */
  constructor(
    label: string,
    [file, ...args]: Command,
    { log, isServer }: { readonly log: string; readonly isServer: boolean },
  ) {
    this.#label = label
    this.#log = log
    const output = openSync(log, 'a')
    this.#child = spawn(file, args, { env, stdio: ['pipe', isServer ? output : 'pipe', output] })
    closeSync(output)
    running.add(this)
    this.#child.on('error', (error) => this.#fail(error.message))
    this.#child.on('exit', (code, signal) => {
      running.delete(this)
      this.#fail(`the process exited (${signal ?? code})`)
    })
    this.#child.stdin?.on('error', () => {})
    const { stdout } = this.#child
    if (stdout !== null) createInterface({ input: stdout }).on('line', (line) => this.#read(line))
  }

  get pid(): number | undefined {
    return this.#child.pid
  }

  /** @throws Error that says what happened instead of an answer. */
  async ask(line: string): Promise<Answer> {
    this.report(line)
    return await this.#answers.next(() => this.#inconclusive(line))
  }

  /** Resolves when all of its watchers have seen the next change. */
  async allNotified(): Promise<number> {
    return Number((await this.#reported.next(() => this.#inconclusive('reported'))).reported)
  }

  /** Sends a command that has no answer. */
  report(line: string): void {
    this.#child.stdin?.write(`${line}\n`)
  }

  /** Returns the time just before the signal was sent. */
  signal(signal: 'SIGKILL' | 'SIGSTOP'): number {
    const at = monotonicMs()
    this.#child.kill(signal)
    return at
  }

  async end(): Promise<void> {
    this.signal('SIGKILL')
    await this.gone()
  }

  /** Closes the process's input and waits for it to exit. */
  async finish(): Promise<void> {
    this.#child.stdin?.end()
    await this.gone()
  }

  async gone(): Promise<void> {
    const { pid, exitCode, signalCode } = this.#child
    if (pid !== undefined && exitCode === null && signalCode === null) {
      await once(this.#child, 'exit')
    }
  }

  /** The resident memory in bytes, private and shared, as the kernel counts it. */
  residentBytes(): number {
    const status = readFileSync(`/proc/${this.#child.pid}/status`, 'utf8')
    return Number(/VmRSS:\s+(\d+) kB/.exec(status)?.[1] ?? Number.NaN) * 1024
  }

  #read(line: string): void {
    if (!line.startsWith('{')) return
    const answer = JSON.parse(line) as Answer
    const mailbox = 'reported' in answer ? this.#reported : this.#answers
    mailbox.put(answer)
  }

  #inconclusive(line: string): Error {
    return new Error(`${this.#label}: no answer to "${line}"${this.#lastOutput()}`)
  }

  #fail(why: string): void {
    const error = new Error(`${this.#label}: ${why}${this.#lastOutput()}`)
    this.#answers.fail(error)
    this.#reported.fail(error)
  }

  #lastOutput(): string {
    const words = readFileSync(this.#log, 'utf8').trimEnd().split('\n').slice(-3)
    return words.join('') === '' ? '' : `; it last wrote: ${words.join(' / ')}`
  }
}

/** Queues messages in order until they are read, or readers until a message arrives. */
class MessageQueue {
  readonly #kept: Answer[] = []
  #waiting: PromiseWithResolvers<Answer> | undefined
  #failed: Error | undefined

  put(answer: Answer): void {
    if (this.#waiting === undefined) this.#kept.push(answer)
    else this.#waiting.resolve(answer)
    this.#waiting = undefined
  }

  fail(error: Error): void {
    this.#failed = error
    this.#waiting?.reject(error)
    this.#waiting = undefined
  }

  async next(inconclusive: () => Error): Promise<Answer> {
    const kept = this.#kept.shift()
    if (kept !== undefined) return kept
    if (this.#failed !== undefined) throw this.#failed
    const waiting = Promise.withResolvers<Answer>()
    this.#waiting = waiting
    const timer = setTimeout(() => waiting.reject(inconclusive()), limitMs)
    try {
      return await waiting.promise
    } finally {
      clearTimeout(timer)
    }
  }
}
