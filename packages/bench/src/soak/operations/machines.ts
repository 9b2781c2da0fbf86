/** The machines of one history. Each has a loopback address and a disk, and a file lists them. */
import { randomBytes } from 'node:crypto'
import { renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { Forked } from '@quorate/test-support/processes/child'
import { scratchDirectory } from '../../harness/child.ts'
import { type History, lagMs, type Start } from './history.ts'
import type { Message, Request } from './replica.ts'

/** Below the ports that the system hands out, and apart from another run's. */
const port = 10_000 + (process.pid % 20_000)

/** One run of a machine's process. */
export interface Replica {
  readonly name: string
  readonly hasBootstrap: boolean
  readonly child: Forked<Message, Request>
  readonly startedAt: number
  caughtUpAt?: number
  readyAt?: number
  isDraining?: boolean
  isSignalled?: boolean
}

export interface Listener {
  readonly onMessage: (replica: Replica, message: Message) => void
  readonly onExit: (replica: Replica) => void
}

export class Machines {
  readonly running = new Map<number, Replica>()
  readonly #directory = scratchDirectory()
  readonly #file = join(this.#directory, 'peers')
  readonly #secret = randomBytes(32).toString('base64')
  readonly #listed = new Set<number>()
  readonly #listTimers = new Map<number, NodeJS.Timeout>()
  readonly #program: string
  readonly #history: History
  readonly #listener: Listener

  constructor(program: string, history: History, listener: Listener) {
    this.#program = program
    this.#history = history
    this.#listener = listener
  }

  start({ machine, disk, hasBootstrap, listedAfterMs }: Start): void {
    const name = `m${machine}`
    const storage = join(this.#directory, name)
    if (disk === 'empty') rmSync(storage, { recursive: true, force: true })
    this.list(machine, true, listedAfterMs)
    const { bootstrap, voters } = this.#history
    const options = {
      cluster: 'orders',
      name,
      secret: this.#secret,
      listen: { host: hostOf(machine), port },
      discovery: { lan: false, file: this.#file, lagMs },
      ...(hasBootstrap && { bootstrap: bootstrap === 'auto' ? 'auto' : { expect: 3 } }),
      voters,
      storage,
      // A machine that loses its power gives no evidence of a crash.
      crashEvidence: 'off',
    }
    const args = [JSON.stringify(options)]
    const child = new Forked<Message, Request>(this.#program, args, { limitMs: 30_000 })
    const replica = { name, hasBootstrap, child, startedAt: monotonicMs() }
    this.running.set(machine, replica)
    child.process.on('message', (message: Message) => this.#listener.onMessage(replica, message))
    child.process.once('exit', () => {
      this.running.delete(machine)
      this.#listener.onExit(replica)
    })
  }

  /** Replaces any change of this machine that the list does not show yet. */
  list(machine: number, isListed: boolean, afterMs: number): void {
    clearTimeout(this.#listTimers.get(machine))
    const change = () => {
      if (isListed) this.#listed.add(machine)
      else this.#listed.delete(machine)
      const lines = [...this.#listed].map((one) => `${hostOf(one)}:${port}\n`)
      writeFileSync(`${this.#file}.new`, lines.join(''))
      renameSync(`${this.#file}.new`, this.#file)
    }
    if (afterMs === 0) change()
    else this.#listTimers.set(machine, setTimeout(change, afterMs))
  }

  async remove(): Promise<void> {
    for (const timer of this.#listTimers.values()) clearTimeout(timer)
    const replicas = [...this.running.values()]
    for (const replica of replicas) replica.isSignalled = true
    await Promise.all(replicas.map(({ child }) => child.kill()))
    rmSync(this.#directory, { recursive: true, force: true })
  }
}

function hostOf(machine: number): string {
  return `127.0.${2 + Math.floor(machine / 250)}.${1 + (machine % 250)}`
}
