/** What the tests need from an operating system, a sandbox or a JavaScript runtime. */
import { type ChildProcess, spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { closeSync, openSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { trackProcess } from '@quorate/test-support/leftovers'
import { until } from '@quorate/test-support/until'

/** The limit of every wait. It is generous, because an emulated process starts slowly. */
export const patienceMs = 40_000

export interface System {
  /** The working directory. Programs get relative paths, which mean the same on every system. */
  readonly project: string
  /** The words that run a script, such as `deno run`. */
  readonly runtime: readonly string[]
  /** The whole environment. */
  readonly env: NodeJS.ProcessEnv
  /** Ends what the system itself runs. */
  stop?(): Promise<void>
}

/** A system has its own home directory, so it shares no user's key with the test's process. */
export function withSecret(system: System, secret: string): System {
  return { ...system, env: { ...system.env, QUORATE_SECRET: secret } }
}

/** A script that runs on a system. It prints to files, because Node under Wine cannot use a pipe of Linux. */
export class Script {
  readonly #child: ChildProcess
  readonly #files: string

  constructor(system: System, ...words: readonly string[]) {
    this.#files = join(system.project, randomUUID())
    const outputs = ['stdout', 'stderr'].map((name) => openSync(`${this.#files}.${name}`, 'a'))
    const [file = '', ...args] = [...system.runtime, ...words]
    const { project: cwd, env } = system
    this.#child = trackProcess(spawn(file, args, { cwd, env, stdio: ['ignore', ...outputs] }))
    for (const descriptor of outputs) closeSync(descriptor)
  }

  get stdout(): string {
    return readFileSync(`${this.#files}.stdout`, 'utf8')
  }

  get stderr(): string {
    return readFileSync(`${this.#files}.stderr`, 'utf8')
  }

  get hasEnded(): boolean {
    return this.#child.exitCode !== null || this.#child.signalCode !== null
  }

  /** Resolves with the match. Rejects at once if the script ends without printing one. */
  async prints(pattern: RegExp): Promise<RegExpMatchArray> {
    const look = (): RegExpMatchArray | undefined => {
      const { hasEnded } = this
      const match = this.stdout.match(pattern) ?? undefined
      if (match === undefined && hasEnded) throw new Error(`ended without printing ${pattern}`)
      return match
    }
    return await this.#until(`the script prints ${pattern}`, look)
  }

  /** Resolves with the exit code, or null after a signal. */
  async ends(): Promise<number | null> {
    await this.#until('the script ends', () => this.hasEnded)
    return this.#child.exitCode
  }

  /** Kills the process that the test started. For a sandbox, that is only its client. */
  async kill(): Promise<void> {
    this.#child.kill('SIGKILL')
    await this.ends()
  }

  async #until<T>(what: string, look: () => T | undefined | false): Promise<T> {
    try {
      return await until(what, look, patienceMs)
    } catch (error) {
      throw new Error(`${(error as Error).message}\n${this.stdout}${this.stderr}`)
    }
  }
}
