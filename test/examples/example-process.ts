/** Runs an example in its own process group, as a shell would. */
import { type ChildProcess, spawn } from 'node:child_process'
import { until } from '@quorate/test-support/until'

/** A program that needs variables of its own, or runs on another host. */
export interface Launch {
  readonly program: string
  readonly env: NodeJS.ProcessEnv
  /** A command that runs Node, such as `ip netns exec NAME`. */
  readonly prefix?: readonly string[]
  /** The executable that runs the program. @default this Node */
  readonly runtime?: string
  /** @default the repository's root */
  readonly cwd?: string
}

/** A program that reads its variables warns of the test runner's. */
export function withoutRunnerWarnings(text: string): string {
  return text
    .replace(/^.*unknown variable (\w+);.*\n/gm, (line, name) => (name in process.env ? '' : line))
    .replace(/^\(Use `node --trace-warnings.*\n/gm, '')
}

export class ExampleProcess {
  output = ''
  exit: { readonly code: number | null; readonly signal: string | null } | undefined
  readonly #child: ChildProcess
  #stderr = ''

  /** Runs the example as on Windows, which has neither SIGSTOP nor SIGCONT. Its workers are unchanged. */
  static withoutStopSignals(program: string): ExampleProcess {
    const preload = new URL('without-stop-signals.ts', import.meta.url)
    return new ExampleProcess(`--import=${preload}`, program)
  }

  constructor(launch: string | Launch, ...words: readonly string[]) {
    const {
      program,
      env,
      prefix = [],
      runtime = process.execPath,
      cwd,
    }: Launch = typeof launch === 'string' ? { program: launch, env: {} } : launch
    const [command = '', ...rest] = [...prefix, runtime, program, ...words]
    this.#child = spawn(command, rest, {
      cwd,
      env: { ...process.env, ...env },
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => {
        this.output += text
      })
    }
    this.#child.stderr?.on('data', (text: string) => {
      this.#stderr += text
    })
    // Use 'close' instead of 'exit', so that all output has arrived.
    this.#child.once('close', (code, signal) => {
      this.exit = { code, signal }
    })
  }

  get stderr(): string {
    return withoutRunnerWarnings(this.#stderr)
  }

  async ends(limitMs = 35_000): Promise<{ code: number | null; signal: string | null }> {
    return await until('the example ends', () => this.exit, limitMs)
  }

  async prints(text: string | RegExp): Promise<void> {
    await until(
      `the example prints ${text}`,
      () => {
        if (this.exit !== undefined && !this.output.match(text))
          throw new Error('the example ended')
        return this.output.match(text) !== null
      },
      60_000,
    ).catch((cause: Error) => {
      throw new Error(`${cause.message}; it printed:\n${this.output}`, { cause })
    })
  }

  /** Signals only the example's main process, as `kill` does. */
  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal)
  }

  /** Signals the example and all its workers, as Ctrl-C does. */
  signalGroup(signal: NodeJS.Signals): void {
    process.kill(-this.pid, signal)
  }

  /** Whether any process of the group is left. */
  get hasProcesses(): boolean {
    try {
      process.kill(-this.pid, 0)
      return true
    } catch {
      return false
    }
  }

  /** Cleans up after a test that failed. */
  kill(): void {
    try {
      this.signalGroup('SIGKILL')
    } catch {
      // No process is left.
    }
  }

  get pid(): number {
    return this.#child.pid ?? Number.NaN
  }
}

/** Returns a function that starts programs, which are killed after each test of the current suite. */
export function exampleStarter(): (launch: string | Launch, ...words: string[]) => ExampleProcess {
  const started: ExampleProcess[] = []
  afterEach(async () => {
    for (const one of started) one.kill()
    for (const one of started.splice(0)) await one.ends()
  })
  return (launch, ...words) => {
    const one = new ExampleProcess(launch, ...words)
    started.push(one)
    return one
  }
}
