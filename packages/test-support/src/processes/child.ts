/** The child processes of a benchmark or a trial. They are killed when this process exits. */
import { type ChildProcess, type ForkOptions, fork, type Serializable } from 'node:child_process'
import { once } from 'node:events'
import { monotonicMs } from '../monotonic.ts'
import { Inbox } from './inbox.ts'

const running = new Set<Child>()
// Kill the children before other listeners delete their directories.
process.prependOnceListener('exit', () => {
  for (const child of running) child.signal('SIGKILL')
})

export class Child {
  readonly process: ChildProcess

  constructor(started: ChildProcess) {
    this.process = started
    running.add(this)
    started.once('exit', () => running.delete(this))
  }

  /** Returns the time just before the signal was sent. */
  signal(signal: NodeJS.Signals): number {
    const at = monotonicMs()
    this.process.kill(signal)
    return at
  }

  async kill(): Promise<void> {
    this.signal('SIGKILL')
    await this.gone()
  }

  async gone(): Promise<void> {
    if (this.process.pid !== undefined && running.has(this)) await once(this.process, 'exit')
  }
}

type TypeOf<Message> = Message extends { readonly type: infer Type } ? Type : never
type OfType<Message, Type> = Extract<Message, { readonly type: Type }>

/** A Node program that exchanges messages with this process. Its side is in `parent.ts`. */
export class Forked<Message, Request extends Serializable = never> extends Child {
  readonly #inbox = new Inbox<Message>()
  readonly #limitMs: number

  /** `limitMs` limits each wait for a message. It defaults to an hour. */
  constructor(program: string, args: string[], options: ForkOptions & { limitMs?: number } = {}) {
    super(fork(program, args, options))
    this.#limitMs = options.limitMs ?? 3_600_000
    this.process.on('message', (message: Message) => this.#inbox.put(message))
    this.process.once('exit', (code, signal) => {
      this.#inbox.fail(new Error(`a peer exited (${signal ?? code}) before it answered`))
    })
  }

  send(request: Request): void {
    this.process.send(request)
  }

  /** Takes the oldest message of this type, or of any type. Rejects if the process exits first. */
  next(): Promise<Message>
  next<Type extends TypeOf<Message>>(type: Type): Promise<OfType<Message, Type>>
  next(type?: unknown): Promise<Message> {
    const matches = (message: Message) =>
      type === undefined || (message as { type?: unknown }).type === type
    const late = () => new Error(`timed out waiting for "${type ?? 'a message'}"`)
    return this.#inbox.take(matches, this.#limitMs, late)
  }

  /** Sends a request, and takes the answer of this type. */
  ask<Type extends TypeOf<Message>>(request: Request, type: Type): Promise<OfType<Message, Type>> {
    this.send(request)
    return this.next(type)
  }
}
