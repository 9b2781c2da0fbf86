/**
 * A second process that kills the command if this one cannot: when it was killed, or is paused
 * beyond its session's deadline. In both cases the cluster gives the lock to the next waiter.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'

/**
 * Reads lines of `group deadline`, and kills the group at the last deadline or at the end of its
 * input. `process.hrtime` is the same clock in all processes. The timer defers to `setImmediate`,
 * so that lines which arrived while the watchdog itself was stalled are read first.
 */
const program = `
  let group, deadline = Infinity, timer
  const now = () => Number(process.hrtime.bigint() / 1000000n)
  const kill = () => {
    try {
      if (group) process.kill(process.platform === 'win32' ? group : -group, 'SIGKILL')
    } finally {
      process.exit()
    }
  }
  const check = () => {
    clearTimeout(timer)
    if (now() >= deadline) kill()
    timer = setTimeout(() => setImmediate(check), Math.min(deadline - now(), 1000))
  }
  require('node:readline')
    .createInterface({ input: process.stdin })
    .on('line', (line) => {
      ;[group, deadline] = line.split(' ').map(Number)
      setImmediate(check)
    })
    .on('close', kill)
  console.log('ready')
`

export class Watchdog {
  readonly #child: ChildProcess

  /** Resolves once the watchdog runs, so that it can react without delay. */
  static async start(): Promise<Watchdog> {
    // Its own process group keeps it out of reach of a signal to ours.
    const child = spawn(process.execPath, ['--input-type=commonjs', '-e', program], {
      stdio: ['pipe', 'pipe', 'ignore'],
      env: { ...process.env, NODE_OPTIONS: '' },
      detached: true,
      windowsHide: true,
    })
    child.stdin.on('error', () => {})
    const failed = once(child, 'exit').then(([code]) => {
      throw new Error(`the watchdog process ended with code ${code}`)
    })
    await Promise.race([once(child.stdout, 'data'), failed])
    return new Watchdog(child)
  }

  private constructor(child: ChildProcess) {
    this.#child = child
  }

  /** Has the group killed in `ms`, unless this is called again before. */
  killIn(group: number, ms: number): void {
    const deadline = Number(process.hrtime.bigint() / 1_000_000n) + Math.floor(ms)
    this.#child.stdin?.write(`${group} ${deadline}\n`)
  }

  /** Ends the watchdog without touching the group, whose id the system may reuse. */
  stop(): void {
    this.#child.kill('SIGKILL')
  }
}
