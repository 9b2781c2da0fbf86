/** A command together with the processes that it starts. */
import { spawnSync } from 'node:child_process'
import { pause } from '../deadline.ts'
import { exitCodes, Failure, hasCode } from '../failure.ts'
import { type GroupMember, groupMembers, groupsWith } from './group-members.ts'
import { maxAnswerMs, type Started, type Watchdog } from './watchdog.ts'

const isWindows = process.platform === 'win32'
const pollMs = 10
/** Listing a group reads a file for each process of the host. */
const listingPollMs = 100

export class ProcessGroup {
  readonly id: number
  readonly exited: Started['exited']

  /**
   * Starts the command under the watchdog, with its first deadline in `leftMs`. Resolves with
   * undefined if the watchdog fails meanwhile.
   *
   * @throws Failure with the code of a shell, if the command cannot be started
   */
  static async start(
    command: readonly string[],
    env: NodeJS.ProcessEnv,
    watchdog: Watchdog,
    leftMs: number,
  ): Promise<ProcessGroup | undefined> {
    const [file = '', ...args] = command
    try {
      const started = await watchdog.run({ file, args, env }, leftMs)
      if (started !== undefined) return new ProcessGroup(started)
      // The command may run, although its id was never reported. This variable names our peer.
      // It takes two looks, because a process shows no variables in the middle of an `exec`.
      for (const waitMs of [0, listingPollMs]) {
        await pause(waitMs)
        for (const id of groupsWith(`QUORATE_LOCK_HOLDERS=${env.QUORATE_LOCK_HOLDERS}`)) {
          new ProcessGroup({ id, exited: Promise.resolve(undefined) }).signal('SIGKILL')
        }
      }
      return undefined
    } catch (error) {
      if (hasCode(error, 'ENOENT')) {
        throw new Failure(exitCodes.noSuchCommand, `command not found: ${file}`)
      }
      // Node refuses to start a batch file without a shell.
      if (isWindows && hasCode(error, 'EINVAL') && /\.(bat|cmd)$/i.test(file)) {
        const remedy = `a batch file needs a shell, so run it as: cmd /c ${file}`
        throw new Failure(exitCodes.cannotRun, `cannot run ${file}: ${remedy}`)
      }
      throw new Failure(exitCodes.cannotRun, `cannot run ${file}: ${(error as Error).message}`)
    }
  }

  private constructor({ id, exited }: Started) {
    this.id = id
    this.exited = exited
  }

  /** Signals every process of the group. Returns whether there was one. */
  signal(signal: NodeJS.Signals | 0): boolean {
    try {
      if (!isWindows) return process.kill(-this.id, signal)
      // Windows has neither groups nor signals: it can only end the tree of a running process.
      process.kill(this.id, 0)
      if (signal === 0) return true
      const { status } = spawnSync('taskkill', ['/pid', String(this.id), '/t', '/f'])
      // `taskkill` can be missing from the PATH. The command itself must end even then.
      if (status !== 0) process.kill(this.id, 'SIGKILL')
      return true
    } catch {
      return false
    }
  }

  /** Signals the processes that `isChosen` accepts, or all if the system cannot list them. */
  signalEach(signal: NodeJS.Signals, isChosen: (member: GroupMember) => boolean): void {
    const members = groupMembers(this.id)
    if (members === undefined) return void this.signal(signal)
    for (const { pid } of members.filter(isChosen)) {
      try {
        process.kill(pid, signal)
      } catch {
        // It has ended meanwhile, or belongs to another user.
      }
    }
  }

  /** Waits for processes that already got `stopSignal`, and kills what remains after `graceMs`. */
  async letFinish(stopSignal: NodeJS.Signals, graceMs: number): Promise<void> {
    const killAt = performance.now() + graceMs
    // A shell starts its background jobs with SIGINT ignored.
    if (stopSignal !== 'SIGTERM') this.signalEach('SIGTERM', (one) => one.ignores(stopSignal))
    while (this.signal(0) && groupMembers(this.id)?.length !== 0 && performance.now() < killAt) {
      await pause(listingPollMs)
    }
    this.signal('SIGKILL')
  }

  /** Sends SIGTERM, and SIGKILL to what remains after `graceMs`. */
  async end(graceMs: number): Promise<void> {
    const killAt = performance.now() + graceMs
    let isRunning = this.signal('SIGTERM')
    while (isRunning && performance.now() < killAt) {
      await pause(pollMs)
      isRunning = this.signal(0)
    }
    if (isRunning) this.signal('SIGKILL')
    // A paused watchdog reports no exit.
    await Promise.race([this.exited, pause(maxAnswerMs)])
  }
}
