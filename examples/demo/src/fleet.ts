/** The demo's processes, by the name of their peer. */
import { type ChildProcess, fork } from 'node:child_process'
import { join } from 'node:path'
import type { PeerOptions } from 'quorate'

/** Each peer is a Node.js process, so repeated clicks must not exhaust the machine. */
const maxProcesses = 16

interface Worker {
  readonly child: ChildProcess
  /** Runs while the worker is paused; see `guard.ts`. */
  guard?: ChildProcess | undefined
}

/** This example stays on this machine, whatever the variables say, and also in a pod. */
const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('QUORATE_'))
const env = { ...Object.fromEntries(inherited), NODE_ENV: 'development' }

export class Fleet {
  readonly #program: string
  readonly #options: PeerOptions
  readonly #workers = new Map<string, Worker>()
  #started = 0

  constructor(program: string, options: PeerOptions) {
    this.#program = program
    this.#options = options
  }

  add(): void {
    if (this.#workers.size >= maxProcesses) {
      throw new Error(`the demo runs at most ${maxProcesses} peers; kill one first`)
    }
    const name = `peer-${++this.#started}`
    const PEER_OPTIONS = JSON.stringify({ ...this.#options, name })
    const child = fork(this.#program, { env: { ...env, PEER_OPTIONS } })
    this.#workers.set(name, { child })
    for (const event of ['exit', 'error']) child.on(event, () => this.kill(name))
  }

  /** Undefined if the peer has no process here. */
  stateOf(name: string): 'running' | 'paused' | undefined {
    const worker = this.#workers.get(name)
    return worker && (worker.guard ? 'paused' : 'running')
  }

  pause(name: string): void {
    const worker = this.#workers.get(name)
    if (worker === undefined) return
    worker.guard = fork(join(import.meta.dirname, 'guard.ts'), [String(worker.child.pid)])
    worker.guard.on('error', () => this.resume(name))
    worker.child.kill('SIGSTOP')
  }

  resume(name: string): void {
    const worker = this.#workers.get(name)
    if (worker === undefined) return
    worker.child.kill('SIGCONT')
    worker.guard?.kill('SIGKILL')
    worker.guard = undefined
  }

  kill(name: string): void {
    const { child, guard } = this.#workers.get(name) ?? {}
    child?.kill('SIGKILL')
    guard?.kill('SIGKILL')
    this.#workers.delete(name)
  }

  killAll(): void {
    for (const name of this.#workers.keys()) this.kill(name)
  }
}
