/** Passes signals on to a command, so that it gets each one as it would without `quorate lock`. */
import { isatty } from 'node:tty'
import type { Interrupts } from '../interrupts.ts'
import type { ProcessGroup } from './process-group.ts'
import type { Watchdog } from './watchdog.ts'

/** The command is outside the terminal's process group, so it gets these only from us. */
const alsoForwarded = ['SIGQUIT', 'SIGUSR1', 'SIGUSR2', 'SIGWINCH'] as const

export class SignalRelay {
  readonly #interrupts: Interrupts
  /**
   * `nohup` starts a program with SIGHUP ignored, but Node resets that before any script runs. The
   * only trace left is that no standard stream is a terminal.
   */
  readonly #mayBeNohup = process.platform === 'linux' && ![0, 1, 2].some((fd) => isatty(fd))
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
    this.#interrupts.divert((signal) => void this.#relay(signal, watchdog))
    if (process.platform === 'win32') return
    for (const signal of alsoForwarded) process.on(signal, () => void this.#send(signal))
    // Ctrl-Z would suspend only this process, and so lose the lock.
    process.on('SIGTSTP', () => {})
  }

  /** Call it when the group has ended, because the system may reuse its id. */
  stop(): void {
    this.#group = undefined
    this.#interrupts.divert(undefined)
  }

  async #relay(signal: NodeJS.Signals, watchdog: Watchdog): Promise<void> {
    if (signal === 'SIGHUP') {
      // Without a terminal it means "reload" to a program that handles it, and nothing to others.
      if (this.#mayBeNohup) (await this.#group)?.signalEach(signal, (one) => one.handles(signal))
      else await this.#send(signal)
      return
    }
    this.#stopSignal = signal
    // systemd signals every process of a service. Many programs exit at once on a second signal.
    if (!(await watchdog.alsoGot(signal))) await this.#send(signal)
  }

  async #send(signal: NodeJS.Signals): Promise<void> {
    const group = await this.#group
    group?.signal(signal)
  }
}
