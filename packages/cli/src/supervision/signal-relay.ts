/** Passes signals on to a command, so that it gets each one as it would without `quorate lock`. */
import { isatty } from 'node:tty'
import { pause } from '../deadline.ts'
import type { Interrupts } from '../interrupts.ts'
import type { ProcessGroup } from './process-group.ts'
import type { Watchdog } from './watchdog.ts'
import { sameSignalMs } from './watchdog-program.ts'

/** The command is outside the terminal's process group, so it gets these only from us. */
const alsoForwarded: readonly NodeJS.Signals[] = ['SIGQUIT', 'SIGUSR1', 'SIGUSR2', 'SIGWINCH']

export class SignalRelay {
  readonly #interrupts: Interrupts
  /**
   * `nohup` starts a program with SIGHUP ignored, but Node resets that before any script runs. The
   * only trace left is that no standard stream is a terminal.
   */
  readonly #mayBeNohup = process.platform === 'linux' && ![0, 1, 2].some((fd) => isatty(fd))
  /** When this process last got each signal. */
  readonly #gotAt = new Map<NodeJS.Signals, number>()
  #group: Promise<ProcessGroup | undefined> | undefined
  #stopSignal: NodeJS.Signals | undefined

  constructor(interrupts: Interrupts) {
    this.#interrupts = interrupts
    if (this.#mayBeNohup) interrupts.ignore('SIGHUP')
  }

  /** The last signal that asked the command to stop. */
  get stopSignal(): NodeJS.Signals | undefined {
    return this.#stopSignal
  }

  /** The command runs before its id is known. Signals that arrive meanwhile wait for it. */
  start(starting: Promise<ProcessGroup | undefined>, watchdog: Watchdog): void {
    this.#group = starting.catch(() => undefined)
    const onSignal = (signal: NodeJS.Signals) => {
      this.#gotAt.set(signal, performance.now())
      void this.#relay(signal, watchdog)
    }
    this.#interrupts.divert(onSignal)
    if (process.platform === 'win32') return
    for (const signal of alsoForwarded) process.on(signal, () => onSignal(signal))
    watchdog.onSignal((signal) => void this.#relayFromWatchdog(signal))
    // Ctrl-Z would suspend only this process, and so lose the lock.
    process.on('SIGTSTP', () => {})
  }

  /** Call it when the group has ended, because the system may reuse its id. */
  stop(): void {
    this.#group = undefined
    this.#interrupts.divert(undefined)
  }

  /** `kill $PPID` in the command, and `pkill -P` with our id, reach only the watchdog. */
  async #relayFromWatchdog(signal: NodeJS.Signals): Promise<void> {
    const since = performance.now() - sameSignalMs
    await pause(sameSignalMs)
    const isRelayed = (this.#gotAt.get(signal) ?? since) > since
    if (!isRelayed && this.#group !== undefined) await this.#relay(signal)
  }

  /** With `watchdog`, it leaves out a stop signal that the watchdog got too. */
  async #relay(signal: NodeJS.Signals, watchdog?: Watchdog): Promise<void> {
    if (alsoForwarded.includes(signal)) return await this.#send(signal)
    if (signal === 'SIGHUP') {
      // Without a terminal it means "reload" to a program that handles it, and nothing to others.
      if (this.#mayBeNohup) (await this.#group)?.signalEach(signal, (one) => one.handles(signal))
      else await this.#send(signal)
      return
    }
    this.#stopSignal = signal
    // systemd signals every process of a service. Many programs exit at once on a second signal.
    if (!(await watchdog?.alsoGot(signal))) await this.#send(signal)
  }

  async #send(signal: NodeJS.Signals): Promise<void> {
    const group = await this.#group
    group?.signal(signal)
  }
}
