/** `lock NAME -- COMMAND…`: runs a command while holding a lock. */
import { type Held, lock } from '@quorate/recipes'
import { type Command, Option } from 'commander'
import type { Peer } from '../../peer.ts'
import { parseDuration, parseTimeout } from '../arguments.ts'
import type { Context } from '../context.ts'
import { withDeadline } from '../deadline.ts'
import { exitCodes, Failure } from '../failure.ts'
import { examples } from '../help.ts'
import { ProcessGroup } from '../supervision/process-group.ts'
import { type Outcome, supervise } from '../supervision/supervise.ts'
import { Watchdog } from '../supervision/watchdog.ts'

interface Flags {
  readonly try?: boolean
  readonly wait?: number
  readonly killAfter: number
}

/** The command is outside the terminal's process group, so it gets these only from us. */
const alsoForwarded = ['SIGQUIT', 'SIGUSR1', 'SIGUSR2', 'SIGWINCH'] as const

const details = `
The command gets QUORATE_FENCING_TOKEN and QUORATE_LOCK. Signals are passed on to it and its
children. They are all ended when it exits or the lock is lost.

Exit codes: that of the command (128 + N after signal N); 75 the lock is busy; 76 the lock was
lost; 126 and 127 the command cannot run or does not exist.`

export function addLockCommand(program: Command, context: Context): void {
  program
    .command('lock')
    .description('run a command while holding a lock')
    .usage('[options] <name> -- <command…>')
    .argument('<name>', 'the lock, as in lock(peer, name)')
    .argument('<command...>', 'the program and its arguments; no shell is involved')
    .option('--try', 'do not wait if the lock is busy')
    .addOption(
      new Option('--wait <duration>', 'wait at most this long for the lock')
        .argParser(parseTimeout)
        .conflicts('try'),
    )
    .addOption(
      new Option('--kill-after <duration>', 'the time between SIGTERM and SIGKILL')
        .argParser(parseDuration)
        .default(1_000, '1s'),
    )
    .addHelpText('after', details)
    .addHelpText(
      'after',
      examples(
        'quorate lock migrate -- ./migrate.sh --all',
        "quorate lock report --try -- sh -c 'report --token $QUORATE_FENCING_TOKEN'",
      ),
    )
    .action((name: string, command: string[], flags: Flags) => {
      // Without `--`, we would take flags such as `--json` away from the command.
      if (process.argv.at(-command.length - 1) !== '--') {
        throw new Failure(exitCodes.usage, 'put -- between the name of the lock and the command')
      }
      return runLocked(context, name, command, flags)
    })
}

async function runLocked(
  context: Context,
  name: string,
  command: readonly string[],
  flags: Flags,
): Promise<void> {
  const peer = await context.connect()
  const watchdog = await Watchdog.start()
  const held = await acquire(context, peer, name, flags)
  context.signal.throwIfAborted()
  const env = { ...process.env, QUORATE_LOCK: name, QUORATE_FENCING_TOKEN: `${held.fencingToken}` }
  let outcome: Outcome = { lostBecause: 'the session ended before the command started' }
  if (held.isHeld) {
    const group = await ProcessGroup.start(command, env)
    forwardSignals(context, group)
    const remainingMs = () => peer.state.session.deadline - performance.now()
    outcome = await supervise({ group, watchdog, held, remainingMs, graceMs: flags.killAfter })
    context.interrupts.divert(undefined)
  }
  watchdog.stop()
  // Stopping the peer releases the lock.
  if ('exitCode' in outcome) context.exitCode = outcome.exitCode
  else {
    const text = `lost the lock ${name} and ended the command: ${outcome.lostBecause}`
    throw new Failure(exitCodes.lockLost, text)
  }
}

async function acquire(context: Context, peer: Peer, name: string, flags: Flags): Promise<Held> {
  const { signal, output } = context
  const named = lock(peer, name)
  const held = await context.ask(peer, (options) => named.tryAcquire(options))
  if (held !== undefined) return held
  const [holder] = await context.ask(peer, (options) => named.queue(options))
  const text = `the lock ${name} is held by ${holder?.peer?.name ?? 'another peer'}`
  const reason = () => new Failure(exitCodes.lockBusy, text)
  if (flags.try) throw reason()
  if (process.stderr.isTTY) output.note(`Waiting, because ${text}`)
  if (flags.wait === undefined) return await named.acquire({ signal })
  return await withDeadline({ ms: flags.wait, signal, reason }, (signal) =>
    named.acquire({ signal }),
  )
}

function forwardSignals({ interrupts }: Context, group: ProcessGroup): void {
  interrupts.divert((signal) => group.signal(signal))
  if (process.platform === 'win32') return
  for (const signal of alsoForwarded) process.on(signal, () => group.signal(signal))
  // Ctrl-Z would suspend only this process, and so lose the lock.
  process.on('SIGTSTP', () => {})
}
