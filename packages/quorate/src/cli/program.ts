/** Assembles the commands, runs one, and turns its outcome into an exit code. */
import { Command, CommanderError } from 'commander'
import { addAdminCommands } from './commands/admin.ts'
import { addBackupCommands } from './commands/backup.ts'
import { addKeepCommand } from './commands/keep.ts'
import { addKeyCommands } from './commands/keys.ts'
import { addLockCommand } from './commands/lock.ts'
import { addLockAdminCommands } from './commands/locks.ts'
import { addServeCommand } from './commands/serve.ts'
import { addStatusCommands } from './commands/status.ts'
import { addUiCommand } from './commands/ui.ts'
import { addWatchCommand } from './commands/watch.ts'
import { addSharedFlags } from './connection/flags.ts'
import { Context } from './context.ts'
import { exitCodes, failureOf } from './failure.ts'
import { examples, exitCodeHelp, packageVersion } from './help.ts'
import { safeJson, safeText } from './terminal/text.ts'

const sections = [
  ['Cluster:', [addStatusCommands, addAdminCommands, addKeepCommand]],
  ['Keys:', [addKeyCommands, addWatchCommand]],
  ['Locks:', [addLockCommand, addLockAdminCommands]],
  ['Backups:', [addBackupCommands]],
  ['Servers:', [addServeCommand, addUiCommand]],
] as const

/** Resolves with the exit code, once all output is written. */
export async function run(args: readonly string[]): Promise<number> {
  // Templates of deployments leave variables empty to mean "not set".
  for (const [name, value] of Object.entries(process.env)) {
    if (name.startsWith('QUORATE_') && value === '') delete process.env[name]
  }
  const program = new Command('quorate')
  const context = new Context(program)
  define(program, context)
  try {
    await program.parseAsync(args, { from: 'user' })
    return context.exitCode
  } catch (error) {
    return report(error, context)
  } finally {
    await context.close()
  }
}

function define(program: Command, context: Context): void {
  program
    .description('Inspect and operate a Quorate cluster. The command joins it as an observer.')
    .version(packageVersion())
    .exitOverride()
    .configureHelp({ showGlobalOptions: true })
    .configureOutput({ outputError: (text, write) => write(safeText(text)) })
    .showHelpAfterError('Add --help for usage and examples.')
    .hook('preAction', () => {
      context.output.isJson = context.flags.json === true
    })
    .addHelpText(
      'after',
      examples(
        'quorate status --cluster orders',
        'export QUORATE_CLUSTER=orders QUORATE_SEEDS=10.0.0.5:7400 QUORATE_SECRET_FILE=./secret',
        'quorate set /config/limit 100',
        'quorate lock migrate -- ./migrate.sh',
      ),
    )
    .addHelpText('after', exitCodeHelp)
  addSharedFlags(program)
  for (const [heading, adders] of sections) {
    program.commandsGroup(heading)
    for (const add of adders) add(program, context)
  }
}

function report(error: unknown, { output }: Context): number {
  // Commander has printed its own message.
  if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.ok : exitCodes.usage
  const { exitCode, message } = failureOf(error)
  if (exitCode === exitCodes.ok) return exitCode
  output.note(output.isJson ? safeJson({ error: message, exitCode }) : `quorate: ${message}`)
  return exitCode
}
